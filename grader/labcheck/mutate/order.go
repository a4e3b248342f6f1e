package mutate

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"

	"distlabs/labrpc/source"
)

// effects describes how a statement can interact with other statements.
type effects struct {
	reads, writes map[types.Object]bool // fields
	shares        bool                  // other functions can see some of them
	leaves        bool                  // it may leave the block
	acts          bool                  // it waits, or sends something
}

// orderMatters reports whether a program may notice if two statements are exchanged. It is not exact: some such changes
// leave the program correct. If the order matters only for a local variable, the program would hardly compile.
func (p *Program) orderMatters(first, second ast.Stmt) bool {
	a, b := p.effects(first), p.effects(second)
	dependent := a.before(b) || b.before(a)
	return dependent && !p.endAlike(first, second) && !isLock(first) && !isLock(second)
}

// isLock reports whether a statement only locks or unlocks a mutex. The race detector finds a statement on the wrong
// side of it, and a survey runs without the detector.
func isLock(st ast.Stmt) bool {
	alone, ok := st.(*ast.ExprStmt)
	if !ok {
		return false
	}
	call, ok := alone.X.(*ast.CallExpr)
	return ok && source.Called(call) != nil && locks.MatchString(source.Called(call).Name)
}

var locks = regexp.MustCompile(`(?i)^r?(un)?lock$`)

// endAlike reports whether two statements check conditions, and then both do the same.
func (p *Program) endAlike(first, second ast.Stmt) bool {
	a, ok := first.(*ast.IfStmt)
	b, also := second.(*ast.IfStmt)
	if !ok || !also {
		return false
	}
	plain := a.Init == nil && b.Init == nil && a.Else == nil && b.Else == nil
	return plain && p.text(a.Body) == p.text(b.Body)
}

// before reports whether b may notice that a is before it.
func (a effects) before(b effects) bool {
	for field := range a.writes {
		if b.reads[field] || b.writes[field] {
			return true
		}
	}
	noticesAction := b.acts || b.leaves || b.shares
	noticesLeaving := b.leaves || len(b.writes) > 0
	return a.acts && noticesAction || a.leaves && noticesLeaving
}

// effects returns the effects of a statement, including the effects of the functions that it calls.
func (p *Program) effects(st ast.Stmt) effects {
	e := effects{reads: make(map[types.Object]bool), writes: make(map[types.Object]bool)}
	switch st.(type) {
	case *ast.CaseClause, *ast.CommClause, *ast.DeclStmt, *ast.DeferStmt:
		return e
	}
	p.add(&e, st, make(map[types.Object]bool))
	return e
}

// Calls to other packages that can happen in any order: all functions of the packages in pure, and the functions
// and methods that are named in quiet.
var (
	pure  = []string{"bytes", "cmp", "errors", "fmt", "maps", "math", "slices", "sort", "strings", "time"}
	quiet = []string{
		"Clock", "ID", "Int64N", "IntN", "Life", "Lock", "Now", "Peer", "Peers", "Persister", "Rand",
		"ReadRaftState", "ReadSnapshot", "RLock", "RUnlock", "State", "Unlock",
	}
)

// add adds the effects of a part of a function. called are the functions that are already included.
func (p *Program) add(e *effects, n ast.Node, called map[types.Object]bool) {
	inside := len(called) > 0 // its returns do not leave the block of the statement
	near := make(map[ast.Node]bool)
	ast.Inspect(n, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.ForStmt, *ast.RangeStmt:
			jumps(n, near)
		case *ast.SelectStmt:
			if isNudge(n) {
				return false
			}
			e.acts = true
		case *ast.GoStmt: // it hardly does anything before the next statement
			for _, arg := range n.Call.Args {
				p.add(e, arg, called)
			}
			return false
		case *ast.AssignStmt:
			for _, to := range n.Lhs {
				p.use(e, e.writes, to)
			}
		case *ast.IncDecStmt:
			p.use(e, e.writes, n.X)
		case *ast.SelectorExpr:
			p.use(e, e.reads, n)
		case *ast.CallExpr:
			p.call(e, n, called)
		case *ast.ReturnStmt, *ast.BranchStmt:
			e.leaves = e.leaves || !inside && !near[n]
		case *ast.SendStmt:
			e.acts = true
		case *ast.UnaryExpr:
			e.acts = e.acts || n.Op == token.ARROW
		}
		return true
	})
}

// jumps adds the statements that end a loop or one of its turns, but do not leave the block with the loop.
func jumps(loop ast.Node, near map[ast.Node]bool) {
	ast.Inspect(loop, func(n ast.Node) bool {
		if jump, ok := n.(*ast.BranchStmt); ok && jump.Label == nil {
			near[jump] = true
		}
		return true
	})
}

// isNudge reports whether a statement only wakes a goroutine, if it waits. This goroutine hardly does anything before
// the next statement.
func isNudge(n *ast.SelectStmt) bool {
	waits := true
	for _, clause := range n.Body.List {
		clause := clause.(*ast.CommClause)
		waits = waits && clause.Comm != nil
		if _, sends := clause.Comm.(*ast.SendStmt); clause.Comm != nil && !sends || len(clause.Body) > 0 {
			return false
		}
	}
	return !waits
}

// use adds the field that an expression is, or to which it belongs.
func (p *Program) use(e *effects, all map[types.Object]bool, n ast.Expr) {
	switch n := n.(type) {
	case *ast.IndexExpr:
		p.use(e, all, n.X)
	case *ast.StarExpr:
		p.use(e, all, n.X)
	case *ast.SelectorExpr:
		if field, ok := p.info.Uses[n.Sel].(*types.Var); ok {
			all[field] = true
			e.shares = e.shares || !p.isOwn(n.X)
		}
	}
}

// isOwn reports whether n is a message, or a variable that contains a struct. Only the function itself uses them, until
// it returns.
func (p *Program) isOwn(n ast.Expr) bool {
	id, ok := n.(*ast.Ident)
	if !ok {
		return false
	}
	_, isStruct := p.info.Types[n].Type.Underlying().(*types.Struct)
	return isStruct || id.Name == "args" || id.Name == "reply"
}

func (p *Program) call(e *effects, n *ast.CallExpr, called map[types.Object]bool) {
	tv := p.info.Types[n.Fun]
	name := source.Called(n)
	if tv.IsBuiltin() && slices.Contains([]string{"clear", "close", "copy", "delete"}, name.Name) {
		p.use(e, e.writes, n.Args[0])
	}
	if tv.IsType() || tv.IsBuiltin() {
		return
	}
	if name == nil {
		return // a function literal, which is in the statement
	}
	fn := p.info.Uses[name]
	if body := p.bodies[fn]; body != nil {
		if !called[fn] {
			called[fn] = true
			p.add(e, body, called)
		}
		return
	}
	harmless := fn.Pkg() != nil && (slices.Contains(pure, fn.Pkg().Path()) || slices.Contains(quiet, name.Name))
	if name.Name == "Sleep" || !harmless {
		e.acts = true
	}
}
