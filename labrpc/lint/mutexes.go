package lint

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// checkCopies warns of receivers and parameters that copy a mutex.
func (k *checker) checkCopies() {
	for _, fn := range k.Functions() {
		if fn.Recv != nil {
			k.checkCopied(fn, "receiver", fn.Recv)
		}
		k.checkCopied(fn, "parameter", fn.Type.Params)
	}
}

func (k *checker) checkCopied(fn *ast.FuncDecl, kind string, list *ast.FieldList) {
	for _, field := range list.List {
		if t := k.Info.TypeOf(field.Type); t != nil && k.containsMutex(t) {
			k.add(ruleCopy, field.Pos(), "%s gets a copy of its %s %s, so any changes to the fields are lost",
				fn.Name.Name, source.Text(field.Type), kind)
		}
	}
}

// containsMutex reports whether a copy of a value of a type also copies a mutex.
func (k *checker) containsMutex(t types.Type) bool {
	if contains, known := k.mutexes[t]; known {
		return contains
	}
	k.mutexes[t] = false // a wrong program may have a type that contains itself
	contains := false
	if _, isPointer := behind(t); !isPointer {
		contains = slices.Contains([]string{"sync.Mutex", "sync.RWMutex"}, foreignType(t))
	}
	switch u := t.Underlying().(type) {
	case *types.Array:
		contains = k.containsMutex(u.Elem())
	case *types.Struct:
		for field := range u.Fields() {
			contains = contains || k.containsMutex(field.Type())
		}
	}
	k.mutexes[t] = contains
	return contains
}

// checkReadLocks warns of each call in a statement or expression that calls RLock on a mutex that is held.
func (k *checker) checkReadLocks(n ast.Node, h held) {
	if len(h) == 0 {
		return
	}
	k.eachReadLock(n, func(call *ast.CallExpr, mutex string) {
		if since, locked := h[mutex]; locked {
			k.add(ruleTwice, call.Pos(), "%s is still locked (since line %d) when %s locks it for reading",
				source.Shorten(mutex), k.Position(since).Line, source.Text(call.Fun))
		}
	})
}

// eachReadLock calls found for each mutex, such as "rf.mu", that a call in n locks for reading, itself or in methods
// of the program.
func (k *checker) eachReadLock(n ast.Node, found func(call *ast.CallExpr, mutex string)) {
	source.Inspect(n, func(n ast.Node) bool {
		k.steps++
		call, ok := n.(*ast.CallExpr)
		if !ok {
			_, deferred := n.(*ast.DeferStmt)
			return !deferred
		}
		sel, ok := ast.Unparen(call.Fun).(*ast.SelectorExpr)
		if !ok || !isPath(sel.X) {
			return true
		}
		if fn := k.Callee(call); fn != nil {
			for _, rest := range k.readLocksOf(fn) {
				found(call, types.ExprString(sel.X)+rest)
			}
		} else if sel.Sel.Name == "RLock" {
			found(call, types.ExprString(sel.X))
		}
		return true
	})
}

// readLocksOf returns the mutexes of its receiver that a method locks for reading, without the name of the receiver,
// as in ".mu". A method that first unlocks the mutex of its caller has none.
func (k *checker) readLocksOf(fn *ast.FuncDecl) []string {
	locks, known := k.readLocks[fn]
	namesReceiver := fn.Recv != nil && len(fn.Recv.List) > 0 && len(fn.Recv.List[0].Names) > 0
	if known || fn.Body == nil || !namesReceiver {
		return locks
	}
	k.readLocks[fn] = nil // for recursive calls
	if k.unlocksFirst(fn) {
		return nil
	}
	receiver := fn.Recv.List[0].Names[0].Name
	k.eachReadLock(fn.Body, func(_ *ast.CallExpr, mutex string) {
		rest, ok := strings.CutPrefix(mutex, receiver)
		ofReceiver := ok && (rest == "" || rest[0] == '.') && strings.Count(rest, ".") <= longestPath
		if ofReceiver && len(locks) < manyLocks && !slices.Contains(locks, rest) {
			locks = append(locks, rest)
		}
	})
	k.readLocks[fn] = locks
	return locks
}

// longestPath limits the number of fields between a variable and a mutex that checkReadLocks follows.
const longestPath = 4

// isPath reports whether an expression is a variable or one of its fields, such as rf.log.mu.
func isPath(e ast.Expr) bool {
	for range longestPath {
		if sel, ok := e.(*ast.SelectorExpr); ok {
			e = sel.X
		}
	}
	_, ok := e.(*ast.Ident)
	return ok
}
