package class

import (
	"context"
	"crypto/sha1"
	"slices"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/intake/matching"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// An Entry holds everything that is known about one submission.
type Entry struct {
	// Source is what the runner reads, with the time and the deadline that count. Before [Class.Read], the caller may
	// replace its ID by the one that the submission had in the last grading.
	Source intake.Source

	Upload  *matching.Upload
	Team    people.Team     // the authors, with the roster's identifiers and rows
	Members []people.Person // the authors as the roster names them; nil if it lists none of them

	Facts      Facts            // including the deadline, and where it comes from
	Repository *Repository      // nil unless the files come from a commit
	Corrected  *marks.Corrected // nil unless a corrected copy is graded; see [Entry.Correct]

	marks    []marks.Mark    // one for each of the lab's marked parts
	balances []marks.Balance // one for each author; nil if the course has no free days

	documents map[string]document // by the name of each marked part with a file
	writeUps  *Repository         // see findWriteUps; may be nil

	class *Class
	was   Facts // what the last grading stored

	// These are observations, which never change once they are made.
	found         intake.Source // as the export has it, before any list applies
	contents      intake.Source // the result of reading it; use inspected, which has the time that counts
	clone         *clone        // nil unless it is a repository that was read for a report
	worksheetTime time.Time     // the time in Moodle's grading worksheet; zero if the export has its own
	ambiguousRow  string        // a row in the list of extensions that also matches other students, or ""
}

// read reads the submission to determine its time, and whether it can be graded.
func (e *Entry) read(ctx context.Context, lab *marks.Lab) {
	c := e.class
	e.was = c.previous.Facts[e.Source.ID]
	e.keepFinalCommits()
	switch {
	case c.access.LacksSandbox:
		e.contents = e.Source
	case e.Source.IsRepository() && c.IsForReport:
		e.contents, e.clone = c.readClone(ctx, e.Source)
		if e.contents.Unread { // even if git works later, we won't know which commit and time count
			e.Source.Unread = true
			e.Source.Faulty = e.contents.Faulty
		}
	default:
		e.contents = c.access.Course.Inspect(e.Source, lab)
	}
}

// inspected returns e.Source with what reading has found. For a repository, that is its newest candidate.
func (e *Entry) inspected() intake.Source {
	if e.Repository != nil {
		return e.Repository.forPreview()
	}
	src := e.contents
	src.Deadline, src.ClassDeadline = e.Source.Deadline, e.Source.ClassDeadline
	if !e.Source.At.IsZero() || e.Facts.RejectedTime != "" { // otherwise a commit may supply the time
		src.At = e.Source.At
	}
	for _, remark := range e.Source.TimeRemarks {
		if !slices.Contains(src.TimeRemarks, remark) {
			src.TimeRemarks = append(slices.Clip(src.TimeRemarks), remark)
		}
	}
	return src
}

// noteUnreadWork adds the unread work to the facts.
func (e *Entry) noteUnreadWork() {
	work := e.contents.UnreadWork
	if e.Repository != nil {
		work = e.Repository.unreadWork
	}
	e.Facts.Misplaced = work.Misplaced()
	if was := e.was.UnreadWork.Upload; e.IsSameUnreadWork(was, work.Upload) {
		work.Upload = was // a confirmation contains it
	}
	e.Facts.UnreadWork = work
}

// IsSameUnreadWork reports whether two values of [intake.UnreadWork.Upload] stand for the same work. For a repository,
// version 0.18 stored the commit instead.
func (e *Entry) IsSameUnreadWork(a, b string) bool {
	if a == b || a == "" || b == "" || !e.Source.IsRepository() {
		return a == b
	}
	resolve := func(upload string) string {
		if len(upload) < 2*sha1.Size {
			return upload
		}
		return e.class.readCommit(e.Source, upload).UnreadWork.Upload
	}
	a = resolve(a)
	return a != "" && a == resolve(b)
}

// HasChanged reports whether the last grading is known to have read other files.
func (e *Entry) HasChanged() bool {
	// A regrade reads the commit that was corrected. If that is refused, the grading may have read a later one.
	isRefusedCommit := e.contents.IsRepository() && e.contents.Digest == "" && e.contents.UnreadWork.Why != ""
	return e.was.Files != "" && !isRefusedCommit && !e.class.hasGradedFiles(e.contents)
}

// HasFiles reports whether a digest belongs to the submission, or to one of its commits that could count.
func (e *Entry) HasFiles(digest string) bool {
	if e.Repository != nil {
		return e.Repository.hasCandidate(digest)
	}
	return digest != "" && digest == e.Facts.Files
}

// Versions returns the files that could count: the submission itself, or each of its repository's candidates.
func (e *Entry) Versions() []intake.Source {
	if e.Repository != nil {
		return e.Repository.versions
	}
	return []intake.Source{e.Source}
}

// Correct replaces the version with an index by its corrected copy.
func (e *Entry) Correct(version int, copied intake.Source, by *marks.Corrected) {
	e.Corrected = by
	if e.Repository != nil {
		e.Repository.versions[version] = copied
	} else {
		e.Source = copied
	}
}

// Describe adds the roster's names, the files uploaded to Canvas, the marks, the correction and the replay commands to a result.
// If the result shows no work, it also returns the free days.
func (e *Entry) Describe(g *marks.Grade) {
	g.Roster = e.Members
	if e.found.Canvas != "" {
		g.Uploads = e.found.Uploads()
	}
	if e.Corrected != nil && g.Commit == "" { // other commits are graded as they are
		g.Corrected = new(*e.Corrected)
	}
	g.SetMarks(e.marksFor(g))
	if e.Facts.UnreadWork.Why == "" || g.Corrected != nil {
		e.class.Lab.Late.SpareBlank(g)
	}
	g.AddCommands()
}
