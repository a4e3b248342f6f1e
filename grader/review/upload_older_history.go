package review

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// Earlier versions have kept only the last grades: in moodle.json, or in the files for upload themselves. The grades
// before these follow from the results and the decisions in the report.

// MoodleFile is the file in which such a report stores an [oldMoodle].
const MoodleFile = "moodle.json"

// An oldMoodle holds what earlier versions stored about the grades in Moodle. [ReadUploads] imports it.
type oldMoodle struct {
	Latest time.Time                  `json:"latest,omitzero"` // the last change of a grade in a worksheet
	Max    float64                    `json:"max"`             // of the assignment when moodle.csv was written
	Grades map[string]*oldMoodleGrade `json:"grades"`          // by participant number
}

// An oldMoodleGrade is the grade of a student.
type oldMoodleGrade struct {
	Written float64 `json:"written"`           // in the last moodle.csv that lists the student
	Seen    string  `json:"seen,omitempty"`    // the grade and its time in the last worksheet with the student
	Changed float64 `json:"changed,omitempty"` // the grade that somebody has given the student in Moodle since
	ByHand  bool    `json:"by_hand,omitempty"` // there is such a grade
}

// readMoodle reads moodle.json in the folder of a report, or else the grades in moodle.csv. There may be neither.
func readMoodle(out string) (*oldMoodle, error) {
	m := &oldMoodle{Grades: make(map[string]*oldMoodleGrade)}
	if err := disk.ReadJSON(filepath.Join(out, MoodleFile), m); !disk.Missing(err) {
		return m, err
	}
	list, err := lastUpload(out, InMoodle)
	if err != nil || list.Worksheet == nil {
		return m, err
	}
	m.Max = list.Worksheet.Max
	for _, row := range list.Rows {
		if points, ok := row.Graded(); ok {
			m.Grades[row.Moodle] = &oldMoodleGrade{Written: points}
		}
	}
	return m, nil
}

// lastUpload reads the file for a platform. If there is none, the list is empty.
func lastUpload(out string, p *platform) (*people.List, error) {
	file := filepath.Join(out, p.File)
	if info, err := os.Stat(file); disk.Missing(err) || err == nil && info.Size() == 0 { // a power cut can empty it
		return new(people.List), nil
	}
	return people.Read(file)
}

// importUnpaired marks the rows of the first version of the file, which stored grades and comments apart, and no times.
func (u *Uploads) importUnpaired(file string) error {
	info, err := os.Stat(file)
	if err != nil {
		return err
	}
	for _, h := range u.all.Histories {
		for i := range h.Rows {
			h.Rows[i].Unpaired = true
			h.Rows[i].At = info.ModTime()
		}
	}
	return nil
}

// importKeys stores the histories of earlier versions under the keys of the students in a record. Their old keys begin
// with the platform's name in lower case.
func (u *Uploads) importKeys(p *platform, rec *record.Record) {
	var keys []string
	var old []people.Person
	for _, key := range slices.Sorted(maps.Keys(u.all.Histories)) {
		if strings.HasPrefix(key, strings.ToLower(p.name)) {
			keys = append(keys, key)
			old = append(old, u.all.Histories[key].Student)
		}
	}
	for i, link := range people.Carry(old, record.Identities(rec.Students)) {
		if link.Likeness != people.Same {
			continue
		}
		s := rec.Students[i]
		h := u.all.Histories[keys[link.Old]]
		if h.Rows != nil && h.Basis == nil && rec.WrittenAt.IsZero() && s.Basis != (record.Basis{}) {
			h.Basis = new(s.Basis) // the record was derived from the old report
		}
		if key := p.key(s.Key, h.Student); u.all.Histories[key] == nil {
			u.all.Histories[key] = h
		}
		delete(u.all.Histories, keys[link.Old])
	}
}

// importEarlier reads what an earlier version has left in a folder.
func (u *Uploads) importEarlier(out string) error {
	m, err := readMoodle(out)
	if err != nil {
		return err
	}
	u.importMoodle(m)
	list, err := lastUpload(out, InMoodle)
	if err != nil {
		return err
	}
	for _, row := range list.Rows {
		if r := u.all.Histories["moodle "+row.Moodle]; r != nil {
			r.Student = row.Person
			r.Comments = record.CommentDigests(row.Comment)
		}
	}
	if len(m.Grades) > 0 {
		return nil // the class does not use canvas.csv
	}
	if list, err = lastUpload(out, InCanvas); err != nil {
		return err
	}
	scores := list.LastCells()
	for _, row := range list.Rows {
		if points, err := strconv.ParseFloat(scores[row.Line], 64); err == nil {
			row.Name = cmp.Or(row.Name, row.Who)
			u.of("canvas "+row.Person.String(), row.Person).importGrade(sentRow{Grade: points})
		}
	}
	return nil
}

func (u *Uploads) importMoodle(m *oldMoodle) {
	u.all.Latest = m.Latest
	for number, g := range m.Grades {
		if number == "" {
			continue
		}
		r := u.of("moodle "+number, people.Person{Moodle: number})
		r.importGrade(sentRow{Grade: marks.Round(g.Written), Of: m.Max})
		if g.ByHand {
			r.ByHand = &entry{Grade: Decimal(g.Changed), At: people.Row{GradedAt: g.Seen}.LastGraded()}
		} else {
			r.Seen = g.Seen
		}
	}
}

func (r *history) importGrade(last sentRow) {
	last.Unpaired = true
	last.At = time.Now()
	r.add(last)
	r.Graded = last.Grade > 0
	r.Imported = true
}

// ourBeginning matches the first sentence of most comments of the grader.
var ourBeginning = regexp.MustCompile(`^(<p>)?\d+ of \d+ tests (passed|failed)\.`)

// IsImported reports whether any history is from an earlier version, and still has to be completed. u may be nil.
func (u *Uploads) IsImported() bool {
	return u != nil && slices.ContainsFunc(slices.Collect(maps.Values(u.all.Histories)), func(h *history) bool { return h.Imported })
}

// completeImported adds to an imported history what the report has written for a student before its last file.
func (h *history) completeImported(p *platform, g *marks.Grade, f Facts) {
	at := f.At.Add(-time.Microsecond) // the rows keep their order, and precede today's
	add := func(grade, of float64, comment string) {
		at = at.Add(time.Nanosecond)
		row := sentRow{Grade: grade, Of: of, At: at}
		if p == InMoodle {
			row.Comment = record.CommentDigests(comment)
		}
		h.add(row)
	}
	for _, row := range f.Now.Roster.InMoodle() {
		wasSeen := row.Moodle == h.Student.Moodle && strings.TrimSpace(row.Grade+" "+row.GradedAt) == h.Seen
		if points, ok := row.Graded(); ok && wasSeen && ourBeginning.MatchString(row.Comment) {
			add(points, 0, row.Comment)
		}
	}
	h.Imported = false
	h.Seen = ""
	if !record.Submitted(g) {
		return
	}
	all := slices.DeleteFunc(slices.Clone(f.Overrides), func(o record.Override) bool { return !o.Everybody && o.ID != g.ID })
	for _, then := range []*marks.Grade{g.Clone(), f.Uncorrected[g.Slug].Clone()} {
		for n := 0; n <= len(all) && then != nil; n++ {
			record.ApplyOverrides(then, all[:n])
			grade, of := p.points(&f.Now.Record.Gradebook, then)
			if last := h.Rows[0]; last.Of > 0 && of > 0 { // its file may have had another maximum
				grade = marks.Round(grade * last.Of / of)
				of = last.Of
			}
			add(grade, of, f.Comment(then))
		}
	}
}
