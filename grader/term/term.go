// Package term relates the reports of a term to each other. It knows where they are, which of them count and in which
// order, who is who across them, and whether each is still current.
//
//	t, err := term.Open(ctx, course, term.Options{Remark: print})
//	defer t.Close()
//	for _, student := range t.Students {
//		standing, isFound := student.In(t.Reports[0])
//	}
//
// A report's own holds come from package review. [Assess] also holds the points that a change of course.yaml, newer work
// or a new extension may have changed since the grading. Students of two reports are joined only if they are certainly
// the same.
//
// The package runs no test, and changes a report only in [Refresh]. A grading gets the other reports through [Neighbours],
// and its students' free days through [Balances].
package term

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/intake/marksheet"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks/settings"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// A Term holds the reports that count for the course grade. They stay locked until [Term.Close].
type Term struct {
	Labs    []Lab     // those with a weight that are at least partly due, in the order of the table
	Reports []*Report // of all these labs, in the order of their folders

	Students []*Student // see the function [Students]
	Marked   []Marked   // the work outside the labs that has a weight and is due

	unlocks []func()
}

// Options select the reports of a term.
type Options struct {
	Folders []string // nil for the reports in [Folders], except for those on a sample class
	Rosters []string // the final roster, or the labs' latest worksheets
	Marks   []string // the sheets with marks; nil for those that the reports were graded with

	// Remark gets a line about each report or part that is left out, and each warning. They may explain an error.
	Remark func(line string)
}

// Open locks and reads the reports of a term. It returns an error unless they cover each lab with a weight exactly once,
// apart from the parts that aren't due yet.
func Open(ctx context.Context, course *runner.Course, o Options) (_ *Term, err error) {
	dirs, err := o.folders(ctx)
	if err != nil {
		return nil, err
	}
	t := new(Term)
	defer func() {
		if err != nil {
			t.Close()
		}
	}()
	byRealPath := func(a, b string) int { return strings.Compare(locate.Real(a), locate.Real(b)) }
	for _, dir := range slices.SortedFunc(slices.Values(dirs), byRealPath) { // one order avoids a deadlock
		unlock, err := grading.Lock(ctx, dir)
		if err != nil {
			return nil, err
		}
		t.unlocks = append(t.unlocks, unlock)
	}
	now := time.Now()
	counted, rosters, err := o.counted(course, dirs, now)
	if err != nil {
		return nil, err
	}
	sheets, err := marksheet.Open(o.Marks)
	if err != nil {
		return nil, fmt.Errorf("-marks: %w", err)
	}
	var termSheets marksheet.Sheets
	if sheets == nil {
		if termSheets, err = sheetsOf(course, counted); err != nil {
			return nil, err
		}
	}
	shelf := newShelf(course)
	for _, r := range rosters {
		r.sheets, r.termSheets, r.shelf, r.named = sheets, termSheets, shelf, o.Folders
	}
	hasWeights := false
	for _, row := range course.Settings.Apply(course.Labs, nil) {
		if course.Settings.Share(row.Dir) > 0 {
			isOther := func(s *grading.Stored) bool { return s.Lab.Dir != row.Dir }
			lab, err := readLab(course, &row, slices.DeleteFunc(slices.Clone(counted), isOther), rosters, now, o.Remark)
			if err != nil {
				return nil, err
			}
			if hasWeights = true; lab.Share > 0 {
				t.Labs = append(t.Labs, lab)
				t.Reports = append(t.Reports, lab.Reports...)
			}
		}
	}
	if hasWeights && t.Labs == nil {
		return nil, errors.New("none of the labs is due yet, so there is nothing to add up")
	}
	if t.Labs == nil {
		return nil, fmt.Errorf("none of the labs has a weight: add weights to %s, which you can create with %s init",
			settings.File, format.Grader())
	}
	slices.SortFunc(t.Reports, func(a, b *Report) int { return slices.Index(dirs, a.Dir) - slices.Index(dirs, b.Dir) })
	t.Students = Students(t.Labs)
	if err := t.readMarked(course, slices.Concat(sheets, termSheets), now, o.Remark); err != nil {
		return nil, err
	}
	t.scaleShares()
	return t, nil
}

// scaleShares makes the shares add up to 100 again if some work isn't due yet.
func (t *Term) scaleShares() {
	var shares []*float64
	for i := range t.Labs {
		shares = append(shares, &t.Labs[i].Share)
	}
	for i := range t.Marked {
		shares = append(shares, &t.Marked[i].Share)
	}
	sum := 0.0
	for _, share := range shares {
		sum += *share
	}
	if sum > 100-1e-9 { // rounding errors must not change a final grade
		return
	}
	for _, share := range shares {
		*share *= 100 / sum
	}
}

// Close unlocks the reports.
func (t *Term) Close() {
	for _, unlock := range slices.Backward(t.unlocks) {
		unlock()
	}
}

// folders returns the folders of the reports that may count.
func (o Options) folders(ctx context.Context) (dirs []string, err error) {
	if o.Folders != nil {
		return withoutAliases(o.Folders), nil
	}
	for _, dir := range Folders() {
		switch state, err := Finished(ctx, dir); {
		case err != nil:
			return nil, err
		case state == nil:
		case IsSample(state):
			o.Remark(fmt.Sprintf("left out: %s, because it is a report on the sample class", dir))
		default:
			dirs = append(dirs, dir)
		}
	}
	return dirs, nil
}

// counted returns the reports in dirs that count, and the rosters for each. Unless the staff have named the reports, they
// must be about the same class.
func (o Options) counted(
	course *runner.Course, dirs []string, now time.Time,
) (counted []*grading.Stored, rosters map[*grading.Stored]*Rosters, err error) {
	var all []*grading.Stored
	for _, dir := range dirs {
		s, err := grading.Open(course, dir)
		if err != nil {
			return nil, nil, err
		}
		all = append(all, s)
	}
	rosters = make(map[*grading.Stored]*Rosters)
	for _, s := range all {
		if i := slices.IndexFunc(all, s.IsBackupOf); i >= 0 {
			o.Remark(fmt.Sprintf("left out: %s, because %s is a newer report on the same submissions", s.Out, all[i].Out))
			continue
		}
		if course.Settings.Share(s.Lab.Dir) == 0 {
			o.Remark(fmt.Sprintf("left out: %s, because %s has no weight", s.Out, s.Lab.Dir))
			continue
		}
		if isAhead(course.Settings, s, now) {
			o.Remark(fmt.Sprintf("left out: %s, because its deadline is still ahead", s.Out))
			continue
		}
		if rosters[s], err = readRosters(course, s, o.Rosters); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", s.Out, err)
		}
		counted = append(counted, s)
	}
	if counted == nil {
		return nil, nil, nil
	}
	newest := Newest(counted)
	current := record.CohortIn(newest.Out, newest.Dates)
	isOtherClass := func(s *grading.Stored) bool { return record.CohortIn(s.Out, s.Dates).IsOtherThan(current) }
	if i := slices.IndexFunc(counted, isOtherClass); i >= 0 && o.Folders == nil {
		return nil, nil, fmt.Errorf("%s and %s have different deadlines and mostly different students, so one may be from "+
			"an earlier term: move it elsewhere, or list the reports that count, as in %s total REPORT REPORT",
			counted[i].Out, newest.Out, format.Grader())
	}
	return counted, rosters, shareNewestGradebook(course, counted, slices.DeleteFunc(all, isOtherClass), rosters)
}
