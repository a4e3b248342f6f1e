package why

import (
	"context"
	"fmt"
	"go/ast"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"distlabs/labrpc/result"
	"distlabs/labrpc/source"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/testprocess"
)

// A lock is a statement that locks or unlocks a mutex.
type lock struct {
	*source.Lock
	at ast.Node
}

// lockOf returns the lock of a statement, or nil.
func (s *syntax) lockOf(n ast.Node) *lock {
	var call *ast.CallExpr
	switch n := n.(type) {
	case *ast.ExprStmt:
		call, _ = n.X.(*ast.CallExpr)
	case *ast.DeferStmt:
		call = n.Call
	}
	if call == nil {
		return nil
	}
	if l := s.Lock(call); l != nil {
		return &lock{l, n}
	}
	return nil
}

// locksIn returns the locks in the body of a function, without the locks in function literals.
func (s *syntax) locksIn(body ast.Node) (all []*lock) {
	source.Inspect(body, func(n ast.Node) bool {
		if l := s.lockOf(n); l != nil {
			all = append(all, l)
		}
		return true
	})
	return all
}

// Locks reports whether a statement locks or unlocks a mutex. Without it, most programs hang or have data races.
func (p *Program) Locks(st leaveout.Statement) bool {
	n, _ := p.statement(st)
	return !st.Part && p.lockOf(n) != nil
}

// pair returns the numbers of the statements that lock and unlock a mutex in the same function, if st is one of
// them, or in the functions that only lock or unlock it.
func (p *Program) pair(st leaveout.Statement) (numbers []int) {
	n, around := p.statement(st)
	own := p.lockOf(n)
	if own == nil {
		return nil
	}
	var bodies []ast.Node
	for _, n := range slices.Backward(around) {
		if f, ok := n.(*ast.FuncLit); ok {
			bodies = []ast.Node{f.Body}
			break
		}
		if f, ok := n.(*ast.FuncDecl); ok {
			bodies = []ast.Node{f.Body}
			if p.Leaves(f) != nil {
				bodies = p.wrappers()
			}
		}
	}
	for _, body := range bodies {
		for _, l := range p.locksIn(body) {
			if l.Mutex() == own.Mutex() {
				numbers = append(numbers, p.numberOf(l.at))
			}
		}
	}
	slices.Sort(numbers)
	return slices.DeleteFunc(slices.Compact(numbers), func(n int) bool { return n == 0 })
}

// wrappers returns the bodies of the functions that only lock or unlock a mutex.
func (s *syntax) wrappers() (all []ast.Node) {
	for _, f := range s.Functions() {
		if s.Leaves(f) != nil {
			all = append(all, f.Body)
		}
	}
	return all
}

// numberOf returns the number of the statement that begins with a node, or 0.
func (p *Program) numberOf(n ast.Node) int {
	at := p.Position(n.Pos())
	i := slices.IndexFunc(p.Statements, func(s leaveout.Statement) bool {
		return s.File == at.Filename && s.Line == at.Line && s.Column == at.Column
	})
	return i + 1
}

// racing is the processor time for the search for a data race. With more time for the answer, it is half of that.
const racing = 2 * time.Second

// raceBatch is the processor time of the tests that run in one process with the race detector, which is about ten
// times slower.
const raceBatch = batch / 10

// races runs the tests with the race detector until one reports a data race. The same test must report none with
// the statements.
func (q *question) races(ctx context.Context) (*Answer, error) {
	q.racy = true
	rest := slices.DeleteFunc(slices.Clone(q.tests), func(test string) bool {
		return slices.Contains(q.tried.Raced, test)
	})
	for len(rest) > 0 && q.spent < max(racing, q.whole/2) && time.Now().Before(q.latest) {
		var tests []string
		tests, rest = q.engine.batch(rest, raceBatch)
		t := testprocess.Tests{Without: q.without, Tests: tests, Race: true, Limit: time.Until(q.latest)}
		r, err := q.engine.Runner.Test(ctx, t)
		q.use(r.Used)
		if err != nil {
			return nil, err
		}
		q.tried.Tests += len(r.Results)
		found := q.engine.Program.race(&r)
		test := running(&t, &r)
		if found == nil {
			if !r.Slow {
				q.tried.Raced = append(q.tried.Raced, tests...)
			}
			continue
		}
		if racy, err := q.engine.racy(ctx, test); err != nil || racy {
			q.racy = false // the other tests may report the same race
			return nil, err
		}
		return &Answer{Kind: Race, Failure: found, Test: test}, nil
	}
	return nil, nil
}

// racy reports whether a test reports a data race with the whole program.
func (e *Engine) racy(ctx context.Context, test string) (bool, error) {
	if racy, ok := e.raced.Load(test); ok {
		return racy.(bool), nil
	}
	r, err := e.Runner.Test(ctx, testprocess.Tests{Tests: []string{test}, Race: true, Limit: e.slow() * again})
	if err != nil {
		return false, err
	}
	racy := e.Program.race(&r) != nil
	e.raced.Store(test, racy)
	return racy, nil
}

// race returns the first data race in the program that a process has reported, or nil.
func (p *Program) race(r *testprocess.Record) *result.Failure {
	for _, race := range r.Races(testprocess.Code{Own: p.owns}) {
		changes, uses := race.At[0], race.At[1]
		if !race.Writes[0] {
			changes, uses = uses, changes
		}
		switch {
		case p.owns(changes) && p.owns(uses):
			return p.raceOfLines(race, p.common(changes, uses))
		case p.owns(changes) && race.Lookup != nil:
			return p.raceWithLookup(changes, race.Lookup)
		}
	}
	return nil
}

// raceOfLines describes a data race between two lines of the program.
func (p *Program) raceOfLines(race testprocess.Race, variable string) *result.Failure {
	a, b := race.At[0], race.At[1]
	f := &result.Failure{
		Cause: result.Raced,
		Rule:  result.DataRace,
		Text:  fmt.Sprintf("%s and %s use %s at the same time", function(a), function(b), variable),
	}
	if function(a) == function(b) {
		f.Text = fmt.Sprintf("two goroutines in %s use %s at the same time", function(a), variable)
	}
	for i, place := range race.At {
		verb := "reads"
		if race.Writes[i] {
			verb = "changes"
		}
		f.Detail = append(f.Detail, fmt.Sprintf("%s %s it:  %s", place.Position(), verb, p.line(place)))
	}
	return f
}

// raceWithLookup describes a data race between a line of the program and a map lookup whose line is unknown.
func (p *Program) raceWithLookup(changes stack.Frame, lookup *stack.Lookup) *result.Failure {
	return &result.Failure{
		Cause: result.Raced,
		Rule:  result.DataRace,
		Text:  function(changes) + " changes a map while another goroutine looks up a key in it",
		Detail: []string{
			fmt.Sprintf("%s changes it:  %s", changes.Position(), p.line(changes)),
			lookup.Explain(stack.Frame.Position),
		},
	}
}

// line returns the text of the line of a frame.
func (p *Program) line(f stack.Frame) string { return p.Line(filepath.Base(f.File), f.Line) }

// at returns the nodes that begin on the line of a frame.
func (p *Program) at(f stack.Frame) (all []ast.Node) {
	file := p.File(filepath.Base(f.File))
	if file == nil {
		return nil
	}
	ast.Inspect(file, func(n ast.Node) bool {
		if n != nil && p.lineOf(n.Pos()) == f.Line {
			all = append(all, n)
		}
		return n != nil && p.lineOf(n.Pos()) <= f.Line && f.Line <= p.lineOf(n.End())
	})
	return all
}

var functionName = regexp.MustCompile(`^(?:\(?\*?\w+\)?\.)?(\w+)`)

// function returns the name of the function of a frame, also if the goroutine runs a literal in it.
func function(f stack.Frame) string {
	if m := functionName.FindStringSubmatch(f.Name()); m != nil {
		return m[1]
	}
	return f.Name()
}

// common returns the only field that one line changes and another line uses, or "the same variable".
func (p *Program) common(changes, uses stack.Frame) string {
	var used, changed []*types.Var
	add := func(to *[]*types.Var, n ast.Expr) {
		if f, _ := p.Field(n); f != nil && !slices.Contains(*to, f) {
			*to = append(*to, f)
		}
	}
	for _, n := range p.at(uses) {
		if n, ok := n.(*ast.SelectorExpr); ok {
			add(&used, n)
		}
	}
	nodes := p.at(changes)
	for _, n := range nodes {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for _, to := range n.Lhs {
				add(&changed, to)
			}
		case *ast.IncDecStmt:
			add(&changed, n.X)
		}
	}
	if changed == nil { // by a function, such as delete
		for _, n := range nodes {
			if n, ok := n.(*ast.SelectorExpr); ok {
				add(&changed, n)
			}
		}
	}
	both := slices.DeleteFunc(changed, func(f *types.Var) bool { return !slices.Contains(used, f) })
	if len(both) == 1 {
		return both[0].Name()
	}
	return "the same variable"
}
