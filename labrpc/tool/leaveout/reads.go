package leaveout

import (
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"

	"distlabs/labrpc/source"
)

// onlyReads returns the functions of a program that change nothing. A function is only recognized if it has one
// statement.
func onlyReads(p *source.Package) map[*ast.FuncDecl]bool {
	readers := make(map[*ast.FuncDecl]bool)
	for _, f := range p.Functions() {
		readers[f] = true // unless it does more
	}
	for before := 0; before != len(readers); {
		before = len(readers)
		maps.DeleteFunc(readers, func(f *ast.FuncDecl, _ bool) bool { return !returns(p, f, readers) })
	}
	return readers
}

// returns reports whether a function does nothing but return a value.
func returns(p *source.Package, f *ast.FuncDecl, readers map[*ast.FuncDecl]bool) bool {
	if f.Body == nil || len(f.Body.List) != 1 {
		return false
	}
	last, ok := f.Body.List[0].(*ast.ReturnStmt)
	return ok && !slices.ContainsFunc(last.Results, func(n ast.Expr) bool { return !reads(p, n, readers) })
}

// reads reports whether an expression changes nothing. readers are functions of the program that change nothing.
func reads(p *source.Package, n ast.Expr, readers map[*ast.FuncDecl]bool) bool {
	only := true
	ast.Inspect(n, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			only = false
		case *ast.UnaryExpr:
			only = only && n.Op != token.ARROW
		case *ast.CallExpr:
			only = only && (p.Info.Types[n.Fun].IsType() || readers[p.Callee(n)] || computes(p, n))
		}
		return only
	})
	return only
}

// computes reports whether a call is one of a well-known function or method that does not belong to the program
// and changes nothing.
func computes(p *source.Package, call *ast.CallExpr) bool {
	name := source.Called(call)
	if name == nil {
		return false
	}
	switch p.Info.Uses[name].(type) {
	case *types.Builtin:
		return slices.Contains([]string{"len", "cap", "min", "max"}, name.Name)
	case nil: // of an imported package
		return slices.Contains([]string{"Load", "Now", "Since", "Sub", "Before", "After", "Equal"}, name.Name)
	}
	return false // a variable that holds a function, or a method of an interface
}
