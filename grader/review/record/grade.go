package record

import (
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
)

// A StoredGrade is the contents of [GradeFile].
type StoredGrade struct {
	*marks.Grade

	// Location holds absolute paths with which the submission can be found after a move. Earlier versions omit it.
	Location struct {
		Folder string `json:"folder"` // the report
		HandIn string `json:"hand_in"`
	} `json:"location,omitzero"`
}

// readCard reads a card of the report in out into g. The submission's path and the commands with it will work from the
// working directory.
func readCard(out, file string, g *marks.Grade) error {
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

// CorrectedFolder is the folder of a report that stores the corrected copies of submissions.
const CorrectedFolder = "_corrected"

// BeforeFolder is the folder of a report that stores the staff's pages from before a correction. They show the results
// of the student's own files.
const BeforeFolder = "_before"

// OwnHandIn returns the path of the student's own submission, even if corrected files were graded.
func OwnHandIn(out string, g *marks.Grade) string {
	own := new(marks.Grade)
	if g.Corrected == nil || readCard(out, filepath.Join(out, BeforeFolder, g.Slug, GradeFile), own) != nil {
		return g.HandIn
	}
	return own.HandIn
}
