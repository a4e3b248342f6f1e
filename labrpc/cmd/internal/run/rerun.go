package run

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"distlabs/labrpc/files"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/trace"
)

// A run that fails writes its trace when it ends. If the process dies first, there is a trace only if the events were
// written as they happened, which takes longer than the run itself. Most tests pass, so they first run without that.

// RunForDiagram runs the job, and runs it once more with a live trace if it failed without leaving a trace. The second
// run never changes the verdict: it replaces the first only if it fails in the same way.
func (j Job) RunForDiagram(ctx context.Context) (*Outcome, error) {
	first, err := j.Run(ctx)
	if err != nil || !first.lacksTrace() {
		return first, err
	}
	traced := j
	traced.Live = true
	traced.Dir += "-again"
	defer os.RemoveAll(traced.Dir) // an error only wastes space
	again, err := traced.Run(ctx)
	switch {
	case err != nil: // the failure is worth showing without a diagram
		return first, nil
	case !again.repeats(first):
		first.Remarks = append(first.Remarks, notRepeated(again))
		return first, nil
	}
	return again, again.moveTo(j.Dir)
}

// moveTo replaces a folder with the outcome's folder.
func (o *Outcome) moveTo(dir string) error {
	if err := files.RemoveAll(dir); err != nil {
		return err
	}
	from := o.Job.Dir
	o.Job.Dir = dir
	return files.Rename(from, dir)
}

// lacksTrace reports whether a test failed without leaving a trace, although a second run could record one.
func (o *Outcome) lacksTrace() bool {
	switch {
	case o.Passed || o.Excused || files.Exists(filepath.Join(o.Job.Dir, result.TraceFile)):
		return false
	case o.Rule == result.DataRace: // a diagram doesn't show a race
		return false
	case o.Rule == result.Assertion || o.Rule == stack.Timeout:
		return o.diedInRun || o.Best != nil // otherwise the test has no network
	}
	return true // a crash; in a generated run, it leaves no files at all
}

// repeats reports whether a second run shows the failure of the first.
func (o *Outcome) repeats(first *Outcome) bool {
	switch {
	case o.Passed || first.HasRace && !o.HasRace:
		return false
	case first.Panicked() && o.Panicked():
		return o.IsGenerated() || o.Like(first) // a short run may panic at another line
	}
	return o.Rule == first.Rule
}

// IsGenerated reports whether a generated run has failed.
func (o *Outcome) IsGenerated() bool { return o.Story != nil || o.Failure().Generated }

// notRepeated explains why a failure has no diagram.
func notRepeated(again *Outcome) string {
	result := "it failed in a different way"
	if again.Passed {
		result = "it passed"
	}
	return "There is no diagram, because this failure did not repeat: when the test was rerun with the same seed, " +
		result + ". The failure is still a real bug."
}

// Shortened repeats a generated test that has failed, and lets it shorten the failure. This takes seconds, so a
// command does it only for its first failure and for the one on its last screen.
// It returns o if the test isn't generated, or doesn't fail again.
func (o *Outcome) Shortened() *Outcome {
	cause := o.Failure().Cause
	if o.Job.Short || o.Job.PassedBefore || !o.IsGenerated() || o.Spins() || cause == result.Budget {
		return o
	}
	j := o.Job
	j.Short, j.Live = true, true // without the journal of a live run, a panic would end the shortening
	j.Dir += "-short"
	defer files.RemoveAll(j.Dir)
	short, err := j.RunForDiagram(context.Background())
	if err != nil || !short.IsGenerated() || short.Failure().Cause != cause || short.moveTo(o.Job.Dir) != nil {
		return o
	}
	short.KeepLive()
	short.Remarks = o.Remarks
	return short
}

// The run that decides a verdict is neither watched nor read. Its diagram gets the student's variables and the nodes'
// states from a repetition.

// CanBeWatched reports whether a repetition can explain the recorded failure.
func (o *Outcome) CanBeWatched() bool {
	f := o.Failure()
	return !o.Job.Realtime && !o.Job.Race && f.HasHistory()
}

// mostToRepeatUnread is the processor time up to which a repetition that has failed differently is made once more.
const mostToRepeatUnread = 3 * time.Second

// Watch repeats a failed run, and replaces its diagram. It returns the facts of the repetition, and the processor time
// that it took. If the repetition fails in another way, the outcome stays as it is, and the facts are nil.
func (o *Outcome) Watch() (facts *result.Facts, used time.Duration) {
	page := filepath.Join(o.Job.Dir, result.HTMLFile)
	diagram, _ := os.ReadFile(page) // without it, the window is the beginning of the run
	j := o.Job
	j.Dir = filepath.Join(o.Job.Dir, "watched")
	j.Seed = &o.Best.Seed
	j.watch = true
	j.Stretch = &order.Stretch{Test: o.Best.Test, Run: o.Best.Run, Window: trace.WindowOf(diagram)}
	defer files.RemoveAll(j.Dir)
	for j.Show = trace.IsUnread(diagram); ; j.Show = false {
		again, err := j.Run(context.Background())
		if err != nil {
			return nil, used
		}
		used += again.Used
		if again.Best != nil && again.Best.Facts != nil && o.Best.Failure.Explained(again.Best.Failure) {
			if diagram, err := os.ReadFile(filepath.Join(j.Dir, result.HTMLFile)); err == nil {
				os.WriteFile(page, j.Lab.WithCode(diagram), 0o666) // or the old one stays
			}
			return again.Best.Facts, used
		}
		if !j.Show || used > mostToRepeatUnread { // otherwise reading the nodes may have changed the run
			return nil, used
		}
	}
}
