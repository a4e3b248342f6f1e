package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/attempt"
)

// A summary contains the results of the steps of "lab test", for its last screen.
type summary struct {
	first    *round   // the first round; nil if it was interrupted
	further  *round   // the remaining further tests; nil if they did not run to the end
	lines    []string // the results of the other steps
	searched bool     // the nodes of the tests can follow schedules
	cutShort []series // the generated tests that were too slow for all of their seeds

	// passedRuns describes the runs of first and further if a later step failed: "without the race detector".
	passedRuns string
}

func (s *summary) add(format string, args ...any) {
	s.lines = append(s.lines, fmt.Sprintf(format, args...))
}

// printSummary prints what has passed and what was tried. After a complete success, it adds what to do next.
func (t *testCommand) printSummary(passed bool) {
	if t.summary.first == nil {
		return
	}
	if passed || t.runs.verbose { // otherwise they would distract from the failure
		t.printNotes(t.lab, t.notes)
	}
	t.printMeasurements()
	t.printCounts()
	for _, line := range t.summary.lines {
		t.printf("%s\n", line)
	}
	if passed && t.singleRun && !t.ci {
		t.printSkippedChecks()
	}
	t.printLeftOut(t.leftOut)
	if t.lab.elsewhere(t.session) { // the first lines may be far above
		t.printf("tested: %s, not the files in this folder (see the note at the top)\n", t.lab.dir)
	}
	switch bad := t.findings; { // they may be far above
	case bad.errors > 0:
		t.printf("lint found %s (see above); the grader won't run this code, so it would get no points\n",
			say.Count(bad.errors, "error"))
	case bad.warnings > 0:
		t.printf("lint found %s (see above); %s\n", say.Count(bad.warnings, "warning"),
			cmp.Or(explained(t.ran, bad.found), t.lab.warningsCost(bad)))
	}
	failedOnEarlierLab := func(o *outcome) bool { return !o.passed && !course.Find(t.lab.name).IsStandalone(o.job.test) }
	if slices.ContainsFunc(t.ran, failedOnEarlierLab) {
		for _, name := range t.lab.unwrittenLabs() {
			t.printf("%s still contains only stubs, so the tests that use it can't pass\n", name)
		}
	}
	if passed && t.thorough() {
		t.printNext()
	}
}

// printMeasurements prints what the tests that passed have measured.
func (t *testCommand) printMeasurements() {
	for _, o := range t.ran {
		if o.passed && o.best != nil {
			for _, line := range o.best.Measured {
				t.printf("%s\n", line)
			}
		}
	}
}

// printSkippedChecks names the checks that the same command would have made without the flag -race.
func (t *testCommand) printSkippedChecks() {
	switch race := *t.build.race; {
	case race && t.choseNoRuns():
		t.printf("skipped because of -race: runs without the race detector, other seeds and random schedules\n")
	case race:
		t.printf("skipped because of -race: runs without the race detector\n")
	case t.choseNoRuns():
		t.printf("skipped because of -race=false: other seeds and random schedules\n")
	}
}

// printCounts prints how many tests passed their first run. If something else failed, it says which runs these were.
func (t *testCommand) printCounts() {
	first, further, runs := t.summary.first, t.summary.further, t.summary.passedRuns
	if further != nil && further.passed+further.skipped < len(t.further) {
		t.printf("%s: %s%s\n", t.title(), first.count(len(t.first), "before the further tests"), withHarness())
	} else {
		t.printf("%s: %s%s\n", t.title(), first.count(len(t.first), runs), withHarness())
	}
	if further != nil {
		t.printf("further tests: %s\n", further.count(len(t.further), runs))
	}
}

// positionInHandout returns the line that names the next checkpoint, or "" if the first round doesn't show which it is.
func (t *testCommand) positionInHandout() string {
	// A lint error fails every test, and in real time only data races fail a test.
	showsProgress := t.choice.run == "" && t.findings.errors == 0 && !t.runs.realtime
	if t.ci || t.summary.first == nil || !showsProgress {
		return ""
	}
	failed := causes(t.summary.first.all)
	if failed == nil {
		return ""
	}
	return t.lab.positionInHandout(failed[0].tests[0].job.test, t.bin.tests)
}

// printNext prints what to do when all steps have passed.
func (t *testCommand) printNext() {
	l := t.lab
	reason := "The hidden tests try more scenarios and seeds. "
	switch soFar, next := t.partsSoFar(); {
	case l.isProject():
		t.printf("\nAll checks passed.\n")
		reason = ""
	case next != "":
		t.printf("\nAll checks passed. Continue with part %s.\n", next)
		if parts := strings.Join(soFar, ","); parts != t.choice.part {
			t.printf("To check that your earlier parts still pass:\n")
			t.printf("    %s test %s -part %s%s\n", l.self, l.name, parts, l.flags())
		}
	case t.choice.part != "":
		t.printf("\nAll checks passed. Before submitting, " +
			"run the same command without -part to test all parts together.\n")
	default:
		t.printf("\nAll checks passed. You can submit your files.\n")
	}
	flags := l.flags()
	if t.choice.part != "" {
		flags = " -part " + t.choice.part + flags
	}
	for _, s := range t.summary.cutShort {
		t.printf("Your program is slow, so %s ran with only %d of its %d other seeds.\n", s.test, s.passed(), maxSeeds)
	}
	t.printf("%sTo look for rare bugs:\n", reason)
	t.printf("    try more seeds:  %s stress %s%s\n", l.self, l.name, flags)
	if t.summary.searched {
		t.printf("    search longer:   %s explore %s%s -time 5m\n", l.self, l.name, t.searchedFlags())
	}
}

// searchedFlags returns the flags with which "lab explore" continues the search.
func (t *testCommand) searchedFlags() string {
	if t.choice.part == "" && course.Find(t.lab.name).Searched == nil {
		return t.lab.flags()
	}
	return " -part " + strings.Join(t.lab.partsOf(t.searched()), ",") + t.lab.flags()
}

// partsSoFar returns the chosen parts together with the earlier ones that the student has worked on. next is the first
// required part that is still stubs or comes after the chosen ones, or "".
func (t *testCommand) partsSoFar() (soFar []string, next string) {
	chosen := partsIn(t.choice.part)
	if len(chosen) == 0 {
		return nil, ""
	}
	attempts, _ := t.lab.attempts() // after an error, the order of the parts decides
	for _, part := range t.lab.partsOf(t.bin.tests) {
		state := attempts[part].State
		isAhead := state == attempt.Untouched || part > slices.Max(chosen)
		isRequired := !slices.Contains(t.bonus, part)
		switch {
		case slices.Contains(chosen, part), !isAhead && (isRequired || state == attempt.Begun):
			soFar = append(soFar, part)
		case isRequired && next == "":
			next = part
		}
	}
	return soFar, next
}

// title returns the lab with the parts that were chosen: "raft 4B".
func (t *testCommand) title() string { return strings.TrimSpace(t.lab.short() + " " + t.choice.part) }

// withHarness returns the version of the release, if there is one.
func withHarness() string {
	if simtest.Harness() == "" {
		return ""
	}
	return fmt.Sprintf(" (harness %s)", simtest.Harness())
}
