package batch

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

const (
	// searchTime replaces the lab's real-time limit during a search. A busy computer gets a multiple of it.
	// Most searches take one or two seconds of processor time.
	searchTime = 15 * time.Second

	// mostSearches is the maximum number of searches for one rule. If a search fails, another test may still
	// have a short run for the rule, but some labs have none at all. A liveness rule gets one search, because few of
	// its violations have a short run, and a search that finds nothing uses its whole budget.
	mostSearches = 4

	// repetitions is the maximum number of times that a run is repeated to reproduce its failure.
	repetitions = 10

	// Limits of the description of a short run.
	mostLines   = 100
	longestLine = 500 // bytes
)

// SearchBudget is the cost of a search, in events. A test that grades the same failures many times sets it to 0.
var SearchBudget = order.ShortBudget

// shorten adds a short run that violates the same rule, and the student's variables, to f, unless this Runner has
// already found such a run for the submission. A generated run is already short, so only the variables are added.
// Nothing is added in a part that the student has not begun.
//
// The search has a process of its own, so it cannot change the outcome of the run.
func (w *chunkWork) shorten(ctx context.Context, run marks.Run, f *marks.Failure) error {
	if f.Short != nil && !f.Generated {
		return nil
	}
	if w.task.isUnwritten(run.Test) {
		return nil
	}
	rule := [3]any{w.task.Key, f.Rule, f.Generated}
	stall := [4]any{w.task.Key, f.Rule, f.Generated, "liveness"}
	foundIn := [5]any{w.task.Key, f.Rule, f.Generated, "run of", run.Test.Name}
	if number, ok := w.searches.Load(foundIn); ok && number.(int) > run.Number { // the report won't show that run now
		w.searches.Delete(foundIn)
		w.searches.Delete(rule)
		w.searches.Delete(stall)
	}
	hasOneSearch := f.Liveness || f.Rule == result.EndlessLoop
	if _, searched := w.searches.Load(stall); searched && hasOneSearch {
		return nil
	}
	before, _ := w.searches.LoadOrStore(rule, 0)
	if before == mostSearches || !w.searches.CompareAndSwap(rule, before, mostSearches) {
		return nil // or another search is in progress
	}
	if hasOneSearch {
		w.searches.Store(stall, mostSearches)
	}
	leave, err := w.Slots.Enter(ctx)
	if err != nil {
		return err
	}
	defer leave()
	run.RunConfig = run.RunConfig.Plain()
	bin, err := w.binary(ctx, run.Race)
	if err != nil {
		return err
	}
	if err := w.search(ctx, bin, run, f); err != nil {
		return err
	}
	if f.Short == nil && f.Rule != result.EndlessLoop {
		w.searches.Store(rule, before.(int)+1)
	} else {
		w.searches.Store(foundIn, run.Number)
	}
	return nil
}

// search repeats a run until it fails again, and adds the short run that the process has
// found, if any.
func (w *chunkWork) search(ctx context.Context, bin *runner.Binary, run marks.Run, f *marks.Failure) error {
	limited := withSearchTime(bin)
	limited.Order.Shrink = SearchBudget
	limited.Order.Enumerations = w.task.Enumerations
	dir := fmt.Sprintf("%s-short-%s", bin.Path, run.Test.Name)
	for range repetitions {
		p, err := w.course.Execute(ctx, limited, []marks.Run{run}, dir, nil)
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if err != nil {
			fmt.Fprintf(w.Log, "no short run for %s: %v\n", run.Test.Name, err)
			return nil
		}
		if p.Killed != "" || p.Exit != 0 {
			return addShort(f, p)
		}
	}
	if !f.Generated {
		const text = "This seed does not always reproduce the failure: it failed in 0 of %d reruns."
		f.Short = []string{fmt.Sprintf(text, repetitions)}
	}
	return nil
}

// withSearchTime returns a copy of a binary whose runs are limited to [searchTime].
func withSearchTime(bin *runner.Binary) *runner.Binary {
	limited := *bin
	lab := *bin.Lab
	limited.Lab = &lab
	lab.Limits.Real = searchTime
	return &limited
}

// addShort adds the short run and the variables that a process has found to a failure. The files of the
// process are untrusted, because the student's code can write them.
func addShort(f *marks.Failure, p *runner.Ending) error {
	again := slices.IndexFunc(p.Records, func(r *result.Result) bool {
		return r.Failure != nil && r.Failure.Like(*f) && r.Failure.Trace != ""
	})
	if again < 0 {
		return nil
	}
	dir := filepath.Dir(p.Records[again].Failure.Trace)
	data, err := disk.ReadUntrusted(filepath.Join(dir, result.File))
	if err != nil {
		return err
	}
	searched, err := result.Parse(data, result.File)
	if err != nil || searched.Failure == nil {
		return nil
	}
	if f.Explained(searched.Failure) {
		f.Trace = p.Records[again].Failure.Trace
		f.Changes = limitLines(f.Changes)
	}
	if f.Generated {
		f.Short = limitLines(f.Short)
		return nil
	}
	f.Short = limitLines(searched.Failure.Short)
	if len(f.Short) > 1 { // else it is a sentence that explains why there is no short run
		f.Files = append(f.Files, filepath.Join(dir, result.ShortFile))
	}
	return nil
}

// limitLines returns the lines of a description within its limits. It keeps the heading and
// the last lines, which lead to the violation.
func limitLines(lines []string) []string {
	if more := len(lines) - mostLines; more > 0 {
		gap := fmt.Sprintf("… %d lines omitted; see the diagram …", more)
		lines = append([]string{lines[0], gap}, lines[more+1:]...)
	}
	for i, line := range lines {
		if len(line) > longestLine {
			lines[i] = strings.ToValidUTF8(line[:longestLine], "") + "…"
		}
	}
	return lines
}
