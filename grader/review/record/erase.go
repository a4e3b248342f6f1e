package record

import (
	"errors"
	"os"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
)

// Erase deletes a student's folders, overrides and correction. It deletes [GradeFile] last, so that [ReadAll] still
// finds the student after an interruption. The class pages must no longer name the student.
func Erase(out string, g *marks.Grade) error {
	err := errors.Join(
		deleteFrom(filepath.Join(out, OverridesFile), func(o Override) bool { return o.Of(g) }),
		deleteFrom(filepath.Join(out, CorrectionsFile), func(c Correction) bool { return c.ID == g.ID }),
		deleteFrom(filepath.Join(out, MembersFile), func(slug string) bool { return slug == g.Slug }),
	)
	staff := filepath.Join(out, "staff", g.Slug)
	paths := []string{
		filepath.Join(out, CorrectedFolder, g.Slug),
		filepath.Join(out, BeforeFolder, g.Slug),
		filepath.Join(out, "students", g.Slug),
	}
	entries, _ := os.ReadDir(staff)
	for _, e := range entries {
		if e.Name() != GradeFile {
			paths = append(paths, filepath.Join(staff, e.Name()))
		}
	}
	for _, path := range append(paths, staff) {
		if err == nil {
			err = disk.RemoveAll(path)
		}
	}
	return err
}

// deleteFrom deletes elements from the JSON list in a file, if the file exists.
func deleteFrom[T any](file string, del func(T) bool) error {
	var all []T
	if err := disk.ReadJSON(file, &all); disk.Missing(err) {
		return nil
	} else if err != nil {
		return err
	}
	return disk.WriteJSON(file, slices.DeleteFunc(all, del))
}
