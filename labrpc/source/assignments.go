package source

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// noteAssignment adds a call of labrpc.Wrote after a statement that changes a field or an element. The call evaluates
// nothing but a variable, so it has no effect on the program.
func (in *insertion) noteAssignment(s ast.Stmt) {
	at, format := s.End(), "; %s"
	switch around := in.parents[s].(type) {
	case *ast.BlockStmt, *ast.CaseClause, *ast.LabeledStmt:
	case *ast.CommClause:
		if around.Comm == s {
			at, format = around.Colon+1, " %s;"
		}
	default: // in the header of an if, for or switch
		return
	}
	for _, target := range targetsOf(s) {
		root, path := pathOf(target)
		v, isVariable := in.Info.Uses[root].(*types.Var)
		if !isVariable || ast.Unparen(target) == ast.Expr(root) || hidesConstants(v.Pkg(), at) {
			continue
		}
		pointer := "nil"
		if _, isPointer := v.Type().(*types.Pointer); isPointer {
			pointer = root.Name
		} else if !strings.Contains(path, ".") {
			continue // an element of a local slice or map
		}
		in.usesLabrpc = true
		path = strings.TrimPrefix(path, ".")
		args := fmt.Sprintf("%s, %q, %t", pointer, path, v.Kind() == types.RecvVar)
		call := fmt.Sprintf("%s.Wrote(%s)", in.alias, args)
		if lines := bytes.Count(in.original(s.Pos(), at), []byte("\n")); lines > 0 {
			call = fmt.Sprintf("%s.WroteAbove(%d, %s)", in.alias, lines, args)
		}
		in.add(at, fmt.Sprintf(format, call))
	}
}

// hidesConstants reports whether the program has given another meaning to a name that the call needs.
func hidesConstants(p *types.Package, at token.Pos) bool {
	scope := cmp.Or(p.Scope().Innermost(at-1), p.Scope())
	return slices.ContainsFunc([]string{"nil", "true", "false"}, func(name string) bool {
		where, _ := scope.LookupParent(name, at)
		return where != types.Universe
	})
}

// targetsOf returns the expressions that a statement changes.
func targetsOf(s ast.Stmt) []ast.Expr {
	switch s := s.(type) {
	case *ast.AssignStmt:
		if s.Tok != token.DEFINE {
			return s.Lhs
		}
	case *ast.IncDecStmt:
		return []ast.Expr{s.X}
	case *ast.ExprStmt:
		call, isCall := s.X.(*ast.CallExpr)
		if !isCall || len(call.Args) == 0 {
			return nil
		}
		switch f := call.Fun.(type) {
		case *ast.Ident:
			if slices.Contains([]string{"delete", "clear", "copy"}, f.Name) {
				return call.Args[:1]
			}
		case *ast.SelectorExpr:
			if f.Sel.Name == "Store" { // of package atomic
				return []ast.Expr{f.X}
			}
		}
	}
	return nil
}

// pathOf returns the variable with which an expression begins, and the rest without indexes: rf and ".next[]".
func pathOf(e ast.Expr) (root *ast.Ident, path string) {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return e, ""
	case *ast.SelectorExpr:
		root, path = pathOf(e.X)
		return root, path + "." + e.Sel.Name
	case *ast.IndexExpr:
		root, path = pathOf(e.X)
		return root, path + "[]"
	case *ast.SliceExpr:
		return pathOf(e.X)
	case *ast.StarExpr:
		return pathOf(e.X)
	}
	return nil, ""
}
