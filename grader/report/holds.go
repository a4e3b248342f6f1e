package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/choose"
	"distlabs/grader/internal/commits"
	"distlabs/grader/internal/record"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// These causes keep all of a submission's authors out of the upload.
var (
	stillWorking = cause{
		reason:  "the student still has time to push more work",
		advice:  "After the student's deadline, update the clone and grade again. To upload the current points anyway",
		command: replace,
	}
	unclearExtension = cause{
		reason: "the student may have an extension that could change the points",
		advice: "Give the extension a row with a student number or an email address in the -extensions file, and grade " +
			"again. To upload the current points anyway",
		command: replace,
	}
	otherCommit = cause{
		reason: "an override or a correction may have made another commit the best one",
		advice: "Grade again so that the grader can pick the best commit",
	}
	staleTime = cause{
		reason:  `the files have changed, but their "handed in" time hasn't`,
		advice:  `Update or remove that time (for git, you can also fill in "commit"), and grade again. If the time is right`,
		command: replace,
	}
	afterClosing = cause{
		reason: "the submission came after the closing time",
		advice: "If it replaced earlier work, grade that work instead. If the student has an extension, add it to the " +
			"-extensions file and grade again. To upload 0",
		command: replace,
	}
	lostFiles = cause{
		reason: "the resubmission lacks work that earned points before",
		advice: "To keep the earlier grade, replace the resubmission with the earlier files, enter their time in the " +
			`"handed in" column of the -extensions file, and grade again. To accept the lower points instead`,
		command: replace,
	}
	lostInCommit = cause{
		reason: "the graded commit lacks work that earned points before",
		advice: `To keep the earlier grade, enter the earlier commit in the "commit" column of the -extensions file, and ` +
			"grade again. To accept the lower points instead",
		command: replace,
	}
)

// A hold is a reason why a submission's points aren't final.
type hold struct {
	cause  cause // noCause if they are final
	detail string
	other  *otherGrade // nil unless the staff can choose between two grades

	// key identifies what the staff confirm with Report.Replace: the graded files, followed by each open question.
	// Reports store it.
	key string
}

const (
	keySeparator = ", "
	closedKey    = "closed"
)

// holdOf returns why a submission's points aren't final.
func (r *Report) holdOf(g *marks.Grade, today result) hold {
	readAt, deadline := today.submission.ReadAt, today.deadline
	isExtended := deadline.Listed != "" || deadline.IsExtendedInMoodle()
	hasTime := !readAt.IsZero() && readAt.Before(deadline.At.Add(r.Lab.Late.Grace))
	if other := choose.Challenger(g); other != nil {
		return hold{cause: otherCommit, detail: other.Commit.String()}
	}
	h := hold{key: "files " + today.submission.Files}
	if hasTime && (isExtended || g.Points == 0) {
		h.cause = stillWorking
		h.detail = "deadline " + say.Time(deadline.At)
		return h
	}
	if !readAt.IsZero() && deadline.Open != "" {
		return hold{cause: unclearExtension, detail: deadline.Open, key: h.key + keySeparator + "unknown deadline"}
	}
	h.detail = "currently " + counted(g.Points, "point")
	consideredEarlierWork := g.Choice != nil && g.Choice.Rule == commits.Best
	if isClosed(g) && !consideredEarlierWork {
		at, _ := time.Parse(time.RFC3339, g.Lateness.HandedIn) // the grader wrote it
		h.add(afterClosing, closedKey, "submitted "+say.Length(at.Sub(deadline.At))+" late")
	}
	if today.submission.StaleList {
		h.add(staleTime, "stale time", deadline.Listed)
	}
	h.addDoubts(g)
	return h
}

// addLostWork adds a question if any parts of the student's earlier work are lost; see [record.Record.LostParts].
func (h *hold) addLostWork(g *marks.Grade, earlier *record.Work, parts []string) {
	if parts == nil || h.cause == otherCommit || h.cause == stillWorking { // other files may count later
		return
	}
	c, source := lostFiles, "the earlier files"
	if g.Choice != nil {
		c = lostInCommit
	}
	if earlier.Commit != "" {
		source = commits.Ref{ID: earlier.Commit}.String()
	} else if !earlier.At.IsZero() {
		source = "the files from " + say.Time(earlier.At)
	}
	h.add(c, "lost work of "+earlier.Files, fmt.Sprintf("%s earned %d, but code for %s is now missing",
		source, earlier.Points, series(parts, "and")))
}

// isClosed reports whether the graded files came after the closing time.
func isClosed(g *marks.Grade) bool { return g.Lateness != nil && g.Lateness.Closed }

// add adds an open question. The first one determines the cause.
func (h *hold) add(c cause, key, detail string) {
	h.cause = cmp.Or(h.cause, c)
	h.key += keySeparator + key
	h.detail += "; " + detail
}

// applies reports whether the hold keeps a student with this upload history out of the upload. A confirmation remains
// valid if some of its questions go away, for example because the student deletes a branch.
func (h hold) applies(before history) bool {
	switch h.cause {
	case noCause:
		return false
	case otherCommit:
		return true
	case stillWorking:
		return h.key != before.Confirmed
	}
	confirmed := strings.Split(before.Confirmed, keySeparator)
	isNew := func(part string) bool { return !slices.Contains(confirmed, part) }
	return slices.ContainsFunc(strings.Split(h.key, keySeparator), isNew)
}

// confirmHold lifts a row's hold for all of the submission's authors. It doesn't permit replacing their grades on the
// platform.
func (r *Report) confirmHold(row uploadRow) {
	for _, u := range r.rowsFor(row.platform) {
		if u.today.basis.Submission != row.today.basis.Submission {
			continue
		}
		before := r.Uploads.of(u.key, u.student)
		before.Confirmed = row.today.hold.key
		if r.Record != nil && r.Record.ByKey(u.studentKey) != nil {
			r.Record.ByKey(u.studentKey).Work = nil // later files are compared with the confirmed ones
		}
		if was := row.before.Basis; was != nil && before.Basis != nil && *before.Basis == *was {
			before.Basis = &u.today.basis // the staff have accepted the same change of points
		}
	}
}
