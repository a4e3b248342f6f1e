package grading

import (
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// prepareForFalls supplies what the report needs to compare today's results with the final grades in earlier, which may
// be nil. Without a setup, no grade is held for falling.
func (c *Class) prepareForFalls(earlier *record.Record) {
	if c.Sample { // people rerun the sample class with other flags, which may lower its grades
		return
	}
	setup := record.SetupOf(c.Lab, c.course.Labs, c.Settings)
	for id, facts := range c.submissions {
		facts.Setup = setup
		c.submissions[id] = facts
	}
	if earlier != nil {
		c.renewDigests(earlier)
	}
}

// renewDigests recomputes the digest of a final grade's files from the report's copy, if they seem to have changed.
// Otherwise an update that computes digests differently would look like a resubmission.
func (c *Class) renewDigests(earlier *record.Record) {
	var grades []*marks.Grade
	for _, s := range earlier.Students {
		now, isGraded := c.submissions[s.Submission]
		isStored := s.Final != nil && s.Final.Files == earlier.Submissions[s.Submission].Files
		if !isGraded || !isStored || s.Final.Files == now.Files {
			continue
		}
		if grades == nil {
			grades, _ = record.ReadGrades(c.Out) // without a result, the stored digest has to do
		}
		i := slices.IndexFunc(grades, func(g *marks.Grade) bool { return record.Key(g) == s.Submission })
		if i < 0 || !disk.Exists(storedCode(c.Out, grades[i])) {
			continue
		}
		if files := c.reader().Date(intake.At(storedCode(c.Out, grades[i])), c.Lab).Digest; c.hasFiles(s.Submission, files) {
			s.Final = new(*s.Final)
			s.Final.Files = files
		}
	}
}

// hasFiles reports whether a digest belongs to a submission, or to one of its commits that could count.
func (c *Class) hasFiles(id, files string) bool {
	if r := c.repositories[id]; r != nil && files != "" {
		return slices.ContainsFunc(r.Candidates, func(other marks.Candidate) bool { return other.Files == files })
	}
	return files != "" && files == c.submissions[id].Files
}

// restoreFinals adds the final grades to a record from a version that didn't store them. It uses whatever can still be
// read, because other steps report the damage.
func restoreFinals(out string, r *record.Record) {
	if !r.LacksFinals() {
		return
	}
	grades, _ := record.ReadGrades(out)
	absent := func(s *record.Student) bool { return s.Submission == "" }
	if len(r.Former) > 0 || slices.ContainsFunc(r.Students, absent) {
		all, _ := record.ReadAll(out)
		grades = append(grades, all...)
	}
	var setup record.Setup
	if state, err := read(out); err == nil && len(grades) > 0 && !state.Sample {
		setup = record.SetupOf(new(marks.Lab{Dir: state.Lab}).Of(grades[0]), nil, state.Settings)
	}
	r.RestoreFinals(setup, grades, uploadedBases(out))
}

// uploadedBases returns the basis of each student's last row in the upload history, by the student's key.
func uploadedBases(out string) map[string]record.Basis {
	var history struct {
		Records map[string]struct{ Basis *record.Basis } // by the platform, the key and perhaps a participant number
	}
	_ = disk.ReadJSON(filepath.Join(out, "uploads.json"), &history)
	bases := make(map[string]record.Basis)
	for key, h := range history.Records {
		if words := strings.Fields(key); len(words) > 1 && h.Basis != nil && h.Basis.Points >= bases[words[1]].Points {
			bases[words[1]] = *h.Basis
		}
	}
	return bases
}
