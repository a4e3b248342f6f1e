package main

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/lint"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/stack"
)

// A cause groups tests that probably failed for the same reason, because they violate the same rule.
type cause struct {
	tests []*outcome // the one that explains most comes first
}

// causes groups the tests that failed. The cause that explains most comes first.
func causes(all []*outcome) (groups []cause) {
	for _, o := range all {
		if o.passed || o.late {
			continue
		}
		at := slices.IndexFunc(groups, func(c cause) bool { return c.tests[0].like(o) })
		if at < 0 {
			at = len(groups)
			groups = append(groups, cause{})
		}
		groups[at].tests = append(groups[at].tests, o)
	}
	for _, c := range groups {
		slices.SortStableFunc(c.tests, explainsMore)
	}
	slices.SortStableFunc(groups, func(a, b cause) int { return explainsMore(a.tests[0], b.tests[0]) })
	return groups
}

// like reports whether two tests probably failed for the same reason. Panics must have happened at the same line.
// Other failures must violate the same rule, and if that rule has no explanation, their messages must be equal.
func (o *outcome) like(p *outcome) bool {
	if o.panicked() {
		return o.rule == p.rule && o.firstPosition() == p.firstPosition()
	}
	return o.rule == p.rule && (o.failure().Why != "" || slices.Equal(o.lines, p.lines))
}

// panicked reports whether the code under test has panicked.
func (o *outcome) panicked() bool {
	return o.rule == stack.Panic || o.failure().Cause == simtest.Panicked
}

var position = regexp.MustCompile(`[\w.-]+\.go:\d+`)

// firstPosition returns the first line of code in the message. For a panic, this is where it happened.
func (o *outcome) firstPosition() string { return position.FindString(strings.Join(o.lines, "\n")) }

// failure returns the failure that the run has recorded, or a zero one.
func (o *outcome) failure() simtest.Failure {
	if o.best == nil || o.best.Failure == nil {
		return simtest.Failure{}
	}
	return *o.best.Failure
}

// explainsMore compares two failures.
func explainsMore(a, b *outcome) int {
	return cmp.Or(
		cmp.Compare(a.vagueness(), b.vagueness()),
		ownLast(a.job.test, b.job.test), // the handout describes the public tests
		cmp.Compare(a.steps(), b.steps()),
		cmp.Compare(a.at(), b.at()))
}

// fewEvents is the length of a run in which even a stall has few possible causes.
const fewEvents = 50

// vagueness is larger the less a failure shows about its cause.
func (o *outcome) vagueness() int {
	f := o.failure()
	switch {
	case o.panicked() && strings.Contains(strings.Join(o.lines, "\n"), " out of range"):
		return 1 // the index may be wrong because a rule was violated before; a violation comes first
	case o.panicked(), o.rule == simtest.DataRace, f.Cause == simtest.Misuse,
		f.Cause == simtest.Refused, f.Cause == simtest.Stalled, f.Rule == simtest.EndlessLoop:
		return 0 // it names the line
	case f.Cause == simtest.Violation && (!f.Liveness || o.at() <= fewEvents):
		return 1
	case f.Cause == simtest.Violation, f.Cause == simtest.Asserted:
		return 2
	}
	return 3
}

// steps returns how much a student must read to follow the failure: the lines of the whole short run, or the events of
// the test's own run if these are fewer.
func (o *outcome) steps() int64 {
	short := len(o.failure().Short)
	if short <= 1 { // a single line explains why there is no short run
		return o.at()
	}
	return min(int64(cmp.Or(o.storyLines, short)), o.at())
}

// at returns the number of events before the failure.
func (o *outcome) at() int64 {
	if o.best == nil {
		return 1 << 62
	}
	return o.best.Events
}

// printFailures prints one failure for each cause. The results of the other tests show their rules.
func (s session) printFailures(all []*outcome) {
	groups := causes(all)
	if len(all) == 1 && groups != nil {
		s.printFailure(all[0]) // below its result
		return
	}
	var other *outcome
	for _, c := range groups {
		s.printf("\n%s\n", s.colour("1", c.tests[0].job.test))
		s.printFailure(c.tests[0])
		if len(c.tests) == 1 {
			continue
		}
		other = c.tests[1]
		what := "rule"
		if c.tests[0].panicked() {
			what = "panic"
		}
		s.printf("      The same %s in %s. Correct this one first.\n", what, plural(len(c.tests)-1, "other test"))
	}
	if other != nil {
		l := other.job.lab
		s.printf("\nTo see one of them in full: %s test %s -run %s%s\n", l.self, l.name, other.job.test, l.flags())
	}
	if groups != nil {
		s.printf("\n")
	}
}

// printFailure prints what happened in a test that failed, how to reproduce it, and where its files are.
func (s session) printFailure(o *outcome) {
	o.explain()
	for _, line := range o.lines {
		s.printf("      %s\n", s.safe(line))
	}
	s.printReferences("      ", o)
}

// explained describes the finding of lint that is the cause of a failure, or can be. Without one it
// returns "". Lint cannot be certain that a lock is held, but then virtual time stops.
func explained(all []*outcome, found []lint.Finding) string {
	var likely *lint.Finding
	for _, o := range all {
		for i, f := range found {
			if !canCause(f, o) {
				continue
			}
			place := regexp.MustCompile(fmt.Sprintf(`(^|\s)%s:%d[,:]`, regexp.QuoteMeta(path.Base(f.File)), f.Line))
			if o.rule == simtest.StoppedClock && place.MatchString(strings.Join(o.lines, "\n")) {
				return fmt.Sprintf("the one for %s:%d is the cause of %s", f.File, f.Line, o.rule)
			}
			if likely == nil {
				likely = &found[i]
			}
		}
	}
	if likely == nil {
		return ""
	}
	return fmt.Sprintf("%s at %s:%d can be the cause of a failure", likely.Rule, likely.File, likely.Line)
}

// canCause reports whether a mistake that lint has found can be the cause of a failure. A handler that
// waits delays others, but it causes no failure that names another line.
func canCause(f lint.Finding, o *outcome) bool {
	switch {
	case o.passed || o.late:
		return false
	case f.Rule == lint.LockHeld, f.Rule == lint.MissingUnlock:
		return o.rule == simtest.StoppedClock
	case f.Rule == lint.HandlerWaits:
		return o.vagueness() > 0 || o.rule == simtest.StoppedClock
	}
	return f.Rule == o.rule // BusyLoop
}

// inFunction matches the functions in the message of a failure.
var inFunction = regexp.MustCompile(`\.go:\d+, in ([^\s,]+)`)

// sameLoop reports whether two tests ended because of the same loop that never waits. It may have been seen
// at different lines, and in different functions that it calls.
func (o *outcome) sameLoop(p *outcome) bool {
	if o.rule != simtest.BusyLoop || p.rule != simtest.BusyLoop {
		return false
	}
	mine := inFunction.FindAllStringSubmatch(strings.Join(o.lines, "\n"), -1)
	theirs := inFunction.FindAllStringSubmatch(strings.Join(p.lines, "\n"), -1)
	return slices.ContainsFunc(theirs, func(f []string) bool {
		return slices.ContainsFunc(mine, func(m []string) bool { return m[1] == f[1] })
	})
}
