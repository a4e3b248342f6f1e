package review

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review/doubt"
	"distlabs/grader/review/record"
)

// askAboutMissed returns the question about a deadline that the class has missed.
func askAboutMissed(d *record.MissedDeadline) question {
	q := ask(missedByClass, fmt.Sprintf("deadline: %s; source: %s; earliest work: %s",
		format.Time(d.At), cmp.Or(d.From, "not recorded"), format.Time(d.FirstWork)))
	if d.HasExceptions {
		q.reason = "nearly " + q.reason
		q.detail += fmt.Sprintf("; %d of %d submissions came far too late", d.TooLate, d.WithWork)
	}
	return q
}

// ConfirmForClass accepts the points of everyone whom a kind of doubt holds. If kind is "", it settles the first open
// question about the whole class, because that is the one that the staff were shown. It returns a line that says what it
// did. [Review.Store] saves the decision.
func (r *Review) ConfirmForClass(grades []*marks.Grade, kind doubt.Kind) (string, error) {
	if err := r.prepare(grades); err != nil {
		return "", err
	}
	switch {
	case kind != "" || r.Record == nil:
	case r.missedDeadline != nil:
		r.confirmDeadline()
		return "confirmed the deadline for the whole class", nil
	case r.mayHaveGroupMembers():
		r.Record.ConfirmedZeros = true
		return "confirmed that the students without a submission didn't submit with a group", nil
	case r.acceptFalls():
		return "accepted the lower grades", nil
	}
	// Other doubts must be named, so that repeating the command can't waive a late penalty.
	c, n := causeOf(cmp.Or(kind, doubt.LooseFiles)), 0
	for _, f := range r.finalities() {
		isOpen := slices.ContainsFunc(f.questions, func(q question) bool { return q.cause == c && q.blocks })
		if isOpen && f.next().key != "" { // otherwise the staff haven't been shown the hold yet
			r.confirmOnly(f, c)
			n++
		}
	}
	switch {
	case n > 0:
		return fmt.Sprintf("accepted the points of %s, although %s", format.Counted(n, "student"), c.reason), nil
	case kind != "":
		return "", fmt.Errorf("this report has no open decision named %q; copy the command from the class page", kind)
	}
	return "", errors.New("this report has no open decision about the class's deadline, groups or lower grades; " +
		"to confirm a grade, name the student")
}

// mayHaveGroupMembers reports whether any zero is held because the student may belong to a Canvas group.
func (r *Review) mayHaveGroupMembers() bool {
	mayBeInGroup := func(f finality) bool {
		return slices.ContainsFunc(f.questions, func(q question) bool { return q.cause == groupMember })
	}
	return r.Current.Doubts.HoldsZeros && slices.ContainsFunc(r.finalities(), mayBeInGroup)
}

// confirmDeadline accepts a deadline that the whole class has missed, including the zeros for work that came after the
// closing time. Any other reason to leave a student out still applies.
func (r *Review) confirmDeadline() {
	r.Record.ConfirmedDeadline = r.missedDeadline.At
	for _, f := range r.finalities() {
		if f.combined().cause == afterClosing {
			r.confirmOnly(f, afterClosing)
		}
	}
}
