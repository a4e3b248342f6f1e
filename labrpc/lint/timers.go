package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"distlabs/labrpc/source"
)

// checkTimers warns of each expression *t that copies a time.Timer or a time.Ticker.
func (k *checker) checkTimers() {
	timers := make(map[types.Object]bool) // variables whose type is unknown, because a call has initialized them
	note := func(name, value ast.Expr) {
		if id, ok := name.(*ast.Ident); ok && k.Info.Defs[id] != nil && k.pointsToTimer(value, timers) {
			timers[k.Info.Defs[id]] = true
		}
	}
	for _, f := range k.Syntax {
		k.inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.AssignStmt:
				for i := range min(len(n.Lhs), len(n.Rhs)) {
					note(n.Lhs[i], n.Rhs[i])
				}
			case *ast.ValueSpec:
				for i := range min(len(n.Names), len(n.Values)) {
					note(n.Names[i], n.Values[i])
				}
			case *ast.StarExpr:
				if k.pointsToTimer(n.X, timers) && k.isCopied(n) {
					k.add(ruleTimerCopy, n.Pos(), "%s copies a timer", source.Text(n))
				}
			}
			return true
		})
	}
}

// pointsToTimer reports whether an expression is a *time.Timer or a *time.Ticker.
func (k *checker) pointsToTimer(e ast.Expr, timers map[types.Object]bool) bool {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		if timers[k.Info.Uses[e]] {
			return true
		}
	case *ast.CallExpr:
		if path, name := k.Qualified(e.Fun); path == "time" {
			return slices.Contains([]string{"AfterFunc", "NewTicker", "NewTimer"}, name)
		}
	}
	t := k.Info.TypeOf(e)
	if t == nil || k.Info.Types[e].IsType() {
		return false
	}
	to, isPointer := behind(t)
	_, toPointer := behind(to)
	return isPointer && !toPointer && slices.Contains([]string{"time.Ticker", "time.Timer"}, foreignType(to))
}

// isCopied reports whether the value of *p is used, unlike in (*p).C, &*p or *p = v.
func (k *checker) isCopied(e ast.Expr) bool {
	switch around := k.up(e).(type) {
	case *ast.ParenExpr:
		return k.isCopied(around)
	case *ast.SelectorExpr:
		return false
	case *ast.UnaryExpr:
		return around.Op != token.AND
	case *ast.AssignStmt:
		return !slices.Contains(around.Lhs, e)
	}
	return true
}
