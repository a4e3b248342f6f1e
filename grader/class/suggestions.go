package class

import (
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/disk"
	"distlabs/grader/handin"
	"distlabs/grader/internal/fileop"
	"distlabs/grader/people"
	"distlabs/grader/say"
)

// propose writes a copy of the roster with the suggested matches. The staff can check the copy and use it as the roster.
func (c *Class) propose() error {
	text, students, err := c.Roster.Proposed(c.Preview.places)
	if students == 0 || err != nil {
		return err
	}
	file := filepath.Join(c.Out, "roster.csv")
	for n := 2; disk.Same(file, c.Options.Roster); n++ {
		file = filepath.Join(c.Out, fmt.Sprintf("roster-%d.csv", n))
	}
	c.doubts.SuggestedRoster = filepath.Base(file)
	c.Preview.proposal = fmt.Sprintf("%s is a copy of the roster with suggested matches for %d %s in the hand_in "+
		"column. It is only for this lab, so start each lab from your original roster. "+
		"Check the matches, then use the copy as your roster: -roster %s",
		file, students, say.Plural(students, "student"), say.Quote(file))
	if err := c.keepEdits(file); err != nil {
		return err
	}
	return disk.Replace(file, text)
}

// keepEdits saves an earlier copy of the roster if it has hand_in cells that the new copy will lack, because the staff
// may have typed them.
func (c *Class) keepEdits(file string) error {
	earlier, err := people.Read(file)
	if err != nil {
		return nil // there is no earlier roster
	}
	cells := make(map[string][]string) // by student
	for i, row := range c.Roster.List().Rows {
		cells[row.String()] = append(cells[row.String()], row.HandIn, c.Preview.places[i].Suggested)
	}
	isLost := func(row people.Row) bool {
		return row.HandIn != "" && !slices.Contains(cells[row.String()], row.HandIn)
	}
	if !slices.ContainsFunc(earlier.Rows, isLost) {
		return nil
	}
	saved := filepath.Join(c.Out, "earlier-roster.csv")
	for n := 2; disk.Exists(saved); n++ {
		saved = filepath.Join(c.Out, fmt.Sprintf("earlier-roster-%d.csv", n))
	}
	c.Preview.warnings = append(c.Preview.warnings, fmt.Sprintf("%s had other matches, so it was moved to %s. "+
		"If you entered them, pass that file with -roster", file, saved))
	return fileop.Rename(file, saved)
}

// newCandidates returns, by row, a submission that would be suggested for the student and that the earlier grading didn't
// have. It ignores the word "none", because the staff may have written it before the submission arrived.
func (c *Class) newCandidates() map[int]string {
	rows := slices.Clone(c.Roster.List().Rows)
	for i := range rows {
		if rows[i].HasNone() {
			rows[i].HandIn = ""
		}
	}
	all := handin.Teams(c.HandIns)
	candidates := make(map[int]string)
	for i, members := range people.Resembling(rows, all, people.Assign(rows, all)) {
		for _, m := range members {
			if _, isKnown := c.earlier.Submissions[c.HandIns[m.Of].ID]; !isKnown {
				candidates[i] = c.HandIns[m.Of].Student
			}
		}
	}
	return candidates
}

// aboutNewCandidates returns a warning for each student who is listed with "none", but seems to have submitted.
func (c *Class) aboutNewCandidates() (warnings []string) {
	candidates := c.newCandidates()
	for i, row := range c.Roster.List().Rows {
		if name := candidates[i]; name != "" && row.HasNone() {
			warnings = append(warnings, say.Plain(fmt.Sprintf("line %d of the roster says that %s submitted nothing, "+
				"but %q may be theirs. If so, enter that name in the hand_in column", row.Line, row, name)))
		}
	}
	return warnings
}
