package main

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/lint"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// A cause groups tests that probably failed for the same reason, because they violate the same rule.
type cause struct {
	tests []*outcome // the one to fix first comes first
}

// causes groups the tests that failed. The handout's earliest step comes first, because later tests may fail
// only for lack of its code. Among the failures of one step, the one that explains most comes first.
func causes(all []*outcome) (groups []cause) {
	for _, o := range all {
		if o.passed || o.excused {
			continue
		}
		at := slices.IndexFunc(groups, func(c cause) bool { return c.tests[0].like(o) })
		if at < 0 {
			at = len(groups)
			groups = append(groups, cause{})
		}
		groups[at].tests = append(groups[at].tests, o)
	}
	if groups == nil {
		return nil
	}
	order := groups[0].tests[0].job.lab.stepOrder()
	compare := func(a, b *outcome) int { return cmp.Or(order.compare(a.job.test, b.job.test), explainsMore(a, b)) }
	for _, c := range groups {
		slices.SortStableFunc(c.tests, compare)
	}
	slices.SortStableFunc(groups, func(a, b cause) int { return compare(a.tests[0], b.tests[0]) })
	return groups
}

// like reports whether two tests probably failed for the same reason. Panics must have happened at the same line.
// Other failures must violate the same rule, and if that rule has no explanation, their messages must be equal.
func (o *outcome) like(p *outcome) bool {
	if o.panicked() {
		return o.rule == p.rule && o.firstPosition() == p.firstPosition()
	}
	return o.rule == p.rule && (o.why != "" || slices.Equal(o.lines(), p.lines()))
}

// panicked reports whether the code under test has panicked.
func (o *outcome) panicked() bool {
	return o.rule == stack.Panic || o.failure().Cause == result.Panicked
}

var position = regexp.MustCompile(`[\w.-]+\.go:\d+`)

// positions returns the lines of code in the message.
func (o *outcome) positions() []string {
	return position.FindAllString(strings.Join(o.lines(), "\n"), -1)
}

// firstPosition returns the first line of code in the message. For a panic, this is where it happened.
func (o *outcome) firstPosition() string { return position.FindString(strings.Join(o.lines(), "\n")) }

// failure returns the failure that the run has recorded, or a zero one.
func (o *outcome) failure() result.Failure {
	if o.best == nil || o.best.Failure == nil {
		return result.Failure{}
	}
	return *o.best.Failure
}

// explainsMore compares two failures.
func explainsMore(a, b *outcome) int {
	return cmp.Or(
		cmp.Compare(a.vagueness(), b.vagueness()),
		cmp.Compare(a.unknownLines(), b.unknownLines()),
		ownLast(a.job.test, b.job.test), // the handout describes the public tests
		cmp.Compare(a.at(), b.at()))
}

// unknownLines returns how many accesses have no line, if the failure is a data race.
func (o *outcome) unknownLines() int {
	if o.rule == result.DataRace && o.lookup {
		return 1
	}
	return 0
}

// fewEvents is the length of a run in which even a stall has few possible causes.
const fewEvents = 100

// vagueness is larger the less a failure shows about its cause.
func (o *outcome) vagueness() int {
	f := o.failure()
	switch {
	case o.panicked() && strings.Contains(o.headline, " out of range"):
		return 1 // the index may be wrong because a rule was violated before; a violation comes first
	case o.panicked(), o.rule == result.DataRace, f.Cause == result.Misuse,
		f.Cause == result.Refused, f.Cause == result.Stalled, f.Rule == result.EndlessLoop:
		return 0 // it names the line
	case f.Cause == result.Violation && hasPauses(o.job.test):
		return 3 // its screen quotes the pauses, which are beside the point if a run without them fails too
	case f.Cause == result.Violation && (!f.Liveness || o.at() <= fewEvents):
		return 1
	case f.Cause == result.Violation, f.Cause == result.Asserted:
		return 2
	}
	return 4
}

// hasPauses reports whether a test pauses the student's goroutines between critical sections.
func hasPauses(test string) bool { return strings.Contains(test, "WithPauses") }

// at returns the number of events before the failure.
func (o *outcome) at() int64 {
	if o.best == nil {
		return 1 << 62
	}
	return o.best.Events
}

// explained describes the finding of lint that is the cause of a failure, or can be. Without one it returns "".
func explained(all []*outcome, found []lint.Finding) string {
	likely, isCertain := likelyCauses(all, found)
	if likely == nil {
		return ""
	}
	f := likely[0]
	if isCertain {
		return fmt.Sprintf("the problem at %s:%d caused %s", f.File, f.Line, result.StoppedClock)
	}
	return fmt.Sprintf("%s at %s:%d may explain a failure", f.Rule, f.File, f.Line)
}

// likelyCauses returns the findings of lint that can be the cause of a failure, or the one that certainly is. Lint
// cannot be certain that a lock is held, but then virtual time stops at its line.
func likelyCauses(all []*outcome, found []lint.Finding) (likely []lint.Finding, isCertain bool) {
	var doubtful []lint.Finding // they come last, because a short terminal shows only one finding
	for _, o := range all {
		for _, f := range found {
			if !canCause(f, o) {
				continue
			}
			place := fmt.Sprintf("%s:%d", path.Base(f.File), f.Line)
			if o.rule == result.StoppedClock && slices.Contains(o.positions(), place) {
				return []lint.Finding{f}, true
			}
			if f.Rule == lint.HandlerWaits {
				doubtful = append(doubtful, f)
			} else {
				likely = append(likely, f)
			}
		}
	}
	return append(likely, doubtful...), false
}

// canCause reports whether a mistake that lint has found can be the cause of a failure. A handler that
// waits delays others, but it causes no failure that names another line. In a project, such a handler is often part
// of the protocol, as in chain replication.
func canCause(f lint.Finding, o *outcome) bool {
	switch {
	case o.passed || o.excused:
		return false
	case f.Rule == lint.HandlerWaits:
		return o.vagueness() > 0 && !o.job.lab.isProject() || o.rule == result.StoppedClock
	}
	return lint.Explains(f.Rule, o.rule)
}
