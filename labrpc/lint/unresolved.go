package lint

import (
	"go/ast"
	"go/types"
)

// unresolved contains the names that the type checker couldn't resolve. Correct programs have such names too, because
// lint doesn't read imported packages. A check that needs all uses of a variable must skip variables with these names.
type unresolved map[scopedName]bool

type scopedName struct {
	function ast.Node // the outermost; nil for a field
	name     string
}

func (k *checker) unresolvedNames() unresolved {
	names := make(unresolved)
	for _, f := range k.Syntax {
		k.inspect(f, func(n ast.Node) bool {
			id, ok := n.(*ast.Ident)
			if !ok || k.Info.ObjectOf(id) != nil {
				return true
			}
			if sel, ok := k.up(id).(*ast.SelectorExpr); !ok || sel.Sel != id {
				names[scopedName{k.Outermost(id), id.Name}] = true
			} else if k.callOf(sel) == nil {
				names[scopedName{nil, id.Name}] = true
			}
			return true
		})
	}
	return names
}

// mayUse reports whether an unresolved name may refer to a field, or to a variable in a function.
func (names unresolved) mayUse(v *types.Var, function ast.Node) bool {
	if v.IsField() {
		function = nil
	}
	return names[scopedName{function, v.Name()}]
}

// callOf returns the call in which an expression is the function, or nil.
func (k *checker) callOf(function ast.Expr) *ast.CallExpr {
	if call, ok := k.up(function).(*ast.CallExpr); ok && call.Fun == function {
		return call
	}
	return nil
}
