package lint

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
	"slices"
)

// A quantity says whether a value includes a unit of time. Its type doesn't tell, because both time.Duration(n) and
// time.Millisecond are of type time.Duration.
type quantity struct {
	kind quantityKind
	size float64 // of a number: roughly its largest value
}

type quantityKind int

const (
	unclear     quantityKind = iota
	circular                 // defined in terms of itself, so it may gain a unit along the way
	number                   // has no unit
	duration                 // a time.Duration that includes a unit
	nanoseconds              // such a duration, converted to another type
)

func (q quantity) hasUnit() bool { return q.kind == duration || q.kind == nanoseconds }

// Lint doesn't read imported packages, so it recognises their durations by name.
var (
	timeUnits      = []string{"Microsecond", "Millisecond", "Second", "Minute", "Hour"}
	durationFields = []string{
		"Bound", "Choke", "ElectionMax", "ElectionMin", "Expiry", "Forget", "Heartbeat", "MaxRTT", "MaxSkew",
		"MinDelay", "Optimistic", "Outlier", "Period", "RTT", "Refresh", "Stabilise", "Tell",
	}
	durationFunctions = []string{"CallTimeout", "Since", "Sub", "T1", "T2", "Turn", "Until"}

	// randomBelow matches the functions that draw a number below their argument.
	randomBelow = regexp.MustCompile(`^((Int|Uint)\d*[Nn]|N)$`)
)

// units works out the quantities of a program's expressions.
type units struct {
	*checker
	arguments map[types.Object][]ast.Expr // what the program passes for each parameter of its functions

	// Results that are kept, so that no code is read twice:
	ofExpr   map[ast.Expr]quantity
	ofObject map[types.Object]quantity
	checked  map[types.Object]bool // see checkUnit
}

// newUnits needs the results of recordValues.
func newUnits(k *checker) *units {
	u := &units{
		checker:   k,
		arguments: make(map[types.Object][]ast.Expr),
		ofExpr:    make(map[ast.Expr]quantity),
		ofObject:  make(map[types.Object]quantity),
		checked:   make(map[types.Object]bool),
	}
	for _, f := range k.Syntax {
		k.inspect(f, func(n ast.Node) bool {
			if call, ok := n.(*ast.CallExpr); ok {
				u.recordArguments(call)
			}
			return true
		})
	}
	return u
}

func (u *units) recordArguments(call *ast.CallExpr) {
	fn, ok := u.Info.Uses[lastIdent(call.Fun)].(*types.Func)
	if !ok || fn.Signature().Params().Len() != len(call.Args) {
		return
	}
	for i, argument := range call.Args {
		parameter := fn.Signature().Params().At(i)
		u.arguments[parameter] = append(u.arguments[parameter], argument)
	}
}

// of returns the quantity of an expression, which may be nil.
func (u *units) of(e ast.Expr) quantity {
	u.steps++
	q, known := u.ofExpr[e]
	if !known {
		q = u.find(ast.Unparen(e))
		u.ofExpr[e] = q
	}
	return q
}

func (u *units) find(e ast.Expr) quantity {
	switch e := e.(type) {
	case *ast.BasicLit:
		if e.Kind == token.INT || e.Kind == token.FLOAT {
			size, _ := constant.Float64Val(constant.MakeFromLiteral(e.Value, e.Kind, 0))
			return quantity{number, size}
		}
	case *ast.Ident:
		return u.ofValues(u.Info.Uses[e])
	case *ast.SelectorExpr:
		if own := u.Info.Uses[e.Sel]; own != nil {
			return u.ofValues(own)
		}
		path, _ := u.Qualified(e)
		if path == "time" && slices.Contains(timeUnits, e.Sel.Name) ||
			path == "" && slices.Contains(durationFields, e.Sel.Name) {
			return quantity{kind: duration}
		}
	case *ast.BinaryExpr:
		return combine(u.of(e.X), e.Op, u.of(e.Y))
	case *ast.CallExpr:
		return u.ofCall(e)
	}
	return quantity{}
}

// ofValues returns the quantity that all values of a variable, a constant or a function have in common.
func (u *units) ofValues(object types.Object) quantity {
	if q, known := u.ofObject[object]; known {
		return q
	}
	u.ofObject[object] = quantity{kind: circular}
	values := u.values[object]
	if passed := u.arguments[object]; passed != nil && len(values) > 0 {
		values = slices.Concat(passed, values[1:]) // the first value stands for the parameter's declaration
	}
	u.ofObject[object] = u.common(values)
	return u.ofObject[object]
}

func (u *units) common(values []ast.Expr) (all quantity) {
	for i, value := range values {
		q := u.of(value)
		if i > 0 && q.kind != all.kind {
			return quantity{}
		}
		all = quantity{q.kind, max(q.size, all.size)}
	}
	return all
}

func (u *units) ofCall(call *ast.CallExpr) quantity {
	name := lastIdent(call.Fun)
	if name == nil {
		return quantity{}
	}
	var argument quantity
	if len(call.Args) == 1 {
		argument = u.of(call.Args[0])
	}
	switch path, _ := u.Qualified(call.Fun); {
	case path == "time" && name.Name == "Duration":
		if argument.hasUnit() {
			argument.kind = duration
		}
		return argument
	case u.Info.Types[call.Fun].IsType():
		if argument.hasUnit() {
			argument.kind = nanoseconds
		}
		return argument
	case u.IsBuiltin(call, "min"), u.IsBuiltin(call, "max"):
		return u.common(call.Args)
	case u.Info.Uses[name] != nil:
		return u.ofValues(u.Info.Uses[name])
	case randomBelow.MatchString(name.Name):
		return argument
	case slices.Contains(durationFunctions, name.Name) && len(call.Args) <= 1:
		return quantity{kind: duration}
	case name.Name == "Milliseconds":
		return quantity{number, 100} // typical of the labs' timeouts
	case name.Name == "Seconds", name.Name == "Float64":
		return quantity{number, 1}
	}
	return quantity{}
}

// combine returns the quantity of an operation's result. An unclear factor may be a rate that cancels a unit, but only
// in floating-point arithmetic.
func combine(x quantity, op token.Token, y quantity) quantity {
	isSum := op == token.ADD || op == token.SUB
	switch {
	case x.kind == circular || y.kind == circular:
		return quantity{kind: circular}
	case x.kind == number && y.kind == number:
		return calculate(x.size, op, y.size)
	case y.hasUnit() && !x.hasUnit() && (isSum || op == token.MUL):
		return combine(y, op, x)
	case !x.hasUnit():
		return quantity{}
	case isSum,
		op == token.MUL && y.kind == number && y.size > 1.0/smallestConversion,
		op == token.MUL && y.kind == unclear && x.kind == duration,
		op == token.QUO && y.kind == number && y.size < smallestConversion:
		return x
	}
	return quantity{}
}

// smallestConversion is the smallest divisor that may turn a duration into a count of some unit, as in d / 1e6.
const smallestConversion = 1000

func calculate(x float64, op token.Token, y float64) quantity {
	switch op {
	case token.ADD:
		return quantity{number, x + y}
	case token.SUB:
		return quantity{number, x - y}
	case token.MUL:
		return quantity{number, x * y}
	case token.QUO:
		return quantity{number, x / y}
	}
	return quantity{}
}
