package report

import (
	"errors"
	"os"
	"path/filepath"

	"distlabs/grader/disk"
	"distlabs/grader/marks"
)

// CorrectedFolder has the corrected copies of submissions, in the folder of a report.
const CorrectedFolder = "_corrected"

// BeforeFolder has the staff's pages about the students' own files, for those whose corrected files were graded.
const BeforeFolder = "_before"

// KeepBefore copies the staff's pages of a student, with the failures and diagrams, to that folder. The diagrams of an
// old report use a script in the folder above it.
func KeepBefore(staff, to string) error {
	return errors.Join(os.CopyFS(to, os.DirFS(staff)), writeDrawing(filepath.Dir(to)))
}

// OwnHandIn returns the path of the student's own submission, also if corrected files were graded.
func OwnHandIn(out string, g *marks.Grade) string {
	own := new(marks.Grade)
	if g.Corrected == nil || disk.ReadJSON(filepath.Join(out, BeforeFolder, g.Slug, CardFile), own) != nil {
		return g.HandIn
	}
	return own.HandIn
}

// Before returns the address of the staff's page about the student's own files, or "" if there is none.
func (p *gradePage) Before() string {
	if !p.Staff || p.Grade.Corrected == nil {
		return ""
	}
	if !disk.Exists(filepath.Join(p.Report.Out, BeforeFolder, p.Grade.Slug, "index.html")) {
		return ""
	}
	return "../../" + BeforeFolder + "/" + p.Grade.Slug + "/index.html"
}
