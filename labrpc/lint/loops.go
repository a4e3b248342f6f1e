package lint

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// A trait describes what can happen in a loop or a function.
type trait uint8

const (
	waits  trait = 1 << iota // it waits, or calls an unknown function, which may wait
	leaves                   // it can end the loop
	polls                    // it locks a mutex, yields or loads an atomic variable
	works                    // it changes a variable that exists after the iteration
)

// checkLoops warns of loops that never wait and that end only if time passes or another
// goroutine does something. In virtual time, neither can happen.
func (k *checker) checkLoops() {
	for _, f := range k.Syntax {
		k.inspect(f, func(n ast.Node) bool {
			if loop, ok := n.(*ast.ForStmt); ok && loop.Init == nil && loop.Post == nil {
				k.checkLoop(loop, k.traitsOf(loop))
			}
			return true
		})
	}
}

func (k *checker) checkLoop(loop *ast.ForStmt, traits trait) {
	switch {
	case traits&waits != 0:
	case loop.Cond == nil && traits&leaves == 0:
		k.add(ruleSpin, loop.Pos(), "This loop never ends and never waits")
	case loop.Cond != nil && k.asksOthers(loop.Cond):
		k.add(ruleSpin, loop.Pos(), "This loop keeps checking %s without ever waiting", source.Text(loop.Cond))
	case loop.Cond != nil && len(loop.Body.List) == 0:
		k.add(ruleSpin, loop.Pos(), "This loop spins until %s changes", source.Text(loop.Cond))
	case loop.Cond == nil && traits&(polls|works) == polls:
		k.add(ruleSpin, loop.Pos(), "This loop keeps checking for a change without ever waiting")
	}
}

// traitsOf returns the traits of a loop or a function. Each is read only once. A function that
// calls itself counts as one that waits.
func (k *checker) traitsOf(code ast.Node) trait {
	if known, ok := k.traits[code]; ok {
		return known
	}
	k.traits[code] = waits
	var all trait
	k.inspect(code, func(n ast.Node) bool {
		if n == nil {
			return false
		}
		if source.IsElsewhere(n) {
			all |= works
			return false
		}
		switch n := n.(type) {
		case *ast.ForStmt:
			if n != code {
				all |= k.traitsOf(n)
				return false
			}
		case *ast.ReturnStmt:
			all |= leaves
		case *ast.BranchStmt:
			if n.Tok == token.BREAK || n.Tok == token.GOTO {
				all |= leaves
			}
		case *ast.AssignStmt:
			if n.Tok != token.DEFINE {
				all |= works
			}
		case *ast.IncDecStmt:
			all |= works
		case *ast.CallExpr:
			all |= k.traitsOfCall(n)
		}
		if k.Waits(n).At != nil {
			all |= waits
		}
		return true
	})
	k.traits[code] = all
	return all
}

func (k *checker) traitsOfCall(call *ast.CallExpr) trait {
	if k.IsBuiltin(call, "panic") {
		return leaves
	}
	if fn := k.Callee(call); fn != nil {
		if fn.Body == nil {
			return works | waits
		}
		return works | k.traitsOf(fn)&waits
	}
	path, name := k.Qualified(call.Fun)
	sel, isSel := call.Fun.(*ast.SelectorExpr)
	var all trait
	switch {
	case k.Lock(call) != nil, path == "runtime" && name == "Gosched", isSel && strings.HasPrefix(sel.Sel.Name, "Load"):
		all = polls
	case isSel && strings.HasPrefix(sel.Sel.Name, "CompareAndSwap"):
		all = works
	}
	if k.callsUnknown(call, path, name) {
		all |= waits
	}
	return all
}

// quickMethods are methods of other packages that do not wait. Lock is one of them,
// because locks are held only for a moment; otherwise there is another warning.
var quickMethods = []string{
	"Lock", "Unlock", "RLock", "RUnlock", "TryLock", "Load", "Store", "Swap", "Add", "CompareAndSwap",
	"Signal", "Broadcast", "Done", "Err", "Logf", "State", "ID", "Now", "Since", "Sub", "Before", "After",
	"Unix", "UnixNano", "Int64N", "IntN", "Intn", "Int63n", "Float64", "ReadRaftState", "ReadSnapshot",
	"RaftStateSize", "Save",
}

// callsUnknown reports whether a call of a function outside the package may wait.
func (k *checker) callsUnknown(call *ast.CallExpr, path, name string) bool {
	if tv, ok := k.Info.Types[call.Fun]; ok && (tv.IsType() || tv.IsBuiltin()) {
		return false
	}
	switch {
	case path == "sync/atomic", path == "runtime" && name == "Gosched", path == "log":
		return false
	case path == "time" && (name == "Now" || name == "Since" || name == "Until"):
		return false
	case path != "":
		return !slices.Contains(purePackages, path) || path == "io" || path == "os"
	}
	sel, ok := call.Fun.(*ast.SelectorExpr)
	return !ok || !slices.Contains(quickMethods, sel.Sel.Name)
}

// asksOthers reports whether a condition depends on the time, on an atomic variable, or
// on whether the node was killed.
func (k *checker) asksOthers(cond ast.Expr) bool {
	found := false
	k.inspect(cond, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			path, name := k.Qualified(call.Fun)
			if sel, ok := call.Fun.(*ast.SelectorExpr); ok && path == "" {
				name = sel.Sel.Name
			}
			readsState := strings.HasPrefix(name, "Load") || strings.EqualFold(name, "killed")
			readsClockOrContext := path == "time" || path == "" && slices.Contains([]string{"Now", "Err"}, name)
			found = found || readsState || readsClockOrContext
		}
		return !found
	})
	return found
}
