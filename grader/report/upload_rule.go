package report

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/internal/record"
)

// An upload replaces a platform's grades, and cannot be undone. So a row is written only if it is known to be right.
// Otherwise it is left out, and the staff get a list with the reasons: see omissions.go.

// A gradebookEntry is a student's grade, comment and submission on a platform, as far as the roster shows them.
type gradebookEntry struct {
	entry
	isCurrent     bool      // the entry is from the newest roster, and that roster shows the grades
	savedAt       time.Time // the roster cannot show later events
	showsComments bool      // the roster shows comments
	decimals      int       // the number of decimals in the roster's grades
	usesScale     bool      // the grades are words of a scale
	frozen        bool      // an upload cannot change the grade

	showsSubmissions bool   // the roster shows who has submitted
	submitted        bool   // the roster shows a submission, a draft or a new attempt
	submittedAt      string // see record.Entry.SubmittedAt
	reopened         bool   // Moodle has opened a new attempt
}

// An entry is a grade with its comment on a platform.
type entry struct {
	Grade   string    `json:"grade,omitempty"`   // as written
	Comment []string  `json:"comment,omitempty"` // its digests
	At      time.Time `json:"at,omitzero"`
	Cleared bool      `json:"cleared,omitempty"` // it is empty, but showed a grade for the same submission before
}

// A result holds what the report would upload for a student today.
type result struct {
	grade, maxGrade float64 // in the scale of the platform
	comment         string  // "" if the platform takes none
	obstacle        cause   // why the points are not final, or noCause
	graded          bool    // a submission was graded
	decidedByHand   bool    // the staff have overridden points; used only without a submission
	deadline        handin.Deadline

	// These matter only with a submission.
	submission      record.Submission
	basis           record.Basis
	fellUnexplained bool // see record.Record.FallsUnexplained

	// These matter only without a submission.
	mayLackExtension bool      // the deadline may lack an extension
	asOf             time.Time // a submission is known to be missing only if its deadline is not after this time
	exportComplete   bool      // the staff have confirmed that the export contains all submissions
}

// row returns the row that the upload would contain.
func (r result) row() sentRow {
	return sentRow{Grade: r.grade, Of: r.maxGrade, Comment: record.CommentDigests(r.comment)}
}

// decide returns why a student's row is left out, or noCause if it is written. before holds what the report has written
// for this student, and what the staff have decided about it.
func decide(now gradebookEntry, before history, today result) cause {
	foreign := now.foreignUnlessReplaced(before, today)
	var c cause
	switch {
	case today.obstacle != noCause:
		return today.obstacle
	case now.usesScale:
		return onScale
	case now.frozen && !now.shows(today.grade):
		return frozen
	case foreign == excused:
		return excused
	case today.graded:
		c = decideGraded(now, before, today, foreign)
	case before.Without == now.submissionKey():
		c = foreign
	default:
		c = decideMissing(now, before, today, foreign)
	}
	if c == noCause && now.isUpToDate(before, today) {
		return unchanged
	}
	return c
}

// decideGraded is decide for a student with a submission.
func decideGraded(now gradebookEntry, before history, today result, foreign cause) cause {
	graded := cmp.Or(today.submission.WorksheetTime, today.submission.StaleTime)
	hasNewTime := today.submission.RejectedTime != "" || graded != "" && now.submittedAt > graded
	accepted := before.Accepted == now.attemptKey(today)
	switch {
	case now.reopened && !accepted:
		return reopened
	case hasNewTime && !accepted:
		return newTime
	case today.deadline.Unconfirmed:
		return otherDeadline
	case foreign != noCause:
		return foreign
	case today.fellUnexplained:
		return pointsFell
	}
	return noCause
}

// decideMissing is decide for a student without a submission.
func decideMissing(now gradebookEntry, before history, today result, foreign cause) cause {
	switch {
	case today.decidedByHand && before.Graded:
		return gradedBefore
	case today.decidedByHand:
		return foreign
	case now.reopened:
		return reopened
	case now.submitted || today.deadline.HandedIn:
		return notExported
	case foreign != noCause:
		return foreign
	case before.Graded:
		return gradedBefore
	case now.Grade != "" && !now.shows(0):
		return hasGrade
	case today.deadline.Open != "":
		return deadlineOpen
	case today.deadline.At.After(today.asOf):
		return notDue
	case today.deadline.Unconfirmed:
		return otherDeadline
	case today.mayLackExtension:
		return extensionUnknown
	case !now.showsSubmissions && !today.exportComplete:
		return absenceUnconfirmed
	}
	return noCause
}

// foreignUnlessReplaced is like foreign, but returns noCause if the staff have decided to replace the entry.
func (e gradebookEntry) foreignUnlessReplaced(before history, today result) cause {
	if before.Replace == e.key() {
		return noCause
	}
	return e.foreign(before, today)
}

// foreign returns which part of the entry on the platform is not from this report, or noCause if all of it is. An entry
// that is the same as today's result loses nothing when it is replaced.
func (e gradebookEntry) foreign(before history, today result) cause {
	if strings.EqualFold(e.Grade, "EX") || strings.EqualFold(e.Grade, "Excused") {
		return excused
	}
	zero := sentRow{Comment: record.CommentDigests(nothingSubmitted)}
	ours := slices.DeleteFunc(slices.Clone(before.Rows), func(row sentRow) bool {
		return !row.ReplacedAt.IsZero() && (!e.isCurrent || e.savedAt.After(row.ReplacedAt))
	})
	ours = append(ours, today.row())
	if e.hasCommentOf(zero) {
		ours = append(ours, zero) // from any report
	}
	withGrade := slices.DeleteFunc(slices.Clone(ours), func(row sentRow) bool {
		// Moodle converts the grades if the staff change the maximum.
		return !e.shows(row.Grade) && !(row.Of > 0 && e.shows(row.Grade*today.maxGrade/row.Of))
	})
	ourComment := slices.ContainsFunc(ours, e.hasCommentOf) || shareDigest(e.Comment, before.Comments)
	together := slices.ContainsFunc(withGrade, func(row sentRow) bool {
		// Today's comment does not belong to another grade, whatever earlier versions have stored.
		return e.hasCommentOf(row) || row.Unpaired && !e.hasCommentOf(today.row())
	})
	switch {
	case e.Grade != "" && len(withGrade) == 0:
		return gradeByHand
	case e.Comment != nil && !ourComment:
		return commentByHand
	case e.Grade == "" && e.hasCommentOf(zero) && today.graded:
		return noCause
	case e.Grade == "" && (e.Comment != nil || e.Cleared):
		return cleared
	case e.Grade != "" && e.showsComments && !together && !e.shows(today.grade):
		return gradeByHand
	}
	return noCause
}

// isUpToDate reports whether the platform is known to show today's row already. Writing it could then only replace a
// change that somebody makes before the upload.
func (e gradebookEntry) isUpToDate(before history, today result) bool {
	fits := func(row sentRow) bool { return e.shows(row.Grade) && (!e.showsComments || e.hasCommentOf(row)) }
	row := today.row()
	if !e.isCurrent || !fits(row) {
		return false
	}
	mayBeThere := func(other sentRow) bool { return !other.same(row) && (other.At.After(e.savedAt) || fits(other)) }
	isExact := e.shown() == decimal(row.Grade) || slices.ContainsFunc(before.Rows, row.same)
	return isExact && !slices.ContainsFunc(before.Rows, mayBeThere)
}

// hasCommentOf reports whether the entry and a row contain the same comment, or both contain none.
func (e entry) hasCommentOf(row sentRow) bool {
	return e.Comment == nil && row.Comment == nil || shareDigest(e.Comment, row.Comment)
}

// shareDigest reports whether two lists of digests belong to the same comment.
func shareDigest(a, b []string) bool {
	return slices.ContainsFunc(a, func(digest string) bool { return slices.Contains(b, digest) })
}

// shows reports whether the platform shows a grade, to the precision of its decimals.
func (e gradebookEntry) shows(grade float64) bool {
	shown, err := strconv.ParseFloat(withPoint(e.Grade), 64)
	unit := math.Pow10(min(e.decimals, 2)) // we write two decimals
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
func (e gradebookEntry) submissionKey() string {
	if e.submitted && e.submittedAt == "" {
		return "submission without a time"
	}
	return "submission " + e.submittedAt
}

// attemptKey identifies the graded files together with the time that the platform shows for them. It is never empty.
func (e gradebookEntry) attemptKey(today result) string {
	if e.submittedAt != "" {
		return today.submission.Files + " at " + e.submittedAt
	}
	return today.submission.Files + " at " + today.submission.RejectedTime
}
