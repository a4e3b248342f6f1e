package lint

import (
	"go/ast"
	"go/token"
	"slices"

	"distlabs/labrpc/source"
)

const (
	// largestBareNumber is the largest number that was probably meant as seconds or milliseconds. Whoever writes a
	// larger one, such as 5e6, knows that durations are in nanoseconds.
	largestBareNumber = 100_000

	// largestNudge is how many nanoseconds a program may add on purpose, for example to get just past a deadline.
	largestNudge = 9
)

// checkDurations warns of durations that have no unit, or two.
func (k *checker) checkDurations() {
	u := newUnits(k)
	for _, f := range k.Syntax {
		k.inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.CallExpr:
				u.checkCall(n)
			case *ast.BinaryExpr:
				u.checkOperands(n)
			}
			return true
		})
	}
}

// checkCall checks the argument of a function that takes a duration. The student's own functions don't count, because
// they may add the unit themselves.
func (u *units) checkCall(call *ast.CallExpr) {
	sel, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || len(call.Args) == 0 || u.Info.Uses[sel.Sel] != nil && u.Info.Uses[sel.Sel].Pkg() == u.Types {
		return
	}
	path, _ := u.Qualified(sel)
	switch name := sel.Sel.Name; {
	case name == "Sleep", name == "Reset",
		path == "time" && slices.Contains([]string{"After", "AfterFunc", "NewTicker", "NewTimer", "Tick"}, name):
		u.checkUnit(call.Args[0], 0)
	case path == "context" && name == "WithTimeout":
		u.checkUnit(call.Args[len(call.Args)-1], 0)
	case name == "Add" && u.isInstant(sel.X):
		u.checkUnit(call.Args[0], largestNudge)
	}
}

func (u *units) checkOperands(e *ast.BinaryExpr) {
	x, y := u.of(e.X), u.of(e.Y)
	switch e.Op {
	case token.MUL:
		if x.kind == duration && y.kind == duration && !u.isDivided(e) {
			u.add(ruleTwoUnits, e.Pos(), "%s and %s are both durations, so their product is far too long",
				source.Text(e.X), source.Text(e.Y))
		}
	case token.ADD, token.SUB, token.LSS, token.LEQ, token.GTR, token.GEQ:
		if x.kind == duration {
			u.checkUnit(e.Y, largestNudge)
		}
		if y.kind == duration {
			u.checkUnit(e.X, largestNudge)
		}
	}
}

// checkUnit warns if an expression that is used as a duration is a small number above allowed. If it is a parameter,
// the warning goes to the callers that pass such a number.
func (u *units) checkUnit(e ast.Expr, allowed float64) {
	if name, ok := e.(*ast.Ident); ok {
		if object := u.Info.Uses[name]; u.arguments[object] != nil && len(u.values[object]) == 1 {
			if !u.checked[object] {
				u.checked[object] = true
				for _, argument := range u.arguments[object] {
					u.checkUnit(argument, allowed)
				}
			}
			return
		}
	}
	if q := u.of(e); q.kind == number && allowed < q.size && q.size <= largestBareNumber {
		u.add(ruleNoUnit, e.Pos(), "%s has no unit, so it counts as nanoseconds", source.Text(e))
	}
}

// isDivided reports whether a product is divided by something other than a number, which may cancel its second unit.
func (u *units) isDivided(product ast.Node) bool {
	for {
		switch around := u.up(product).(type) {
		case *ast.ParenExpr:
			product = around
		case *ast.BinaryExpr:
			if around.Op != token.MUL {
				divisor := u.of(around.Y)
				return around.Op == token.QUO && (divisor.kind != number || divisor.size > largestBareNumber)
			}
			product = around
		default:
			return false
		}
	}
}

// isInstant reports whether an expression is known to be a time.Time.
func (u *units) isInstant(e ast.Expr) bool {
	if call, ok := e.(*ast.CallExpr); ok {
		if name := source.Called(call); name != nil && name.Name == "Now" {
			return true
		}
	}
	typeName, _ := plainName(u.Info.TypeOf(e))
	return u.originOf(e) == currentTime || typeName == "time.Time"
}
