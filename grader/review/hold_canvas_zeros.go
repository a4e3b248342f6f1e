package review

import (
	"errors"
	"fmt"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// Canvas's missing-submission policy gives a 0 to everyone who hasn't submitted through Canvas by the deadline, which
// in a git class is everyone. The gradebook doesn't show who entered a grade, so the staff must decide.

// mayShowAutomaticZero reports whether the student's grade on the platform could come from that policy.
func (s onPlatform) mayShowAutomaticZero() bool {
	wasMissing := len(s.grade.Uploads) == 0 || marks.IsLate(s.grade)
	return s.platform == InCanvas && s.now.shown() == "0" && wasMissing && !s.before.ZeroIsByHand
}

// DecideZeros settles the zeros that Canvas may have entered automatically, for one student or, if name is "", for
// everyone. If keep is true, they count as entered by hand. Otherwise uploads may replace them, but any other reason to
// leave a student out still applies. It returns the number of zeros. [Review.Store] saves the decision.
func (r *Review) DecideZeros(grades []*marks.Grade, name string, keep bool) (int, error) {
	rows, err := r.undecidedZeros(grades, name)
	for _, u := range rows {
		before := r.Uploads.of(u.historyKey, u.student)
		if keep {
			before.ZeroIsByHand = true
		} else {
			before.Replace = u.now.key()
		}
	}
	return len(rows), err
}

func (r *Review) undecidedZeros(grades []*marks.Grade, name string) ([]uploadRow, error) {
	if err := r.prepare(grades); err != nil {
		return nil, err
	}
	rows := r.rowsWith(InCanvas, automaticZero)
	if len(rows) == 0 {
		return nil, errors.New("this report has no open decisions about zeros in Canvas")
	}
	if name == "" {
		return rows, nil
	}
	i, err := r.findStudent(grades, name)
	if err != nil {
		return nil, err
	}
	rows = slices.DeleteFunc(rows, func(u uploadRow) bool { return u.studentKey != r.Current.Students[i].Key })
	if len(rows) == 0 {
		return nil, fmt.Errorf("there is no open decision about a zero for %s", format.Plain(name))
	}
	return rows, nil
}
