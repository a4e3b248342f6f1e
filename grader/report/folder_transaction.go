package report

import (
	"cmp"
	"path/filepath"

	"distlabs/grader/internal/fileop"
	"distlabs/grader/internal/journal"
	"distlabs/grader/marks"
)

// ClassWithin is like [Report.Class], but is part of a transaction. The upload files only appear after the commit, so
// nobody can upload a grade that the history of uploads doesn't know about.
func (r *Report) ClassWithin(change *journal.Change, grades []*marks.Grade) error {
	if err := CheckFeedbackFolder(r.Out); err != nil {
		return err
	}
	paths := ClassFiles()
	if !r.Opened {
		paths = append(paths, referenceFile)
	}
	if err := change.MoveAside(paths...); err != nil {
		return err
	}
	r.change, r.MoveAside = change, change.MoveAside
	defer func() { r.change, r.MoveAside = nil, nil }()
	return r.Class(grades)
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
	return fileop.RemoveAll(filepath.Join(r.Out, name))
}

// AddTo adds the grades and confirmations in u to the upload history of the report in a folder.
func (u *Uploads) AddTo(out string) error {
	all, err := ReadUploads(out)
	if err != nil {
		return err
	}
	for key, h := range u.all.Histories {
		to := all.of(key, h.Student)
		for _, row := range h.Rows {
			to.add(row)
		}
		to.ByHand = cmp.Or(to.ByHand, h.ByHand)
		to.Replace = cmp.Or(to.Replace, h.Replace)
		to.Without = cmp.Or(to.Without, h.Without)
		to.Accepted = cmp.Or(to.Accepted, h.Accepted)
		to.Confirmed = cmp.Or(to.Confirmed, h.Confirmed)
		to.ZeroIsByHand = to.ZeroIsByHand || h.ZeroIsByHand
	}
	return all.Write(out)
}
