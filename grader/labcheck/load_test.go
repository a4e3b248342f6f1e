package labcheck

import (
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

// Load does not make a run fail: with four times as many jobs as processors, every run of the reference of
// lab 4 passes, also under the race detector. A run in real time must report no data race. The log shows the time of
// the slowest run.
func TestCostlyLoadFailsNobody(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab4-raft")
	require.NoError(t, err)
	files, err := course.Reference(lab)
	require.NoError(t, err)
	suite, err := course.Build(lab, &intake.Submission{Student: "reference", Files: files}, lab.Hidden(), t.TempDir())
	require.NoError(t, err)

	jobs := 4 * runtime.NumCPU()
	at := runner.NewSlots(jobs)
	plan := marks.Plan{Runs: 4, Salt: "load"}
	var mu sync.Mutex
	var slowest marks.Outcome
	runs, realTime := 0, 0
	var tests sync.WaitGroup
	for test := range lab.Tests() {
		tests.Go(func() {
			results, err := course.RunTests(t.Context(), suite, []marks.Test{test}, plan, at)
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				t.Errorf("%s: %v", test.Name, err)
			}
			for _, o := range strictly(results[test.Name]) {
				runs++
				if o.Verdict != marks.Pass {
					t.Error(o.Line())
				}
				if o.RealTime {
					realTime++
				} else if o.Real > slowest.Real {
					slowest = o
				}
			}
		})
	}
	tests.Wait()
	require.Positive(t, realTime)
	t.Logf("%d runs, %d of them in real time, %d at once on %d processors; the slowest in virtual time, %s, "+
		"took %v of the %v that it may",
		runs, realTime, jobs, runtime.NumCPU(), slowest.Test,
		slowest.Real.Round(10*time.Millisecond), lab.Limits.Real*3/4)
}
