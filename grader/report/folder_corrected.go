package report

import (
	"errors"
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/review/record"
)

// KeepBefore copies the staff's pages of a student, with the failures and diagrams, to a folder in [record.BeforeFolder]. It
// also writes the drawing script into the parent of that folder, where the diagrams of an old report look for it.
func KeepBefore(staff, to string) error {
	return errors.Join(disk.CopyDir(staff, to), writeDrawing(filepath.Dir(to)))
}

// Before returns the address of the staff's page about the student's own files, or "" if there is none.
func (p *gradePage) Before() string {
	if !p.Staff || p.Grade.Corrected == nil {
		return ""
	}
	if !disk.Exists(filepath.Join(p.Report.Out, record.BeforeFolder, p.Grade.Slug, "index.html")) {
		return ""
	}
	return "../../" + record.BeforeFolder + "/" + p.Grade.Slug + "/index.html"
}
