package quiz

import (
	"context"
	"slices"
	"sync"
	"time"

	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/why"
)

// An experiment is a statement with what the tests report without it.
type experiment struct {
	number    int
	statement leaveout.Statement
	right     *why.Answer // the violation that a question can be about
	*why.Violations
}

// experiment leaves out each statement, sends those that a question can be about, and then closes the channel. It runs
// concurrently with Prepare, so it must not use m.Rand.
func (m *Maker) experiment(ctx context.Context, statements []int, results chan<- outcome) {
	defer close(results)
	type task struct {
		number int
		cost   time.Duration
	}
	tasks := make(chan task)
	var workers sync.WaitGroup
	for range parallel {
		workers.Go(func() {
			for t := range tasks {
				x, err := m.leaveOut(ctx, t.number, t.cost)
				if err == nil && (x == nil || x.right == nil) || ctx.Err() != nil {
					continue
				}
				select {
				case results <- outcome{x, err}:
				case <-ctx.Done():
				}
			}
		})
	}
	for _, cost := range costs {
		for _, n := range statements {
			tasks <- task{n, cost}
		}
	}
	close(tasks)
	workers.Wait()
}

const parallel = 2 // statements that are left out at the same time

// costs are the largest processor times of the tests that are used. Fast tests show most violations. If there
// is none, the slower ones run, too, after all statements have had their turn.
var costs = []time.Duration{15 * time.Millisecond, 60 * time.Millisecond}

// leaveOut returns what the tests with at most this cost report without a statement. They run unless this is
// known. The result is nil if there are none.
func (m *Maker) leaveOut(ctx context.Context, number int, cost time.Duration) (*experiment, error) {
	v := m.Engine.Results.Experiment(number).Violations
	if v == nil || len(v.Failures) == 0 && !v.Endless && v.Cost < cost {
		var err error
		if v, err = m.Engine.Violations(ctx, number, cost); v == nil || err != nil {
			return nil, err
		}
	}
	x := &experiment{number: number, statement: m.Engine.Program.Statement(number), Violations: v}
	for i := range v.Failures { // the first ones explain the statement, and the others are often consequences
		if x.right == nil && !unset(v.Failures[i].Failure) && (m.Part == "" || m.partOf(&v.Failures[i]) == m.Part) {
			x.right = &v.Failures[i]
		}
	}
	return x, nil
}

// unset reports whether a value is a duration of many years. Then a variable was never set, which does not
// explain the rule.
func unset(f *result.Failure) bool {
	return slices.ContainsFunc(f.Values, func(v string) bool {
		d, err := time.ParseDuration(v)
		return err == nil && d.Abs() > 10_000*time.Hour
	})
}

// order returns the statements that the tests run, in a random order in which the parts of the lab take turns.
// Then the first question has options of the same part.
func (m *Maker) order() (all []int) {
	turns, first := make(map[int]int), m.Rand.Perm(len(m.whole.Parts))
	for i, p := range m.whole.Parts {
		if p.Failure != nil {
			continue
		}
		var own, others []int // statements that earlier parts run, too, come last or belong to those
		for _, at := range m.Rand.Perm(len(p.Reached)) {
			n := p.Reached[at]
			st := m.Engine.Program.Statement(n)
			if m.Engine.Program.Locks(st) || m.Engine.Program.Stated(st) != "" {
				// Without it, a loop might never pause, for example.
				continue
			}
			if _, earlier := turns[n]; earlier {
				others = append(others, n)
				continue
			}
			turns[n] = len(own)/inTurn*len(first) + first[i]
			own = append(own, n)
		}
		if m.Part == p.Name {
			return append(own, others...)
		}
		all = append(all, own...)
	}
	slices.SortStableFunc(all, func(a, b int) int { return turns[a] - turns[b] })
	return all
}

const inTurn = 20 // the statements of a part that are left out before the next part gets its turn

func btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}
