package search

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"time"

	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testprocess"
)

// A randomSearch runs random schedules with the nodes of several tests, as many at the same time as
// there are processors. The schedules are divided into batches with consecutive seeds. Of those
// that fail, it selects the first, so that the result depends only on the seed.
type randomSearch struct {
	plan  Plan
	tests []string // the tests whose nodes take turns
	start func(test string) *testprocess.Process
	began time.Time
	ctx   context.Context // ends the search early

	mu          sync.Mutex // protects the fields below
	nextBatch   int        // the number of the next batch
	found       *failing   // the failure in the earliest batch, or nil
	err         error
	runs        int
	states      map[string]map[uint64]bool // the hashes of the states seen, by test; about maxStates at most
	lastShownAt time.Time                  // when the counts were printed
}

// A failing is a schedule that has failed, before it is shortened.
type failing struct {
	testprocess.Response
	test      string
	batch     int
	inTestRun bool // the test itself has failed, with pauses

	diagram []byte // the diagram of the failed run; nil if the run ended the process
	files   shortFiles
}

// failingIn returns the run of the last response of a process.
func failingIn(p *testprocess.Process, a testprocess.Response) *failing {
	f := &failing{Response: a, test: p.Test, files: shortFilesOf(p, a.Failure)}
	if a.Failure != nil {
		f.diagram, _ = p.Diagram() // the failure counts also without it
	}
	return f
}

// record returns the run as the record of a process of tests.
func (f *failing) record() *testprocess.Record {
	r := &testprocess.Record{Exit: 1, Errors: f.Crash, Diagram: f.diagram}
	if f.Failure != nil {
		r.Results = []result.Result{{Test: f.test, Seed: f.Seed, Failure: f.Failure}}
	}
	return r
}

const (
	maxRequestTime = time.Second      // the longest time of a request
	maxShortening  = 50 * time.Second // the longest time for shortening a schedule
	shrinkBudget   = 400_000          // the events for shortening a schedule; about two seconds

	maxStates = 1_000_000 // this many hashes need about 40 MB
)

// find runs schedules until one fails, the time is over, or ctx ends. Called again, it continues with
// the next ones.
func (s *randomSearch) find(ctx context.Context) error {
	s.found = nil
	if s.states == nil {
		s.ctx = ctx
		s.states = make(map[string]map[uint64]bool)
		var err error
		if s.tests, err = testprocess.Turns(s.tests, s.start); ctx.Err() != nil {
			return nil // Ctrl-C also ends the processes of the tests
		} else if err != nil {
			return err
		}
		s.began = time.Now() // Turns may take long on a busy machine
		s.lastShownAt = s.began
	}
	if len(s.tests) == 0 {
		return ErrScripts
	}
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			p := s.start("")
			defer func() { p.Stop() }()
			for {
				number, ok := s.take()
				if !ok {
					return
				}
				test, q := testprocess.TurnOf(number, s.tests, s.plan.Seed)
				if p.Test != test {
					p.Stop()
					p = s.start(test)
				}
				s.run(p, number, q)
			}
		})
	}
	workers.Wait()
	return s.err
}

// take returns the next batch, if there is one.
func (s *randomSearch) take() (number int, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.over(s.nextBatch) {
		return 0, false
	}
	s.nextBatch++
	return s.nextBatch - 1, true
}

// over reports whether a batch is not needed any more. s.mu must be held.
func (s *randomSearch) over(number int) bool {
	return s.err != nil || s.ctx.Err() != nil || s.left() <= 0 || s.found != nil && s.found.batch < number
}

// left returns the remaining time.
func (s *randomSearch) left() time.Duration { return s.plan.Limit - time.Since(s.began) }

// run runs a batch.
func (s *randomSearch) run(p *testprocess.Process, number int, q order.Request) {
	for q.Runs > 0 {
		q.Limit = min(maxRequestTime, s.left())
		a, err := p.Ask(q)
		if a.Crash != "" || a.Failure != nil {
			a.Runs = int(a.Seed-q.Seed) + 1
		}
		if !s.record(p, number, a, err, q.Pauses && len(a.Steps) == 0) || q.Pauses {
			return
		}
		q.Seed += uint64(a.Runs)
		q.Runs -= a.Runs
	}
}

// record records the answer for a part of a batch, and reports whether the batch must go on.
func (s *randomSearch) record(p *testprocess.Process, number int, a testprocess.Response, err error, inTestRun bool) bool {
	test := p.Test
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil {
		select { // Ctrl-C may reach the test process before this program
		case <-s.ctx.Done():
		case <-time.After(200 * time.Millisecond):
			s.err = err
		}
		return false
	}
	s.runs += a.Runs
	if s.states[test] == nil {
		s.states[test] = make(map[uint64]bool)
	}
	if s.countStates() < maxStates {
		for _, state := range a.Seen {
			s.states[test][state] = true
		}
	}
	failed := a.Crash != "" || a.Failure != nil && a.Failure.Cause != result.Undecided
	if failed && (s.found == nil || number < s.found.batch) {
		s.found = failingIn(p, a)
		s.found.batch = number
		s.found.inTestRun = inTestRun
	}
	if time.Since(s.lastShownAt) > 10*time.Second && s.left() > time.Second {
		s.lastShownAt = time.Now()
		s.printCounts()
	}
	return !s.over(number) && (s.found == nil || s.found.batch != number)
}

func (s *randomSearch) countStates() (n int) {
	for _, seen := range s.states {
		n += len(seen)
	}
	return n
}

// printCounts prints what has been tried.
func (s *randomSearch) printCounts() { s.plan.Terminal.Printf("%s\n", s.counts()) }

// counts describes what has been tried.
func (s *randomSearch) counts() string {
	states := "" // they are not counted when the tests themselves run
	if n := s.countStates(); n >= maxStates {
		states = fmt.Sprintf(" more than %d distinct states,", n)
	} else if n > 0 {
		states = fmt.Sprintf(" %d distinct states,", n)
	}
	return fmt.Sprintf("%d schedules,%s %.0fs", s.runs, states, time.Since(s.began).Seconds())
}
