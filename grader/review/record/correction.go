package record

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/aymanbagabas/go-udiff/lcs"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// A Correction is a person's decision to grade a corrected copy of some files. It is stored in the folder of the
// report, with the copy. Later gradings into the same folder apply it too, until the student submits other files.
type Correction struct {
	Student string    `json:"student"`
	ID      string    `json:"id"`               // the ID of the submission
	Copy    string    `json:"copy"`             // the folder with the whole submission, relative to the report
	Files   []string  `json:"files"`            // the names of the corrected files
	Added   []string  `json:"added,omitempty"`  // the Files that neither the submission nor the stubs had
	Of      string    `json:"of,omitempty"`     // a hash of the student's own files, then of any unread work; "" in old reports
	Commit  string    `json:"commit,omitempty"` // the commit with the student's own files, if there is one
	Deduct  int       `json:"deduct"`           // the deduction, in points
	Reason  string    `json:"reason"`
	By      string    `json:"by"`
	When    time.Time `json:"when"`
	Changed []string  `json:"changed,omitempty"` // see [marks.Corrected]

	// Upload is the checksum of everything that the student had submitted, or a word if it is unknown. It is empty up to
	// version 0.18, in which Of didn't account for archives beside other work.
	Upload string `json:"upload,omitempty"`
}

// CorrectionsFile is the file that stores the corrections, in the folder of a report.
const CorrectionsFile = "corrections.json"

// DescribeChanges returns the lines in which a corrected file differs from the student's own, each prefixed with "-" or "+",
// the file name and the line number. It shortens a long list, because people read it.
func DescribeChanges(name string, own, corrected []byte) (lines []string) {
	const most, longest = 40, 2000
	a, b := LinesOf(own), LinesOf(corrected)
	for _, d := range lcs.DiffLines(a, b) {
		for i := d.Start; i < d.End; i++ {
			lines = append(lines, fmt.Sprintf("- %s:%d: %s", name, i+1, a[i]))
		}
		for i := d.ReplStart; i < d.ReplEnd; i++ {
			lines = append(lines, fmt.Sprintf("+ %s:%d: %s", name, i+1, b[i]))
		}
	}
	if len(lines) > longest {
		return []string{fmt.Sprintf("%s differs in many lines", name)}
	}
	return format.FirstFew(lines, most, "… and %d more")
}

// ReadCorrections reads the corrections of a report. There may be none.
func ReadCorrections(out string) ([]Correction, error) { return read[Correction](out, CorrectionsFile) }

// WriteCorrections replaces the corrections of a report.
func WriteCorrections(out string, all []Correction) error {
	return disk.WriteJSON(filepath.Join(out, CorrectionsFile), all)
}

// Corrected returns the description of the correction that a result stores.
func (c Correction) Corrected() *marks.Corrected {
	return &marks.Corrected{Files: c.Files, Reason: c.Reason, By: c.By, Cost: c.Deduct, Changed: c.Changed}
}

// LinesOf splits a file into lines, and replaces each tab by four spaces.
func LinesOf(text []byte) []string {
	plain := strings.NewReplacer("\r\n", "\n", "\t", "    ").Replace(string(text))
	return strings.Split(strings.TrimRight(plain, "\n"), "\n")
}

// CorrectedFolder is the folder of a report that stores the corrected copies of submissions.
const CorrectedFolder = "_corrected"

// BeforeFolder is the folder of a report that stores the staff's pages from before a correction. They show the results
// of the student's own files.
const BeforeFolder = "_before"

// OwnSubmission returns the path of the student's own submission, even if corrected files were graded.
func OwnSubmission(out string, g *marks.Grade) string {
	if g.Corrected == nil {
		return g.HandIn
	}
	return cmp.Or(ReadUncorrected(out, g), g).HandIn
}

// ReadUncorrected returns the result of a student's own files from [BeforeFolder], or nil if it can't be read.
func ReadUncorrected(out string, g *marks.Grade) *marks.Grade {
	own := new(marks.Grade)
	if readGrade(out, filepath.Join(out, BeforeFolder, g.Slug, GradeFile), own) != nil {
		return nil
	}
	return own
}
