package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/decision"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// A platform is a gradebook to which the staff upload a file.
type platform struct {
	name, file string
	keys       func(people.Person) []string                        // of a student's record, the most reliable first
	points     func(r *Report, g *marks.Grade) (grade, of float64) // of is 0 if the platform does not convert grades
}

var moodle = &platform{
	name:   "Moodle",
	file:   "moodle.csv",
	points: inScale,
	keys: func(p people.Person) []string {
		if p.Moodle == "" {
			return nil
		}
		return []string{"moodle " + p.Moodle}
	},
}

var canvas = &platform{
	name:   "Canvas",
	file:   "canvas.csv",
	points: func(_ *Report, g *marks.Grade) (grade, of float64) { return float64(g.Points), 0 },
	keys: func(p people.Person) (keys []string) {
		for i, id := range []string{p.Canvas, p.Number, p.Login, p.Email} {
			if id != "" {
				keys = append(keys, []string{"canvas id ", "canvas sid ", "canvas ", "canvas "}[i]+people.Fold(id))
			}
		}
		if keys == nil {
			keys = []string{"canvas " + people.Fold(p.Name)}
		}
		return keys
	},
}

// platforms returns the platforms that a class uses. Canvas can find students by any identifier, so it is the default.
func (r *Report) platforms(students []*marks.Grade) (used []*platform) {
	inMoodle := r.Roster.InMoodle() != nil
	inCanvas := false
	for _, g := range students {
		p := personOf(g)
		inMoodle = inMoodle || cmp.Or(p.Moodle, p.MoodleFolder, p.MoodleGroup) != ""
		inCanvas = inCanvas || p.Canvas != ""
	}
	if inMoodle {
		used = append(used, moodle)
	}
	if inCanvas || !inMoodle {
		used = append(used, canvas)
	}
	return used
}

// An uploadRow is a student in the file for a platform, or one who is left out.
type uploadRow struct {
	grade   *marks.Grade
	student people.Person
	row     people.Row // in the roster, if that shows what the platform has
	now     standing
	current bool // now is from the newest export
	today   result
	cause   cause
}

// rowsFor decides about the row of each student.
func (r *Report) rowsFor(p *platform, students []*marks.Grade) []uploadRow {
	export := r.exportOf(p)
	rows := make([]uploadRow, len(students))
	for i, g := range students {
		u := uploadRow{grade: g, student: personOf(g)}
		if len(g.People) != 1 || u.student.Name == "" {
			u.student.Name = g.Student
		}
		u.row, u.now = export.about(u.student)
		upToDate := p != moodle || r.Uploads == nil || !export.latest.Before(r.Uploads.all.Latest)
		u.current = u.now.known && upToDate
		var before record
		if known := r.Uploads.find(p, u.student); known != nil {
			before = *known
		}
		if !u.current && before.ByHand != nil {
			u.now.entry = *before.ByHand
			u.now.decimals = decimalsOf(before.ByHand.Grade)
		}
		u.today = r.resultOf(p, g, u.now)
		u.cause = decide(u.now, before, u.today)
		rows[i] = u
	}
	return rows
}

// writtenFor returns the rows that the file for a platform has.
func (r *Report) writtenFor(p *platform, students []*marks.Grade) []uploadRow {
	return slices.DeleteFunc(r.rowsFor(p, students), func(u uploadRow) bool { return u.cause != write })
}

// An export is the roster, as far as it shows what a platform has.
type export struct {
	platform *platform
	list     *people.List
	rows     map[string]people.Row // by participant number, or by Canvas's id
	grades   map[int]string        // by line; nil if it does not show the grades of this platform
	decimals int
	latest   time.Time // of the times in a worksheet
}

func (r *Report) exportOf(p *platform) *export {
	e := &export{platform: p, list: r.Roster.List(), rows: make(map[string]people.Row)}
	if p == canvas {
		e.grades = r.canvasScores()
	} else if e.list.Worksheet != nil {
		e.grades = make(map[int]string)
	}
	for _, row := range e.list.Rows {
		e.rows[e.key(row.Person)] = row
		if p == moodle && e.grades != nil {
			e.grades[row.Line] = row.Grade
		}
		e.decimals = max(e.decimals, decimalsOf(e.grades[row.Line])) // a spreadsheet removes zeros at the end
		e.latest = slices.MaxFunc([]time.Time{e.latest, row.LastGraded(), row.Submitted(time.UTC)}, time.Time.Compare)
	}
	delete(e.rows, "")
	return e
}

// canvasScores returns the grades of the lab in Canvas's gradebook by their lines, or nil. The assignment may have a
// shorter title, such as "Lab 1".
func (r *Report) canvasScores() map[int]string {
	short, _, _ := strings.Cut(r.Lab.Title, ":")
	return r.Roster.List().Scores(r.Lab.Title, short, r.Lab.Dir)
}

func decimalsOf(grade string) int {
	_, fraction, _ := strings.Cut(withPoint(grade), ".")
	return len(fraction)
}

func (e *export) key(p people.Person) string {
	if e.list.Worksheet != nil {
		return p.Moodle
	}
	return p.Canvas
}

// about returns the row of a student, and what it shows.
func (e *export) about(student people.Person) (people.Row, standing) {
	row, ok := e.rows[e.key(student)]
	if !ok {
		return row, standing{}
	}
	s := standing{known: e.grades != nil, decimals: e.decimals, lists: e.list.Times, reopened: row.IsReopened()}
	s.Grade = e.grades[row.Line]
	if at := row.Submitted(time.UTC); !at.IsZero() {
		s.submission = at.Format(time.DateTime) // in any language
	} else if row.HasSubmitted() {
		s.submission = "without a time"
	}
	if e.platform == moodle && s.known {
		s.Comment = digestsOf(row.Comment)
		s.At = row.LastGraded()
		s.scale = e.list.Worksheet.Scale
		s.frozen = row.Frozen
	}
	if s.Grade == "-" {
		s.Grade = ""
	}
	return row, s
}

// resultOf returns what the report has about a student.
func (r *Report) resultOf(p *platform, g *marks.Grade, now standing) result {
	today := result{
		open:     r.openIn(p, g),
		graded:   decision.Submitted(g),
		decided:  g.DecidedByHand() > 0,
		deadline: r.deadlines[g],
		asOf:     cmp.Or(r.When, time.Now()),
		complete: r.Complete,
	}
	if now.lists {
		today.asOf = r.Roster.Saved()
	}
	today.grade, today.of = p.points(r, g)
	if p == moodle && r.Roster.Worksheet().Feedback != "" {
		today.comment = r.commentFor(g)
	}
	return today
}

// recordUploads adds today's rows to the uploads of the report, with what the roster shows, and stores them.
func (r *Report) recordUploads(students []*marks.Grade) error {
	for _, p := range r.platforms(students) {
		if err := r.observe(p, students); err != nil {
			return err
		}
		for _, u := range r.writtenFor(p, students) {
			r.Uploads.of(p, u.student).add(sentGrade{Grade: u.today.grade, Of: u.today.of}, u.today.comment)
		}
	}
	return r.Uploads.Write(r.Out)
}

// observe updates the records of the students by the roster and by today's results.
func (r *Report) observe(p *platform, students []*marks.Grade) error {
	for _, u := range r.rowsFor(p, students) {
		if p.keys(u.student) == nil {
			continue
		}
		before := r.Uploads.of(p, u.student)
		if before.Imported {
			if err := r.completeImported(p, before, u.grade, u.row); err != nil {
				return err
			}
		}
		if u.today.graded {
			before.Graded = true
			before.Without = ""
		}
		if u.current {
			before.see(u.now, u.today)
		}
	}
	if latest := r.exportOf(p).latest; latest.After(r.Uploads.all.Latest) {
		r.Uploads.all.Latest = latest
	}
	return nil
}

// see updates a record by the newest export.
func (r *record) see(now standing, today result) {
	if r.Replace != now.entry.key() {
		r.Replace = ""
	}
	// If a grade is missing although its time is the same, the staff have deleted it in the worksheet to replace it.
	if old := r.ByHand; old != nil && old.Grade != "" && now.Grade == "" && !now.At.IsZero() && now.At.Equal(old.At) {
		r.Replace = now.entry.key()
	}
	r.ByHand = nil
	if now.foreign(*r, today) != write {
		r.ByHand = &now.entry
	}
}
