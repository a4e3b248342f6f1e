package record

import (
	"maps"

	"distlabs/grader/intake/class"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/intake/matching"
	"distlabs/grader/marks"
)

// An Update is the record that results from a command's inputs, before any grade is held.
type Update struct {
	Record        *Record
	Roster        *Roster  // the one that the command has read; may be nil
	IsRosterOlder bool     // the report had read a newer gradebook, so the roster's grades are ignored
	Ignored       []string // sentences about the roster's cells that have no effect
}

// With returns the update for a command that changes a stored report. The roster may be nil; see [Record.Add].
func (r *Record) With(roster *Roster, lab *marks.Lab, grades []*marks.Grade, dates deadline.Dates) Update {
	u := Update{Record: r.Clone(), Roster: roster}
	if roster != nil {
		u.IsRosterOlder = r.HasNewerGradebook(roster, lab)
		u.Ignored = u.Record.Add(roster, lab, grades, dates)
	}
	return u
}

// Inputs holds what a grading has read. Only a grading matches students to submissions.
type Inputs struct {
	Roster   *Roster            // may be nil
	Matching *matching.Matching // if it is nil, the Roster is matched to the results
	Dates    deadline.Dates     // for the deadlines of students without a submission
	Column   string             // the assignment in Canvas's gradebook; if "", it is found by the lab's title

	Submissions  map[string]class.Facts // see the fields of [Record]
	RefusedLines []string
	Unsettled    Unsettled

	// IsSameRoster is true if a regrade has read the earlier grading's roster. The students and the gradebook then come
	// from the earlier record, which may include additions from newer rosters.
	IsSameRoster bool
}

// Update returns the update for a grading. earlier may be nil. The results must be in the order of the matching's uploads.
func (in Inputs) Update(earlier *Record, lab *marks.Lab, grades []*marks.Grade) Update {
	if in.Matching == nil {
		in.Matching = MatchingOf(in.Roster, grades)
	}
	r, err := New(in.Matching, in.Roster, lab, grades, in.Dates)
	u := Update{Record: r, Roster: in.Roster}
	if err != nil {
		u.Ignored = []string{err.Error()} // the deadlines concerned are open
	}
	r.RefusedLines = in.RefusedLines
	r.Unsettled = in.Unsettled
	if in.Column != "" {
		r.Gradebook = GradebookOf(in.Roster, lab, in.Column)
	}
	maps.Copy(r.Submissions, in.Submissions)
	unclear := r.Continue(earlier)
	if earlier != nil && in.IsSameRoster {
		r.KeepClass(earlier)
		return u
	}
	u.Ignored = append(u.Ignored, unclear...)
	if u.IsRosterOlder = earlier != nil && earlier.HasNewerGradebook(in.Roster, lab); u.IsRosterOlder {
		r.KeepGradebook(earlier)
	}
	return u
}
