package testprocess

import (
	"context"
	"maps"
	"slices"
	"strings"

	"distlabs/labrpc/result"
)

// Test runs tests. If earlier runs leave so many goroutines that a process skips the remaining runs, new processes make
// them, within the same limit of time. The record then describes all processes as if they were one.
//
// Test returns an error only if a process cannot be started, if its files cannot be read, or if ctx ends.
func (b Binary) Test(ctx context.Context, t Tests) (*Record, error) {
	all := &Record{Limit: t.Limit}
	for pending := []Tests{t}; len(pending) > 0; pending = pending[1:] {
		next := pending[0]
		next.Limit = t.Limit - all.Took
		r, err := b.testInOneProcess(ctx, next)
		if err != nil {
			return nil, err
		}
		r.removeSkips()
		all.add(r)
		if !next.continuesAfter(r) {
			break
		}
		pending = append(pending, next.remaining(r.skipped)...)
	}
	return all, nil
}

// continuesAfter reports whether the runs that a process has skipped are still needed. After a run that doesn't end,
// they would probably each take as long.
func (t Tests) continuesAfter(r *Record) bool {
	const failedStatus = 1
	isEndless := func(run result.Result) bool {
		return run.Failure != nil && (run.Failure.Cause == result.Stalled || run.Failure.Rule == result.RealBudget)
	}
	switch {
	case r.Slow:
		return false
	case r.Exit == 0:
		return true
	}
	return r.Exit == failedStatus && !t.First && !slices.ContainsFunc(r.Results, isEndless)
}

// remaining returns the skipped runs. Tests share a process if they lack the same seeds. If every run was skipped,
// remaining returns none, because another process would skip them too.
func (t Tests) remaining(skipped map[string]int) (all []Tests) {
	runs := max(1, len(t.Seeds))
	byCount := make(map[int][]string)
	for _, test := range slices.Sorted(maps.Keys(skipped)) {
		count := min(skipped[test], runs)
		byCount[count] = append(byCount[count], test)
	}
	if len(byCount[runs]) >= len(t.Tests) {
		return nil
	}
	for _, count := range slices.Sorted(maps.Keys(byCount)) {
		rest := t
		rest.Tests = byCount[count]
		if len(t.Seeds) > 0 {
			rest.Seeds = t.Seeds[runs-count:]
		}
		all = append(all, rest)
	}
	return all
}

// removeSkips removes the verdicts of skipped runs from the output, where they look like tests that have nothing to do.
func (r *Record) removeSkips() {
	if len(r.skipped) == 0 {
		return
	}
	var kept strings.Builder
	for line := range strings.Lines(r.Output) {
		verdict, isSkip := strings.CutPrefix(line, "--- SKIP: ")
		if test, _, _ := strings.Cut(verdict, " "); !isSkip || r.skipped[test] == 0 {
			kept.WriteString(line)
		}
	}
	r.Output = kept.String()
}

// add adds the record of a later process. Its exit status counts, unless it would hide an earlier failure.
func (r *Record) add(later *Record) {
	r.Results = append(r.Results, later.Results...)
	r.Reached = slices.Compact(slices.Sorted(slices.Values(slices.Concat(r.Reached, later.Reached))))
	r.Output += later.Output
	r.Errors += later.Errors
	r.Lines += later.Lines
	r.Used += later.Used
	r.Took += later.Took
	r.Slow = later.Slow
	if r.Exit != 0 && later.Exit == 0 {
		return
	}
	r.Exit, r.State = later.Exit, later.State
	if r.Diagram == nil {
		r.Diagram, r.Trace = later.Diagram, later.Trace
	}
	r.Story, r.SeenOnce = later.Story, later.SeenOnce
}
