package grading

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
	"distlabs/grader/sandbox"
)

// This file holds the commands that the staff run in a semester.

// grade grades a new export, which may lack submissions.
func (s *semester) grade(whole bool) {
	exported := make([]work, len(s.pupils))
	for i, p := range s.pupils {
		if whole || s.random.IntN(3) == 0 {
			exported[i] = p.work
		}
	}
	if !slices.ContainsFunc(exported, func(w work) bool { return w.file != "" }) {
		return
	}
	name := fmt.Sprint("export-", len(s.log))
	s.export = filepath.Join(s.dir, name)
	for i, p := range s.pupils {
		if p.exported != exported[i] && !p.reopened {
			p.released = false
		}
		if !p.reopened { // otherwise the report keeps the earlier attempt
			p.exported = exported[i]
		}
		if p.inExport = exported[i].file != ""; p.inExport {
			s.write(filepath.Join(name, s.platform.file(i, p.name)), p.exported.file, p.exported.at)
			if !s.moodle { // otherwise it might be in an earlier attempt
				other := strings.Replace(s.platform.file(i, p.name), "_greet.go", "0_counter.go", 1)
				s.write(filepath.Join(name, other), "package toy", p.exported.at)
			}
		}
	}
	complete := whole && !s.moodle && s.random.IntN(3) > 0
	s.did("grade a new export, whole: %t, -complete: %t", whole, complete)
	s.gradeExport(complete)
}

// gradeExport grades the last export with a new roster.
func (s *semester) gradeExport(complete bool) {
	if s.out == "" {
		s.out = filepath.Join(s.dir, "out")
	}
	times := "student,deadline,handed in\n"
	for i, p := range s.pupils {
		if p.extended && !s.moodle {
			times += s.id(i) + ",2099-12-30,\n"
		}
		if p.exported.file != "" && !s.moodle {
			times += s.id(i) + ",," + p.exported.at.Format(time.RFC3339) + "\n"
		}
	}
	for _, p := range s.pupils {
		if !p.inExport && !p.reopened {
			p.released = p.released && p.exported.file == ""
			p.exported = work{}
		}
		if p.reopened && p.exported.file == "" && p.last.file != "" {
			p.exported = p.last
			p.released = false
		}
		if p.exported.at.Equal(p.submitted) || !s.moodle {
			p.timed = p.exported.file
		}
		p.released = p.released && p.owner == p.partner && (s.moodle || s.pupils[p.partner].exported.file == "")
		p.owner = p.partner
		p.inTime = slices.ContainsFunc(s.pupils, func(o *pupil) bool { return o.extended && o.partner == p.partner })
		p.wasGraded = p.wasGraded || s.workOf(p).file != ""
		p.missed = complete && s.workOf(p).file == ""
	}
	o := Options{Lab: s.lab.Dir, Runs: 1, Jobs: 1, Out: s.out, Paths: []string{s.export}, Complete: complete,
		Roster: s.download(),
		Dates:  deadline.Dates{Deadline: semesterDue.Format(time.RFC3339), Zone: "UTC"}}
	if !s.moodle {
		o.Extensions = s.write("times.csv", times, time.Now())
	}
	s.gradeWith(o)
}

// gradeWith takes the steps of Grading.Grade, with score in place of the runs.
func (s *semester) gradeWith(o Options) {
	noSandbox := func(context.Context) (sandbox.Sandbox, error) { return nil, nil }
	o.Neighbours = Term.Neighbours
	c, err := Find(s.Context(), s.course, s.lab, o, noSandbox)
	require.NoError(s, err)
	for _, p := range s.pupils {
		if p.exported.file != "" || c.Aside != "" {
			p.last = p.exported
		}
	}
	s.checkCommand(s.publish(c))
}

// publish scores a class, writes its report, and returns the news.
func (s *semester) publish(c *Grading) []string {
	pages, err := c.newReport()
	require.NoError(s, err)
	overrides, err := c.overrides()
	require.NoError(s, err)
	var grades []*marks.Grade
	for _, h := range c.Class.Sources() {
		g := s.score(h)
		c.Class.Entry(g.ID).Describe(g)
		require.NoError(s, pages.StudentIn(c.draft(), g, overrides))
		grades = append(grades, g)
	}
	briefing, err := c.publish(pages, grades)
	require.NoError(s, err)
	return briefing.GradingNews()
}

func (s *semester) score(h intake.Source) *marks.Grade {
	sub, err := s.course.Read(h, s.lab)
	var rejection *marks.Rejection
	if !errors.As(err, &rejection) {
		require.NoError(s, err)
	}
	results := make(marks.Results)
	for test := range s.lab.Tests() {
		results[test.Name] = []marks.Outcome{{Verdict: marks.Pass}}
		if sub.Files["main.go"] != nil || strings.Contains(string(sub.Files["greet.go"]), test.Name) {
			results[test.Name][0].Verdict = marks.Fail
		}
	}
	g := marks.Score(s.lab, sub.Submitted(), marks.Plan{Runs: 1}, nil, results, rejection)
	for i := range g.Parts {
		g.Parts[i].Files = sub.Digest()
	}
	g.ID = h.ID
	g.Canvas = h.Canvas
	g.People = h.People
	g.Keys = h.Keys
	g.Code = make(map[string][]byte)
	for name, path := range sub.Paths {
		g.Code[path] = sub.Files[name]
	}
	g.BeLate(s.lab.Late.Lateness(h.Timing()))
	return g
}

// open opens the report, with a new roster if fresh is true.
func (s *semester) open(fresh bool) *Stored {
	stored, err := Open(s.course, s.out)
	require.NoError(s, err)
	s.isNew = false
	if fresh {
		require.NoError(s, stored.UseRoster(s.download()))
	}
	return stored
}

func (s *semester) override(i int) {
	fresh := s.random.IntN(3) > 0
	stored := s.open(fresh)
	p := s.pupils[i]
	g, err := stored.Find(s.id(i))
	require.NoError(s, err)
	tests := slices.Collect(s.lab.Tests())
	test := tests[s.random.IntN(len(tests))]
	made := record.Override{Test: test.Name, Points: s.random.IntN(test.Points + 1), Reason: `<a> "reason"`}.For(g)
	made.When = time.Now()
	all, err := record.ReadOverrides(s.out)
	require.NoError(s, err)
	all = slices.DeleteFunc(all, func(o record.Override) bool { return o.Of(g) && o.Test == test.Name })
	pages, err := stored.Override(append(all, made), []*marks.Grade{g})
	require.NoError(s, err)
	if s.workOf(p).file != "" {
		s.pupils[p.owner].overrides[test.Name] = made.Points
		s.pupils[p.owner].madeFor[test.Name] = s.workOf(p).file
	} else {
		p.absent[test.Name] = made.Points
	}
	s.did("override %s %s %d, -roster: %t", pupilNames[i], test.Name, made.Points, fresh)
	s.checkCommand(pages.News())
}

// replacing returns the answer of override -replace.
func replacing(student string) func(review.Facts) (review.Past, error) {
	return func(f review.Facts) (review.Past, error) {
		past, _, err := review.Replace(f, student)
		return past, err
	}
}

func (s *semester) replace(i int) {
	if !s.isListed(i) || s.pupils[i].stale {
		return
	}
	pages, err := s.open(false).Answer(replacing(s.id(i)))
	require.NoError(s, err)
	p := s.pupils[i]
	p.byHand = false
	p.released = true
	p.replaced = true
	p.written.owner = p.owner
	s.pupils[p.owner].accepted = s.workOf(p).file
	s.did("override -replace %s", pupilNames[i])
	s.checkCommand(pages.News())
}

// correct takes the steps of Stored.Correct, for a file that passes all tests and costs a point.
func (s *semester) correct(i int) {
	owner := s.pupils[s.pupils[i].owner]
	if owner.corrected != "" && s.export == "" {
		return // after regrade, the report has only the corrected files
	}
	stored := s.open(true)
	old, err := stored.Find(s.id(i))
	require.NoError(s, err)
	c := corrector{course: s.course, lab: s.lab, out: stored.Out}
	by := &record.Correction{Deduct: 1}
	copied := filepath.Join(s.TempDir(), old.Slug)
	h, err := stored.corrected(c, old, by, []string{s.write("greet.go", "package toy\n", s.now)}, copied)
	require.NoError(s, err)
	require.NoError(s, stored.replace(old, s.score(h), by, copied))
	owner.corrected = owner.exported.file
	s.did("correct %s", pupilNames[i])
	s.checkCommand(stored.News())
}

func (s *semester) regrade() {
	complete := s.open(false).Complete
	out := filepath.Join(s.dir, fmt.Sprint("out-", len(s.log)))
	require.NoError(s, os.Mkdir(out, 0o755))
	require.NoError(s, CopyRecord(s.course, s.out, out))
	require.NoError(s, os.CopyFS(filepath.Join(out, "staff"), os.DirFS(filepath.Join(s.out, "staff"))))
	_ = os.CopyFS(filepath.Join(out, "_before"), os.DirFS(filepath.Join(s.out, "_before"))) // it may be missing
	s.out = out
	s.did("regrade")
	s.gradeExport(complete)
}
