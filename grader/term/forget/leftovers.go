package forget

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/journal"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/lock"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/review/record"
)

// addDrafts adds erasures for what an interrupted grade or regrade left among paths. Those files may be incomplete, and
// the command will write them again, so all of them are deleted instead of only the student's.
func (f *eraser) addDrafts(reports []*storedReport, paths []string) {
	isKnown := slices.ContainsFunc(reports, (*storedReport).hasStudent)
	for _, path := range paths {
		dir := filepath.Dir(path)
		switch filepath.Base(path) {
		case grading.Draft:
			if isKnown || disk.Exists(filepath.Join(path, "staff", format.Slug(f.Student))) {
				f.require(disk.CheckRemovable(path))
				f.add(path+": left over from an interrupted grade command", deletionFrom(dir, grading.Draft))
			}
		case grading.RegradeClaim:
			if isKnown && !disk.Exists(filepath.Join(dir, grading.StateFile)) {
				f.require(disk.CheckWritable(dir))
				f.add(dir+": the files that an interrupted regrade copied", deletionFrom(dir, report.Files()...))
			}
		}
	}
}

// addFoldersWithoutGrades adds erasures for the folders that are named after the student, and whose grade was lost.
func (f *eraser) addFoldersWithoutGrades(reports []*storedReport) {
	for _, r := range reports {
		for _, name := range []string{f.Student, f.person.Name, f.person.Login, f.person.Number, f.person.Email} {
			dir := filepath.Join(r.dir, "staff", format.Slug(name))
			if name != "" && locate.HasFiles(dir) && disk.ReadJSON(filepath.Join(dir, record.GradeFile), new(marks.Grade)) != nil {
				f.addPath(dir, dir+": the code and pages")
			}
		}
	}
}

// deletionFrom returns a function that deletes files from a report's folder in one transaction.
func deletionFrom(dir string, names ...string) func(context.Context) error {
	hadReport := disk.Exists(filepath.Join(dir, grading.StateFile))
	return func(ctx context.Context) error {
		unlock, err := journal.Lock(ctx, dir, lock.Write)
		if err != nil {
			return err
		}
		defer unlock()
		if !hadReport && disk.Exists(filepath.Join(dir, grading.StateFile)) {
			return errors.New("a grading has just finished there")
		}
		return journal.Run(dir, grading.CanRebuild, func(change *journal.Change) error {
			change.Delete(names...)
			return nil
		})
	}
}

// removeLeftovers removes the old files that this command or an earlier one couldn't delete from the reports. paths
// holds the other files and folders that the search found.
func removeLeftovers(reports []*storedReport, paths []string) (err error) {
	var folders []string
	for _, r := range reports {
		folders = append(folders, r.dir)
	}
	for _, path := range paths {
		if name := filepath.Base(path); journal.IsLeftover(path) || name == grading.Draft || name == grading.RegradeClaim {
			folders = append(folders, filepath.Dir(path))
		}
	}
	slices.Sort(folders)
	for _, dir := range slices.Compact(folders) {
		if disk.Exists(dir) {
			err = errors.Join(err, journal.RemoveLeftovers(dir))
		}
	}
	if err != nil {
		return fmt.Errorf("%w. They may contain the student's data, so close any program that has them open and rerun "+
			"the command", err)
	}
	return nil
}
