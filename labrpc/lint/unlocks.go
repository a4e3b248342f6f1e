package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// mostSearches limits how many functions that may have forgotten an Unlock are read again,
// because each may contain many others.
const mostSearches = 100

// An exit is a place where a function returns.
type exit struct {
	at   token.Pos
	held held
}

// function follows a function, and warns of each exit at which it has left a mutex
// locked. Some functions do so on purpose, and there must be no false alarms. So a
// function is left out if anything else may unlock the mutex: a deferred call, another
// goroutine, or a caller.
func (k *checker) function(fn ast.Node, body *ast.BlockStmt) {
	k.exits = nil
	k.breaks = nil
	k.far = nil
	k.unclear = false
	end, on := k.block(body.List, held{})
	if on {
		k.exits = append(k.exits, exit{body.Rbrace, end})
	}
	exits := slices.DeleteFunc(k.exits, func(e exit) bool { return len(e.held) == 0 })
	if len(exits) == 0 || k.unclear {
		return
	}
	if k.searches++; k.searches > mostSearches || k.unlocksLater(fn) {
		return
	}
	name, uses := "This function", k.lockUses(fn)
	declared, ok := fn.(*ast.FuncDecl)
	switch {
	case uses[0].unlocks: // it unlocks the mutex only for a while
		return
	case ok && k.callerUnlocks(declared):
		return
	case ok:
		name = declared.Name.Name
	case !slices.ContainsFunc(uses, func(u lockUse) bool { return u.unlocks }):
		return // lock := func() { rf.mu.Lock() }
	}
	for _, e := range exits {
		mutex := slices.Sorted(maps.Keys(e.held))[0]
		k.add(ruleUnlock, e.at, "%s returns here, but %s is still locked (since line %d)",
			name, source.Shorten(mutex), k.Position(e.held[mutex]).Line)
	}
}

// unlocksLater reports whether a function contains code that may unlock a mutex for it at
// another time, or in a way that checkLocks does not follow: a call that is deferred or part
// of an expression, a method value, or a function literal that unlocks before it locks.
func (k *checker) unlocksLater(fn ast.Node) (yes bool) {
	type function struct {
		node ast.Node
		used bool // it has locked or unlocked
	}
	var path []ast.Node
	var around []function
	k.inspect(fn, func(n ast.Node) bool {
		if n == nil {
			last := len(path) - 1
			if path[last] == around[len(around)-1].node {
				around = around[:len(around)-1]
			}
			path = path[:last]
			return true
		}
		if n == fn {
			around = append(around, function{node: n})
		}
		switch n := n.(type) {
		case *ast.FuncLit:
			if n != fn {
				around = append(around, function{node: n})
			}
		case *ast.CallExpr:
			l, callee := k.Lock(n), k.Callee(n)
			if l == nil && (callee == nil || !k.unlocksFirst(callee)) {
				break
			}
			inner := &around[len(around)-1]
			if l == nil || l.Unlocks {
				_, followed := k.up(n).(*ast.ExprStmt)
				yes = yes || inner.node == fn && !followed || inner.node != fn && !inner.used
			}
			inner.used = true
		case *ast.SelectorExpr:
			if call, ok := k.up(n).(*ast.CallExpr); !ok || call.Fun != n {
				yes = yes || strings.HasSuffix(n.Sel.Name, "Unlock")
			}
		}
		path = append(path, n)
		return true
	})
	return yes
}

// callerUnlocks reports whether a function may leave a mutex locked for its callers: one
// of them unlocks it next, or the name of the function shows it.
func (k *checker) callerUnlocks(fn *ast.FuncDecl) bool {
	if isNamedLock(fn) {
		return true
	}
	calls := k.Uses(k.Info.Defs[fn.Name])
	if len(calls) == 0 {
		return !fn.Name.IsExported() // unused
	}
	mine := k.lockUses(fn)
	for _, id := range calls {
		k.steps++
		outer := k.Outermost(id)
		if outer == nil || outer == fn {
			continue
		}
		uses := k.lockUses(outer)
		byPosition := func(u lockUse, end token.Pos) int { return int(u.at - end) }
		next, _ := slices.BinarySearchFunc(uses, id.End(), byPosition)
		sameField := func(u lockUse) bool { return u.field == uses[next].field }
		if next < len(uses) && uses[next].unlocks && slices.ContainsFunc(mine[:min(len(mine), manyLocks)], sameField) {
			return true
		}
	}
	return false
}

// isNamedLock reports whether the name of a function shows that it locks or unlocks for its caller.
func isNamedLock(fn *ast.FuncDecl) bool {
	name := strings.ToLower(fn.Name.Name)
	return strings.Contains(name, "lock") || strings.Contains(name, "acquire")
}

// A lockUse is a call that locks or unlocks a mutex.
type lockUse struct {
	at      token.Pos
	field   *types.Var // nil if the mutex is no field
	unlocks bool
}

// lockUses returns the calls in a function that lock or unlock, in the order of the
// program.
func (k *checker) lockUses(fn ast.Node) []lockUse {
	if uses, known := k.uses[fn]; known {
		return uses
	}
	var uses []lockUse
	k.inspect(fn, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			if l := k.Lock(call); l != nil {
				uses = append(uses, lockUse{at: call.Pos(), field: l.Field, unlocks: l.Unlocks})
			}
		}
		return true
	})
	k.uses[fn] = uses
	return uses
}
