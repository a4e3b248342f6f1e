package record

import (
	"slices"

	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
)

// LacksFinals reports whether the record is from a version that didn't store [Student.Final].
func (r *Record) LacksFinals() bool {
	for _, s := range r.Submissions {
		if !s.Setup.IsZero() {
			return false
		}
	}
	return true
}

// RestoreFinals derives [Student.Final] from what such a version has stored. grades holds all results in the report,
// including those that the last export lacked. uploaded holds the basis of each student's last row for a platform, by
// the student's key.
func (r *Record) RestoreFinals(setup settings.Setup, grades []*marks.Grade, uploaded map[string]Basis) {
	for key, s := range r.Submissions {
		s.Setup = setup
		r.Submissions[key] = s
	}
	bySubmission := make(map[string]*marks.Grade) // see Basis.Submission
	for _, g := range grades {
		if key := digest(Key(g)); bySubmission[key] == nil { // a renamed student may also have an older result
			bySubmission[key] = g
		}
	}
	for _, s := range slices.Concat(r.Students, r.Former) {
		row, hasRow := uploaded[s.Key]
		current, earlier := bySubmission[digest(s.Submission)], bySubmission[row.Submission]
		switch {
		case s.Final != nil:
		case current != nil && !current.Provisional && current.Withheld == 0 && !s.Basis.IsPartial:
			s.Final = r.finalOf(current, nil)
			r.keepCommit(current)
		case hasRow && row.Submission != "":
			s.Final = &Final{Points: row.Points, Files: row.Files, Scoring: row.Scoring, Setup: setup}
			if earlier != nil && resultsDigest(earlier) == row.Results {
				s.Final.Max = earlier.Max
				s.Final.Missed = r.finalOf(earlier, nil).Missed
			}
		}
	}
}
