package report

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/internal/record"
	"distlabs/grader/say"
)

// missedByClass holds every student's points; see [record.Record.MissedDeadline].
var missedByClass = cause{
	reason:  "the whole class missed the deadline, so that date may be wrong",
	advice:  "Correct the deadline and grade again. If it is right, confirm all of the late grades",
	command: "-replace everybody",
}

// describeMissed names a deadline and its source.
func describeMissed(d *record.MissedDeadline) string {
	return fmt.Sprintf("deadline: %s; source: %s; earliest work: %s",
		say.Time(d.At), cmp.Or(d.From, "not recorded"), say.Time(d.FirstWork))
}

// confirmDeadline accepts a deadline that the whole class has missed, including the zeros for work that came after the
// closing time. Any other reason to leave a student out still applies.
func (r *Report) confirmDeadline() error {
	if r.missedDeadline == nil || r.Record == nil {
		return errors.New("this report has no open decision about the class's deadline; to confirm a grade, name the student")
	}
	r.Record.ConfirmedDeadline = r.missedDeadline.At
	for _, p := range r.platforms() {
		for _, u := range r.rowsFor(p) {
			if u.today.hold.cause != afterClosing {
				continue
			}
			before := r.Uploads.of(u.key, u.student)
			files, _, _ := strings.Cut(u.today.hold.key, keySeparator)
			if !slices.Contains(strings.Split(before.Confirmed, keySeparator), files) {
				before.Confirmed = files
			}
			before.Confirmed += keySeparator + closedKey
		}
	}
	return nil
}
