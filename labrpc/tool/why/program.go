package why

import (
	"go/ast"
	"slices"
	"strings"

	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
)

// A Program is a student's program for one lab, without its tests.
type Program struct {
	*syntax
	Switched   map[string][]byte // the files with a switch at each statement, and one more file
	Statements []leaveout.Statement
}

// NewProgram adds a switch to each statement of a program.
func NewProgram(p *source.Package) (*Program, error) {
	switched, all, err := leaveout.Switch(p)
	if err != nil {
		return nil, err
	}
	return &Program{syntax: &syntax{p}, Switched: switched, Statements: all}, nil
}

// Statement returns the statement with this number. A negative number selects the form in which a condition is always
// true; see [leaveout.Always].
func (p *Program) Statement(number int) leaveout.Statement {
	if number < 0 {
		always, _ := leaveout.Always(p.Statements[-number-1])
		return always
	}
	return p.Statements[number-1]
}

// Line returns the text of a line without spaces around it, or "" if there is none.
func (p *Program) Line(file string, line int) string {
	lines := strings.Split(string(p.Files[file]), "\n")
	if line < 1 || line > len(lines) {
		return ""
	}
	return strings.TrimSpace(lines[line-1])
}

// Described returns the line of code that the comment in a line describes, which is the next line after the comment.
// Other lines are returned unchanged.
func (p *Program) Described(file string, line int) int {
	next := line
	for strings.HasPrefix(p.Line(file, next), "//") {
		next++
	}
	if code := p.Line(file, next); code == "" || code[0] == '}' || code[0] == ')' {
		return line
	}
	return next
}

// At returns the statement that belongs to a line: the outermost one that begins there, or at the column unless
// that is 0. Otherwise it is the innermost one around the line. Without one, ok is false.
func (p *Program) At(file string, line, column int) (st leaveout.Statement, ok bool) {
	for _, s := range p.Statements { // an outer statement comes before those in it
		switch {
		case s.File != file || s.Line > line || s.Last < line:
		case s.Line == line && s.Column == column:
			return s, true
		case s.Line == line && (!ok || st.Line < line || st.Part && !s.Part), s.Line < line && !s.Part:
			st, ok = s, true
		}
	}
	return st, ok
}

// Lines returns the outermost statement on each line, among the statements with the given numbers.
func (p *Program) Lines(numbers []int) (all []leaveout.Statement) {
	for _, n := range numbers { // in the order of the program
		st := p.Statement(n)
		if last := len(all) - 1; !st.Part && (last < 0 || all[last].File != st.File || all[last].Line != st.Line) {
			all = append(all, st)
		}
	}
	return all
}

// Further returns what "lab why" also explains about a statement or condition: the sides of && and ||, or a
// condition that is always true.
func (p *Program) Further(st leaveout.Statement) []leaveout.Statement {
	sides := p.Sides(st)
	if always, ok := p.Simple(st); ok {
		sides = append(sides, always)
	}
	return sides
}

// Simple returns the form of an if or a case in which its condition is always true. ok is false for other statements,
// and if the condition contains && or ||.
func (p *Program) Simple(st leaveout.Statement) (always leaveout.Statement, ok bool) {
	if len(p.Sides(st)) > 0 {
		return leaveout.Statement{}, false
	}
	return leaveout.Always(st)
}

// Sides returns the sides of && and || in a statement or condition.
func (p *Program) Sides(of leaveout.Statement) (sides []leaveout.Statement) {
	for _, s := range p.Statements[of.Number:] {
		if s.Of == of.Number {
			sides = append(sides, s)
		}
	}
	return sides
}

// Guards reports whether a statement is the condition of an if or a case that ends with a return, a continue or
// a break, so that what follows is not run.
func (p *Program) Guards(st leaveout.Statement) (yes bool) {
	ends := func(conditions []ast.Expr, body []ast.Stmt) {
		if len(body) == 0 {
			return
		}
		switch body[len(body)-1].(type) {
		case *ast.ReturnStmt, *ast.BranchStmt:
			yes = yes || slices.ContainsFunc(conditions, func(n ast.Expr) bool {
				at := p.Position(n.Pos())
				return at.Line == st.Line && at.Column == st.Column
			})
		}
	}
	if st.Part {
		return false
	}
	ast.Inspect(p.File(st.File), func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.IfStmt:
			ends([]ast.Expr{n.Cond}, n.Body.List)
		case *ast.CaseClause:
			ends(n.List, n.Body)
		}
		return !yes
	})
	return yes
}
