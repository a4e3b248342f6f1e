package report

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/marks"
)

// The staff hand out the folders in students, so they may add their own files there, such as comments.

// keepAddedFiles brings such files back from the students' folders that a change has moved aside. If the change keeps the
// whole old report under a new name, they stay in that report.
func keepAddedFiles(change *journal.Change) error {
	slugs, err := studentFolders(change.Old("."))
	for _, slug := range slugs {
		folder := filepath.Join("students", slug)
		_, added, unread := sortStudentFiles(change.Old(folder))
		err = errors.Join(err, unread)
		for _, name := range added {
			change.KeepOld(filepath.Join(folder, name), filepath.Join(folder, name))
		}
	}
	return err
}

// removeFormerStudents removes the pages in students that no longer belong to a submission.
func (r *classReport) removeFormerStudents() error {
	slugs, err := studentFolders(r.Out)
	for _, slug := range slugs {
		if r.graded[slug] != nil {
			continue
		}
		folder := filepath.Join("students", slug)
		ours, added, unread := sortStudentFiles(filepath.Join(r.Out, folder))
		if unread != nil {
			return unread
		}
		if added == nil {
			ours = []string{"."}
		}
		for _, name := range ours {
			r.change.Delete(filepath.Join(folder, name))
		}
	}
	return err
}

// studentFolders returns the names of the folders in a report's folder students.
func studentFolders(out string) (slugs []string, err error) {
	entries, err := os.ReadDir(filepath.Join(out, "students"))
	if disk.Missing(err) {
		return nil, nil
	}
	for _, e := range entries {
		if e.IsDir() {
			slugs = append(slugs, e.Name())
		}
	}
	return slugs, err
}

// sortStudentFiles divides the files and folders in a student's folder into the grader's and those that somebody added.
func sortStudentFiles(dir string) (ours, added []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		switch name := e.Name(); {
		case name == "traces" && e.IsDir():
			traces, unread := os.ReadDir(filepath.Join(dir, name))
			err = errors.Join(err, unread)
			for _, t := range traces {
				if path := filepath.Join(name, t.Name()); isTrace(t.Name()) {
					ours = append(ours, path)
				} else {
					added = append(added, path)
				}
			}
		case isStudentPage(name):
			ours = append(ours, name)
		default:
			added = append(added, name)
		}
	}
	return ours, added, err
}

// isStudentPage reports whether the grader writes a file with this name into a student's folder.
func isStudentPage(name string) bool {
	isScript, _ := filepath.Match("drawing-*.js", name)
	return isScript || name == "index.html" || name == "handout.html" || name == documentsFolder ||
		slices.ContainsFunc(studentFormats, func(f gradeFormat) bool { return f.Name == name })
}

// isTrace reports whether [takeTraces] writes a file or folder with this name.
func isTrace(name string) bool {
	return strings.HasPrefix(name, "Test") || name == string(marks.Own) || name == string(marks.Reference)
}
