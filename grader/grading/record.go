package grading

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/report"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// ReadRecord returns the record of the report in a folder, or nil if there is no finished report. For a report of an
// earlier version, it derives the record without writing it.
func ReadRecord(course *runner.Course, out string) (*record.Record, error) {
	if r, err := record.Read(out); err != nil {
		return nil, err
	} else if r != nil {
		restoreFinals(out, r)
		return r, nil
	}
	state, err := read(out)
	if err != nil {
		return nil, nil
	}
	grades, err := record.ReadGrades(out)
	if err != nil && !disk.IsDamaged(err) { // grading again replaces a damaged result
		return nil, err
	}
	old := record.Old{
		Out:       out,
		Lab:       &marks.Lab{Dir: state.Lab},
		Grades:    grades,
		Dates:     state.Dates,
		HadRoster: state.Roster != "",
	}
	if course != nil {
		if lab, err := state.GradedLab(course); err == nil { // else labs.go no longer lists the lab or a part
			old.Lab = lab
			old.Files = storedDigests(course, lab, out, grades)
		}
	}
	if len(grades) > 0 {
		old.Lab = old.Lab.Of(grades[0])
	}
	r := old.Record()
	restoreFinals(out, r)
	return r, nil
}

// storedDigests returns the digests of the submissions in a report of an earlier version, as far as it stores their
// files.
func storedDigests(course *runner.Course, lab *marks.Lab, out string, grades []*marks.Grade) map[string]string {
	digests := make(map[string]string)
	reader := &runner.Course{Root: course.Root, Labs: course.Labs}
	for _, g := range grades {
		code := storedCode(out, g)
		if g.Corrected == nil && marks.RefusedIn(g.LeftOut) == nil && disk.Exists(code) {
			digests[record.Key(g)] = reader.Date(intake.At(code), lab).Digest
		}
	}
	corrections, _ := record.ReadCorrections(out) // the commands that need them report the error
	for _, c := range corrections {
		if digests[c.ID] == "" {
			digests[c.ID] = c.Of
		}
	}
	return digests
}

// storedCode returns the folder in which a report stores a student's own files.
func storedCode(out string, g *marks.Grade) string {
	if g.Corrected != nil {
		return filepath.Join(out, record.BeforeFolder, g.Slug, report.CodeDir)
	}
	return filepath.Join(out, "staff", g.Slug, report.CodeDir)
}

// settleColumn checks that -column names an assignment. Without the flag, the report keeps its earlier column.
func (c *Class) settleColumn() error {
	if c.Column == "" {
		if state, err := read(c.Out); err == nil && c.IsSameAssignment(state) && c.succession != newTerm {
			c.Column = state.Column
		}
		return nil
	}
	list := c.Roster.List()
	if heading, _ := list.AssignmentNamed(c.Column); heading != "" || c.Regrades != "" {
		return nil
	}
	if list.Assignments() == nil {
		return errors.New("-column needs a Canvas gradebook with at least one assignment as the -roster")
	}
	return fmt.Errorf("-column %q must name exactly one of the gradebook's assignments: %s",
		c.Column, format.Plain(strings.Join(list.Assignments(), "; ")))
}

// keepReopened adds the earlier submission of each student whose new attempt in Moodle has no files. The export lacks
// it, so the copy in the report takes its place.
func (c *Class) keepReopened() {
	from := cmp.Or(c.Regrades, c.Out)
	rows := c.Roster.List().Rows
	assigned := people.Assign(rows, intake.Teams(c.Sources))
	for i, s := range c.earlier.Join(rows) {
		if s == nil || len(assigned[i]) > 0 {
			continue
		}
		was, _ := c.earlier.Gradebook.Entry(s.Person)
		isReopened := rows[i].IsReopened() || was.Reopened && (c.Regrades != "" || rows[i].Status == "")
		if !isReopened {
			continue
		}
		if g := c.lastResult(from, s); g != nil && IndexOf(c.Sources, g) < 0 && disk.Exists(storedCode(from, g)) {
			h := intake.At(storedCode(from, g)).For(c.Lab.Dirs())
			h.Student = g.Student
			h.ID = g.ID
			h.Keys = g.Keys
			h.People = g.People
			h.Notes = []string{"these files are from the earlier attempt, because the new attempt has no files"}
			c.Sources = append(c.Sources, h)
			s.Submission = record.Key(g) // for storedDecisions, if the student has a new name
		}
	}
}

// lastResult returns the result of the last files that the report in a folder has graded for a student, or nil.
func (c *Class) lastResult(out string, s *record.Student) *marks.Grade {
	grades, _ := record.ReadGrades(out) // an unfinished report has none
	if i := slices.IndexFunc(grades, func(g *marks.Grade) bool { return record.Key(g) == s.Submission }); i >= 0 {
		return grades[i]
	}
	grades, _ = record.ReadAll(out) // the last export has already lacked the student
	for _, g := range grades {
		files := c.earlier.Submissions[record.Key(g)].Files
		isOwn := slices.ContainsFunc(g.Roster, s.Identity().Is)
		if isOwn && c.reader().Date(intake.At(storedCode(out, g)), c.Lab).Digest == files {
			return g
		}
	}
	return nil
}

// keepIDs gives a renamed submission its old ID from the report, so that its decisions and its time remain. Most IDs
// contain a name or an address, and these can change.
func (c *Class) keepIDs() {
	authors := make(map[string][]people.Person)
	for _, s := range c.earlier.Students {
		authors[s.Submission] = append(authors[s.Submission], s.Person)
	}
	missing := maps.Clone(c.earlier.Submissions)
	for _, h := range c.discarded {
		delete(missing, h.ID)
	}
	var unknown []int
	for i, h := range c.Sources {
		if _, found := missing[h.ID]; !found {
			unknown = append(unknown, i)
		}
		delete(missing, h.ID)
	}
	for _, id := range slices.Sorted(maps.Keys(missing)) {
		found := slices.DeleteFunc(slices.Clone(unknown), func(i int) bool { return !c.isRenamed(i, id, authors[id]) })
		if len(found) == 1 {
			c.Sources[found[0]].ID = id
		}
	}
}

// IndexOf returns the index in found of the submission that a result belongs to, or -1. It also finds a renamed
// submission, whose result keeps the old ID.
func IndexOf(found []intake.Source, g *marks.Grade) int {
	// A Canvas group's result may have the ID of a former member.
	hasID := func(h intake.Source) bool { return h.ID == g.ID && (g.Canvas == "" || h.Canvas == g.Canvas) }
	if i := slices.IndexFunc(found, hasID); i >= 0 {
		return i
	}
	return slices.IndexFunc(found, func(h intake.Source) bool { return h.Student == g.Student && slices.Equal(h.People, g.People) })
}

// moodleNumber matches the number of the participant or group in the ID of a submission from Moodle.
var moodleNumber = regexp.MustCompile(`_\d+_assignsubmission_file$`)

// isRenamed reports whether the submission with an index is the one that had an ID and these authors. The authors are
// not known if the last export lacked it.
func (c *Class) isRenamed(i int, id string, authors []people.Person) bool {
	h := c.Sources[i]
	members := c.Members[i]
	if members == nil {
		members = h.People
	}
	if was, is := moodleNumber.FindString(id), moodleNumber.FindString(h.ID); was != "" || is != "" {
		otherStudent := len(members) == 1 && len(authors) == 1 && members[0].Contradicts(authors[0]) && !members[0].Is(authors[0])
		return was == is && !otherStudent
	}
	isNew := func(link people.Link) bool { return link.Likeness != people.Same }
	return authors != nil && len(members) == len(authors) && !slices.ContainsFunc(people.Carry(authors, members), isNew)
}

// UseRoster adds a roster to the report, for example a new grading worksheet of Moodle. See [record.Record.Add].
func (s *Stored) UseRoster(file string) error {
	roster, err := record.ReadRoster(file)
	if err != nil {
		return err
	}
	rec, err := ReadRecord(s.course, s.Out)
	if err != nil {
		return err
	}
	rec = cmp.Or(rec, new(record.Record))
	rows := roster.List().Rows
	m := record.MatchingOf(roster, s.Grades)
	isKnown := func(student *record.Student) bool { return student != nil }
	if err := m.Unfit(roster.List().Headings); err != nil && !slices.ContainsFunc(rec.Join(rows), isKnown) {
		return err
	}
	if same, other := rec.SameAssignment(rows); m.IsOtherAssignment() || same == 0 && other > 0 {
		return fmt.Errorf("%s has participant numbers from a different assignment: use this assignment's "+
			"grading worksheet", file)
	}
	if !rec.HasNewerGradebook(roster, s.Lab) {
		s.Roster = file
	}
	s.addedRoster = roster
	return nil
}
