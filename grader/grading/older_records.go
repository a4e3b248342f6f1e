package grading

import (
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// deriveRecord returns the record of a report from a version that stored none, or nil if there is no finished report.
func deriveRecord(course *runner.Course, out string) (*record.Record, error) {
	state, err := read(out)
	if err != nil {
		return nil, nil
	}
	grades, err := record.ReadGrades(out)
	if err != nil && !disk.IsDamaged(err) { // grading again replaces a damaged result
		return nil, err
	}
	old := record.Old{
		Out:       out,
		Lab:       &marks.Lab{Dir: state.Lab},
		Grades:    grades,
		Dates:     state.Dates,
		HadRoster: state.Roster != "",
	}
	if course != nil {
		if lab, err := state.GradedLab(course); err == nil { // else labs.go no longer lists the lab or a part
			old.Lab = lab
			old.Files = storedDigests(course, lab, out, grades)
		}
	}
	if len(grades) > 0 {
		old.Lab = old.Lab.Of(grades[0])
	}
	return old.Record(), nil
}

// storedDigests returns the digests of the submissions in a report of an older version, as far as it stores their
// files.
func storedDigests(course *runner.Course, lab *marks.Lab, out string, grades []*marks.Grade) map[string]string {
	digests := make(map[string]string)
	for _, g := range grades {
		code := storedCode(out, g)
		if g.Corrected == nil && marks.RefusedIn(g.LeftOut) == nil && disk.Exists(code) {
			digests[record.Key(g)] = reader(course, nil).Inspect(intake.At(code), lab).Digest
		}
	}
	corrections, _ := record.ReadCorrections(out) // the commands that need them report the error
	for _, c := range corrections {
		if digests[c.ID] == "" {
			digests[c.ID] = c.Of
		}
	}
	return digests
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
	var setup settings.Setup
	if state, err := read(out); err == nil && len(grades) > 0 && !state.Sample {
		setup = settings.SetupOf(new(marks.Lab{Dir: state.Lab}).Of(grades[0]), nil, state.Settings)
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
