package deadline

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/sheet"
)

// Extra time counts only if the grader understands the rest of its row, because a sheet may also list refused requests
// and extensions for other labs.

// useUnderstood applies a row, except for what depends on a [sheet.Condition]. The rest must still count, because a
// submission without its time would escape the late penalty.
func (f *extensionsFile) useUnderstood(e entry, line sheet.Line, found []int) error {
	isAmbiguous := len(found) > 1 && !e.IsIn(f.students, found)
	if f.isExempt || len(found) == 0 || isAmbiguous {
		return f.useEntry(e, found)
	}
	unclear := entry{Row: e.Row}
	unclear.Commit = ""
	obstacle := sheet.Obstacle{Students: found, HasTimeOrCommit: !e.handedIn.IsZero() || e.Commit != ""}

	general := f.latestGeneral(found)
	if until := f.endOf(e.Deadline, general); !general.IsZero() && until.Sub(general) >= time.Minute {
		obstacle.Conditions = append(f.unclearCells(line, until, found), f.blockTitles...)
		if obstacle.Conditions == nil {
			obstacle.Conditions = f.possibleRevocation(until, found)
		}
		if next := f.dates.Next; f.readsNotes() && next.After(general) && e.until.After(next) {
			obstacle.Conditions = append(obstacle.Conditions, f.afterNextDeadline(e, general))
		}
	}
	if obstacle.Conditions != nil {
		unclear.until, e.until = e.until, time.Time{}
		unclear.more, e.more = e.more, nil
	}
	if condition, isUnclear := f.checkRequestTime(e, line, found); isUnclear {
		obstacle.Conditions = append(obstacle.Conditions, condition)
		unclear.handedIn = e.handedIn
		e.HandedIn, e.handedIn = f.secondTime(line)
		if e.HandedIn != "" {
			f.usesSecondTime[line.Number] = true
			f.hasEffect[f.Index(sheet.OtherHandedIn)] = true
		}
	}

	var problems []string
	for _, c := range obstacle.Conditions {
		problems = append(problems, c.String())
	}
	obstacle.Problem = strings.Join(problems, " and ")
	f.addUnmatched(unclear, obstacle)
	return f.useEntry(e, found)
}

// unclearCells returns all cells on which a row's extension could depend, so that one edit can settle them. An approval
// excuses only its own column, because an approved extension may still be for another lab.
func (f *extensionsFile) unclearCells(line sheet.Line, until time.Time, students []int) (all []sheet.Condition) {
	for i := range max(f.Width, len(line.Cells)) {
		column, cell := f.Column(i), line.Cell(i)
		switch {
		case column.IsNotes() && f.readsNotes() && sheet.Contradicts(cell, f.lab()):
			f.hasEffect[i] = true
			all = append(all, sheet.Condition{Kind: sheet.Contradiction, At: i + 1, Heading: column.Heading, Cell: cell})
			continue
		case column.IsRead(), column.IsDescriptive():
			continue
		case column.Approves(cell), f.isTick(line, i):
			f.hasEffect[i] = true
			continue
		case isSecondDeadline(column), column.AsksForApproval() && isExtraTime(cell):
			if f.allowsUntil(line, i, until, f.latestGeneral(students)) {
				continue
			}
		case f.isHarmless(line, i, students):
			continue
		}
		f.hasEffect[i] = true
		all = append(all, sheet.Condition{
			Kind:    f.conditionKind(i),
			At:      i + 1,
			Heading: column.Heading,
			Cell:    cell,
			Main:    f.Column(f.deadlineColumn()).Heading,
		})
	}
	return all
}

// readsNotes reports whether a note, or a date after the next deadline, can keep a row from counting.
func (f *extensionsFile) readsNotes() bool { return f.dates.Reading != sheet.WithoutNotes }

// afterNextDeadline returns the condition of a row whose date may be meant for a later assignment. A length is never
// taken for another assignment's, so the condition offers the one that ends at the same time.
func (f *extensionsFile) afterNextDeadline(e entry, general time.Time) sheet.Condition {
	days := calendar.LateDays(e.until, general)
	length := fmt.Sprintf("%d %s", days, format.Plural(days, "day"))
	endOfDay := func(day int) time.Time { return calendar.ExtraTime{Days: day}.After(general, f.zone) }
	if endOfDay(days).Sub(e.until) >= time.Minute {
		rest := e.until.Sub(endOfDay(days - 1)).Round(time.Minute)
		length = fmt.Sprintf("%dd %dh %dm", days-1, int(rest.Hours()), int(rest.Minutes())%60)
	}
	at := f.deadlineColumn()
	return sheet.Condition{Kind: sheet.AfterNext, At: at + 1, Heading: f.Column(at).Heading, Cell: e.Deadline, Length: length}
}

// lab returns the folder name of the graded lab, or "".
func (f *extensionsFile) lab() string {
	if len(f.sources) == 0 || len(f.sources[0].Labs) == 0 {
		return ""
	}
	return f.sources[0].Labs[0]
}

// isSecondDeadline reports whether a column is understood as long as it agrees with the row's extension.
func isSecondDeadline(column sheet.Column) bool {
	countsLateDays := column.MentionsLateness() && !column.MentionsApproval()
	return column.RivalsDeadline() && column.IsAboutTimes() && !countsLateDays
}

// conditionKind classifies an unclear column by what deleting it could lose, in any row.
func (f *extensionsFile) conditionKind(i int) sheet.ConditionKind {
	switch {
	case !f.hasTimes[i]:
		return sheet.OtherColumn
	case isSecondDeadline(f.Column(i)):
		return sheet.SecondDeadline
	}
	return sheet.ColumnWithTimes
}

// findTimes notes the columns in which a student's line has a time or a commit.
func (f *extensionsFile) findTimes(line sheet.Line) {
	for i, cell := range line.Cells {
		if intake.IsNumber(cell) {
			f.hasTimes[i] = f.hasTimes[i] || f.Column(i).RivalsDeadline()
		} else if f.isTime(cell) || sheet.IsRoughTime(cell) || sheet.IsHash(cell) {
			f.hasTimes[i] = true
		}
	}
}

// possibleRevocation returns the unclear values in another of the students' rows, unless that row is about a different
// extension. The order of the rows doesn't matter, because a sheet may be sorted in any way.
func (f *extensionsFile) possibleRevocation(until time.Time, students []int) []sheet.Condition {
	general := f.latestGeneral(students)
	for _, other := range f.rowsByStudent[students[0]] {
		cell := f.withNewDeadline(f.rowOf(other), other).Deadline
		isDifferent := f.extends(cell, general) && !isSameDay(f.endOf(cell, general).In(f.zone), until.In(f.zone))
		if isDifferent || f.isCommentedOut(other) {
			continue
		}
		var values []sheet.Condition
		for _, c := range f.unclearCells(other, f.endOf(cell, general), students) {
			if c.Cell != "" {
				c.OtherLine = other.Number
				values = append(values, c)
			}
		}
		if values != nil {
			return values
		}
	}
	return nil
}

// questionAbout returns the question that covers all of some columns on a line, or nil.
func (f *extensionsFile) questionAbout(line sheet.Line, columns []int) *UnmatchedRow {
	for k, u := range f.Unmatched {
		isLeftOut := func(i int) bool {
			return !slices.ContainsFunc(u.Obstacle.Conditions, func(c sheet.Condition) bool {
				return c.Kind == sheet.ColumnWithTimes && c.At == i+1
			})
		}
		if u.Row.Line == line.Number && line.Flaw == "" && !slices.ContainsFunc(columns, isLeftOut) {
			return &f.Unmatched[k]
		}
	}
	return nil
}

// isTick reports whether a cell is an "x" that approves. Next to other marks, it could be a cross.
func (f *extensionsFile) isTick(line sheet.Line, i int) bool {
	return isX(line.Cell(i)) && f.Column(i).AsksForApproval() && f.hasOnly(line, i, onlyTicks)
}

// allowsUntil reports whether a second column with deadlines is consistent with the row's extension. If it gives more
// time, checkLine deals with it.
func (f *extensionsFile) allowsUntil(line sheet.Line, i int, until, general time.Time) bool {
	column, cell, own := f.Column(i), line.Cell(i), f.Index(sheet.Deadline)
	if until.Equal(f.endOf(line.Cell(own), general)) && !f.extends(line.Cell(own), general) {
		return true // the row just repeats the deadline's date
	}
	readsExtension := own < 0 || sheet.KindOf(f.Column(own).Heading) == sheet.NewDeadline
	if intake.IsNumber(cell) {
		cell += " " + column.Unit()
	}
	if sheet.IsNone(cell) {
		// If other rows have both an extension and a new deadline, the staff may fill in the latter to approve.
		hasBoth := func(other sheet.Line) bool { return !sheet.IsNone(other.Cell(own)) && !sheet.IsNone(other.Cell(i)) }
		isMissing := readsExtension && column.Kind == sheet.NewDeadline && slices.ContainsFunc(f.studentRows, hasBoth)
		return !isMissing && !column.MentionsApproval() && f.hasOnly(line, i, onlyTimes)
	}
	end := f.endOf(cell, general)
	isOriginalDate := readsExtension && column.Kind == sheet.OtherDeadline && !column.MentionsApproval() &&
		f.datesIn(cell) != nil && !f.extends(cell, general)
	more, _ := calendar.ParseExtraTime(cell)
	hasSameDays := more.Days > 0 && isSameDay(end.In(f.zone), until.In(f.zone))
	return isOriginalDate || hasSameDays || until.Sub(end) < time.Minute
}

// isHarmless reports whether a cell just repeats who the student is, or records a time that decides nothing.
func (f *extensionsFile) isHarmless(line sheet.Line, i int, students []int) bool {
	column, cell := f.Column(i), line.Cell(i)
	mayBeIdentifier := cell != "" && (!intake.IsNumber(cell) || sheet.IsIdentifier(cell)) // a small number could be a lab's
	switch {
	case mayBeIdentifier && slices.Equal(f.find(cell), students):
		return true
	case i >= len(f.Columns) && cell == "" && f.Column(len(f.Columns)-1).IsNotes(): // another row's note has a comma
		return true
	case column.Kind == sheet.Unheaded: // checkLine deals with values that have slipped
		return f.hasOnly(line, i, onlyValues)
	case column.MentionsApproval() && (sheet.IsNone(cell) || intake.IsNumber(cell) || isExtraTime(cell)):
		return false // only the date of an approval is harmless
	case column.MentionsApproval() && column.IsAboutTimes():
		return f.isTimeOrNumber(cell)
	}
	isFormsTimestamp := column.Kind == sheet.Timestamp && i < f.Index(sheet.Student) && strings.Contains(cell, ":")
	return (column.IsAboutTimes() || isFormsTimestamp) && f.hasOnly(line, i, onlyTimes)
}

func isX(cell string) bool { return strings.EqualFold(cell, "x") }

// A content says what the cells of a column may hold.
type content int

const (
	onlyTicks  content = iota
	onlyTimes          // or numbers
	onlyValues         // extra time, dates and commits
)

type columnContent struct {
	column int
	content
}

// hasOnly reports whether all values in a column have a content, both on a line and in the students' ordinary rows.
func (f *extensionsFile) hasOnly(line sheet.Line, i int, c content) bool {
	differs := func(l sheet.Line) bool {
		switch cell := l.Cell(i); {
		case cell == "" || sheet.IsNone(cell):
			return false
		case c == onlyTicks:
			return !isX(cell)
		case c == onlyTimes:
			return !f.isTimeOrNumber(cell)
		default:
			return !isExtraTime(cell) && f.datesIn(cell) == nil && !sheet.IsHash(cell)
		}
	}
	key := columnContent{i, c}
	if _, isKnown := f.isUniform[key]; !isKnown {
		f.isUniform[key] = !slices.ContainsFunc(f.studentRows, differs)
	}
	return f.isUniform[key] && !differs(line)
}

func (f *extensionsFile) isTimeOrNumber(cell string) bool {
	return sheet.IsTimeOrNumber(cell) || isExtraTime(cell) || f.datesIn(cell) != nil
}

// findBlockTitles returns the titles that divide the extensions, such as "Lab 2" or "Refused".
func (f *extensionsFile) findBlockTitles() (titles []sheet.Condition) {
	var pending []sheet.Condition // footers, unless an extension follows
	hasBegun, previous := false, 0
	for _, whole := range f.Lines {
		followsGap := whole.Number > previous+1
		isFirstRow := !hasBegun && whole.Flaw == ""
		previous = whole.Number
		if whole.Flaw == sheet.InQuotes || whole.First() < 0 {
			continue
		}
		line := f.withSplitCell(whole)
		row, found := f.studentsOn(line)
		if isFirstRow && f.hasValue(line) {
			followsGap = false // the missing line holds the headings
		}
		isNobodys := found == nil && (f.dates.HasLeft == nil || !f.dates.HasLeft(row))
		switch {
		case isNobodys && f.isTitle(line, followsGap):
			if hasBegun || whole.Flaw == "" { // the file's own title is above the headings
				text := whole.Cell(whole.First())
				pending = append(pending, sheet.Condition{Kind: sheet.BlockTitle, At: line.Number, Heading: text})
			}
		case f.hasExtension(line) && (found != nil || line.Flaw == ""):
			titles = append(titles, pending...)
			pending = nil
			hasBegun = true
		}
		hasBegun = hasBegun || whole.Flaw == ""
	}
	return titles
}

// isTitle reports whether a line that matches nobody could be a title. A title can have any words, so the line is one
// unless it looks like the row of a student who has left or hasn't submitted.
func (f *extensionsFile) isTitle(line sheet.Line, followsGap bool) bool {
	first := line.First()
	text := strings.TrimLeft(line.Cell(first), "# ")
	switch {
	case slices.ContainsFunc(line.Cells, sheet.IsIdentifier):
		return false
	case followsGap:
		return true
	case sheet.IsTitle(text) && !f.isTimeOrNumber(text):
		return true
	case f.hasValue(line), f.countNames(line) > 1:
		return false
	}
	looksAlike := func(row sheet.Line) bool {
		name := row.Cell(first)
		hasSameForm := sheet.IsLogin(name) == sheet.IsLogin(text) && sheet.IsIdentifier(name) == sheet.IsIdentifier(text) &&
			strings.Contains(name, " ") == strings.Contains(text, " ")
		return hasSameForm && !f.hasValue(row) && row.First() == first && f.countNames(row) == f.countNames(line)
	}
	return !slices.ContainsFunc(f.studentRows, looksAlike)
}

// hasValue reports whether any cell after a line's first one has a time or a commit, or says that there is none.
func (f *extensionsFile) hasValue(line sheet.Line) bool {
	return slices.ContainsFunc(line.Cells[line.First()+1:], func(cell string) bool {
		return f.isTime(cell) || sheet.IsHash(cell) || cell != "" && sheet.IsNone(cell)
	})
}

// countNames returns the number of names and identifiers on a line.
func (f *extensionsFile) countNames(line sheet.Line) (n int) {
	for i, column := range f.Columns {
		if column.Kind == sheet.Student && line.Cell(i) != "" {
			n++
		}
	}
	return n
}

// hasExtension reports whether any column that could be the deadline gives a line extra time.
func (f *extensionsFile) hasExtension(line sheet.Line) bool {
	for i, column := range f.Columns {
		mayBeDeadline := column.Kind == sheet.Deadline || column.RivalsDeadline() && !column.MentionsLateness()
		if mayBeDeadline && line.Cell(i) != "" && !f.asDeadline(line, i, f.earliestGeneral()).IsZero() {
			return true
		}
	}
	return false
}

// earliestGeneral returns the earliest deadline that any student has without the lists, or zero.
func (f *extensionsFile) earliestGeneral() (earliest time.Time) {
	for _, at := range f.general {
		if earliest.IsZero() || !at.IsZero() && at.Before(earliest) {
			earliest = at
		}
	}
	return earliest
}
