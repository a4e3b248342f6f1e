package grading

import (
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/warning"
	"distlabs/grader/people"
)

// propose writes a copy of the roster with the suggested matches. The staff can check the copy and use it as the roster.
func (gr *Grading) propose() error {
	cells := make(map[int]string) // by line
	for _, p := range gr.Class.Matching.Places {
		if p.Suggested != nil {
			cells[p.Row.Line] = p.Suggested.Name()
		}
	}
	students := len(cells)
	if students == 0 {
		return nil
	}
	text, err := people.WithHandIns(gr.roster.File(), cells)
	if err != nil {
		return err
	}
	file := filepath.Join(gr.Out, "roster.csv")
	for n := 2; disk.Same(file, gr.Roster) || isStaffsFile(file); n++ {
		file = filepath.Join(gr.Out, fmt.Sprintf("roster-%d.csv", n))
	}
	gr.unsettled.SuggestedRoster = filepath.Base(file)
	gr.Preview.Proposal = fmt.Sprintf("%s is a copy of the roster with suggested matches for %d %s in the hand_in "+
		"column. It is only for this lab, so start each lab from your original roster. "+
		"Check the matches, then use the copy as your roster: -roster %s",
		file, students, format.Plural(students, "student"), format.Quote(file))
	if err := gr.keepEdits(file); err != nil {
		return err
	}
	return disk.Replace(file, disk.FileMode, disk.Text(text))
}

// isStaffsFile reports whether a file exists, and can't be a copy of the roster with suggestions.
func isStaffsFile(file string) bool {
	list, err := people.Read(file)
	hasHandIn := func(row people.Row) bool { return row.HandIn != "" }
	return disk.Exists(file) && (err != nil || !slices.ContainsFunc(list.Rows, hasHandIn))
}

// keepEdits saves an earlier copy of the roster if it has hand_in cells that the new copy will lack, because the staff
// may have typed them. It ignores cells that a newer upload has replaced since.
func (gr *Grading) keepEdits(file string) error {
	earlier, err := people.Read(file)
	if err != nil {
		return nil // there is no earlier roster
	}
	cells := make(map[string][]string) // by student
	for _, p := range gr.Class.Matching.Places {
		cells[p.Student] = append(cells[p.Student], p.Row.HandIn)
		for _, u := range p.Candidates {
			if u == p.Suggested || p.Match != nil && u.IsOlderThan(p.Match.Version) {
				cells[p.Student] = append(cells[p.Student], u.Name())
			}
		}
	}
	isLost := func(row people.Row) bool {
		return row.HandIn != "" && !slices.Contains(cells[row.String()], row.HandIn)
	}
	if !slices.ContainsFunc(earlier.Rows, isLost) {
		return nil
	}
	saved := filepath.Join(gr.Out, "earlier-roster.csv")
	for n := 2; disk.Exists(saved); n++ {
		saved = filepath.Join(gr.Out, fmt.Sprintf("earlier-roster-%d.csv", n))
	}
	gr.Preview.Warnings = append(gr.Preview.Warnings, warning.SavedRoster.Textf("%s had other matches, so it was moved to %s. "+
		"If you entered them, pass that file with -roster", file, saved))
	return disk.Rename(file, saved)
}
