package report

import (
	"os"
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
)

// ReadDocuments loads the files of a grade's documents from the staff's folder for the student, so that the caller can
// replace that folder.
func ReadDocuments(g *marks.Grade, staff string) (err error) {
	for _, m := range g.Marks {
		for _, f := range m.Document.AllFiles() {
			if f.Data != nil || !filepath.IsLocal(f.Stored) {
				continue
			}
			if f.Data, err = os.ReadFile(filepath.Join(staff, f.Stored)); err != nil && !disk.Missing(err) {
				return err
			}
		}
	}
	return nil
}

// storeDocuments writes the files of a grade's documents into the staff's folder for the student.
func storeDocuments(g *marks.Grade, staff string) error {
	files := make(map[string][]byte)
	for _, m := range g.Marks {
		for _, f := range m.Document.AllFiles() {
			if f.Data != nil && f.Stored != "" {
				files[f.Stored] = f.Data
			}
		}
	}
	return disk.WriteAll(staff, files)
}
