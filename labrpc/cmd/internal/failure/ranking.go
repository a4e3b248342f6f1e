package failure

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"distlabs/labrpc/cmd/internal/handout"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/result"
)

// A cause groups tests that probably failed for the same reason, because they violate the same rule.
type cause struct {
	tests []*run.Outcome // the one to fix first comes first
}

// causes groups the tests that failed. The handout's earliest step comes first, because later tests may fail
// only for lack of its code. Among the failures of one step, the one that explains most comes first.
func causes(all []*run.Outcome) (groups []cause) {
	for _, o := range all {
		if o.Passed || o.Excused {
			continue
		}
		at := slices.IndexFunc(groups, func(c cause) bool { return c.tests[0].Like(o) })
		if at < 0 {
			at = len(groups)
			groups = append(groups, cause{})
		}
		groups[at].tests = append(groups[at].tests, o)
	}
	if groups == nil {
		return nil
	}
	order := handout.OrderOf(groups[0].tests[0].Job.Lab)
	compare := func(a, b *run.Outcome) int { return cmp.Or(order.Compare(a.Job.Test, b.Job.Test), explainsMore(a, b)) }
	for _, c := range groups {
		slices.SortStableFunc(c.tests, compare)
	}
	slices.SortStableFunc(groups, func(a, b cause) int { return compare(a.tests[0], b.tests[0]) })
	return groups
}

// FirstToFix returns the test whose failure ranks first, or "" if none has failed.
func FirstToFix(all []*run.Outcome) string {
	if groups := causes(all); groups != nil {
		return groups[0].tests[0].Job.Test
	}
	return ""
}

// explainsMore compares two failures.
func explainsMore(a, b *run.Outcome) int {
	return cmp.Or(
		cmp.Compare(vagueness(a), vagueness(b)),
		cmp.Compare(unknownLines(a), unknownLines(b)),
		lab.OwnLast(a.Job.Test, b.Job.Test), // the handout describes the public tests
		cmp.Compare(eventsBefore(a), eventsBefore(b)))
}

// unknownLines returns how many accesses have no line, if the failure is a data race.
func unknownLines(o *run.Outcome) int {
	if o.Rule == result.DataRace && o.HasLookup {
		return 1
	}
	return 0
}

// fewEvents is the length of a run in which even a stall has few possible causes.
const fewEvents = 100

// vagueness is larger the less a failure shows about its cause.
func vagueness(o *run.Outcome) int {
	f := o.Failure()
	switch {
	case o.Panicked() && strings.Contains(o.Headline, " out of range"):
		return 1 // the index may be wrong because a rule was violated before; a violation comes first
	case o.Panicked(), o.Rule == result.DataRace, f.Cause == result.Misuse,
		f.Cause == result.Refused, f.Cause == result.Stalled, f.Rule == result.EndlessLoop:
		return 0 // it names the line
	case f.Cause == result.Violation && lab.HasPauses(o.Job.Test):
		return 3 // its screen quotes the pauses, which are beside the point if a run without them fails too
	case f.Cause == result.Violation && (!f.Liveness || eventsBefore(o) <= fewEvents):
		return 1
	case f.Cause == result.Violation, f.Cause == result.Asserted:
		return 2
	}
	return 4
}

// eventsBefore returns the number of events before the failure.
func eventsBefore(o *run.Outcome) int64 {
	if o.Best == nil {
		return 1 << 62
	}
	return o.Best.Events
}

// LintCause describes the finding of lint that is the cause of a failure, or can be. Without one it returns "".
func LintCause(all []*run.Outcome, found []lint.Finding) string {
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
func likelyCauses(all []*run.Outcome, found []lint.Finding) (likely []lint.Finding, isCertain bool) {
	var doubtful []lint.Finding // they come last, because a short terminal shows only one finding
	for _, o := range all {
		for _, f := range found {
			if !canCause(f, o) {
				continue
			}
			place := fmt.Sprintf("%s:%d", path.Base(f.File), f.Line)
			if o.Rule == result.StoppedClock && slices.Contains(o.Positions(), place) {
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
func canCause(f lint.Finding, o *run.Outcome) bool {
	switch {
	case o.Passed || o.Excused:
		return false
	case f.Rule == lint.HandlerWaits:
		return vagueness(o) > 0 && !o.Job.Lab.IsProject() || o.Rule == result.StoppedClock
	}
	return lint.Explains(f.Rule, o.Rule)
}
