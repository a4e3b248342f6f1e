package main

import (
	"context"
	"os"
	"path/filepath"

	"distlabs/labrpc/files"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// A run that fails writes its trace when it ends. If the process dies first, there is a trace only if the events were
// written as they happened, which takes longer than the run itself. Most tests pass, so they first run without that.

// runForDiagram runs the job, and runs it once more with a live trace if it failed without leaving a trace. The second
// run never changes the verdict: it replaces the first only if it fails in the same way.
func (j job) runForDiagram(ctx context.Context) (*outcome, error) {
	first, err := j.run(ctx)
	if err != nil || !first.lacksTrace() {
		return first, err
	}
	traced := j
	traced.live = true
	traced.dir += "-again"
	defer os.RemoveAll(traced.dir) // an error only wastes space
	again, err := traced.run(ctx)
	switch {
	case err != nil: // the failure is worth showing without a diagram
		return first, nil
	case !again.repeats(first):
		first.remarks = append(first.remarks, notRepeated(again))
		return first, nil
	}
	return again, again.moveTo(j.dir)
}

// moveTo replaces a folder with the outcome's folder.
func (o *outcome) moveTo(dir string) error {
	if err := files.RemoveAll(dir); err != nil {
		return err
	}
	from := o.job.dir
	o.job.dir = dir
	return files.Rename(from, dir)
}

// lacksTrace reports whether a test failed without leaving a trace, although a second run could record one.
func (o *outcome) lacksTrace() bool {
	switch {
	case o.passed || o.excused || files.Exists(filepath.Join(o.job.dir, result.TraceFile)):
		return false
	case o.rule == result.DataRace: // a diagram doesn't show a race
		return false
	case o.rule == result.Assertion || o.rule == stack.Timeout:
		return o.diedInRun || o.best != nil // otherwise the test has no network
	}
	return true // a crash; in a generated run, it leaves no files at all
}

// repeats reports whether a second run shows the failure of the first.
func (o *outcome) repeats(first *outcome) bool {
	switch {
	case o.passed || first.race && !o.race:
		return false
	case first.panicked() && o.panicked():
		return o.isGenerated() || o.like(first) // a short run may panic at another line
	}
	return o.rule == first.rule
}

// isGenerated reports whether a generated run has failed.
func (o *outcome) isGenerated() bool { return o.Story != nil || o.failure().Generated }

// notRepeated explains why a failure has no diagram.
func notRepeated(again *outcome) string {
	result := "it failed in a different way"
	if again.passed {
		result = "it passed"
	}
	return "There is no diagram, because this failure did not repeat: when the test was rerun with the same seed, " +
		result + ". The failure is still a real bug."
}
