package pitfalls_test

import (
	"io"
	"testing"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A check after the run uses real time, and can add files next to the trace.
func TestJudgedAfterwards(t *testing.T) {
	world(t, func(w *simtest.World) {
		w.AfterRun(func() error {
			if time.Now().Year() < 2020 {
				t.Error("virtual time has not ended")
			}
			return nil
		})
		w.AfterRun(func() error {
			w.Artifact("calls.html", func(out io.Writer) error {
				_, err := io.WriteString(out, "what was called")
				return err
			})
			w.Artifact("large.html", func(out io.Writer) error {
				for range simtest.MaxArtifact/1000 + 1 {
					if _, err := out.Write(make([]byte, 1000)); err != nil {
						return err
					}
				}
				return nil
			})
			return &trace.RuleError{Rule: "InOrder", Text: "the calls came in no order", At: 3 * time.Millisecond,
				Detail: []string{"first this one", "then that one"}, Why: "The calls must be in order."}
		})
		w.AfterRun(func() error { panic("not called after a failure") })
		for range 5 {
			w.Sleep(time.Millisecond)
			w.Notef("a call")
		}
	})
}

func TestUndecided(t *testing.T) {
	world(t, func(w *simtest.World) {
		w.AfterRun(func() error {
			return &trace.RuleError{Rule: "InOrder", Undecided: true, Text: "there were too many calls to tell whether they came in order."}
		})
		w.Sleep(time.Second)
	})
}

func TestFailedBeforeItIsJudged(t *testing.T) {
	world(t, func(w *simtest.World) {
		w.AfterRun(func() error { panic("not called after a failure") })
		w.Failf("AtMostOneLine", "node 1 said twice.")
	})
}

func TestJudgedRight(t *testing.T) {
	world(t, func(w *simtest.World) {
		w.Artifact("calls.html", func(io.Writer) error { panic("not called if the run passes") })
		w.AfterRun(func() error { return nil })
	})
}

func TestTwoRules(t *testing.T) {
	worldOf(t, simtest.Options{Checkers: []trace.Checker{&atMostOne{}}}, func(w *simtest.World) {
		w.Net().Start(1, func(env *labrpc.Env) { env.Logf("once"); env.Logf("twice") })
		w.Sleep(time.Second)
		w.Failf("InOrder", "the lines came in no order")
	})
}

// A safety rule may be the reason why something has not happened in time.
func TestLate(t *testing.T) {
	world(t, func(w *simtest.World) { w.WaitFor("InOrder", "a call", time.Second, func() bool { return false }) })
}

// The second of two runs passes.
func TestTwoWorlds(t *testing.T) {
	world(t, func(w *simtest.World) { w.Failf("AtMostOneLine", "node 1 said twice.") })
	world(t, func(w *simtest.World) { w.Sleep(time.Second) })
}

// A test goes on with its next scenario after one has failed.
func TestFailsTwiceAndPasses(t *testing.T) {
	world(t, func(w *simtest.World) { w.Failf("First", "the first scenario has failed") })
	world(t, func(w *simtest.World) { w.Failf("Second", "the second scenario has failed") })
	world(t, func(w *simtest.World) {})
}
