package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// An origin says what a value is computed from. Anything else that is mixed in, such as a node's id, makes it unknown.
type origin int

const (
	unknown       origin = iota
	fixed                // constants only
	currentTime          // a time.Time returned by Now
	timeNumber           // a number or string computed from currentTime and constants
	timeRemainder        // a timeNumber modulo some other number
	infinity             // a result of math.Inf
)

func (o origin) isTimeValue() bool { return o == timeNumber || o == timeRemainder }

// eachAssignment calls found for each variable or field that n itself sets. value is nil if no single expression gives
// the new value.
func eachAssignment(n ast.Node, found func(name *ast.Ident, value ast.Expr)) {
	set := func(left, value ast.Expr) {
		if name := lastIdent(left); name != nil {
			found(name, value)
		}
	}
	switch n := n.(type) {
	case *ast.AssignStmt:
		for i, left := range n.Lhs {
			if i < len(n.Rhs) && (n.Tok == token.ASSIGN || n.Tok == token.DEFINE) {
				set(left, n.Rhs[i])
			} else {
				set(left, nil)
			}
		}
	case *ast.ValueSpec:
		for i := range min(len(n.Names), len(n.Values)) {
			set(n.Names[i], n.Values[i])
		}
	case *ast.KeyValueExpr:
		set(n.Key, n.Value)
	case *ast.IncDecStmt:
		set(n.X, nil)
	case *ast.RangeStmt:
		set(n.Key, nil)
		set(n.Value, nil)
	case *ast.FuncType:
		for _, parameter := range n.Params.List {
			for _, name := range parameter.Names {
				set(name, nil)
			}
		}
	}
}

// lastIdent returns b for the expressions b and a.b, and nil for any other.
func lastIdent(e ast.Expr) *ast.Ident {
	if sel, ok := e.(*ast.SelectorExpr); ok {
		return sel.Sel
	}
	name, _ := e.(*ast.Ident)
	return name
}

// recordValues fills k.values.
func (k *checker) recordValues() {
	k.values = make(map[types.Object][]ast.Expr)
	k.origins = make(map[ast.Expr]origin)
	record := func(name *ast.Ident, value ast.Expr) {
		if object := k.Info.ObjectOf(name); object != nil {
			k.values[object] = append(k.values[object], value)
		}
	}
	for _, f := range k.Syntax {
		k.inspect(f, func(n ast.Node) bool {
			eachAssignment(n, record)
			return true
		})
	}
	for _, fn := range k.Functions() {
		source.Inspect(fn, func(n ast.Node) bool {
			if r, ok := n.(*ast.ReturnStmt); ok && len(r.Results) == 1 {
				record(fn.Name, r.Results[0])
			}
			return true
		})
	}
}

// onlyValue returns the one expression that is assigned to a variable or field, or that a function returns. It returns
// nil if there are several.
func (k *checker) onlyValue(e ast.Expr) ast.Expr {
	if values := k.values[k.Info.Uses[lastIdent(e)]]; len(values) == 1 {
		return values[0]
	}
	return nil
}

// originOf returns the origin of an expression, which may be nil.
func (k *checker) originOf(e ast.Expr) origin {
	k.steps++
	o, known := k.origins[e]
	if !known {
		k.origins[e] = unknown // a value may be defined in terms of itself
		o = k.findOrigin(ast.Unparen(e))
		k.origins[e] = o
	}
	return o
}

func (k *checker) findOrigin(e ast.Expr) origin {
	switch e := e.(type) {
	case *ast.BasicLit:
		return fixed
	case *ast.Ident, *ast.SelectorExpr:
		if path, _ := k.Qualified(e); path == "time" || path == "math" {
			return fixed
		}
		if idName.MatchString(lastIdent(e).Name) {
			return unknown // an id is reported where it is set, and not wherever it is copied
		}
		return k.originOf(k.onlyValue(e))
	case *ast.UnaryExpr:
		return k.originOf(e.X)
	case *ast.BinaryExpr:
		if e.Op == token.REM && k.originOf(e.X).isTimeValue() {
			return timeRemainder
		}
		if e.Op == token.SUB && k.originOf(e.Y) != fixed {
			return unknown // a difference between two times is a measurement
		}
		return k.originOfAll(e.X, e.Y)
	case *ast.CallExpr:
		return k.originOfCall(e)
	}
	return unknown
}

// originOfAll returns the origin of a number or string that is computed from some operands.
func (k *checker) originOfAll(operands ...ast.Expr) origin {
	all := fixed
	for _, e := range operands {
		switch o := k.originOf(e); o {
		case unknown, infinity:
			return unknown
		case currentTime, timeNumber, timeRemainder:
			all = max(all, o, timeNumber)
		}
	}
	return all
}

func (k *checker) originOfCall(call *ast.CallExpr) origin {
	path, name := k.Qualified(call.Fun)
	method, isSelector := call.Fun.(*ast.SelectorExpr)
	switch {
	case k.Callee(call) != nil:
		return k.originOf(k.onlyValue(call.Fun))
	case path == "math" && name == "Inf":
		return infinity
	case k.convertsToInteger(call), k.Info.Types[call.Fun].IsType(), path == "fmt", path == "strconv":
		return k.originOfAll(call.Args...)
	case !isSelector:
		return unknown
	case method.Sel.Name == "Now" && !k.lab.OwnClock: // time.Now, or the node's clock if it is exact
		return currentTime
	case k.originOf(method.X) != currentTime:
		return unknown
	}
	switch name := method.Sel.Name; {
	case name == "UTC", name == "Local":
		return currentTime
	case strings.HasPrefix(name, "Unix"), slices.Contains([]string{"Nanosecond", "Second", "Format", "String"}, name):
		return timeNumber
	}
	return unknown
}

// convertsToInteger reports whether a call is a conversion to an integer type. Imported packages are not read, so any
// call with one argument counts if it names something in a lab's api package.
func (k *checker) convertsToInteger(call *ast.CallExpr) bool {
	if len(call.Args) != 1 {
		return false
	}
	if path, name := k.Qualified(call.Fun); path != "" {
		return path == "time" && name == "Duration" || isOurs(path, name)
	}
	to := k.Info.Types[call.Fun]
	if !to.IsType() {
		return false
	}
	basic, ok := to.Type.Underlying().(*types.Basic)
	return ok && basic.Info()&types.IsInteger != 0
}
