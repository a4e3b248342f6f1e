package grading

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/deadline"
	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/sandbox"
)

// An office grades chosen submissions and lists with a semester's tools. Each submission earns 10 points, and each late
// day costs one.
type office struct {
	*semester
	headings   string // the start of the extensions file
	extensions string // the rest of it
	uncertain  bool   // the gradings may have uncertain cases
	warnings   string // of the last grading
}

func newOffice(t *testing.T, files ...string) *office {
	o := &office{semester: newSemester(t, runnertest.Toy(t), 0)}
	o.lab.Late = marks.Late{PerDay: 1, Until: 7 * 24 * time.Hour}
	o.headings = "student,deadline,handed in\n"
	o.out = filepath.Join(o.dir, "out")
	for _, file := range files {
		o.write("export/"+file, "package toy // "+file, semesterBegin)
	}
	return o
}

// gradeClass grades all submissions with -complete. The roster and the deadline may be "".
func (o *office) gradeClass(roster, due string) *Grading {
	options := Options{Lab: o.lab.Dir, Runs: 1, Jobs: 1, Out: o.out, Complete: true, Neighbours: Term.Neighbours,
		Paths: []string{filepath.Join(o.dir, "export")},
		Dates: deadline.Dates{Deadline: due, Zone: "Europe/Berlin"}}
	if roster != "" {
		options.Roster = o.write("class.csv", roster, time.Now())
	}
	if o.extensions != "" {
		options.Extensions = o.write("extensions.csv", o.headings+o.extensions, time.Now())
	}
	c, err := Find(o.Context(), o.course, o.lab, options, func(context.Context) (sandbox.Sandbox, error) { return nil, nil })
	require.NoError(o, err)
	if !o.uncertain {
		require.NoError(o, c.Preview.Err())
	}
	o.warnings = ""
	for _, w := range c.Preview.Warnings {
		o.warnings += w.Text() + "\n"
	}
	o.publish(c)
	return c
}

// deduct takes away a student's 2 points for one test.
func (o *office) deduct(student string) { o.setPoints(student, 0) }

func (o *office) setPoints(student string, points int) {
	stored := o.open(false)
	g, err := stored.Find(student)
	require.NoError(o, err)
	all, err := record.ReadOverrides(o.out)
	require.NoError(o, err)
	made := record.Override{Test: "TestGreets0B", Points: points, Reason: "decided", When: time.Now()}.For(g)
	_, err = stored.Override(append(all, made), []*marks.Grade{g})
	require.NoError(o, err)
}

func (o *office) confirm(student string) {
	answer := replacing(student)
	if student == "" {
		answer = func(f review.Facts) (review.Past, error) {
			past, _, err := review.ConfirmForClass(f, "")
			return past, err
		}
	}
	_, err := o.open(false).Answer(answer)
	require.NoError(o, err)
}

func (o *office) standings() []review.Standing {
	all, err := Term.Standings(o.course, o.open(false))
	require.NoError(o, err)
	return all
}

// held stands for the points of a grade that isn't final.
const held = -1

// finalPoints returns each student's points, in the roster's order.
func (o *office) finalPoints() (points []int) {
	for _, s := range o.standings() {
		if s.Open != "" {
			s.Points = held
		}
		points = append(points, int(s.Points))
	}
	return points
}
