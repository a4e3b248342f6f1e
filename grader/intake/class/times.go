package class

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/warning"
	"distlabs/grader/people"
)

// A deduction for lateness needs evidence that these files came late. An export and a worksheet are separate downloads,
// so the worksheet may show the time of other files, or the time of a new attempt.

// filesOlderBy is the age beyond which the files in an export do not belong to a time in the worksheet. The times in a
// .zip have no zone, so they can be wrong by up to a day.
const filesOlderBy = 24 * time.Hour

// settleTime decides the time and the deadline that count, and adds them to the facts.
func (e *Entry) settleTime() {
	c, facts := e.class, &e.Facts
	facts.Files = e.contents.Digest
	facts.SeenAt = c.Dates.Now
	if c.IsRegrade {
		facts.ReadAt = e.was.ReadAt
	} else if e.contents.IsRepository() {
		facts.ReadAt = c.Dates.Now
	}
	e.compareFiles()
	if remark := e.chooseTime(); remark != "" {
		e.Source.TimeRemarks = append(slices.Clip(e.Source.TimeRemarks), remark)
	}
	facts.Deadline.Unconfirmed = facts.Deadline.Unconfirmed && !c.Lab.Late.Charge(e.inspected().Timing()).IsFree()
	if facts.Deadline.Unconfirmed {
		e.Source.Deadline = time.Time{}
	}
}

// compareFiles keeps the times from the last grading if the files are the same, and otherwise notes the change.
func (e *Entry) compareFiles() {
	facts, was := &e.Facts, e.was
	if facts.Deadline.HandedIn && slices.Equal(facts.Deadline.Listed.Times(), was.Deadline.Listed.Times()) {
		compareListedFiles(facts, was)
	}
	// An older grader may have chosen other files from the same upload.
	hasSameTime := !e.worksheetTime.IsZero() && e.worksheetTime.Format(time.DateTime) == was.WorksheetTime
	isSameUpload := hasSameTime && e.class.hasGradedFiles(e.contents)
	if (was.Files == facts.Files || isSameUpload) && facts.Files != "" {
		facts.At = was.At
		facts.WorksheetTime = was.WorksheetTime
		facts.StaleTime = was.StaleTime
		facts.ChangedAt = was.ChangedAt
		facts.SeenAt = calendar.Or(was.SeenAt, calendar.Or(e.class.previous.GradedAt, facts.SeenAt))
	} else if was.Files != "" && facts.Files != "" {
		facts.StaleTime = cmp.Or(was.WorksheetTime, was.StaleTime)
		facts.ChangedAt = e.class.Dates.Now
	}
}

// chooseTime sets the submission time, and the times in the facts. It returns a sentence if the time on the platform is
// doubtful.
func (e *Entry) chooseTime() string {
	src, facts, isShown := e.inspected(), &e.Facts, !e.worksheetTime.IsZero()
	switch {
	case facts.Deadline.HandedIn: // the staff have set the time
		if isShown {
			facts.WorksheetTime = e.worksheetTime.Format(time.DateTime)
		}
	case isShown:
		return e.chooseWorksheetTime()
	case !facts.At.IsZero() && src.At.After(facts.At) && src.History == nil: // for commits, see package commits
		return e.keepTime(facts.At.In(src.At.Location()))
	case !src.At.IsZero() && src.Unsure == "":
		facts.At = src.At
	}
	return ""
}

// compareListedFiles notes whether an unchanged "handed in" time was entered for other files.
func compareListedFiles(facts *Facts, was Facts) {
	listed := was.ListedFiles
	if listed == "" && !was.StaleList {
		listed = was.Files
	}
	if listed == "" && facts.Deadline.Commit != was.Deadline.Commit {
		return // the staff have now named the commit that the time belongs to
	}
	if facts.Files != listed {
		facts.ListedFiles = listed
		facts.StaleList = was.StaleList || listed != "" && facts.Files != ""
	}
}

// checkListedTime marks a "handed in" time without a commit as stale if the checked-out work was written later, and
// would cost more. If the report had already seen that work, the staff entered the time to overrule its date.
func (r *Repository) checkListedTime() {
	e, last := r.entry, r.lastGrade
	if r.Rule != commits.Newest || !e.Facts.Deadline.HandedIn || e.class.IsRegrade {
		return
	}
	newest := r.Candidates[len(r.Candidates)-1]
	sawHead := last != nil && last.Choice != nil && last.Choice.Head == newest.Commit.ID
	sawFiles := r.hadCandidate(e.Facts.Files) || e.was.Files == e.Facts.Files
	if sawHead || sawFiles {
		return
	}
	src := e.Source
	src.At = time.Time{}
	if writtenAt := e.class.inspect(src).Earliest; r.chargeAt(writtenAt).Compare(newest.Charge()) < 0 {
		e.Facts.StaleList = true
	}
}

// chooseWorksheetTime is chooseTime for a submission whose time is from Moodle's grading worksheet.
func (e *Entry) chooseWorksheetTime() string {
	src, facts := &e.Source, &e.Facts
	reopened := slices.ContainsFunc(e.Team.Rows, people.Row.IsReopened)
	shown := src.At.Format(time.DateTime)
	uploaded := src.Uploaded()
	switch {
	case shown == facts.WorksheetTime:
		facts.At = src.At // the zone may be new
	case facts.WorksheetTime != "":
		first, _ := time.ParseInLocation(time.DateTime, facts.WorksheetTime, src.At.Location()) // we wrote it
		if remark := e.keepTime(first); !reopened {
			return remark
		}
	case reopened:
		facts.RejectedTime = "the attempt was reopened on " + format.Time(src.At)
		src.At = time.Time{}
		return facts.RejectedTime + ", and the worksheet does not show when the files were submitted"
	case shown == facts.StaleTime: // see doubt.OldWorksheet
	case e.class.Lab.Late.Lateness(e.inspected().Timing()).Late && !uploaded.IsZero() && src.At.Sub(uploaded) > filesOlderBy:
		facts.RejectedTime = fmt.Sprintf("%s, but the files are from %s", format.Time(src.At), uploaded.Format(time.DateOnly))
		src.At = time.Time{}
		return "the worksheet shows " + facts.RejectedTime + ". The export may be older than the worksheet"
	default:
		facts.At = src.At
		facts.WorksheetTime = shown
		facts.StaleTime = ""
	}
	return ""
}

// keepTime restores the first time that was recorded for a submission's files, and returns a sentence about it.
func (e *Entry) keepTime(first time.Time) string {
	src, facts := &e.Source, &e.Facts
	facts.RejectedTime = fmt.Sprintf("now %s, but these files were submitted on %s", format.Time(src.At), format.Time(first))
	src.At = first
	return "the submission time is " + facts.RejectedTime + ". The original time still applies"
}

// aboutTimes returns warnings about the sources of the deadlines and times.
func (c *Class) aboutTimes() (warnings []warning.Warning) {
	for _, e := range c.Entries {
		if e.Facts.StaleList {
			warnings = append(warnings, warning.StaleListedTime.Textf(
				`%s: the files have changed, but their time in the "handed in" column has not`, format.Plain(e.Source.Student)))
		}
	}
	var unconfirmed []string
	for team, deadline := range c.deadlines {
		if deadline.Unconfirmed && c.Dates.Now.Sub(deadline.At) > c.Dates.Grace {
			unconfirmed = append(unconfirmed, format.Plain(team.String()))
		}
	}
	if unconfirmed != nil {
		warnings = append(warnings, warning.UnconfirmedDeadline.Textf("the deadline in course.yaml has passed, but the "+
			"platform shows that these submissions are on time or still open: %s. They won't be penalised or uploaded until "+
			"you confirm the deadline with -deadline or -extensions", strings.Join(unconfirmed, "; ")))
	}
	return warnings
}
