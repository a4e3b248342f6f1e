package simtest

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

var shrinkFlag = flag.Int("sim.shrink", 0,
	"after a rule is violated, search for a short run that also violates it; `cost` is the maximum number of events "+
		"to simulate (0 disables the search)")

// KeepLong is the environment variable that leaves a generated run as long as it was when it failed. It isn't a flag,
// because lab also sets it for tests that don't use this package.
const KeepLong = "DISTLABS_KEEP_LONG"

// ShortBudget is the cost of the search after a failed test, in events. The students' commands and the grader use the
// same budget, so that they find the same runs, on every machine. It takes at most about two seconds of processor time.
const ShortBudget = 250_000

// ShortFile is the name of the file with the diagram of the short run that -sim.shrink has found.
const ShortFile = "short.html"

// Repeatable reports whether a schedule can repeat the failure.
func (f *Failure) Repeatable() bool {
	return f.Cause == Violation || f.Cause == Panicked || f.Cause == Misuse
}

// shorten adds a short run to the failure of r.
func (x *test) shorten(r *run) {
	f := r.result.Failure
	if *shrinkFlag <= 0 || *realFlag || f == nil || !f.Repeatable() || x.opt.Explore == nil {
		return
	}
	if r.files != nil && r.files.taken {
		return
	}
	if events := r.log.Trace().Events; len(events) == 0 || events[0].ID != 1 {
		return // the beginning is missing
	}
	loud := silence()
	a, short := x.answer(Request{Seed: r.result.Seed, Steps: r.steps(), Shrink: *shrinkFlag, Watch: true}, f)
	loud()
	if err := r.result.AddShort(a, short.diagram, r.t.ArtifactDir()); err != nil {
		r.t.Error(err)
	}
	for _, line := range f.Short {
		r.t.Log(line)
	}
}

// AddShort adds the short run from a, the reply to a request with Shrink, to the failure of r, and writes r into dir.
// If there is a short run, it calls diagram to write the diagram next to the result. Nothing changes if the failure
// depends on the test's script, or if the short run has no steps and would only repeat the failure.
func (r *Result) AddShort(a Reply, diagram func(*os.File) error, dir string) error {
	f := r.Failure
	if a.Failure != nil && a.Failure.Text == f.Text && len(a.Story) == 0 && len(a.Stops) == 0 {
		return nil
	}
	if f.Short = a.Short(f.Rule); f.Short == nil {
		return nil
	}
	if a.Failed > 0 && a.Failed == a.Repeated {
		if err := writeFile(filepath.Join(dir, ShortFile), diagram); err != nil {
			return fmt.Errorf("cannot write the short run's diagram: %w", err)
		}
		f.Files = append(f.Files, ShortFile)
	}
	return r.Write(dir)
}

// Short returns the lines for [Failure.Short] after a search for a short run. rule is the rule that the original run
// has violated.
func (a *Reply) Short(rule string) (lines []string) {
	if len(a.Stops) > 0 {
		heading := "The test also fails in a run where goroutines pause only at these places (last pause shown for each):"
		lines = append([]string{heading}, a.Stops...)
	}
	if !a.IsShort() {
		return lines
	}
	if a.Failed < a.Repeated {
		return append(lines, fmt.Sprintf("The same messages do not always lead to this failure: it occurred in %d of "+
			"%d repetitions.", a.Failed, a.Repeated))
	}
	heading := "A short run that violates the same rule:"
	if a.Failure.Rule != rule {
		heading = "A short run that violates another rule:"
	}
	return append(slices.Concat(lines, []string{heading}, a.LastSteps()),
		fmt.Sprintf("    %6.3fs  %s: %s", a.Failure.At.Seconds(), a.Failure.title(), a.Failure.Text))
}

// IsShort reports whether a search has found a run that fails, and that is short enough to be shown.
func (a *Reply) IsShort() bool {
	return a.Failed > 0 && a.Failure != nil && len(a.StorySteps) <= longestShortRun
}

// mostSteps is the number of steps of a short run in a failure, so that it stays easy to read. The
// diagram shows all steps.
const mostSteps = 15

// longestShortRun is the largest number of steps of a run that is shown as a short run. The last steps of a longer one
// explain less than the variables of the test's own run.
const longestShortRun = 10 * mostSteps

// LastSteps returns the last steps of the story, and a line that replaces the earlier ones.
func (a *Reply) LastSteps() []string {
	earlier := len(a.StorySteps) - mostSteps
	if earlier <= 0 {
		return a.Story
	}
	omitted := fmt.Sprintf("    … %d earlier steps in %s", earlier, ShortFile)
	return append([]string{omitted}, explore.Lines(a.StorySteps[earlier:])...)
}

// diagram writes the diagram of a run of [test.run].
func (r *run) diagram(w *os.File) error {
	var evidence []int64
	if r.failure != nil {
		evidence = r.failure.Evidence
	}
	t := r.log.Trace()
	options := r.pictureOptions(t.Events, func(id int64) int64 { return id })
	options.Fields = r.fieldsAt(each(byEvent))
	if r.schedule != nil {
		options.Fields = r.fieldsInShortTrace(evidence)
		t, evidence, options.States = r.shortTrace(evidence, options.States)
		options.Steps = len(r.steps())
	}
	if r.failure == nil {
		return trace.WriteHTML(w, t, options)
	}
	v := trace.Event{
		ID:    int64(len(t.Events)) + 1,
		Kind:  trace.Violation,
		At:    r.failure.At,
		Node:  trace.Nobody,
		Key:   r.failure.Rule,
		Text:  r.failure.Text,
		Cause: int64(len(t.Events)),
	}
	if len(evidence) > 0 {
		v.Cause = evidence[len(evidence)-1]
	}
	t.Events = append(t.Events, v)
	options.Violation = &v
	options.Evidence = evidence
	return trace.WriteHTML(w, t, options)
}
