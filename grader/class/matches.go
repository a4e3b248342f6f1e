package class

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/internal/record"
	"distlabs/grader/people"
	"distlabs/grader/say"
)

// A repository keeps its name all term, so the staff only have to match it to a student once. A student's match comes
// from the roster's hand_in cell, then from this report (see keepMatches), and then from the neighbouring reports.

// inheritMatches fills empty hand_in cells with the repositories that neighbouring reports matched to these students.
// It returns notes for the staff.
func (c *Class) inheritMatches(all []people.Team) (notes []string) {
	rows := c.Roster.List().Rows
	if c.Out == "" || c.Regrades != "" || len(rows) == 0 || !slices.ContainsFunc(c.HandIns, c.isRepository) {
		return nil
	}
	hasMatch := func(s *record.Student) bool { return s != nil && (s.Submission != "" || s.HandIn != "") }
	settled := make([]bool, len(rows))
	for i, s := range c.earlier.Join(rows) {
		settled[i] = rows[i].HandIn != "" || hasMatch(s)
	}
	assigned := people.Assign(rows, all)
	index := people.NewIndex(all)
	for _, n := range c.neighbours() {
		inherited := 0
		for i, s := range n.record.Join(rows) {
			if settled[i] || !hasMatch(s) {
				continue
			}
			cell := people.Row{HandIn: s.HandIn}
			if s.HandIn == "" || cell.HasNone() {
				settled[i] = cell.HasNone() || len(assigned[i]) > 0
				continue
			}
			settled[i] = true
			// A student who has left a pair may have a new repository under their own name.
			hasNewRepository := slices.ContainsFunc(assigned[i], func(h int) bool { return h >= 0 && !n.has(c.HandIns[h]) })
			if found := index.Find(cell); len(found) == 1 && c.isRepository(c.HandIns[found[0]]) && !hasNewRepository {
				rows[i].HandIn = s.HandIn
				inherited++
			}
		}
		if inherited > 0 {
			notes = append(notes, fmt.Sprintf("matched %d %s to the same repository as in %s. If a pair has changed, "+
				"update the roster's hand_in column", inherited, say.Plural(inherited, "student"), n.Out))
		}
	}
	return notes
}

// A neighbour is a finished report in, next to or directly above the folder of this grading's report.
type neighbour struct {
	*Kept
	record *record.Record
}

// neighbours returns the reports on the same parts first, followed by the others from the latest assignment to the
// earliest. The time of grading only breaks ties, so that regrading an old lab doesn't bring its pairs back.
func (c *Class) neighbours() []neighbour {
	var folders []string
	for _, dir := range []string{filepath.Clean(c.Out), filepath.Join(c.Out, "..")} {
		folders = append(folders, dir)
		entries, _ := os.ReadDir(dir) // it may not exist yet
		for _, entry := range entries {
			folders = append(folders, filepath.Join(dir, entry.Name()))
		}
	}
	slices.Sort(folders)
	var same, others []neighbour
	for _, dir := range slices.Compact(folders) {
		kept, err := Read(dir)
		if err != nil {
			continue
		}
		switch rec, _ := record.Read(dir); {
		case rec == nil: // students who stay unmatched are listed for the staff
		case rec.Cohort(kept.Dates).IsOtherThan(c.cohort()): // a student who repeats the course has a new team
		case c.isSameAssignment(kept):
			same = append(same, neighbour{kept, rec})
		default:
			others = append(others, neighbour{kept, rec})
		}
	}
	slices.SortFunc(same, func(a, b neighbour) int { return b.When.Compare(a.When) })
	slices.SortFunc(others, func(a, b neighbour) int {
		return cmp.Or(
			b.deadline().Compare(a.deadline()),
			strings.Compare(b.Lab, a.Lab),
			slices.Compare(b.Parts, a.Parts),
			b.When.Compare(a.When),
		)
	})
	return append(same, others...)
}

// has reports whether the neighbour graded a submission.
func (n neighbour) has(h handin.HandIn) bool {
	_, found := n.record.Submissions[h.ID]
	return found
}

// deadline returns the earliest deadline in the report, or zero if there is none.
func (n neighbour) deadline() (first time.Time) {
	for _, s := range n.record.Submissions {
		if at := s.Deadline.At; !at.IsZero() && (first.IsZero() || at.Before(first)) {
			first = at
		}
	}
	return first
}

// isSameAssignment reports whether a report covers the same lab and parts as this grading.
func (c *Class) isSameAssignment(kept *Kept) bool {
	return kept.Lab == c.Options.Lab && slices.Equal(kept.Parts, c.Parts)
}
