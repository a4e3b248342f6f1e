package handin

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/disk"
	"distlabs/grader/people"
	"distlabs/grader/say"
)

// The deadline of a student is in the first of these places that has one:
//
//  1. the list of extensions
//  2. the column deadline of the roster
//  3. an extension or a due date in Moodle's grading worksheet, if it is after the general deadline
//  4. the general deadline: -deadline, or else that in course.yaml, or else the due date in the export or in the
//     worksheet
//
// The deadline in course.yaml does not replace the extensions in an export: those due dates that are later than its
// earliest one.
//
// For a group, the latest deadline of its members counts.

// A Deadline is the deadline of a student or a group.
type Deadline struct {
	At       time.Time // zero if there is none, or if it is open
	From     string    // the flag or the line that has set it
	Open     string    // why the deadline is not known, although the student has one
	HandedIn bool      // a list has a time of submission for the student
}

// Deadlines are the deadlines of a class, and the messages about the lists that they come from.
type Deadlines struct {
	Of        []Deadline // in the order of the students
	Unknown   []string   // rows of the list of extensions that fit no submission
	Uncertain []string   // cases that the staff must decide
	Unused    []string   // cells that have no effect, with the reason
}

// A dating finds the deadlines of a class.
type dating struct {
	Deadlines
	dates    *Dates
	zone     *time.Location
	deadline time.Time // of the flag or of the course, or zero
	from     string    // which of them has set it
	handIns  []HandIn
	students []people.Team // those of handIns, and then those without a submission
	roster   string        // the name of its file

	general []time.Time              // the deadline of each student without an extension
	listed  map[people.Member]string // the line with the deadline of a student; the index -1 is a whole group
	timed   map[int]entry            // the row with the time of a submission
}

// Apply sets the deadlines of submissions, the times of submission that lists have, and the revision that is graded.
// students has what is known about the students of each submission, and then the students without one. roster is the
// file from which their rows are.
func (o *Dates) Apply(handIns []HandIn, students []people.Team, roster string) (*Deadlines, error) {
	d := &dating{
		dates:    o,
		handIns:  handIns,
		students: students,
		roster:   roster,
		listed:   make(map[people.Member]string),
		timed:    make(map[int]entry),
	}
	var err error
	if d.zone, err = o.In(); err != nil {
		return nil, err
	}
	d.from = "-deadline"
	if o.Deadline == "" {
		d.from = fromCourse
	}
	if deadline := cmp.Or(o.Deadline, o.CourseDeadline); deadline != "" {
		if d.deadline, err = parseTime(deadline, d.zone); err != nil {
			return nil, fmt.Errorf("%s: %w", d.from, err)
		}
	}
	d.setGeneral()
	if o.Extensions != "" {
		if err := d.useList(); err != nil {
			return nil, fmt.Errorf("-extensions: %w", err)
		}
	}
	if err := d.useRoster(); err != nil {
		return nil, err
	}
	d.useMoodle()
	if err := d.checkMoodleTimes(); err != nil {
		return nil, err
	}
	return &d.Deadlines, d.finish()
}

// setGeneral gives each student the deadline without extensions.
func (d *dating) setGeneral() {
	var dues []time.Time
	for _, h := range d.handIns {
		if !h.Due.IsZero() {
			dues = append(dues, h.Due)
		}
	}
	if dues != nil {
		d.dates.Due = slices.MinFunc(dues, time.Time.Compare)
	}
	d.Of = make([]Deadline, max(len(d.handIns), len(d.students)))
	d.general = make([]time.Time, len(d.Of))
	for i := range d.Of {
		exported := d.dates.Due
		if i < len(d.handIns) {
			exported = d.handIns[i].Due
		}
		switch {
		case !d.deadline.IsZero():
			d.extend(i, d.deadline, d.from)
			if d.from == fromCourse && exported.After(d.dates.Due) {
				d.extend(i, exported, "extension in the export")
			}
		case !exported.IsZero():
			d.extend(i, exported, "due date in the export")
		case i < len(d.students):
			for _, row := range d.students[i].Rows {
				due, _ := d.dueIn(row) // useMoodle reports the error
				d.extend(i, due, moodleDue)
			}
		}
		d.general[i] = d.Of[i].At
	}
}

// Sources of a deadline.
const (
	moodleDue  = "due date in Moodle"
	fromCourse = "course.yaml"
)

// dueIn returns the due date in a row of Moodle's grading worksheet. The staff may have typed it there.
func (d *dating) dueIn(row people.Row) (time.Time, error) {
	due, err := row.DueAt(d.zone)
	if err == nil {
		return due, nil
	}
	if typed, bad := parseTime(row.Due, d.zone); bad == nil {
		return typed, nil
	}
	return due, err
}

// extend sets the deadline of a student or group, unless it is later already.
func (d *dating) extend(i int, until time.Time, from string) {
	if until.After(d.Of[i].At) {
		d.Of[i].At = until
		d.Of[i].From = from
	}
}

// An entry has the times in a row of a list.
type entry struct {
	people.Row
	file     string
	until    time.Time // zero if the row has no deadline, or an additional time
	more     *longer
	handedIn time.Time
}

func (e entry) line() string { return fmt.Sprintf("%s, line %d", e.file, e.Line) }

func (e entry) String() string { return fmt.Sprintf("%s: %s", e.line(), e.Row) }

// fail returns an error about the row.
func (e entry) fail(err error) error { return fmt.Errorf("%s, %s: %w", e.line(), e.Row, err) }

// orderOf returns the order of day and month in the rows of a list.
func orderOf(rows []people.Row) dateOrder {
	var cells []string
	for _, row := range rows {
		cells = append(cells, row.Deadline, row.HandedIn)
	}
	return orderIn(cells)
}

// readDeadline reads the deadline in a row.
func (d *dating) readDeadline(e *entry, order dateOrder) (err error) {
	if more, notLonger := parseLonger(e.Deadline); notLonger == nil {
		e.more = &more
	} else if e.Deadline != "" {
		e.until, err = order.parse(e.Deadline, d.zone)
	}
	if err != nil {
		return e.fail(err)
	}
	until := e.until
	if e.more != nil && !d.deadline.IsZero() {
		until = e.more.after(d.deadline, d.zone)
	}
	if until.After(d.dates.last) { // also if the row fits nobody
		d.dates.last = until
	}
	return d.checkLater(*e, until, d.deadline)
}

// checkLater returns an error if an extension ends before the deadline, because its date must be wrong.
func (d *dating) checkLater(e entry, until, deadline time.Time) error {
	if until.IsZero() || !until.Before(deadline.Truncate(time.Minute)) {
		return nil
	}
	return e.fail(fmt.Errorf("the extension ends at %s, before the deadline, %s; correct the date, or remove the line",
		say.Time(until.In(d.zone)), say.Time(deadline.In(d.zone))))
}

// useDeadline gives a student the deadline in a row.
func (d *dating) useDeadline(e entry, student people.Member) error {
	i, until := student.Of, e.until
	if line := d.listed[student]; line != "" {
		d.unused(e, "the earlier one of two deadlines", line+" has one, too")
	}
	d.listed[student] = e.line()
	if e.more != nil && d.general[i].IsZero() {
		why := fmt.Sprintf("%s has %s more, but there is no deadline; use -deadline", e, e.Deadline)
		d.Of[i].Open = why
		if i < len(d.handIns) {
			d.Uncertain = append(d.Uncertain, why)
		}
		return nil
	}
	if e.more != nil {
		until = e.more.after(d.general[i], d.zone)
	}
	d.extend(i, until, e.line())
	return d.checkLater(e, until, d.general[i])
}

// useTime gives a submission the time in a row. For a group, the last time in a list counts.
func (d *dating) useTime(e entry, i int) {
	d.Of[i].HandedIn = true
	other, twice := d.timed[i]
	switch {
	case i >= len(d.handIns):
		return
	case twice && other.file != e.file:
		d.unused(e, "the time of submission", other.file+" has one")
		return
	case twice && !other.handedIn.Equal(e.handedIn):
		d.unused(e, "the earlier one of two times of submission", other.line()+" has one, too")
	}
	if !twice || e.handedIn.After(other.handedIn) {
		d.handIns[i].At = e.handedIn
		d.timed[i] = e
	}
}

// doubtTime marks the time of a submission as uncertain if its row leaves open how late it is.
func doubtTime(h *HandIn, e entry) {
	if h.Deadline.IsZero() {
		return
	}
	if h.At.Before(h.Deadline.AddDate(-1, 0, 0)) {
		h.Doubts = append(h.Doubts, fmt.Sprintf("%s: %q is read as %s, more than a year before the deadline. "+
			"Write it as 2026-11-30T23:59", e.line(), e.HandedIn, say.Time(h.At)))
	}
	if strings.Contains(e.HandedIn, ":") {
		return
	}
	year, month, day := e.handedIn.Date()
	earliest := *h
	earliest.At = time.Date(year, month, day, 0, 0, 0, 0, e.handedIn.Location())
	if earliest.DaysLate() != h.DaysLate() {
		h.Earliest = earliest.At
		h.Unsure = fmt.Sprintf("%s: %q has no time of day", e.line(), e.HandedIn)
		h.Doubts = append(h.Doubts, h.Unsure+", so it is not certain how late the submission is. Add the time")
	}
}

func (d *dating) unused(e entry, what, why string) {
	d.Unused = append(d.Unused, fmt.Sprintf("%s: %s of %s, because %s", e.line(), what, e.Row, why))
}

// useList applies the list of extensions.
func (d *dating) useList() error {
	file := d.dates.Extensions
	list, err := people.Read(file)
	if err != nil {
		return err
	}
	if !list.Deadlines {
		return fmt.Errorf("%s has neither a column deadline nor a column handed in", file)
	}
	if disk.Same(d.roster, file) {
		return nil // useRoster reads the same cells
	}
	d.Unknown = slices.Clone(list.Skipped)
	d.Unused = slices.Clone(list.Unused)
	if list.Worksheet != nil {
		d.Unused = append(d.Unused, file+": Moodle's extensions, times and grades, because it is not the roster")
	}
	index, order := people.NewIndex(d.students), orderOf(list.Rows)
	for _, row := range list.Rows {
		e := entry{Row: row, file: file}
		if err := d.readDeadline(&e, order); err != nil {
			return err
		}
		if row.Deadline == "" {
			if e.until, err = d.dueIn(row); err != nil {
				return e.fail(err)
			}
		}
		if row.HandedIn != "" {
			if e.handedIn, err = order.parse(row.HandedIn, d.zone); err != nil {
				return e.fail(err)
			}
		}
		if err := d.useEntry(e, index.Find(row)); err != nil {
			return err
		}
	}
	return nil
}

// useEntry applies a row of the list of extensions to the students whom it fits.
func (d *dating) useEntry(e entry, found []int) error {
	if len(found) == 0 {
		d.Unknown = append(d.Unknown, fmt.Sprintf("%s fits no submission", e))
		return nil
	}
	if len(found) > 1 && !e.IsIn(d.students, found) {
		var names []string
		for _, i := range found {
			names = append(names, say.Plain(d.students[i].String()))
			if i >= len(d.handIns) {
				d.Of[i].Open = fmt.Sprintf("%s fits several students", e)
			}
		}
		d.Uncertain = append(d.Uncertain, fmt.Sprintf("%s fits several students, so none of them has the extension: "+
			"%s; add a student number or an e-mail address", e, strings.Join(names, "; ")))
		return nil
	}
	for _, i := range found {
		switch none := d.students[i].None; {
		case none == "" || len(found) > 1: // the student may be in several submissions
		case none == people.NothingSubmitted:
			d.Unknown = append(d.Unknown, fmt.Sprintf("%s has submitted nothing", e))
		default:
			d.Uncertain = append(d.Uncertain, fmt.Sprintf("%s has no extension yet: %s", e, none))
		}
		if e.more != nil || !e.until.IsZero() {
			_, at := e.Student(d.students[i])
			if at >= len(d.students[i].Rows) {
				at = -1 // the row names the group
			}
			if err := d.useDeadline(e, people.Member{Of: i, At: at}); err != nil {
				return err
			}
		}
		if !e.handedIn.IsZero() {
			d.useTime(e, i)
		}
	}
	return nil
}

// listedIn returns the line that has set the deadline of a student, or "".
func (d *dating) listedIn(student people.Member) string {
	return cmp.Or(d.listed[student], d.listed[people.Member{Of: student.Of, At: -1}])
}

// rows yields the rows of the roster, with their students.
func (d *dating) rows(yield func(entry, people.Member) bool) {
	for i, s := range d.students {
		for at, row := range s.Rows {
			if !yield(entry{Row: row, file: d.roster}, people.Member{Of: i, At: at}) {
				return
			}
		}
	}
}

// useRoster applies the columns deadline and handed in of the roster.
func (d *dating) useRoster() error {
	var all []people.Row
	for e := range d.rows {
		all = append(all, e.Row)
	}
	order := orderOf(all)
	for e, student := range d.rows {
		if e.Deadline == "" {
			continue
		}
		if line := d.listedIn(student); line != "" {
			d.unused(e, "the deadline", line+" has one")
			continue
		}
		if err := d.readDeadline(&e, order); err != nil {
			return err
		}
		if err := d.useDeadline(e, student); err != nil {
			return err
		}
	}
	for e, student := range d.rows {
		if e.HandedIn == "" {
			continue
		}
		var err error
		if e.handedIn, err = order.parse(e.HandedIn, d.zone); err != nil {
			if d.matters(student.Of) {
				return e.fail(err)
			}
			d.unused(e, "the time of submission", err.Error())
			continue
		}
		if d.students[student.Of].None != "" {
			d.unused(e, "the time of submission", "no submission was found")
		}
		d.useTime(e, student.Of)
	}
	return nil
}

// matters reports whether the time of a submission is needed from the roster.
func (d *dating) matters(i int) bool {
	return i < len(d.handIns) && !d.Of[i].At.IsZero() && cmp.Or(d.timed[i].file, d.roster) == d.roster
}

// useMoodle applies the extensions and the due dates in Moodle's grading worksheet. If a date cannot be read, the
// deadline is open, so that the submission is not late.
func (d *dating) useMoodle() {
	var early []entry // with a due date before the deadline
	for e, student := range d.rows {
		i := student.Of
		until, unread := e.Extended(d.zone)
		due, unreadDue := d.dueIn(e.Row)
		unread = cmp.Or(unread, unreadDue)
		if line := d.listedIn(student); line != "" {
			if !until.IsZero() || unread != nil || due.Sub(d.general[i]) >= time.Minute {
				d.unused(e, "the extension in Moodle", line+" has a deadline")
			}
			continue
		}
		if unread != nil {
			d.Of[i].Open = fmt.Sprintf("%s: %v", e.line(), unread)
		}
		if unread != nil && i < len(d.handIns) {
			d.Uncertain = append(d.Uncertain, fmt.Sprintf("%s has an extension in Moodle, and loses no points for "+
				"lateness yet: %s. Add the student to the list of extensions (-extensions)", e.Row, d.Of[i].Open))
		}
		general := d.general[i].Truncate(time.Minute)
		if !until.IsZero() && until.Before(general) {
			d.unused(e, "the extension in Moodle", "it ends before the deadline")
		}
		if !due.IsZero() && due.Before(general) && !d.deadline.IsZero() {
			early = append(early, e)
		}
		if due.Truncate(time.Minute).After(general) {
			d.extend(i, due, moodleDue)
		}
		d.extend(i, until, "extension in Moodle")
	}
	if n := len(early); n > 0 {
		d.Unused = append(d.Unused, fmt.Sprintf("%s: the due date of %d %s, such as %q in line %d, "+
			"because it is before the deadline (%s)",
			d.roster, n, say.Plural(n, "student"), early[0].Due, early[0].Line, d.from))
	}
}

// checkMoodleTimes returns an error if a submission has a deadline, and its time in the worksheet cannot be read.
func (d *dating) checkMoodleTimes() error {
	for e, student := range d.rows {
		i := student.Of
		if i >= len(d.handIns) || e.Modified == "" || e.Modified == "-" {
			continue
		}
		switch {
		case d.timed[i].file != "":
			d.unused(e, "the time of submission in Moodle", d.timed[i].file+" has one")
		case !e.Submitted(d.zone).IsZero():
		case d.matters(i) && d.handIns[i].At.IsZero():
			return e.fail(fmt.Errorf("the time of submission cannot be read: %q; download the worksheet in English, "+
				"or write the time into the column handed in of a list (-extensions)", e.Modified))
		default:
			d.unused(e, "the time of submission", fmt.Sprintf("%q cannot be read", e.Modified))
		}
	}
	return nil
}

// finish copies the deadlines to the submissions.
func (d *dating) finish() error {
	for i := range d.Of {
		own := &d.Of[i]
		if own.At.After(d.dates.last) {
			d.dates.last = own.At
		}
		if own.Open != "" {
			own.At, own.From = time.Time{}, ""
		} else if !own.At.IsZero() {
			own.At = own.At.In(d.zone)
		}
	}
	for i := range d.handIns {
		h := &d.handIns[i]
		h.Deadline = d.Of[i].At
		if !h.At.IsZero() {
			h.At = h.At.In(d.zone)
		}
		if e, ok := d.timed[i]; ok {
			doubtTime(h, e)
		}
		h.Revision.Name = d.dates.Revision
		if d.dates.BeforeDeadline && d.Of[i].Open == "" {
			if h.Deadline.IsZero() {
				return errors.New("-before-deadline needs -deadline")
			}
			h.Revision.Before = h.Deadline
		}
	}
	return nil
}
