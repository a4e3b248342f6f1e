package settings

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// An Assignment holds the parts of one lab that are due together. Each assignment is graded into its own report.
type Assignment struct {
	Lab      string
	Parts    []string
	Points   int       // without the bonus points
	Bonus    int       // the bonus points
	Deadline time.Time // zero if the parts have none
	Due      string    // the deadline as the file spells it
}

// When formats the deadline with its weekday.
func (a Assignment) When() string {
	if a.Deadline.IsZero() {
		return "no deadline"
	}
	return a.Deadline.Format("Mon ") + format.Time(a.Deadline)
}

// Worth describes the points, such as "25 points + 10 bonus points".
func (a Assignment) Worth() string {
	points := fmt.Sprintf("%d %s", a.Points, format.Plural(a.Points, "point"))
	bonus := fmt.Sprintf("%d bonus %s", a.Bonus, format.Plural(a.Bonus, "point"))
	switch {
	case a.Bonus == 0:
		return points
	case a.Points == 0:
		return bonus
	}
	return points + " + " + bonus
}

// Schedule groups each lab's parts by deadline, and returns the groups in date order. Parts without a deadline come
// last, and prerequisites without points are left out. It returns nil if none of the parts has a deadline.
func (c *Course) Schedule(labs ...marks.Lab) []Assignment {
	var dated, undated []Assignment
	for _, lab := range labs {
		for _, a := range c.Lab(lab.Dir).assignments(lab) {
			if a.Deadline.IsZero() {
				undated = append(undated, a)
			} else {
				dated = append(dated, a)
			}
		}
	}
	if dated == nil {
		return nil
	}
	slices.SortStableFunc(dated, func(a, b Assignment) int { return a.Deadline.Compare(b.Deadline) })
	return append(dated, undated...)
}

// assignments groups the parts that earn points by deadline. l may be nil.
func (l *Lab) assignments(lab marks.Lab) (all []Assignment) {
	for _, part := range lab.AllParts() {
		if part.Points() == 0 {
			continue
		}
		deadline, due := l.DeadlineOf(part.Name)
		i := slices.IndexFunc(all, func(a Assignment) bool { return a.Deadline.Equal(deadline) })
		if i < 0 {
			i = len(all)
			all = append(all, Assignment{Lab: lab.Dir, Deadline: deadline, Due: due})
		}
		all[i].Parts = append(all[i].Parts, part.Name)
		if part.Bonus {
			all[i].Bonus += part.Points()
		} else {
			all[i].Points += part.Points()
		}
	}
	return all
}

// DeadlineOf returns a part's own deadline, or else the lab's, together with its spelling in the file. l may be nil.
func (l *Lab) DeadlineOf(part string) (deadline time.Time, due string) {
	if l == nil {
		return time.Time{}, ""
	}
	if p := l.part(part); p != nil && !p.Deadline.IsZero() {
		return p.Deadline, p.Due
	}
	return l.Deadline, l.Due
}

// LastDeadlineIn is like [Lab.LastDeadline], but considers only the parts of graded.
func (l *Lab) LastDeadlineIn(graded *marks.Lab) (last time.Time) {
	for _, a := range l.assignments(*graded) {
		if a.Deadline.After(last) {
			last = a.Deadline
		}
	}
	return last
}

// LastDeadline returns the latest deadline among the parts in use, or zero if there is none. l may be nil.
func (l *Lab) LastDeadline() (last time.Time) {
	if l == nil {
		return time.Time{}
	}
	if l.Parts == nil {
		return l.Deadline
	}
	for _, part := range l.Parts {
		if deadline, _ := l.DeadlineOf(part.Name); deadline.After(last) {
			last = deadline
		}
	}
	return last
}

// OrderWarnings returns a warning for each part of the lab in the folder dir that is due before a part it builds on.
func (c *Course) OrderWarnings(table []marks.Lab, dir string) (warnings []string) {
	graded := c.Graded(table, nil)
	buildsOn := make(map[string][]string)
	for _, lab := range slices.Concat(table, graded) { // a graded part overrides the table's, as it may drop tests
		for _, part := range lab.Parts {
			buildsOn[part.Name] = prerequisites(part)
		}
	}
	var dependsOn func(part, other string) bool
	dependsOn = func(part, other string) bool {
		return slices.ContainsFunc(buildsOn[part], func(on string) bool { return on == other || dependsOn(on, other) })
	}
	schedule := c.Schedule(graded...)
	for i, early := range schedule {
		for _, later := range schedule[i+1:] {
			if early.Lab != dir || !later.Deadline.After(early.Deadline) {
				continue
			}
			for _, part := range early.Parts {
				needed := slices.DeleteFunc(slices.Clone(later.Parts), func(on string) bool { return !dependsOn(part, on) })
				if len(needed) > 0 {
					warnings = append(warnings, fmt.Sprintf("%s is due on %s, before its %s %s (due on %s)",
						part, early.When(), format.Plural(len(needed), "prerequisite"), strings.Join(needed, ", "), later.When()))
				}
			}
		}
	}
	return warnings
}
