package toy_test

import (
	"os"
	"runtime"
	"sync"
	"testing"

	toy "toycourse/lab0-toy"
	"toycourse/sim"
)

// What was added is what the counter shows.
func TestCountsUp0A(t *testing.T) {
	sim.Run(t, func(w *sim.World) {
		c := toy.NewCounter()
		c.Add(2)
		c.Add(3)
		if got := c.Value(); got != 5 {
			w.Failf("Counts", "after Add(2) and Add(3) the counter shows %d", got)
		}
	})
}

// Two goroutines add at once, and nothing is lost.
func TestCountsForTwo0A(t *testing.T) {
	sim.Run(t, func(w *sim.World) {
		c := toy.NewCounter()
		var both sync.WaitGroup
		for range 2 {
			both.Go(func() {
				for range 100 {
					c.Add(1)
				}
			})
		}
		both.Wait()
		if got := c.Value(); got != 200 {
			w.Failf("NothingLost", "200 were added by two goroutines and the counter shows %d", got)
		}
	})
}

// A greeting begins with what was given.
func TestGreets0B(t *testing.T) {
	sim.Run(t, func(w *sim.World) {
		if got := toy.Greet("Ada"); got != "hello, Ada" {
			w.Failf("Greets", "Greet(Ada) is %q", got)
		}
	})
}

// A failure that happens only under the race detector, whose runs have two processors.
func TestFailsUnderTheDetector(t *testing.T) {
	sim.Run(t, func(w *sim.World) {
		if runtime.GOMAXPROCS(0) > 1 {
			w.Failf("Counts", "no")
		}
	})
}

// A failure that leaves two files beside its trace.
func TestLeavesFiles(t *testing.T) {
	sim.Run(t, func(w *sim.World) {
		w.Artifact("history.html", "<!doctype html><title>history</title>")
		w.Artifact("source.go", "package secret")
		w.Failf("Counts", "no")
	})
}

// The tests below are the course's own faults, for the verdict Broken.

// A test that nobody can judge.
func TestCannotTell(t *testing.T) {
	sim.Run(t, func(w *sim.World) {
		note(t)
		w.Artifact("history.html", "<!doctype html><title>history</title>")
		w.Undecided("Counts", "it cannot be told")
	})
}

// A test that is judged when it is run for the third time.
func TestTellsInTheEnd(t *testing.T) {
	sim.Run(t, func(w *sim.World) {
		if note(t) < 3 {
			w.Undecided("Counts", "it cannot be told")
		}
	})
}

// A test that fails when it is run for the second time.
func TestFailsInTheEnd(t *testing.T) {
	sim.Run(t, func(w *sim.World) {
		if note(t) < 2 {
			w.Undecided("Counts", "it cannot be told")
		}
		w.Failf("Counts", "no")
	})
}

// note keeps in the suite's folder, which the grader's tests copy, how often
// the test was run.
func note(t *testing.T) (runs int) {
	before, _ := os.ReadFile(t.Name() + ".runs") // the first run makes it
	if err := os.WriteFile(t.Name()+".runs", append(before, '.'), 0o644); err != nil {
		t.Error(err)
	}
	return len(before) + 1
}

// A test that passes and leaves no record.
func TestLeavesNoRecord(t *testing.T) {
	_ = toy.NewCounter()
}

// A test whose own goroutine panics, far from the student's code.
func TestHarnessPanics(t *testing.T) {
	sim.Panic()
}
