package report

import (
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/marks"
	"distlabs/grader/review"
)

// WriteWithin is like [Report.Write], but is part of a transaction. The upload files only appear after the commit, so
// nobody can upload a grade that the history of uploads doesn't know about.
func (r *Report) WriteWithin(change *journal.Change, grades []*marks.Grade) error {
	if err := CheckFeedbackFolder(r.Out); err != nil {
		return err
	}
	if err := keepAddedFiles(change); err != nil {
		return err
	}
	paths := ClassFiles()
	if !r.Opened {
		paths = append(paths, review.ReferenceFile)
	}
	if err := change.MoveAside(paths...); err != nil {
		return err
	}
	r.change, r.MoveAside = change, change.MoveAside
	defer func() { r.change, r.MoveAside = nil, nil }()
	return r.Write(grades)
}

// uploadPath returns where to write a file that the staff may upload.
func (r *Report) uploadPath(name string) string {
	if r.change != nil {
		return r.change.Pending(name)
	}
	return filepath.Join(r.Out, name)
}

// remove removes a file or folder from the report. In a transaction, that happens after the commit.
func (r *Report) remove(name string) error {
	if r.change != nil {
		r.change.Delete(name)
		return nil
	}
	return disk.RemoveAll(filepath.Join(r.Out, name))
}
