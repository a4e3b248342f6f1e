package why

import (
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"slices"

	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
)

// A syntax is the source of a program.
type syntax struct{ *source.Package }

// statement returns the statement at a place, and those around it, the outermost first. For the condition of an
// if, it returns the if.
func (s *syntax) statement(st leaveout.Statement) (found ast.Node, around []ast.Node) {
	ast.PreorderStack(s.File(st.File), nil, func(n ast.Node, stack []ast.Node) bool {
		at, isIf := n, false
		if n, ok := n.(*ast.IfStmt); ok {
			at, isIf = n.Cond, true
		}
		if _, ok := n.(ast.Stmt); ok && found == nil && (isIf || !st.Part) {
			if p := s.Position(at.Pos()); p.Line == st.Line && p.Column == st.Column {
				found, around = n, slices.Clone(stack)
			}
		}
		return found == nil
	})
	return found, around
}

// lineOf returns the line of a position.
func (s *syntax) lineOf(p token.Pos) int { return s.Position(p).Line }

// calls returns the calls in a node that are made by the same goroutine.
func calls(n ast.Node) (all []*ast.CallExpr) {
	source.Inspect(n, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			all = append(all, call)
		}
		return true
	})
	return all
}

// mostLines is the number of lines that a list has of each file.
const mostLines = 6

// list returns lines as text: "lines 61 and 63 of election.go and line 12 of raft.go".
func list(lines map[string][]int) string {
	var all []string
	for _, file := range slices.Sorted(maps.Keys(lines)) {
		slices.Sort(lines[file])
		numbers := slices.Compact(lines[file])
		var texts []string
		for _, n := range numbers {
			texts = append(texts, fmt.Sprint(n))
		}
		texts = say.FirstFew(texts, mostLines, "%d more")
		word := "lines"
		if len(texts) == 1 {
			word = "line"
		}
		all = append(all, fmt.Sprintf("%s %s of %s", word, say.Series(texts), file))
	}
	return say.Series(all)
}
