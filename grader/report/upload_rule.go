package report

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/handin"
)

// An upload replaces what a platform has, and cannot be undone. So a row is written only if it is known to be right.
// Otherwise it is left out, and the staff get a list with the reasons: see omissions.go.

// A standing is what a platform has about a student, as far as the roster shows it.
type standing struct {
	entry
	known    bool // the roster shows the grades
	decimals int  // of the grades that it shows
	scale    bool // the grades are words of a scale
	frozen   bool // an upload cannot change the grade

	lists      bool   // the roster shows who has submitted
	submission string // its time or its status; "" if there is none
	reopened   bool
}

// An entry is a grade with its comment on a platform.
type entry struct {
	Grade   string    `json:"grade,omitempty"`   // as written
	Comment []string  `json:"comment,omitempty"` // its digests
	At      time.Time `json:"at,omitzero"`
}

// A result is what the report has about a student today.
type result struct {
	grade, of float64 // in the scale of the platform
	comment   string  // "" if the platform takes none
	open      cause   // why the points are not final, or write
	graded    bool    // a submission was graded
	decided   bool    // there is none, but the staff have given points

	// These matter only without a submission.
	deadline handin.Deadline
	asOf     time.Time // later submissions are not known
	complete bool      // the staff have confirmed that the export has all submissions
}

// decide returns whether the row of a student is written, or why not. now is what the platform has, and before what
// the report has written for this student and what the staff have decided about it.
func decide(now standing, before record, today result) cause {
	switch {
	case today.open != write:
		return today.open
	case now.scale:
		return onScale
	case now.frozen && !now.shows(today.grade):
		return frozen
	}
	foreign := now.foreign(before, today)
	if before.Replace == now.entry.key() {
		foreign = write
	}
	missing := !today.graded && before.Without != now.submissionKey()
	switch {
	case !missing || foreign == excused:
		return foreign
	case today.decided && before.Graded:
		return gradedBefore
	case today.decided:
		return foreign
	case now.reopened:
		return reopened
	case now.submission != "" || today.deadline.HandedIn:
		return notExported
	case foreign != write:
		return foreign
	case before.Graded:
		return gradedBefore
	case now.Grade != "" && !now.shows(0):
		return hasGrade
	case today.deadline.Open != "":
		return deadlineOpen
	case today.deadline.At.After(today.asOf):
		return notDue
	case !now.lists && !today.complete:
		return unconfirmed
	}
	return write
}

// foreign returns which part of the entry on the platform is not from this report, or write if all of it is. An entry
// that is the same as today's result loses nothing when it is replaced.
func (s standing) foreign(before record, today result) cause {
	if strings.EqualFold(s.Grade, "EX") || strings.EqualFold(s.Grade, "Excused") {
		return excused
	}
	comments := slices.Concat(before.Comments, digestsOf(today.comment))
	grades := []float64{today.grade}
	for _, sent := range before.Grades {
		grades = append(grades, sent.Grade)
		if sent.Of > 0 { // Moodle converts the grades if the staff change the maximum
			grades = append(grades, sent.Grade*today.of/sent.Of)
		}
	}
	if slices.Equal(s.Comment, digestsOf(nothingSubmitted)) { // from any report
		comments = append(comments, s.Comment...)
		grades = append(grades, 0)
	}
	ours := func(digest string) bool { return slices.Contains(comments, digest) }
	switch {
	case s.Grade != "" && !slices.ContainsFunc(grades, s.shows):
		return gradeByHand
	case s.Comment != nil && !slices.ContainsFunc(s.Comment, ours):
		return commentByHand
	}
	return write
}

// shows reports whether the platform has a grade, as far as its decimals can show that.
func (s standing) shows(grade float64) bool {
	shown, err := strconv.ParseFloat(withPoint(s.Grade), 64)
	unit := math.Pow10(min(s.decimals, 2)) // we write two decimals
	round := func(x float64) float64 { return math.Round(x*unit + 1e-6) }
	return err == nil && round(shown) == round(grade)
}

// withPoint replaces a decimal comma.
func withPoint(number string) string { return strings.Replace(number, ",", ".", 1) }

// shown returns the grade in the same form for all languages and numbers of decimals.
func (e entry) shown() string {
	if number, err := strconv.ParseFloat(withPoint(e.Grade), 64); err == nil {
		return decimal(number)
	}
	return e.Grade
}

// key identifies an entry. It is never empty.
func (e entry) key() string {
	return strings.Join(append([]string{"grade", e.shown()}, e.Comment...), " ")
}

// submissionKey identifies the submission that the platform shows, or that it shows none. It is never empty.
func (s standing) submissionKey() string { return "submission " + s.submission }
