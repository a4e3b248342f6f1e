package why

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/testprocess"
)

// An Engine finds out what the statements of a program are for. Call Check first.
type Engine struct {
	Program *Program
	Parts   []Part // the parts of the lab
	Runner  Runner

	// Schedules describe situations that random schedules rarely reach, such as those in the folder of a lab.
	Schedules []simtest.Schedule

	// Results holds what earlier engines have found out about the program. It may be nil.
	Results *Results

	// First is the part whose tests run first. The other tests are still necessary: the statement may be for a
	// later part.
	First string

	Time time.Duration // the time for one answer on two processors; default 4 s
	Racy bool          // the Runner can run tests with the race detector
	Slow int           // how many times longer than Time an answer may take on a busy machine; default 3

	whole Whole
	raced *sync.Map // whether a test reports a data race with the whole program, by test; copies share it
}

func (e *Engine) slow() time.Duration { return time.Duration(cmp.Or(e.Slow, slow)) }

// slow is the default of [Engine.Slow]. An answer must not depend on what else the machine does.
const slow = 3

// parallel is the number of processes that run at the same time.
const parallel = 2

// Check runs the tests of all parts with the whole program, except those that are known to pass. Parts that
// fail are not used for answers: a test that has failed may pass the next time, because the computer was busy.
func (e *Engine) Check(ctx context.Context) (Whole, error) {
	passed := make(map[string]Checked)
	if e.Results != nil {
		for _, part := range e.Results.Whole().Parts {
			if part.Failure == nil {
				passed[part.Name] = part
			}
		}
	}
	e.whole.Parts, e.raced = make([]Checked, len(e.Parts)), new(sync.Map)
	err := each(len(e.Parts), func(i int) (err error) {
		if part, ok := passed[e.Parts[i].Name]; ok {
			e.whole.Parts[i] = part
			return nil
		}
		e.whole.Parts[i], err = e.check(ctx, e.Parts[i])
		return err
	})
	if err == nil {
		err = ctx.Err()
	}
	if err == nil && e.Results != nil && len(passed) < len(e.Parts) {
		e.Results.setWhole(e.whole)
		err = e.Results.Save()
	}
	return e.whole, err
}

func (e *Engine) check(ctx context.Context, part Part) (Checked, error) {
	c := Checked{Part: part}
	r, err := e.Runner.Test(ctx, testprocess.Tests{Tests: part.Tests, Limit: time.Minute})
	if err != nil {
		return c, err
	}
	c.Reached = r.Reached
	c.Runs = make(map[string]CheckedTest)
	for _, result := range r.Results {
		test := c.Runs[testOf(&result)]
		test.Cost += result.Used
		test.Events += result.Events
		if result.Needed != nil {
			test.Needed = append(append([]int{}, test.Needed...), result.Needed...) // not nil if it is empty
			slices.Sort(test.Needed)
			test.Needed = slices.Compact(test.Needed)
		}
		c.Runs[testOf(&result)] = test
	}
	if failed, _ := e.Program.failed(testprocess.Tests{Tests: part.Tests}, &r); len(failed) > 0 {
		c.Failure, c.Failed = failed[0].failure, failed[0].test
		return c, nil
	}
	for _, test := range part.Tests {
		p := e.Runner.Start(test, nil)
		_, err := p.Ask(order.Request{})
		p.Stop()
		if err == nil {
			c.World = test // the nodes of a part's tests hardly differ
			return c, nil
		} else if !errors.Is(err, testprocess.ErrUnsupported) {
			return c, err
		}
	}
	return c, nil
}

// Why returns what goes wrong without a statement, or if a condition is always true. See [Program.Statement].
func (e *Engine) Why(ctx context.Context, number int) (Answer, error) {
	st := e.Program.Statement(number)
	if text := e.Program.Stated(st); text != "" {
		return Answer{Statement: st, Kind: Stated, Text: text}, nil
	}
	q := &question{engine: e, without: e.Program.leftOut(st), leads: e.leads(st)}
	if e.Results != nil {
		if a := e.Results.Experiment(number).Answer; a != nil && a.unexplained() {
			q.before = a.Tried
			q.tried = a.Tried
			q.tried.Passed = slices.Clone(a.Tried.Passed)
			q.tried.Raced = slices.Clone(a.Tried.Raced)
			q.tried.Unfinished = 0
		}
	}
	q.tests, q.worlds = e.reaching(q.without)
	reached := slices.ContainsFunc(e.whole.Parts, func(c Checked) bool {
		return slices.ContainsFunc(q.without, c.Reaches)
	})
	if !reached { // random schedules may run it
		q.worlds = e.worlds(func(*Checked) bool { return true })
	}
	q.begin()
	var best *Answer
	var err error
	if reached && len(q.without) > 1 && e.Racy && e.Program.held(st) == nil {
		best, err = q.races(ctx)
	}
	if best == nil && err == nil {
		best, err = q.answer(ctx)
	}
	if err != nil {
		return Answer{}, err
	}
	if !reached && best.Kind == Nothing {
		best.Kind, best.Text = Unreached, q.always
	}
	best.Tried = q.tried
	best.Tried.Used = q.spent
	best.Tried.Time = cmp.Or(e.Time, enough)
	best.Tried.Busy = best.Kind == Nothing && q.isBusy()
	best.Statement = st
	best.Without = q.without
	best.Opening = e.Program.opening(st, q.without)
	return *best, nil
}

// mostLeads is the number of earlier runs that are tried first.
const mostLeads = 3

// leads returns runs that have failed without a statement, or without the whole condition that it is a part of.
// They are the first that may fail now.
func (e *Engine) leads(st leaveout.Statement) (all []Answer) {
	for more := e.Results != nil; more; {
		x := e.Results.Experiment(st.Number)
		if x.Answer != nil && x.Answer.Failure != nil && x.Answer.Kind != Race {
			all = append(all, *x.Answer)
		}
		if x.Violations != nil {
			all = append(all, x.Violations.Failures...)
		}
		if more = st.Of != 0; more {
			st = e.Program.Statement(st.Of)
		}
	}
	return all[:min(mostLeads, len(all))]
}

// situations returns the schedules in which the nodes may behave differently without some statements.
func (e *Engine) situations(without []int) (all []simtest.Schedule) {
	for _, s := range e.Schedules {
		if slices.ContainsFunc(e.whole.Parts, func(c Checked) bool {
			return c.Failure == nil && slices.Contains(c.Tests, s.Test) && slices.ContainsFunc(without, c.Reaches)
		}) {
			all = append(all, s)
		}
	}
	return all
}

// reaching returns the tests that may fail without some statements: the tests of First, and then the others, the
// fastest first. For each part whose tests run any of the statements, it also returns a test whose nodes can
// follow schedules.
func (e *Engine) reaching(without []int) (tests, worlds []string) {
	reaches := func(part *Checked) bool { return slices.ContainsFunc(without, part.Reaches) }
	for _, part := range e.whole.Parts {
		if part.Failure != nil || !reaches(&part) {
			continue
		}
		for _, test := range part.Tests {
			if part.needs(test, without...) {
				tests = append(tests, test)
			}
		}
	}
	slices.SortStableFunc(tests, func(a, b string) int {
		return cmp.Or(e.later(a)-e.later(b), cmp.Compare(e.whole.Cost(a), e.whole.Cost(b)))
	})
	return tests, e.worlds(reaches)
}

// worlds returns, for each of some parts, a test whose nodes can follow schedules, beginning with the part First. Parts
// that fail have none.
func (e *Engine) worlds(of func(part *Checked) bool) (tests []string) {
	for _, part := range e.whole.Parts {
		if part.Failure == nil && part.World != "" && of(&part) {
			tests = append(tests, part.World)
		}
	}
	slices.SortStableFunc(tests, func(a, b string) int { return e.later(a) - e.later(b) })
	return tests
}

// later returns 0 for the tests of First, and 1 for others.
func (e *Engine) later(test string) int {
	if at := e.whole.PartOf(test); at >= 0 && e.whole.Parts[at].Name == e.First {
		return 0
	}
	return 1
}

// batch divides tests into those that run in the next process, which takes about this processor time, and others.
func (e *Engine) batch(tests []string, time time.Duration) (next, rest []string) {
	n := 0
	for ; n < len(tests) && (n == 0 || time > 0); n++ {
		time -= e.whole.Cost(tests[n])
	}
	return tests[:n:n], tests[n:]
}

// compare compares answers: the one that explains more comes first. This is a short run, or else a failure in
// the first part of the lab that has one, because failures in later parts are often consequences.
func (e *Engine) compare(a, b Answer) int {
	place := func(a *Answer) int {
		switch {
		case a.Kind == Safety && a.Short():
			return -1
		case !a.Explains():
			return len(e.whole.Parts)
		}
		return e.whole.PartOf(a.Test)
	}
	return cmp.Or(place(&a)-place(&b), a.rank()-b.rank())
}

// Without a statement, the limits of a run are this many times what the slowest of the tests needs with the
// whole program, and at least the other constants.
const (
	longer      = 10
	leastReal   = time.Second
	leastEvents = 50_000 // events; a test that waits for a client without a pause needs so many until it fails
)

// budget returns the limits for runs of some tests.
func (e *Engine) budget(tests []string) order.Limits {
	limit, events := leastReal, int64(leastEvents)
	for _, part := range e.whole.Parts {
		for _, test := range tests {
			limit, events = max(limit, longer*part.Runs[test].Cost), max(events, longer*part.Runs[test].Events)
		}
	}
	return order.Limits{Real: limit, Events: events}
}

// Fails runs tests without some statements, each with its usual seed, until one fails. If the statements lock and
// unlock a mutex, the tests also run with the race detector. It returns the test that fails, or "".
func (e *Engine) Fails(ctx context.Context, tests []string,
	without ...int) (test string, f *result.Failure, err error) {
	t := testprocess.Tests{
		Tests:   tests,
		Without: without,
		First:   true,
		Limits:  order.Limits{Real: time.Minute},
		Limit:   time.Duration(len(tests)) * time.Minute,
	}
	r, err := e.Runner.Test(ctx, t)
	if err != nil {
		return "", nil, err
	}
	if failed, _ := e.Program.failed(t, &r); len(failed) > 0 {
		return failed[0].test, failed[0].failure, nil
	}
	if e.Racy && len(without) > 1 {
		q := &question{engine: e, without: without, tests: tests, whole: time.Hour, latest: time.Now().Add(t.Limit)}
		if a, err := q.races(ctx); err != nil {
			return "", nil, err
		} else if a != nil {
			return a.Test, a.Failure, nil
		}
	}
	return "", nil, nil
}

// Replay repeats the run of an answer without the given statements, and returns the failure, or nil. If none are given,
// it runs the whole program.
func (e *Engine) Replay(ctx context.Context, a *Answer, without ...int) (*result.Failure, error) {
	if a.Short() {
		p := e.Runner.Start(a.Test, without)
		defer p.Stop()
		r, err := p.Ask(order.Request{Seed: a.Seed, Steps: a.Steps})
		if err != nil || r.Crash == "" {
			return r.Failure, err
		}
		return e.Program.death(&testprocess.Record{Output: r.Crash}), nil
	}
	f, _, err := e.rerun(ctx, testprocess.Tests{Without: without}, a)
	return f, err
}

// Shorten looks for a short run that always fails in the same way as another run, using the nodes p of a test. The
// request describes that run and the limits of the search. The answer is nil if there is no short run, for example
// because the failure depends on the test's script. Shorten also returns the processor time that it has used.
func (e *Engine) Shorten(p Nodes, test string, without []int, run order.Request) (*Answer, time.Duration, error) {
	r, err := p.Ask(run)
	if err != nil || r.Failure == nil || r.Failed < r.Repeated {
		return nil, r.Used, err
	}
	return &Answer{Without: without, Kind: kindOf(r.Failure), Failure: r.Failure, Test: test, Seed: r.Seed,
		Steps: r.Steps, Story: r.StorySteps}, r.Used, nil
}

// rerun runs the test of an answer again.
func (e *Engine) rerun(ctx context.Context, t testprocess.Tests, a *Answer) (*result.Failure, testprocess.Record, error) {
	t.Tests = []string{a.Test}
	t.Limit = e.slow() * again
	if t.Without != nil {
		t.Limits = e.budget(t.Tests)
	}
	t.Seeds = a.seeds()
	r, err := e.Runner.Test(ctx, t)
	if err != nil {
		return nil, r, err
	}
	if failed, _ := e.Program.failed(t, &r); len(failed) > 0 {
		return failed[0].failure, r, nil
	}
	return nil, r, nil
}

// each calls f for the numbers below n, several at the same time, and returns the first error.
func each(n int, f func(i int) error) error {
	errs := make([]error, n)
	var workers sync.WaitGroup
	slots := make(chan struct{}, parallel)
	for i := range n {
		slots <- struct{}{}
		workers.Go(func() {
			errs[i] = f(i)
			<-slots
		})
	}
	workers.Wait()
	return errors.Join(errs...)
}
