package record

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
)

// GradeFile is the file that stores the complete result, in the staff's folder of a student.
const GradeFile = "card.json"

// MembersFile lists the folders of the students in the report. The staff's folder may also contain students of earlier
// gradings.
const MembersFile = "staff/members.json"

// ReferenceFile stores the result of the reference solution in the grading of a class.
const ReferenceFile = "reference.json"

// ReadReference reads [ReferenceFile]. It returns nil if there is none.
func ReadReference(out string) (g *marks.Grade, err error) {
	if err = disk.ReadJSON(filepath.Join(out, ReferenceFile), &g); disk.Missing(err) {
		err = nil
	}
	return g, err
}

// A StoredGrade is the contents of [GradeFile].
type StoredGrade struct {
	*marks.Grade

	// Location holds absolute paths with which the submission can be found after a move. Earlier versions omit it.
	Location struct {
		Folder string `json:"folder"` // the report
		HandIn string `json:"hand_in"`
	} `json:"location,omitzero"`
}

// readGrade reads a [GradeFile] of the report in out into g. The submission's path and the commands with it will work from the
// working directory.
func readGrade(out, file string, g *marks.Grade) error {
	c := StoredGrade{Grade: g}
	if err := disk.ReadJSON(file, &c); err != nil || c.Location.HandIn == "" {
		return err
	}
	if now, _ := locate.Since(c.Location.Folder, out).Follow(c.Location.HandIn); now != locate.Absolute(g.HandIn) {
		for each := g; each != nil; each = each.Other {
			each.HandIn = now
		}
		g.AddCommands()
	}
	return nil
}

// WriteMembers writes [MembersFile].
func WriteMembers(out string, grades []*marks.Grade) error {
	slugs := make([]string, len(grades))
	for i, g := range grades {
		slugs[i] = g.Slug
	}
	slices.Sort(slugs)
	return disk.WriteJSON(filepath.Join(out, MembersFile), slugs)
}

// ReadGrades reads the results in a report, in the order of the folders' names. If some files are missing or damaged, it
// returns the other results along with an error.
func ReadGrades(out string) ([]*marks.Grade, error) {
	var slugs []string
	err := disk.ReadJSON(filepath.Join(out, MembersFile), &slugs)
	if disk.Missing(err) {
		return nil, fmt.Errorf("%s has no report: the file %s is missing; specify the folder that grade wrote",
			out, MembersFile)
	}
	if err != nil {
		return nil, err
	}
	grades, err := readEach(out, slugs)
	for _, g := range grades {
		classifyRejection(g)
		if g.Lab != grades[0].Lab {
			return nil, fmt.Errorf("%s contains results for both %s and %s; remove one lab's results", out, grades[0].Lab, g.Lab)
		}
	}
	return grades, err
}

// ReadAll reads all results in the staff's folder, including the results of earlier gradings. Like [ReadGrades], it can
// return results along with an error.
func ReadAll(out string) (grades []*marks.Grade, err error) {
	files, _ := fs.Glob(os.DirFS(out), "staff/*/"+GradeFile) // the pattern is valid
	var slugs []string
	for _, file := range files {
		slugs = append(slugs, filepath.Base(filepath.Dir(file)))
	}
	return readEach(out, slugs)
}

// readEach returns the results that it can read, and the first error.
func readEach(out string, slugs []string) (grades []*marks.Grade, first error) {
	for _, slug := range slugs {
		g := &marks.Grade{Slug: slug}
		file := filepath.Join(out, "staff", slug, GradeFile)
		err := readGrade(out, file, g)
		if disk.Missing(err) {
			err = &disk.DamageError{Path: file, Cause: fs.ErrNotExist}
		}
		if err == nil {
			grades = append(grades, g)
		}
		first = cmp.Or(first, err)
	}
	return grades, first
}

// classifyRejection sets the kind of a rejection that an earlier version has stored without one.
func classifyRejection(g *marks.Grade) {
	t := g.Rejection
	if t == nil || t.Cause != marks.CauseIngest || t.Kind != "" {
		return
	}
	t.Kind = marks.Mistake
	if intake.NeedsStaff(t.Text) {
		t.Kind = marks.ForStaff
	}
}
