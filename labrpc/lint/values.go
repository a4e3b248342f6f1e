package lint

import (
	"go/ast"
	"go/token"
	"regexp"
	"strings"

	"distlabs/labrpc/source"
)

// idName matches the names of variables and fields that hold an id. Only its name tells an id from a timestamp.
var idName = regexp.MustCompile(
	`(^|_)(?i:(c|u|uu|gu|my|op|req|request|msg|query|client|clerk|session)?id|nonce)$` +
		`|(ID|Id|Uid|Uuid|Nonce)$|^(?i:client|clerk|session|identity|identifier|me)$`)

// checkValues warns of values that work on a student's computer, but not in virtual time or on another processor.
func (k *checker) checkValues() {
	for _, f := range k.Syntax {
		k.inspect(f, func(n ast.Node) bool {
			eachAssignment(n, k.checkID)
			if call, ok := n.(*ast.CallExpr); ok {
				k.checkSeed(call)
				k.checkConversion(call)
			}
			return true
		})
	}
}

func (k *checker) checkID(name *ast.Ident, value ast.Expr) {
	if k.originOf(value).isTimeValue() && idName.MatchString(name.Name) && !k.isMapKey(name) {
		k.add(ruleTimeID, name.Pos(), "%s comes from the current time, so it may not be unique", name.Name)
	}
}

// isMapKey reports whether a name is a key in a map literal, where it is read and not set.
func (k *checker) isMapKey(name *ast.Ident) bool {
	pair := k.up(name)
	if _, ok := pair.(*ast.SelectorExpr); ok {
		pair = k.up(pair)
	}
	literal, ok := k.up(pair).(*ast.CompositeLit)
	if !ok {
		return false
	}
	_, isMap := literal.Type.(*ast.MapType)
	return isMap
}

func (k *checker) checkSeed(call *ast.CallExpr) {
	path, name := k.Qualified(call.Fun)
	method, isSelector := call.Fun.(*ast.SelectorExpr)
	createsSource := strings.HasPrefix(path, "math/rand") && (name == "NewSource" || name == "NewPCG")
	reseeds := path == "" && isSelector && method.Sel.Name == "Seed" // rand.Seed has no effect; see checkRandom
	if (createsSource || reseeds) && k.originOfAll(call.Args...).isTimeValue() {
		k.add(ruleTimeSeed, call.Pos(), "The seed comes from the current time, so nodes may draw the same random numbers")
	}
}

func (k *checker) checkConversion(call *ast.CallExpr) {
	if !k.convertsToInteger(call) {
		return
	}
	switch k.originOf(call.Args[0]) {
	case infinity:
		k.add(ruleInfinity, call.Pos(), "%s converts infinity to an integer, and the result depends on the CPU",
			source.Text(call))
	case timeRemainder:
		if path, _ := k.Qualified(call.Fun); path == "time" && k.isAdded(call) {
			k.add(ruleTimeSeed, call.Pos(), "This duration comes from the current time, so nodes may pick the same one")
		}
	}
}

// isAdded reports whether a duration, or a multiple of it, is used as it is or lengthens another one. A remainder of the
// time that is subtracted instead is not meant to be random: it gives the wait until the next period.
func (k *checker) isAdded(duration ast.Expr) bool {
	around, ok := k.up(duration).(*ast.BinaryExpr)
	if ok && around.Op == token.MUL {
		around, ok = k.up(around).(*ast.BinaryExpr)
	}
	return !ok || around.Op == token.ADD
}
