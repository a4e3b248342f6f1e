package source

import (
	"go/ast"
	"go/token"
	"go/types"
)

// A Line is a line of the program that a goroutine executes.
type Line struct {
	File string
	Line int
}

// Locked returns the mutex that the program locks at a line, or nil if that mutex is not a field.
func (p *Package) Locked(at Line) (mutex *types.Var) {
	if fn, _ := p.around(at); fn != nil {
		for _, call := range p.lockCalls(fn) {
			inCall := p.Position(call.Pos()).Line <= at.Line && at.Line <= p.Position(call.End()).Line
			if l := p.Lock(call); !l.Unlocks && inCall {
				return l.Field
			}
		}
	}
	return nil
}

// MayHold reports whether a goroutine may hold a mutex, given the lines of the calls that it is in,
// the outermost first. It follows the calls of Lock and Unlock in the order of the text, without the
// other branches of the statements that the goroutine is in. It can be wrong after a statement
// that locks or unlocks in one branch only.
func (p *Package) MayHold(mutex *types.Var, calls []Line) (holds bool) {
	for _, at := range calls {
		fn, loop := p.around(at)
		if fn == nil {
			continue
		}
		all := p.lockCalls(fn)
		if loop != nil { // the rounds before
			for _, call := range all {
				if loop.Pos() <= call.Pos() && call.End() <= loop.End() {
					holds = p.after(call, mutex, at, holds)
				}
			}
		}
		for _, call := range all {
			if p.Position(call.Pos()).Line < at.Line && !p.inOtherBranch(call, at) {
				holds = p.after(call, mutex, at, holds)
			}
		}
	}
	return holds
}

// inOtherBranch reports whether a node is in one branch of an if, switch or select, and a later line is in another one.
func (p *Package) inOtherBranch(n ast.Node, at Line) bool {
	endsBefore := func(n ast.Node) bool { return p.Position(n.End()).Line < at.Line }
	for ; p.parents[n] != nil; n = p.parents[n] {
		if !endsBefore(n) {
			return false
		}
		parent := p.parents[n]
		switch n.(type) {
		case *ast.BlockStmt:
			if _, ofIf := parent.(*ast.IfStmt); ofIf && !endsBefore(parent) {
				return true
			}
		case *ast.CaseClause, *ast.CommClause:
			if !endsBefore(parent) {
				return true
			}
		}
	}
	return false
}

// after returns whether a mutex is held after a call of Lock or Unlock, for a goroutine that later reaches a line.
func (p *Package) after(call *ast.CallExpr, mutex *types.Var, at Line, holds bool) bool {
	l := p.Lock(call)
	if l.Field != mutex {
		return holds
	}
	if !l.Unlocks {
		return true
	}
	stmt, ok := p.parents[call].(*ast.ExprStmt)
	if !ok {
		return holds // a deferred Unlock
	}
	var list []ast.Stmt
	switch block := p.parents[stmt].(type) {
	case *ast.BlockStmt:
		list = block.List
	case *ast.CaseClause:
		list = block.Body
	case *ast.CommClause:
		list = block.Body
	}
	if len(list) == 0 {
		return false
	}
	if p.Position(list[0].Pos()).Line <= at.Line && at.Line <= p.Position(list[len(list)-1].End()).Line {
		return false
	}
	switch last := list[len(list)-1].(type) {
	case *ast.ReturnStmt:
		return holds // the goroutine has not been in this branch
	case *ast.BranchStmt:
		return holds && (last.Tok != token.BREAK || at.Line <= p.Position(p.loopAround(last).End()).Line)
	}
	return false
}

// loopAround returns the innermost statement around a node that a break can leave, or the node.
func (p *Package) loopAround(n ast.Node) ast.Node {
	for around := p.parents[n]; around != nil; around = p.parents[around] {
		switch around.(type) {
		case *ast.ForStmt, *ast.RangeStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			return around
		}
	}
	return n
}

// around returns the innermost function and the outermost loop in it around a line, or nil.
func (p *Package) around(at Line) (fn, loop ast.Node) {
	f := p.File(at.File)
	if f == nil || at.Line < 1 || at.Line > p.Set.File(f.FileStart).LineCount() {
		return nil, nil
	}
	p.inspect(f, func(n ast.Node) bool {
		if n == nil || p.Position(n.Pos()).Line > at.Line || p.Position(n.End()).Line < at.Line {
			return n == f
		}
		switch n.(type) {
		case *ast.FuncDecl, *ast.FuncLit:
			fn, loop = n, nil
		case *ast.ForStmt, *ast.RangeStmt:
			if loop == nil {
				loop = n
			}
		}
		return true
	})
	return fn, loop
}

// lockCalls returns the calls in a function that lock or unlock, without those in function literals.
func (p *Package) lockCalls(fn ast.Node) (calls []*ast.CallExpr) {
	ast.Inspect(fn, func(n ast.Node) bool {
		if lit, ok := n.(*ast.FuncLit); ok && lit != fn {
			return false
		}
		if call, ok := n.(*ast.CallExpr); ok && p.Lock(call) != nil {
			calls = append(calls, call)
		}
		return true
	})
	return calls
}
