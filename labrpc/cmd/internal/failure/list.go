// Package failure ranks a command's failures, and decides what the screen says about the first one. Package screen
// does the layout.
//
//	t.PrintEnd(failure.List{Tests: outcomes}.Screen(failure.Options{}), printSummary)
//
// A command prints one line for each failure when it happens. It explains only one of them, just above the summary,
// because a screen is read from there. [Find] returns that failure's files to later commands.
package failure

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/cmd/internal/search"
	"distlabs/labrpc/internal/screen"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// A List collects the failures of a command.
type List struct {
	Tests    []*run.Outcome  // those that have passed are ignored
	Schedule *search.Finding // the result of a search; may be nil
}

// AddFound adds the failure that a search has found, if any.
func (l *List) AddFound(r search.Result) {
	if r.Outcome != nil {
		l.Tests = append(l.Tests, r.Outcome)
	}
	l.Schedule = cmp.Or(r.Finding, l.Schedule)
}

// Options adapt the last screen to a command.
type Options struct {
	Roomy    bool // see [screen.Screen.Roomy]
	IsReplay bool // the command that shows more is not "lab replay"; see also [screen.Screen.IsReplay]
	Warnings []lint.Finding
}

// Screen returns the screen for the failure to correct first, or nil if nothing has failed. It repeats this failure,
// which may take some seconds, and marks it for "lab show".
func (l List) Screen(options Options) *screen.Screen {
	if f := l.Schedule; f != nil {
		last := screenOfSchedule(f)
		last.Warnings = quoteWarnings(slices.DeleteFunc(slices.Clone(options.Warnings), func(w lint.Finding) bool {
			return f.Failure == nil || w.Rule == lint.HandlerWaits || !lint.Explains(w.Rule, f.Failure.Rule)
		}))
		markExplained(f.Folder(), last.Pages)
		return last
	}
	groups := causes(l.Tests)
	if groups == nil {
		return nil
	}
	first := groups[0].tests[0]
	o := first.Shortened()
	last := screenOfTest(o, options)
	if o.Rule != first.Rule {
		last.Remarks = append(last.Remarks, "Before it was shortened, this run failed with "+first.Rule+".")
	}
	readOthers(l.Tests, first)
	last.Heading = headingOf(groups)
	if !options.IsReplay || slices.ContainsFunc(last.Pages, isDiagram) { // a replay has one failure, but several pages
		markExplained(o.Job.Dir, last.Pages)
	}
	suspects, _ := likelyCauses([]*run.Outcome{o}, options.Warnings)
	last.Warnings = quoteWarnings(suspects)
	return last
}

// quoteWarnings returns the line and the first sentence of each finding.
func quoteWarnings(found []lint.Finding) (quotes []result.Quote) {
	for _, f := range found {
		sentence, _, _ := strings.Cut(f.Text, ". ")
		place := stack.Frame{File: f.File, Line: f.Line}
		quotes = append(quotes, result.Quote{Place: place, Caption: "lint: " + sentence})
	}
	return quotes
}

// headingOf names the test to correct first, and counts the others. Their FAIL lines show their rules.
func headingOf(groups []cause) string {
	var counts []string
	if alike := len(groups[0].tests) - 1; alike > 0 {
		counts = append(counts, fmt.Sprintf("%d similar", alike))
	}
	different := 0
	for _, c := range groups[1:] {
		different += len(c.tests)
	}
	if different > 0 {
		counts = append(counts, fmt.Sprintf("%d different", different))
	}
	test := groups[0].tests[0].Job.Test
	if counts == nil {
		return test
	}
	return fmt.Sprintf("Fix this first: %s (plus %s)", test, strings.Join(counts, ", "))
}
