package deadline

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/sheet"
	"distlabs/grader/people"
)

// findOrder sets the order of day and month. The ordinary rows decide it if they can.
func (f *extensionsFile) findOrder() {
	var ordinary, others []string
	for _, line := range f.Lines {
		row := f.rowOf(line)
		if f.isListed[line.Number] && line.Flaw == "" {
			ordinary = append(ordinary, row.Deadline, row.HandedIn)
		} else if f.index.Find(row) != nil {
			others = append(others, row.Deadline, row.HandedIn)
		}
		others = append(others, line.Cell(f.Index(sheet.NewDeadline)))
	}
	if f.order = calendar.OrderIn(ordinary); f.order == calendar.AnyOrder && calendar.OrderIn(others) != calendar.AnyOrder {
		f.order = calendar.OrderIn(append(ordinary, others...))
	}
}

// findTimestamps recognises timestamps under an unknown heading: there is one beside every extension.
func (f *extensionsFile) findTimestamps() {
	if f.Index(sheet.Unknown) < 0 {
		return
	}
	granting := slices.DeleteFunc(slices.Clone(f.Lines), func(line sheet.Line) bool {
		return line.Flaw != "" || !f.extends(line.Cell(f.deadlineColumn()), f.latestGeneral(nil))
	})
	for i, c := range f.Columns {
		lacksDate := func(line sheet.Line) bool { return f.datesIn(line.Cell(i)) == nil }
		hasEvidence := len(granting) > 0 || i < f.Index(sheet.Student)
		if c.Kind == sheet.Unknown && hasEvidence && !slices.ContainsFunc(granting, lacksDate) {
			f.Columns[i].Kind = sheet.Timestamp
		}
	}
}

// withNewDeadline gives a row the deadline from a column such as "extended to", if that clearly replaces its own.
func (f *extensionsFile) withNewDeadline(row people.Row, line sheet.Line) people.Row {
	cell := line.Cell(f.Index(sheet.NewDeadline))
	if cell == "" {
		return row
	}
	general := f.latestGeneral(f.index.Find(row))
	until, err := f.order.Parse(cell, f.zone)
	isDate := err == nil && until.After(general)
	own := f.datesIn(row.Deadline)
	isOriginal := sheet.KindOf(f.Column(f.Index(sheet.Deadline)).Heading) != sheet.NewDeadline
	grantsNothing := row.Deadline == "" || own != nil && !f.extends(row.Deadline, general)
	isMovedAgain := isDate && own != nil && until.After(own[0])
	isUsable := isDate || isExtraTime(cell) && !general.IsZero()
	if isUsable && (grantsNothing || isOriginal && isMovedAgain) {
		row.Deadline = cell
	}
	return row
}

// unreadGrant returns the most that a line's unread cells could grant to some students, and those cells' columns.
func (f *extensionsFile) unreadGrant(line sheet.Line, isRead bool, students []int) (e entry, columns []int) {
	var read people.Row
	if isRead {
		read = f.withNewDeadline(f.rowOf(line), line)
	}
	general := f.latestGeneral(students)
	for i := range line.Cells {
		if line.Cell(i) == "" || !f.mayGrant(line, i, read, general) {
			continue
		}
		before := e
		until := f.asDeadline(line, i, general)
		if until.After(e.until) && until.After(f.endOf(read.Deadline, general)) && !f.allHaveUntil(students, until) {
			e.until = until
		}
		if at := f.asHandedIn(line, i, read); !at.IsZero() && (e.handedIn.IsZero() || at.Before(e.handedIn)) {
			e.handedIn = at
		}
		if read.Commit == "" && f.mayBeCommit(line, i) {
			e.Commit = line.Cell(i)
		}
		if !e.until.Equal(before.until) || !e.handedIn.Equal(before.handedIn) || e.Commit != before.Commit {
			columns = append(columns, i)
		}
	}
	return e, columns
}

// allHaveUntil reports whether the students are known, and already have a deadline that is at least this late.
func (f *extensionsFile) allHaveUntil(students []int, until time.Time) bool {
	return students != nil && !slices.ContainsFunc(students, func(i int) bool { return until.After(f.Of[i].At) })
}

// mayGrant reports whether a value in a cell could be meant for the grader. read holds what was read from the line.
func (f *extensionsFile) mayGrant(line sheet.Line, i int, read people.Row, general time.Time) bool {
	cell := line.Cell(i)
	isShifted := line.Cell(len(f.Columns)) != "" || line.IsSplit && len(line.Cells) != len(f.Columns)
	switch f.Column(i).Kind {
	case sheet.Deadline:
		return read.Deadline == ""
	case sheet.HandedIn:
		// Once the deadline has passed, a submission time that is still to come must be a misplaced deadline.
		return read.HandedIn == "" || read.Deadline == "" && general.Before(f.now) && f.extends(cell, f.now.In(f.zone))
	case sheet.Commit:
		return read.Commit == "" || !isExtraTime(cell) || len(cell) < 4 || strings.Contains(cell, " ") // 1234d is a hash
	case sheet.OtherHandedIn:
		return !f.usesSecondTime[line.Number]
	case sheet.Timestamp:
		return read.Deadline == "" && (isExtraTime(cell) || isShifted && i > 0)
	case sheet.Unrelated:
		return read.Deadline == "" && isShifted
	case sheet.Note, sheet.Unknown:
		isContinued := i > 0 && line.Cell(i-1) != "" && isExtraTime(line.Cell(i-1)+", "+cell) &&
			(unitOf(line.Cell(i-1)) != unitOf(cell) || f.dates.Reading == sheet.Lenient) // nobody writes "1 day, 2 days"
		followsGap := !isExtraTime(cell) && (f.follows(sheet.HandedIn, line, i) || f.follows(sheet.Commit, line, i))
		isSecondLength := f.Column(i).Kind == sheet.Unknown && isExtraTime(cell)
		return !f.extends(read.Deadline, general) || isContinued || followsGap || isSecondLength
	}
	return true
}

// unitOf returns the initial of the first unit in some extra time, such as "d" for "2 days".
func unitOf(cell string) string {
	unit := strings.ToLower(strings.TrimLeft(cell, "+0123456789. "))
	return unit[:min(1, len(unit))]
}

// follows reports whether a cell comes right after an empty cell of a kind.
func (f *extensionsFile) follows(kind sheet.Kind, line sheet.Line, i int) bool {
	return f.Column(i-1).Kind == kind && line.Cell(i-1) == ""
}

// asDeadline returns the latest deadline that a cell could give, or zero if that is no extension.
func (f *extensionsFile) asDeadline(line sheet.Line, i int, general time.Time) time.Time {
	column, cell := f.Column(i), sheet.Undecorated(line.Cell(i))
	own := line.Cell(f.deadlineColumn())
	isRival := column.RivalsDeadline()
	if intake.IsNumber(cell) && isRival {
		cell += " " + column.Unit()
	} else if whole := line.Cell(i-1) + ", " + cell; !isRival && f.isTime(whole) { // as in "1 day, 12 hours" and "Oct 12, 2026"
		cell = whole
	}
	until := f.endOf(cell, general)
	switch {
	case general.IsZero():
		return time.Time{}
	case column.Kind == sheet.Note && f.extends(own, general) && !isExtraTime(cell): // a date in a note about an extension
		return time.Time{}
	case f.isOnlyDeadline(i) && !sheet.IsNone(cell) && general.Sub(until) >= time.Minute && f.index.Find(f.rowOf(line)) != nil:
		return calendar.Unlimited // the time is invalid, or the date must be wrong
	case until.IsZero():
		isExpected := column.Kind == sheet.Deadline || isRival && !f.extends(own, general)
		if isExpected && sheet.MayBeValue(cell) || sheet.IsRoughTime(cell) {
			return calendar.Unlimited
		}
		return time.Time{}
	case column.Kind == sheet.Deadline && general.Sub(until) >= time.Minute && f.index.Find(f.rowOf(line)) != nil:
		return calendar.Unlimited // the date must be wrong
	case isRival && isExtraTime(own) && !isExtraTime(cell) && !f.extends(cell, f.endOf(own, general)): // the two cells agree
		return time.Time{}
	case !until.After(general), column.Kind == sheet.OtherDeadline && !f.extends(cell, general):
		return time.Time{}
	case isRival && isExtraTime(cell) && !isExtraTime(own) && f.extends(own, general):
		if due := f.endOf(own, general); !isSameDay(due, until.In(due.Location())) {
			return f.endOf(cell, due) // it may count from the row's own due date
		}
	}
	return until
}

// deadlineColumn returns the index of the main column with deadlines, or -1.
func (f *extensionsFile) deadlineColumn() int {
	if i := f.Index(sheet.NewDeadline); f.isOnlyDeadline(i) {
		return i
	}
	return f.Index(sheet.Deadline)
}

// isOnlyDeadline reports whether a column such as "new deadline" takes the place of the deadline column.
func (f *extensionsFile) isOnlyDeadline(i int) bool {
	return i == f.Index(sheet.NewDeadline) && f.Index(sheet.Deadline) < 0 && f.dates.Reading != sheet.Lenient
}

// asHandedIn returns the earliest submission time that a cell could give, or zero.
func (f *extensionsFile) asHandedIn(line sheet.Line, i int, read people.Row) time.Time {
	kind, at := f.Column(i).Kind, f.Index(sheet.HandedIn)
	isDeadline := kind == sheet.Deadline || f.Column(i).RivalsDeadline()
	isBeside := i == at-1 || i == at+1 || kind == sheet.Unheaded
	hasSlipped := at >= 0 && read.HandedIn == "" && isBeside && !isDeadline
	hasOtherColumns := line.Flaw == sheet.OtherTable || line.IsSplit && kind == sheet.Unheaded
	mayBeTime := kind == sheet.HandedIn || kind == sheet.OtherHandedIn || hasSlipped || hasOtherColumns
	if !mayBeTime || line.Cell(i) == read.HandedIn {
		return time.Time{}
	}
	if dates := f.datesIn(line.Cell(i)); dates != nil {
		return dates[0]
	}
	if kind == sheet.HandedIn && sheet.MayBeValue(line.Cell(i)) && !isExtraTime(line.Cell(i)) {
		return f.latestGeneral(nil) // the unreadable time may be on time
	}
	return time.Time{}
}

func (f *extensionsFile) mayBeCommit(line sheet.Line, i int) bool {
	kind, cell := f.Column(i).Kind, line.Cell(i)
	isMisplaced := f.follows(sheet.Commit, line, i) || !intake.IsNumber(cell) && (kind == sheet.Unheaded || line.IsSplit)
	return kind == sheet.Commit || kind != sheet.Student && isMisplaced && sheet.IsHash(cell)
}

// problemWith says why a cell wasn't read.
func (f *extensionsFile) problemWith(line sheet.Line, i int, isRead bool) string {
	column, cell := f.Column(i), line.Cell(i)
	switch deadline := f.deadlineColumn(); {
	case line.Flaw != "" && (!isRead || line.IsSplit):
		return string(line.Flaw)
	case column.RivalsDeadline() && deadline >= 0 && deadline != i:
		return fmt.Sprintf("the columns %q and %q could both be the deadline", f.Column(deadline).Heading, column.Heading)
	case isRead && f.isOnlyDeadline(i):
		return fmt.Sprintf("%q is neither extra time nor an unambiguous date after the deadline", cell)
	case column.Kind == sheet.Unheaded:
		return fmt.Sprintf("%q is in a column without a heading", cell)
	case !isRead && f.index.Find(f.rowOf(line)) == nil:
		return "the row's cells don't line up with the headings"
	case !isRead && column.Kind == sheet.Deadline:
		return "the row's role isn't a student's"
	}
	return fmt.Sprintf("%q is in the column %q", cell, column.Heading)
}

// extends reports whether a cell gives more time. Repeating the deadline's date doesn't count.
func (f *extensionsFile) extends(cell string, deadline time.Time) bool {
	until := f.endOf(cell, deadline)
	isDateOnly := !isExtraTime(cell) && !strings.Contains(cell, ":")
	return until.Sub(deadline) >= time.Minute && !(isDateOnly && isSameDay(until, deadline.In(f.zone)))
}

func isSameDay(a, b time.Time) bool { return a.Format(time.DateOnly) == b.Format(time.DateOnly) }

// endOf returns the latest time to which a cell could move a deadline, or zero if the cell is no time.
func (f *extensionsFile) endOf(cell string, deadline time.Time) time.Time {
	if more, err := calendar.ParseExtraTime(cell); err == nil {
		return more.After(deadline, f.zone)
	}
	if dates := f.datesIn(cell); dates != nil {
		return dates[len(dates)-1]
	}
	return time.Time{}
}

// datesIn returns the dates that a cell could mean, the earliest first.
func (f *extensionsFile) datesIn(cell string) []time.Time {
	dates, isKnown := f.datesByCell[cell]
	if !isKnown && sheet.HasTwoNumbers(cell) {
		dates = f.parseDates(cell)
		f.datesByCell[cell] = dates
	}
	return dates
}

func (f *extensionsFile) parseDates(cell string) (dates []time.Time) {
	if at, err := f.order.Parse(cell, f.zone); err == nil {
		return []time.Time{at}
	}
	for _, order := range []calendar.DateOrder{calendar.DayFirst, calendar.MonthFirst} {
		if at, err := order.Parse(cell, f.zone); err == nil {
			dates = append(dates, at)
		}
	}
	slices.SortFunc(dates, time.Time.Compare)
	return dates
}

func (f *extensionsFile) isTime(cell string) bool {
	cell = sheet.Undecorated(cell)
	return isExtraTime(cell) || f.datesIn(cell) != nil
}

func isExtraTime(cell string) bool {
	_, err := calendar.ParseExtraTime(cell)
	return err == nil
}
