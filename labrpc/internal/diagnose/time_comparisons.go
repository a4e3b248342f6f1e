//go:build !grader

package diagnose

import (
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/precheck"
	"distlabs/labrpc/source"
)

// loopsCompareTimes reports whether the loops that some goroutines are in compare times, either themselves or in a
// function that they call. isKnown is false if the sources show no loop.
func loopsCompareTimes(stacks []goroutines.Goroutine) (compares, isKnown bool) {
	searches := make(map[string]*comparisonSearch) // by folder
	for _, g := range stacks {
		for _, f := range g.Frames {
			if !goroutines.OfLab(&f) {
				continue
			}
			dir := filepath.Dir(f.File)
			if searches[dir] == nil {
				searches[dir] = newComparisonSearch(source.New(precheck.StudentFiles(dir)))
			}
			if loop := searches[dir].loopAround(lineOf(&f)); loop != nil {
				isKnown = true
				compares = compares || searches[dir].find(loop)
			}
		}
	}
	return compares, isKnown
}

// A comparisonSearch looks for comparisons of times in a program. Package source doesn't know what imported functions
// return, so the search also goes by their names.
type comparisonSearch struct {
	*source.Package
	times   map[types.Object]bool // the variables to which a time is assigned
	visited map[ast.Node]bool
}

func newComparisonSearch(p *source.Package) *comparisonSearch {
	return &comparisonSearch{Package: p, times: make(map[types.Object]bool), visited: make(map[ast.Node]bool)}
}

// loopAround returns the outermost loop around a line, or nil.
func (s *comparisonSearch) loopAround(at source.Line) ast.Node {
	file := s.File(at.File)
	if file == nil {
		return nil
	}
	for n := range ast.Preorder(file) {
		switch n.(type) {
		case *ast.ForStmt, *ast.RangeStmt:
			if s.Position(n.Pos()).Line <= at.Line && at.Line <= s.Position(n.End()).Line {
				return n
			}
		}
	}
	return nil
}

// find reports whether some code, or a function that it uses, compares times. It skips code that it has seen before.
func (s *comparisonSearch) find(code ast.Node) bool {
	if s.visited[code] {
		return false
	}
	s.visited[code] = true
	for n := range ast.Preorder(code) {
		switch n := n.(type) {
		case *ast.AssignStmt:
			s.recordTimes(n)
		case *ast.BinaryExpr:
			if slices.Contains([]token.Token{token.LSS, token.LEQ, token.GTR, token.GEQ}, n.Op) && s.usesTime(n) {
				return true
			}
		case *ast.SelectorExpr:
			pkg, _ := s.Qualified(n) // time.After only sets a timer
			if pkg == "" && slices.Contains([]string{"After", "Before", "Compare"}, n.Sel.Name) {
				return true
			}
		case *ast.Ident:
			if fn := s.Declaration(n); fn != nil && s.find(fn) {
				return true
			}
		}
	}
	return false
}

func (s *comparisonSearch) recordTimes(a *ast.AssignStmt) {
	for i := range min(len(a.Lhs), len(a.Rhs)) {
		if name, ok := a.Lhs[i].(*ast.Ident); ok && s.Info.ObjectOf(name) != nil && s.usesTime(a.Rhs[i]) {
			s.times[s.Info.ObjectOf(name)] = true
		}
	}
}

// usesTime reports whether an expression contains a time or a duration.
func (s *comparisonSearch) usesTime(e ast.Expr) bool {
	for n := range ast.Preorder(e) {
		part, _ := n.(ast.Expr)
		if t := s.Info.TypeOf(part); t != nil && (t.String() == "time.Time" || t.String() == "time.Duration") {
			return true
		}
		name, ok := n.(*ast.Ident)
		if ok && (s.times[s.Info.Uses[name]] || slices.Contains([]string{"Now", "Since", "Until"}, name.Name)) {
			return true
		}
	}
	return false
}
