package attempt

import (
	"go/ast"
	"go/token"
	"slices"
)

// HasCode reports whether somebody has filled in any stub in the lab's own folder. Unlike [Work.Parts], it is meant for
// the staff's repository, where the released stubs aren't at hand and an instructor may have added helpers. If in
// doubt, as after a syntax error, it returns true.
//
// A function that has lost its marker is recognised because the solution exports it too. If it also has the solution's
// code, it could be a helper that was added to both. It then counts only if isTested returns true for its name, which
// is passed without the receiver.
func (w Work) HasCode(isTested func(name string) bool) bool {
	program, solution := outlineOf(w.Files, w.Lab), outlineOf(w.Solutions, w.Lab)
	if program.hasErrors || len(program.firstPart) == 0 {
		return true
	}
	return slices.ContainsFunc(program.all, func(d *declaration) bool {
		switch {
		case d.function == nil, program.isBlank(d):
			return false
		case d.markers != nil:
			return true
		case !d.function.Name.IsExported(), d.function.Name.Name == "String":
			return false
		case len(solution.all) == 0, solution.has(d):
			return isTested(d.function.Name.Name) && !program.isWrapper(d)
		}
		return solution.find(d.name) != nil
	})
}

// isBlank reports whether a function returns only placeholders: zero values, -1, or names from other packages.
func (o *outline) isBlank(d *declaration) bool {
	if !d.isTrivial() {
		return false
	}
	for node := range ast.Preorder(d.function.Body) {
		if statement, ok := node.(*ast.ReturnStmt); ok && slices.ContainsFunc(statement.Results, o.isAnswer) {
			return false
		}
	}
	return true
}

// isAnswer reports whether a returned value is more than a placeholder.
func (o *outline) isAnswer(value ast.Expr) bool {
	switch value := value.(type) {
	case *ast.Ident:
		return value.Name != "nil" && value.Name != "false"
	case *ast.BasicLit:
		return value.Value != "0" && value.Value != `""`
	case *ast.CompositeLit:
		return len(value.Elts) > 0
	case *ast.UnaryExpr:
		number, isNumber := value.X.(*ast.BasicLit)
		isMinusOne := value.Op == token.SUB && isNumber && number.Value == "1"
		return !isMinusOne && o.isAnswer(value.X)
	case *ast.SelectorExpr:
		from, isName := value.X.(*ast.Ident)
		return !isName || o.find(from.Name) != nil
	}
	return true
}

// isWrapper reports whether a function only returns the result of a marked function, as Raft's Make does.
func (o *outline) isWrapper(d *declaration) bool {
	if len(d.function.Body.List) != 1 {
		return false
	}
	statement, ok := d.function.Body.List[0].(*ast.ReturnStmt)
	if !ok || len(statement.Results) != 1 {
		return false
	}
	call, ok := statement.Results[0].(*ast.CallExpr)
	if !ok {
		return false
	}
	name, ok := call.Fun.(*ast.Ident)
	return ok && slices.ContainsFunc(o.byReference[name.Name], func(called *declaration) bool { return called.markers != nil })
}
