package report

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// A Diff holds the differences between the verdicts and points in two reports on a lab. It ignores the numbers of runs.
type Diff struct {
	Lab      string
	Harness  [2]string     // the versions of the course in the first and the second report
	Go       [2]string     // the versions that compiled the submissions; "" if not known
	Max      [2]int        // the maximum points, without bonus points
	Students int           // the number of students in both reports
	Changed  []StudentDiff // sorted by name
	Gone     []string      // students of the first report only
	New      []string      // students of the second only
}

// A StudentDiff holds the old and the new result of a student, and the tests that differ.
type StudentDiff struct {
	Old, New *marks.Grade
	Tests    [][2]marks.TestScore // the old and the new score of each test that differs
}

// DiffOf compares the results in two reports on a lab. Either list may be empty.
func DiffOf(lab string, old, now []*marks.Grade) *Diff {
	d := &Diff{Lab: lab}
	if len(old) > 0 && len(now) > 0 {
		d.Harness = [2]string{old[0].Harness, now[0].Harness}
		d.Max = [2]int{old[0].Max, now[0].Max}
		d.Go = [2]string{old[0].Go, now[0].Go}
	}
	before := pairs(old, now)
	for _, g := range now {
		was := before[g]
		if was == nil {
			d.New = append(d.New, record.NameOf(g))
			continue
		}
		d.Students++
		if s := compared(was, g); len(s.Tests) > 0 || was.Points != g.Points || was.Withheld != g.Withheld {
			d.Changed = append(d.Changed, s)
		}
	}
	still := slices.Collect(maps.Values(before))
	for _, g := range old {
		if !slices.Contains(still, g) {
			d.Gone = append(d.Gone, record.NameOf(g))
		}
	}
	slices.Sort(d.Gone)
	slices.Sort(d.New)
	slices.SortFunc(d.Changed, func(a, b StudentDiff) int {
		return strings.Compare(record.NameOf(a.New), record.NameOf(b.New))
	})
	return d
}

// pairs returns the old result for each new one: the one with the same ID, or else the one of the same student.
func pairs(old, now []*marks.Grade) map[*marks.Grade]*marks.Grade {
	found := make(map[*marks.Grade]*marks.Grade)
	old = slices.Clone(old)
	var others []*marks.Grade
	for _, g := range now {
		if i := slices.IndexFunc(old, func(o *marks.Grade) bool { return o.ID != "" && o.ID == g.ID }); i >= 0 {
			found[g] = old[i]
			old = slices.Delete(old, i, i+1)
		} else {
			others = append(others, g)
		}
	}
	for i, link := range people.Carry(studentsOf(old), studentsOf(others)) {
		if link.Likeness == people.Same {
			found[others[i]] = old[link.Old]
		}
	}
	return found
}

func studentsOf(grades []*marks.Grade) (all []people.Person) {
	for _, g := range grades {
		p := record.PersonOf(g).Merge(people.Person{Name: g.Student})
		if len(g.Roster) == 1 {
			p = g.Roster[0].Merge(p)
		}
		all = append(all, p)
	}
	return all
}

// compared returns the tests that differ. A test that is in only one report counts as different.
func compared(was, is *marks.Grade) StudentDiff {
	s := StudentDiff{Old: was, New: is}
	is.EachTest(func(t marks.TestScore) {
		old := marks.TestScore{Verdict: marks.Skipped}
		if o, err := was.ScoreOf(t.Test); err == nil {
			old = *o
		}
		samePoints := old.Points == t.Points && old.Withheld == t.Withheld && old.Max == t.Max
		if old.Verdict != t.Verdict || !samePoints {
			s.Tests = append(s.Tests, [2]marks.TestScore{old, t})
		}
	})
	was.EachTest(func(t marks.TestScore) {
		if _, err := is.ScoreOf(t.Test); err != nil {
			s.Tests = append(s.Tests, [2]marks.TestScore{t, {Test: t.Test, Verdict: marks.Skipped}})
		}
	})
	return s
}

// Write writes the differences as text.
func (d *Diff) Write(w io.Writer) error {
	var b strings.Builder
	p := printTo(&b)
	if d.Harness[0] != d.Harness[1] {
		p("test framework %s, now %s", d.Harness[0], d.Harness[1])
	}
	if d.Go[0] != d.Go[1] && d.Go[0] != "" && d.Go[1] != "" {
		p("compiled with %s, now %s", d.Go[0], d.Go[1])
	}
	if d.Max[0] != d.Max[1] {
		p("the maximum was %d points, and is now %d without bonus points", d.Max[0], d.Max[1])
	}
	up, down := 0, 0
	for _, s := range d.Changed {
		switch {
		case s.New.Points > s.Old.Points:
			up++
		case s.New.Points < s.Old.Points:
			down++
		}
		name := format.Plain(record.NameOf(s.New))
		p("%-24s %3g, now %3g of %d points%s",
			name, s.Old.Points, s.New.Points, s.New.Max, bonusIn(s.New)+marks.AndWithheld(s.New))
		if was, is := s.Old.Commit, s.New.Commit; was != is && was != "" && is != "" {
			p("    commit %.12s, now %.12s", was, is)
		}
		for _, t := range s.Tests {
			p("    %-48s %s %d/%d, now %s %d/%d",
				t[1].Test, t[0].Verdict, t[0].Points, t[0].Max, t[1].Verdict, t[1].Points, t[1].Max)
		}
	}
	for _, student := range d.Gone {
		p("%-24s is only in the first report", format.Plain(student))
	}
	for _, student := range d.New {
		p("%-24s is only in the second report", format.Plain(student))
	}
	p("%s: %d %s in both; %d with more points, %d with fewer, %d with the same total from different tests",
		d.Lab, d.Students, format.Plural(d.Students, "student"), up, down, len(d.Changed)-up-down)
	_, err := io.WriteString(w, b.String())
	return err
}

// bonusIn returns the bonus points for the end of a phrase that includes them.
func bonusIn(g *marks.Grade) string {
	if g.Bonus() == 0 {
		return ""
	}
	return fmt.Sprintf(", %g of them bonus", g.Bonus())
}
