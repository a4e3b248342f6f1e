package source

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// A Wait is something for which a goroutine may wait in virtual time: a remote call, a sleep, a
// channel, a WaitGroup or a Cond.
type Wait struct {
	At     ast.Node // where the goroutine waits; nil if there is no wait
	Blocks bool     // the wait blocks others that need a lock that the goroutine holds; see [Package.Waits]

	kind string        // "a send on "; may be ""
	of   ast.Expr      // the channel or the method; nil for a select
	in   *ast.FuncDecl // the function of the package that is called at At and waits; may be nil
}

// String describes the wait, such as "a send on rf.applied".
func (w Wait) String() string {
	text := w.kind
	if w.of != nil {
		text += Text(w.of)
	}
	if w.in != nil {
		return w.in.Name.Name + ", which waits for " + text
	}
	return text
}

// Text returns an expression as a message shows it.
func Text(e ast.Expr) string { return Shorten(types.ExprString(e)) }

// Shorten truncates a long piece of code, because there may be a message that quotes it for each line of a file.
func Shorten(code string) string {
	if len(code) <= 100 {
		return code
	}
	return strings.ToValidUTF8(code[:100], "") + "…"
}

// Waits returns what an expression or statement itself waits for. Cond.Wait does not block others, because it releases
// its lock. Neither does Sleep(0), or a send on a channel with a buffer, because that is usually large enough.
func (p *Package) Waits(n ast.Node) Wait {
	switch n := n.(type) {
	case *ast.CallExpr:
		sel, ok := ast.Unparen(n.Fun).(*ast.SelectorExpr)
		switch {
		case !ok:
		case IsRemote(n):
			return Wait{At: n, of: sel, Blocks: true}
		case sel.Sel.Name == "Sleep" && len(n.Args) == 1:
			return Wait{At: n, of: sel, Blocks: !p.isZero(n.Args[0])}
		case sel.Sel.Name == "Wait" && p.Declaration(sel.Sel) == nil:
			return Wait{At: n, of: sel, Blocks: p.isWaitGroup(sel.X)}
		}
	case *ast.SendStmt:
		if !p.chosen[n] {
			return Wait{At: n, kind: "a send on ", of: n.Chan, Blocks: !p.hasRoom(n.Chan)}
		}
	case *ast.UnaryExpr:
		if n.Op == token.ARROW && !p.chosen[n] {
			return Wait{At: n, kind: "a receive from ", of: n.X, Blocks: true}
		}
	case *ast.SelectStmt:
		blocks := true
		for _, c := range n.Body.List {
			switch comm := c.(*ast.CommClause).Comm.(type) {
			case nil:
				return Wait{}
			case *ast.SendStmt:
				blocks = blocks && !p.hasRoom(comm.Chan)
			}
		}
		return Wait{At: n, kind: "a select", Blocks: blocks}
	case *ast.RangeStmt:
		if _, ok := p.channel(n.X); ok {
			return Wait{At: n, kind: "a receive from ", of: n.X, Blocks: true}
		}
	}
	return Wait{}
}

// Blocked returns the waits in a node during which a lock that the goroutine holds stays locked,
// including the waits in the functions of the package that it calls.
func (p *Package) Blocked(n ast.Node) (all []Wait) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.inOrder(n, func(n ast.Node) bool {
		if w := p.Waits(n); w.Blocks {
			all = append(all, w)
			return false
		}
		if call, ok := n.(*ast.CallExpr); ok {
			if fn := p.Callee(call); fn != nil {
				if w := p.blockedIn(fn); w.Blocks {
					w.At, w.in = call, fn
					all = append(all, w)
				}
			}
		}
		return true
	})
	return all
}

// blockedIn returns the first wait of Blocked in the body of a function. It returns none if the function first
// unlocks a mutex. Each function is read only once, so for recursive functions the result may be incomplete.
func (p *Package) blockedIn(fn *ast.FuncDecl) (what Wait) {
	if what, known := p.blocks[fn]; known || fn.Body == nil {
		return what
	}
	p.blocks[fn] = Wait{} // for recursive calls
	done := false
	p.inOrder(fn.Body, func(n ast.Node) bool {
		if done {
			return false
		}
		if call, ok := n.(*ast.CallExpr); ok {
			if l := p.lock(call); l != nil && l.Unlocks {
				if _, deferred := p.parents[call].(*ast.DeferStmt); !deferred {
					done = true
					return false
				}
			}
			if callee := p.Callee(call); callee != nil {
				what = p.blockedIn(callee)
			}
		}
		if w := p.Waits(n); w.Blocks {
			what = w
		}
		done = what.Blocks
		return !done
	})
	p.blocks[fn] = what
	return what
}

// MayWait reports whether a goroutine may wait when it executes a node, also in the functions of
// the package that it calls.
func (p *Package) MayWait(n ast.Node) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.mayWait(n)
}

// mayWait is MayWait. The caller holds p.mu. For recursive functions, the result may be incomplete.
func (p *Package) mayWait(n ast.Node) (yes bool) {
	p.inOrder(n, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok && !yes {
			if fn := p.Callee(call); fn == nil {
				yes = Called(call) == nil && !p.Info.Types[call.Fun].IsType() // an unknown function
			} else if fn.Body != nil {
				waits, known := p.pauses[fn]
				if !known {
					p.pauses[fn] = false // for recursive calls
					waits = p.mayWait(fn.Body)
					p.pauses[fn] = waits
				}
				yes = waits
			}
		}
		yes = yes || p.Waits(n).At != nil
		return !yes
	})
	return yes
}

// channel returns the type of an expression if it is a channel.
func (p *Package) channel(e ast.Expr) (*types.Chan, bool) {
	t := p.Info.TypeOf(e)
	if t == nil {
		return nil, false
	}
	c, ok := t.Underlying().(*types.Chan)
	return c, ok
}

// isZero reports whether an expression is the constant 0.
func (p *Package) isZero(e ast.Expr) bool {
	if literal, ok := ast.Unparen(e).(*ast.BasicLit); ok { // the arguments of an unknown function may have no types
		return literal.Value == "0"
	}
	value := p.Info.Types[e].Value
	return value != nil && value.ExactString() == "0"
}

// hasRoom reports whether a channel is known to have a buffer, or all channels of its type in the package have one.
func (p *Package) hasRoom(ch ast.Expr) bool {
	if p.IsBuffered != nil && p.IsBuffered(ch) {
		return true
	}
	c, ok := p.channel(ch)
	if !ok {
		return false
	}
	p.readMakes.Do(func() {
		p.buffered = make(map[string]bool)
		for _, f := range p.Syntax {
			p.inspect(f, p.noteMake)
		}
	})
	return p.buffered[types.TypeString(c.Elem(), nil)]
}

// noteMake records in buffered whether a channel has a buffer.
func (p *Package) noteMake(n ast.Node) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok || len(call.Args) == 0 {
		return true
	}
	c, ok := p.channel(call.Args[0])
	if id, isName := call.Fun.(*ast.Ident); !ok || !isName || id.Name != "make" {
		return true
	}
	buffered := false
	if len(call.Args) == 2 {
		size := p.Info.Types[call.Args[1]].Value
		buffered = size == nil || size.ExactString() != "0"
	}
	key := types.TypeString(c.Elem(), nil)
	before, seen := p.buffered[key]
	p.buffered[key] = buffered && (before || !seen)
	return true
}

func (p *Package) isWaitGroup(e ast.Expr) bool {
	t := p.Info.TypeOf(e)
	if t == nil {
		return false
	}
	if ptr, ok := t.Underlying().(*types.Pointer); ok {
		t = ptr.Elem()
	}
	n, ok := types.Unalias(t).(*types.Named)
	return ok && n.Obj().Name() == "WaitGroup"
}
