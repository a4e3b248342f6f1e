package report

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/decision"
	"distlabs/grader/disk"
	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/say"
)

// students returns a result for each student of the class, also for those on the roster without a submission. It finds
// the deadlines of these, and applies the decisions about them.
func (r *Report) students(grades []*marks.Grade) ([]*marks.Grade, error) {
	overrides, err := decision.ReadOverrides(r.Out)
	if err != nil {
		return nil, err
	}
	if r.Uploads == nil {
		if r.Uploads, err = ReadUploads(r.Out); err != nil {
			return nil, err
		}
		if r.Moodle != nil && !disk.Exists(filepath.Join(r.Out, uploadsFile)) {
			r.Uploads.importMoodle(r.Moodle)
		}
	}
	r.Lab = decision.Counting(r.Lab, overrides)
	teams := make([]people.Team, len(grades))
	for i, g := range grades {
		teams[i] = decision.TeamOf(g)
	}
	r.Roster.List().AddTestStudent(teams)
	students := r.Roster.Each(r.Lab, grades)
	r.absent = nil
	for _, g := range students {
		if decision.Absent(g) {
			decision.ApplyToAbsent(g, overrides)
			r.absent = append(r.absent, g)
		}
	}
	r.outdated = outdatedDecisions(overrides, students)
	if len(r.Roster.List().Rows) > 0 {
		r.date(grades, students, r.Roster.Students(teams))
	}
	return students, nil
}

// date finds the deadlines of the students without a submission. teams are the submissions and then these students, in
// the same order as in students. A new roster may have other deadlines than the grading had.
func (r *Report) date(grades, students []*marks.Grade, teams []people.Team) {
	dates := r.Dates
	dates.BeforeDeadline = false
	handIns := make([]handin.HandIn, len(grades))
	for i := range handIns {
		handIns[i].At = time.Unix(0, 0) // the grading has found their times
		handIns[i].Due = dates.Due
	}
	deadlines, err := dates.Apply(handIns, teams, r.Roster.File())
	r.deadlines = make(map[*marks.Grade]handin.Deadline)
	next := len(grades)
	for _, g := range students {
		switch {
		case decision.Submitted(g) || next == len(teams):
			continue
		case err != nil:
			r.deadlines[g] = handin.Deadline{Open: err.Error()}
		default:
			r.deadlines[g] = deadlines.Of[next]
		}
		next++
	}
	if err != nil {
		r.outdated = append(r.outdated, fmt.Sprintf("the deadlines cannot be read: %v", err))
		return
	}
	zone, _ := dates.In() // Apply has checked it
	var changed []*marks.Grade
	for i, g := range grades {
		if hasOtherTimes(g, teams[i].Rows, deadlines.Of[i], dates.Due, zone) {
			changed = append(changed, g)
		}
	}
	if changed != nil {
		r.outdated = append(r.outdated, fmt.Sprintf("the roster has a newer submission or another deadline for %s. "+
			"This has no effect until you grade a new export", few(changed)))
	}
}

// hasOtherTimes reports whether the rows of a roster have a later submission or another deadline than a result. due is
// the date of the export, which the result knows better.
func hasOtherTimes(g *marks.Grade, rows []people.Row, now handin.Deadline, due time.Time, zone *time.Location) bool {
	if g.Lateness == nil {
		return false
	}
	deadline, _ := time.Parse(time.RFC3339, g.Lateness.Deadline) // zero if there is none
	if due.IsZero() && !now.At.IsZero() && !now.At.Truncate(time.Second).Equal(deadline) {
		return true
	}
	handedIn, err := time.Parse(time.RFC3339, g.Lateness.HandedIn)
	return err == nil && !now.HandedIn && slices.ContainsFunc(rows, func(row people.Row) bool {
		return row.Submitted(zone).After(handedIn)
	})
}

// outdatedDecisions returns lines about the decisions for students without a submission who have one now.
func outdatedDecisions(all []decision.Override, students []*marks.Grade) (lines []string) {
	for _, o := range all {
		submitted := func(g *marks.Grade) bool { return decision.Submitted(g) && o.Absent.Is(personOf(g)) }
		if o.IsOfAbsent() && slices.ContainsFunc(students, submitted) {
			lines = append(lines, fmt.Sprintf("the decision about %s for %s has no effect, "+
				"because it was made before the student had a submission", o.Test, say.Plain(o.Student)))
		}
	}
	return lines
}

// FindStudent returns the result of one student of the class, who may be a member of a group or have no submission.
func (r *Report) FindStudent(grades []*marks.Grade, name string) (*marks.Grade, error) {
	students, err := r.students(grades)
	if err != nil {
		return nil, err
	}
	return findStudent(students, name)
}

func findStudent(students []*marks.Grade, name string) (*marks.Grade, error) {
	teams := make([]people.Team, len(students))
	for i, g := range students {
		teams[i] = people.Team{Names: []string{g.Student}, People: []people.Person{personOf(g)}}
	}
	found := people.Find(people.Row{Who: name}, teams)
	switch len(found) {
	case 0:
		return nil, fmt.Errorf("there is no %s in this report", say.Plain(name))
	case 1:
		return students[found[0]], nil
	}
	var names []string
	for _, i := range found {
		names = append(names, say.Plain(teams[i].String()))
	}
	return nil, fmt.Errorf("%s can be any of these: %s; name the student by a number or an address",
		say.Plain(name), strings.Join(names, "; "))
}
