package why

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"

	"distlabs/labrpc/tool/leaveout"
)

// leftOut returns the numbers of the statements that are left out together with a statement, and its own: a
// Lock and its Unlock, or an Unlock and the next Lock.
func (p *Program) leftOut(st leaveout.Statement) []int {
	if h := p.held(st); h != nil && h.until != 0 {
		return []int{st.Number, h.until}
	}
	if pair := p.pair(st); pair != nil {
		return pair
	}
	return []int{st.Number}
}

// Same returns the other statements that are left out together with a statement, and whose answers are
// therefore the same: those that lock and unlock a mutex in a function.
func (p *Program) Same(st leaveout.Statement) (all []leaveout.Statement) {
	if p.Stated(st) != "" {
		return nil
	}
	without := p.leftOut(st)
	for _, n := range without {
		if other := p.Statement(n); n != st.Number && slices.Equal(p.leftOut(other), without) && p.Stated(other) == "" {
			all = append(all, other)
		}
	}
	return all
}

// Opening returns what is left out with a statement, as the beginning of a sentence: "Without this line".
func (p *Program) Opening(st leaveout.Statement) string { return p.opening(st, p.leftOut(st)) }

// opening returns what is left out, as the beginning of a sentence: "Without this line".
func (p *Program) opening(st leaveout.Statement, without []int) string {
	if st.Number < 0 {
		return fmt.Sprintf("If the condition `%s` is always true", st.Text)
	}
	if st.Part && !st.Argument {
		return fmt.Sprintf("Without `%s`", st.Text)
	}
	if st.Argument {
		whole, rest := p.reduced(st)
		return fmt.Sprintf("If `%s` is reduced to `%s`", whole, rest)
	}
	n, _ := p.statement(st)
	if l := p.lockOf(n); l != nil {
		if h := p.held(st); h != nil && h.until != 0 {
			return fmt.Sprintf("If %s stays locked from line %d to line %d",
				l.Mutex(), st.Line, p.Statement(h.until).Line)
		}
		lines := make(map[string][]int)
		for _, n := range without {
			other := p.Statement(n)
			lines[other.File] = append(lines[other.File], other.Line)
		}
		return fmt.Sprintf("Without the calls that lock and unlock %s in %s", l.Mutex(), list(lines))
	}
	switch n := n.(type) {
	case nil:
		return "Without this case"
	case *ast.IfStmt:
		call, stays := p.waitingCall(n.Cond), n.Else != nil || n.Init != nil // what else belongs to the statement
		switch {
		case stays && call != "":
			return fmt.Sprintf("If the condition is never true, and `%s` is not called", call)
		case stays:
			return "If the condition is never true"
		case call != "":
			return fmt.Sprintf("Without this `if` statement and its call to `%s`", call)
		}
		return "Without this `if` statement"
	case *ast.ForStmt, *ast.RangeStmt:
		return "Without this loop"
	case *ast.SwitchStmt, *ast.TypeSwitchStmt:
		return "Without this `switch` statement"
	case *ast.SelectStmt:
		return "Without this `select` statement"
	}
	if st.Last > st.Line {
		return fmt.Sprintf("Without lines %d to %d", st.Line, st.Last)
	}
	return "Without this line"
}

// reduced returns the call of min or max to which an argument belongs, and the other argument.
func (p *Program) reduced(st leaveout.Statement) (whole, rest string) {
	ast.Inspect(p.File(st.File), func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok || len(call.Args) != 2 {
			return whole == ""
		}
		for i, arg := range call.Args {
			if at := p.Position(arg.Pos()); whole == "" && at.Line == st.Line && at.Column == st.Column {
				whole, rest = p.text(n), p.text(call.Args[1-i])
			}
		}
		return whole == ""
	})
	return whole, rest
}

// text returns the text of a node in one line.
func (p *Program) text(n ast.Node) string {
	from := p.Position(n.Pos())
	text := p.Files[from.Filename]
	return strings.Join(strings.Fields(string(text[from.Offset:p.Position(n.End()).Offset])), " ")
}

// Conditions returns the sides of && and || and the arguments of min and max in a statement that has no switch, such as
// a definition, and that begins on a line.
func (p *Program) Conditions(file string, line int) (all []leaveout.Statement) {
	ast.Inspect(p.File(file), func(n ast.Node) bool {
		switch n.(type) {
		case *ast.AssignStmt, *ast.ReturnStmt, *ast.DeclStmt:
			from, to := p.Position(n.Pos()), p.Position(n.End())
			if from.Line != line {
				return true
			}
			for _, st := range p.Statements {
				after := st.Line > from.Line || st.Line == from.Line && st.Column >= from.Column
				before := st.Line < to.Line || st.Line == to.Line && st.Column < to.Column
				if st.File == file && st.Part && after && before {
					all = append(all, st)
				}
			}
			return false
		}
		return true
	})
	return all
}

// A holding describes an Unlock without defer.
type holding struct {
	mutex string
	until int // the number of the next Lock in the same block; 0 if there is none
	waits int // the first line that may wait between the Unlock and the next Lock in its block; 0 if there is none
}

// held returns how long a mutex stays locked without a statement that unlocks it, or nil for other statements.
func (p *Program) held(st leaveout.Statement) *holding {
	n, around := p.statement(st)
	own := p.lockOf(n)
	if _, deferred := n.(*ast.DeferStmt); own == nil || deferred || !own.Unlocks || len(around) == 0 {
		return nil
	}
	h := &holding{mutex: own.Mutex()}
	var list []ast.Stmt
	switch block := around[len(around)-1].(type) {
	case *ast.BlockStmt:
		list = block.List
	case *ast.CaseClause:
		list = block.Body
	case *ast.CommClause:
		list = block.Body
	}
	for _, next := range list {
		if l := p.lockOf(next); next.Pos() > n.Pos() && l != nil && l.Mutex() == own.Mutex() {
			if !l.Unlocks {
				h.until = p.numberOf(next)
			}
			break
		}
		if next.Pos() > n.Pos() && h.waits == 0 && len(p.Blocked(next)) > 0 {
			h.waits = p.lineOf(next.Pos())
		}
	}
	return h
}
