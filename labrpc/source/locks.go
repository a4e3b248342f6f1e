package source

import (
	"go/ast"
	"go/types"
	"strings"
)

// A Lock is a call that locks or unlocks a mutex: a value of any type with the methods Lock and Unlock.
type Lock struct {
	Field   *types.Var // the mutex, or nil if it is not a field
	Unlocks bool       // the call unlocks the mutex instead of locking it

	of   ast.Expr // the value whose method is called
	rest string   // from there to the mutex, such as ".mu"; may be ""
}

// Mutex returns the mutex as the program names it at the call, such as "rf.mu". The text is made
// only when it is needed, because a long chain of calls has many long ones.
func (l *Lock) Mutex() string { return types.ExprString(l.of) + l.rest }

// Lock returns a description of a call that locks or unlocks a mutex, or nil for other calls. This includes a call of
// one of the program's methods, such as rf.lock(), if the method leaves a mutex of its receiver locked, or unlocks one
// that is locked.
func (p *Package) Lock(call *ast.CallExpr) *Lock {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.lock(call)
}

// lock is Lock. The caller holds p.mu.
func (p *Package) lock(call *ast.CallExpr) *Lock {
	sel, ok := ast.Unparen(call.Fun).(*ast.SelectorExpr)
	if !ok {
		return nil
	}
	if fn := p.Declaration(sel.Sel); fn != nil {
		if l := p.left(fn); l != nil {
			return &Lock{Field: l.Field, Unlocks: l.Unlocks, of: sel.X, rest: l.rest}
		}
	}
	if len(call.Args) > 0 {
		return nil
	}
	switch sel.Sel.Name {
	case "Lock", "RLock", "Unlock", "RUnlock":
		field, _ := p.field(sel.X)
		return &Lock{Field: field, Unlocks: strings.HasSuffix(sel.Sel.Name, "Unlock"), of: sel.X, rest: ""}
	}
	return nil
}

// Leaves returns the mutex that a method leaves locked, or unlocks for its caller, or nil. The
// mutex belongs to its receiver.
func (p *Package) Leaves(fn *ast.FuncDecl) *Lock {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.left(fn)
}

// left is Leaves. The caller holds p.mu. Functions that both lock and unlock are not examined
// further: few of them change the state of a mutex.
func (p *Package) left(fn *ast.FuncDecl) *Lock {
	if l, known := p.locking[fn]; known || fn.Body == nil || fn.Recv == nil || len(fn.Recv.List[0].Names) == 0 {
		return l
	}
	p.locking[fn] = nil // for recursive calls
	var locks, unlocks bool
	p.inspect(fn.Body, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			if l := p.lock(call); l != nil {
				locks = locks || !l.Unlocks
				unlocks = unlocks || l.Unlocks
			}
		}
		return !locks || !unlocks
	})
	if locks == unlocks {
		return nil
	}
	var first *Lock
	p.inOrder(fn.Body, func(n ast.Node) bool { // what another goroutine does comes later
		if call, ok := n.(*ast.CallExpr); ok && first == nil {
			first = p.lock(call)
		}
		return first == nil
	})
	if first == nil {
		return nil
	}
	receiver := fn.Recv.List[0].Names[0]
	rest, ok := strings.CutPrefix(first.Mutex(), receiver.Name)
	if !ok || rest != "" && rest[0] != '.' {
		return nil
	}
	p.locking[fn] = &Lock{Field: first.Field, Unlocks: first.Unlocks, of: receiver, rest: rest}
	return p.locking[fn]
}
