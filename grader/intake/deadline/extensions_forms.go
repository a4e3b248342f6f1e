package deadline

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/internal/sheet"
	"distlabs/grader/people"
)

// "Submitted at" is read like "handed in". In a form's export, however, it says when the student asked for more time.

// checkRequestTime reports whether a row's submission time must be left to the staff because it may be the request's.
// If such a time counts although nothing confirms it, checkRequestTime adds a warning.
func (f *extensionsFile) checkRequestTime(e entry, line sheet.Line, students []int) (_ sheet.Condition, isUnclear bool) {
	at := f.Index(sheet.HandedIn)
	condition := sheet.Condition{Kind: sheet.RequestTime, At: at + 1, Heading: f.Column(at).Heading, Cell: e.HandedIn}
	mayBeForm := slices.ContainsFunc(f.Columns, func(c sheet.Column) bool {
		return c.Kind == sheet.Deadline || (c.RivalsDeadline() || c.Kind == sheet.Unrelated && c.IsAboutTimes()) &&
			!c.MentionsLateness()
	})
	if e.handedIn.IsZero() || sheet.KindOf(condition.Heading) != sheet.Timestamp || !mayBeForm {
		return condition, false
	}
	_, known := f.secondTime(line)
	for _, i := range students {
		known = slices.MaxFunc(append(f.otherTimes(i), known), time.Time.Compare)
	}
	differs := !e.handedIn.Truncate(time.Minute).Equal(known.Truncate(time.Minute))
	if differs && f.hasExtensions {
		return condition, true
	}
	f.hasUnconfirmedTime = f.hasUnconfirmedTime || differs
	return condition, false
}

// otherTimes returns the times that the export and the roster give for a submission. Some may be zero.
func (f *extensionsFile) otherTimes(i int) []time.Time {
	if i >= len(f.exportTimes) {
		return nil
	}
	times := []time.Time{f.exportTimes[i]}
	for _, row := range f.students[i].Rows {
		times = append(append(times, row.Submitted(f.zone)), f.datesIn(row.HandedIn)...)
	}
	return times
}

// secondTime returns the cell and the time in a "handed in" column that the staff have added to a form's export.
func (f *extensionsFile) secondTime(line sheet.Line) (string, time.Time) {
	cell := line.Cell(f.Index(sheet.OtherHandedIn))
	if at, err := f.order.Parse(cell, f.zone); err == nil {
		return cell, at
	}
	return "", time.Time{}
}

// warnAboutRequestTimes warns about the heading, unless the staff will be asked about it anyway.
func (f *extensionsFile) warnAboutRequestTimes() {
	isAsked := func(u UnmatchedRow) bool { return sheet.HasKind(u.Obstacle.Conditions, sheet.RequestTime) }
	if !f.hasUnconfirmedTime || slices.ContainsFunc(f.Unmatched, isAsked) {
		return
	}
	f.Warnings = append(f.Warnings, fmt.Sprintf(`%s: column %q is read as the time when the work was submitted, so it `+
		`decides the late penalty. If it shows when the student filled in a form, rename it "timestamp", and enter any `+
		`times that the platform's export lacks under "handed in". Otherwise, rename it "handed in"`,
		f.dates.Extensions, f.Column(f.Index(sheet.HandedIn)).Heading))
}

// ignoreResponseNumbers keeps the numbers in a column "ID" from identifying students if they count a form's responses.
// Microsoft Forms puts that column first, before the times. If the staff have deleted the times, a number still can't name
// a submission whose students are known under other names.
func (f *extensionsFile) ignoreResponseNumbers() {
	at := slices.IndexFunc(f.Columns, func(c sheet.Column) bool { return strings.EqualFold(c.Heading, "id") })
	if at < 0 || f.isRoster {
		return
	}
	next := f.Column(1)
	mayBeTimestamp := at == 0 && next.Kind != sheet.Deadline && next.Kind != sheet.HandedIn && !next.RivalsDeadline()
	read := f.rowOf
	f.rowOf = func(line sheet.Line) people.Row {
		row := read(line)
		if row.Who != line.Cell(at) || !intake.IsNumber(row.Who) || sheet.IsIdentifier(row.Who) {
			return row
		}
		namesOnlyFolder := func(i int) bool {
			members := people.Team{People: f.students[i].People}
			return members.People != nil && people.Find(row, []people.Team{members}) == nil
		}
		isForm := mayBeTimestamp && f.datesIn(line.Cell(1)) != nil
		if isForm || row.Name+row.Email+row.Login != "" && slices.ContainsFunc(f.index.Find(row), namesOnlyFolder) {
			row.Who = row.Name // the name may come from the column "student", which can also hold identifiers
		}
		return row
	}
}
