package why

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"sync"
	"time"

	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
)

// A question looks for what goes wrong without some statements.
type question struct {
	engine  *Engine
	without []int
	tests   []string
	worlds  []string  // tests whose nodes follow schedules
	leads   []Answer  // runs that have failed without some of the same code
	before  Tried     // the work of an earlier search that has found nothing
	ends    time.Time // when the search must end on a busy machine
	latest  time.Time // when the answer must be there

	rest []string // the tests that have not run
	late bool     // there was no time to repeat a run
	racy bool     // without a lock, the tests must also run with the race detector

	mu     sync.Mutex    // protects the fields below
	turns  int           // the turns of random schedules so far
	spent  time.Duration // the processor time of all tests and schedules
	whole  time.Duration // the limit of spent for the whole answer
	limit  time.Duration // the limit of spent for the search
	all    []Answer      // the possible answers; only those with a short run are confirmed
	tried  Tried
	always string // a rule that a schedule violates with the statements, too, or ""
}

// begin starts the time. Processor time counts, so that an answer depends little on what else the machine does.
// Unless the student has limited the time, there is enough to run each test once.
func (q *question) begin() {
	limit := cmp.Or(q.engine.Time, enough)
	q.whole = parallel * limit
	now, longest := time.Now(), q.engine.slow()*limit
	q.limit, q.ends, q.latest = part(searching, q.whole), now.Add(part(searching, longest)), now.Add(longest)
	if q.engine.slow() > 1 {
		var all time.Duration
		for _, test := range q.tests {
			all += q.engine.whole.Cost(test)
		}
		q.latest = now.Add(max(longest, patience*q.engine.slow()*all, leastPatience))
	}
}

// LineTime is the usual time for a line, with everything that [Program.Further] returns.
const LineTime = 4500 * time.Millisecond

func part(of float64, d time.Duration) time.Duration { return time.Duration(of * float64(d)) }

const (
	enough    = 4 * time.Second // for one answer
	searching = 0.75            // of this time; the rest is for running a test again
	again     = 2 * time.Second // for one test

	confirmations = 3 // how often a test runs until it fails again

	patience      = 3                // how many times longer it takes on a busy machine until each test has run
	leastPatience = 30 * time.Second // the same if the tests are fast

	rounds    = 5                      // of tests, each with other seeds
	schedules = 20                     // random ones, before the next test has its turn
	turn      = 500 * time.Millisecond // the longest processor time for them
	shrink    = 100_000                // the budget for shortening a schedule, in events

	shortening = time.Second // the longest processor time for it

	batch = 200 * time.Millisecond // the processor time of the tests that run in one process
)

// Once a test has failed, the search for a short run that explains more ends after this part of the time.
const (
	afterSafety   = 0.25
	afterLiveness = 0.375
)

// answer runs the tests and random schedules at the same time, and returns the answer that explains
// most.
func (q *question) answer(ctx context.Context) (*Answer, error) {
	tests, cancel := context.WithCancel(ctx) // they are not needed any more when there is a short run
	defer cancel()
	err := each(parallel, func(i int) error {
		if i == 0 {
			if err := q.runTests(tests); err != nil {
				return err
			}
		}
		defer func() {
			if q.found() {
				cancel()
			}
		}()
		return q.explore(ctx)
	})
	if err != nil {
		return nil, err
	}
	for len(q.all) > 0 {
		if a, err := q.best(ctx); a != nil || err != nil {
			return a, err
		}
		q.all = nil // no failure has happened again, so the other tests run, too
		if q.rest, err = q.run(ctx, q.rest, nil); err != nil {
			return nil, err
		}
	}
	for _, test := range q.tests { // there was no time for it, or it has failed and may fail again
		if !slices.Contains(q.tried.Passed, test) || q.racy && !slices.Contains(q.tried.Raced, test) {
			q.tried.Unfinished++
		}
	}
	return &Answer{Kind: Nothing}, nil
}

// best returns the possible answer that explains most and can be confirmed, or nil.
func (q *question) best(ctx context.Context) (*Answer, error) {
	slices.SortStableFunc(q.all, q.engine.compare)
	for i, a := range q.all {
		if a.Short() {
			return &a, nil
		}
		late := i > 0 && q.over()
		if !late {
			confirmed, err := q.confirm(ctx, &a)
			if err != nil || confirmed {
				return &a, err
			}
			late = q.late
		}
		if late && !a.usual { // a test that fails with its usual seed has not passed, which answer counts
			q.tried.Unfinished++
		}
	}
	return nil, nil
}

// left returns the remaining processor time for the search.
func (q *question) left() time.Duration {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !time.Now().Before(q.ends) {
		return 0
	}
	return q.limit - q.spent
}

// over reports whether the time for the answer is over.
func (q *question) over() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.spent >= q.whole || !time.Now().Before(q.latest)
}

// isBusy reports whether the time is over although the search has used less than half of its processor time.
func (q *question) isBusy() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.spent < q.limit/2 && !time.Now().Before(q.ends)
}

// use counts processor time.
func (q *question) use(d time.Duration) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.spent += d
}

// add adds a possible answer, and shortens the remaining time.
func (q *question) add(a Answer) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.all = append(q.all, a)
	more := func(of float64) { q.limit = min(q.limit, q.spent+part(of*searching, q.whole)) }
	switch {
	case a.Kind == Safety && a.Short():
		more(0)
	case a.Kind == Safety, a.Failure.Cause == result.Budget: // most other runs would not end either
		more(afterSafety)
	case a.Kind == Liveness:
		more(afterLiveness)
	}
}

// answered reports whether there is a possible answer.
func (q *question) answered() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.all) > 0
}

// hasFailed reports whether a test has failed without the statements.
func (q *question) hasFailed(test string) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return slices.ContainsFunc(q.all, func(a Answer) bool { return a.Test == test })
}

// found reports whether a short run violates a safety rule.
func (q *question) found() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return slices.ContainsFunc(q.all, func(a Answer) bool { return a.Kind == Safety && a.Short() })
}

// runTests runs the tests until one fails, first those that have failed without some of the same code. Once all
// have passed, they run again with other seeds.
func (q *question) runTests(ctx context.Context) error {
	for _, lead := range q.leads {
		if lead.Short() {
			schedule := &simtest.Schedule{Test: lead.Test, Seed: lead.Seed, Steps: lead.Steps}
			if found, err := q.try(ctx, schedule); found || err != nil {
				return err
			}
		} else if _, err := q.run(ctx, []string{lead.Test}, lead.seeds()); err != nil {
			return err
		}
	}
	rest := slices.DeleteFunc(slices.Clone(q.tests), func(test string) bool {
		return slices.Contains(q.before.Passed, test) || q.hasFailed(test)
	})
	rest, err := q.run(ctx, rest, nil)
	q.rest = rest
	for n := 1; n < rounds && len(rest) == 0 && err == nil && q.left() > 0 && !q.answered() && ctx.Err() == nil; n++ {
		_, err = q.run(ctx, q.tests, []uint64{uint64(q.before.Tests + n)})
	}
	return err
}

// run runs tests, several in a process, and returns those for which there was no time. Without seeds, each has
// its usual one, and until one fails, only the limit for the answer ends the search.
func (q *question) run(ctx context.Context, rest []string, seeds []uint64) ([]string, error) {
	hasTime := func() bool { return q.left() > 0 || seeds == nil && !q.answered() }
	for len(rest) > 0 && time.Now().Before(q.latest) && ctx.Err() == nil && hasTime() {
		tests, later := q.engine.batch(rest, batch)
		t := testprocess.Tests{
			Without: q.without,
			Tests:   tests,
			Seeds:   seeds,
			First:   true,
			Limits:  q.engine.budget(tests),
			Limit:   time.Until(q.latest),
		}
		r, err := q.engine.Runner.Test(ctx, t)
		if ctx.Err() != nil {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		q.use(r.Used)
		q.count(&r, seeds == nil)
		failed, over := q.engine.Program.failed(t, &r)
		late := r.Slow && r.Used < longer*q.engine.whole.Cost(over)
		if late { // the last test had too little time, but others may have failed before
			failed = failed[:len(failed)-1]
		}
		for _, result := range r.Results {
			if result.Failure != nil && result.Failure.Cause.Ours() { // the other tests run, too
				over = cmp.Or(over, testOf(&result))
			}
		}
		for _, f := range failed {
			q.add(Answer{Kind: kindOf(f.failure), Failure: f.failure, Test: f.test, Seed: f.seed, usual: seeds == nil})
			over = cmp.Or(over, f.test)
		}
		if late {
			return append(unfinished(&t, &r, ""), later...), nil
		}
		canShorten := func(f failedRun) bool { return kindOf(f.failure) == Safety && f.seed != 0 }
		if at := slices.IndexFunc(failed, canShorten); at >= 0 {
			p := q.engine.Runner.Start(failed[at].test, q.without)
			_, err := q.shorten(ctx, p, failed[at].test, order.Request{Seed: failed[at].seed, Script: true})
			p.Stop()
			if err != nil {
				return nil, err
			}
		}
		if rest = later; over != "" {
			rest = append(unfinished(&t, &r, over), rest...)
		}
	}
	return rest, nil
}

// count records the tests that have passed.
func (q *question) count(r *testprocess.Record, usual bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.tried.Tests += len(r.Results)
	if !usual {
		return
	}
	for _, result := range r.Results {
		if result.Passed && r.Output == "" {
			q.tried.Passed = append(q.tried.Passed, testOf(&result))
		}
	}
	// The output is used, because a test may have several results, and one without a network has none.
	for _, m := range passLine.FindAllStringSubmatch(r.Output, -1) {
		q.tried.Passed = append(q.tried.Passed, m[1])
	}
}

var passLine = regexp.MustCompile(`(?m)^--- (?:PASS|SKIP): (Test\S+) `)

// explore runs random schedules until one violates a safety rule. The second turn runs the saved schedules of
// Engine.Schedules.
func (q *question) explore(ctx context.Context) error {
	for len(q.worlds) > 0 && q.left() > 0 && ctx.Err() == nil {
		q.mu.Lock()
		n := q.turns
		q.turns++
		q.mu.Unlock()
		if n == 1 {
			if found, err := q.tryAll(ctx, q.engine.situations(q.without)); err != nil || found {
				return err
			}
		}
		seed := uint64(1 + q.before.Schedules + n/len(q.worlds)*schedules)
		done, err := q.exploreWith(ctx, q.worlds[n%len(q.worlds)], seed)
		if err != nil || done {
			return err
		}
	}
	return nil
}

// tryAll runs schedules until one violates a safety rule, and returns whether one does.
func (q *question) tryAll(ctx context.Context, schedules []simtest.Schedule) (found bool, err error) {
	for i := 0; i < len(schedules) && !found && err == nil && q.left() > 0 && ctx.Err() == nil; i++ {
		found, err = q.try(ctx, &schedules[i])
	}
	return found, err
}

func (q *question) try(ctx context.Context, s *simtest.Schedule) (found bool, err error) {
	p := q.engine.Runner.Start(s.Test, q.without)
	defer p.Stop()
	r, err := p.Ask(order.Request{Seed: s.Seed, Steps: s.Steps})
	q.use(r.Used)
	if err != nil || r.Failure == nil || !r.Failure.Repeatable() {
		return false, nil // it does not fit, or the tests will show it, too
	}
	return q.shorten(ctx, p, s.Test, order.Request{Seed: r.Seed, Steps: r.Steps})
}

// exploreWith runs random schedules with the nodes of a test. It returns true if no more are needed.
func (q *question) exploreWith(ctx context.Context, test string, seed uint64) (done bool, err error) {
	p := q.engine.Runner.Start(test, q.without)
	defer p.Stop()
	limit := min(turn, q.left())
	r, err := p.Ask(order.Request{Seed: seed, Runs: schedules, Processor: limit, Limit: q.engine.slow() * limit})
	if err != nil {
		return true, nil // the schedule does not end; the tests show it, too
	}
	q.use(r.Used)
	q.mu.Lock()
	q.tried.Schedules += max(r.Runs, 1)
	q.mu.Unlock()
	if r.Failure == nil || !r.Failure.Repeatable() {
		return r.Crash != "" || r.Failure != nil, nil // the tests will show it, too
	}
	return q.shorten(ctx, p, test, order.Request{Seed: r.Seed, Steps: r.Steps})
}

// shorten looks for a short run that fails in the same way as one with the nodes of a test. It returns true if that
// violates a safety rule.
func (q *question) shorten(ctx context.Context, p Nodes, test string, run order.Request) (found bool, err error) {
	if q.over() {
		return false, nil
	}
	q.mu.Lock()
	limit := min(shortening, (q.whole-q.spent)/2)
	q.mu.Unlock()
	run.Shrink = shrink
	run.Processor = limit
	run.Limit = q.engine.slow() * shortening
	a, used, err := q.engine.Shorten(p, test, q.without, run)
	q.use(used)
	if err != nil || a == nil {
		return false, nil // for example, the nodes cannot follow schedules
	}
	if a.Diagram, err = p.Diagram(); err != nil {
		return false, fmt.Errorf("cannot read the diagram of %s: %w", test, err)
	}
	if f, err := q.engine.Replay(ctx, a); err != nil || f != nil {
		if f != nil && kindOf(f) == Safety {
			q.mu.Lock()
			q.always = f.Rule
			q.mu.Unlock()
		}
		return false, nil // the whole program fails, too, or the machine is too busy
	}
	q.add(*a)
	return a.Kind == Safety, nil
}

// confirm runs the test of an answer again. It must pass with the statements, and fail without them.
func (q *question) confirm(ctx context.Context, a *Answer) (bool, error) {
	if !a.usual { // otherwise Check has run it
		f, with, err := q.engine.rerun(ctx, testprocess.Tests{}, a)
		q.use(with.Used)
		if err != nil || f != nil {
			q.late = q.late || with.Slow
			return false, err
		}
	}
	endless := a.Failure.Cause == result.Budget
	var other *result.Failure // goroutines may run in another order, and then the test fails in another way
	for range confirmations {
		f, without, err := q.engine.rerun(ctx, testprocess.Tests{Without: q.without, Diagram: !endless}, a)
		q.use(without.Used)
		if err != nil {
			return false, err
		}
		q.late = q.late || without.Slow
		if f == nil {
			continue
		}
		if now := f.Cause == result.Budget; now != endless {
			if endless = now; !endless {
				other = f
			}
			continue
		}
		if endless {
			a.Failure.Text, a.Failure.Detail = "the test never finishes", nil
			busy := a.Failure.Rule == stack.Timeout && without.Used < longer*q.engine.whole.Cost(a.Test)
			return !busy, nil
		}
		a.Kind = kindOf(f)
		a.Failure = f
		a.Diagram = without.Diagram
		return true, nil
	}
	if other != nil {
		a.Kind, a.Failure = kindOf(other), other
	}
	return other != nil, nil
}
