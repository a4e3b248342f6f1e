package grading

import (
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// Each late day costs 1 of the 10 points, up to 5, and submissions close after 7 days.
func TestOutcomesWithAClosingTime(t *testing.T) {
	runnertest.Slow(t)
	const (
		two   = "package toy // TestCountsUp0A TestCountsForTwo0A\n"
		eight = "package toy // TestGreets0B\n"
		ten   = "package toy\n"
	)
	noon := func(day int) time.Time { return gitDeadline.AddDate(0, 0, day).Add(-5 * time.Hour) }
	on := func(day int, code string) pushedCommit { return pushedCommit{at: noon(day), code: code} }
	type history = []pushedCommit
	type grading struct {
		day          int
		main, side   history // nil if the branch is unchanged
		extension    int
		commit, time string // in the extensions file
		points       int
		held         bool
		confirm      bool
	}
	start := on(0, two)
	const onTime, tooLate = "2020-11-10T12:00", "2020-11-19T12:00"
	toy := runnertest.Toy(t)
	stub := runnertest.ReadText(t, toy.Path("lab0-toy/greet.go"))
	for name, gradings := range map[string][]grading{
		"work after closing counts only with an extension": {
			{day: 8, main: history{start, on(7, eight)}, points: 3},
			{day: 30, main: history{start, on(7, eight), on(9, ten)}, points: 3},
			{day: 31, extension: 3, points: 5},
		},
		"all work is after closing": {
			{day: 30, main: history{on(9, ten)}},
			{day: 30, side: history{on(0, stub)}},
			{day: 30, side: history{on(0, eight)}, held: true},
		},
		"rebased after closing": {
			{day: 30, main: history{start, {at: noon(9), authored: noon(6), code: ten}}, points: 2, held: true},
		},
		"rebased without effect": {
			{day: 30, main: history{on(0, eight), {at: noon(9), authored: noon(6), code: ten}}, points: 8},
		},
		"appeared after closing": {
			{day: 8, main: history{start}, points: 2},
			{day: 9, main: history{start, on(6, ten)}, points: 5, held: true},
			{day: 9, points: 5, held: true, confirm: true},
			{day: 30, main: history{start, on(6, ten), on(20, eight)}, points: 5},
		},
		"appeared without effect": {
			{day: 8, main: history{on(0, eight)}, points: 8},
			{day: 9, main: history{on(0, eight), on(6, ten)}, points: 8},
		},
		"appeared and undid the work behind a final grade": {
			{day: 8, main: history{start, on(6, ten)}, points: 5},
			{day: 9, main: history{start, on(6, ten), on(7, two)}, points: 5},
		},
		"given an earlier date after grading": {
			{day: 10, main: history{on(9, ten)}},
			{day: 11, main: history{on(6, ten)}, points: 5, held: true},
		},
		"the history contradicts a date": {
			{day: 30, main: history{start, on(9, eight), on(6, ten)}, points: 5, held: true},
		},
		"the same files return a day later": {
			{day: 1, main: history{start, on(1, ten)}, points: 9},
			{day: 2, main: history{start, on(1, ten), {at: noon(1).Add(2 * time.Hour), code: two}, on(2, ten)}, points: 9},
		},
		"a confirmation covers only known work": {
			{day: 1, main: history{start}, side: history{on(1, eight)}, points: 2, held: true, confirm: true},
			{day: 3, side: history{on(1, eight), on(3, ten)}, points: 2, held: true, confirm: true},
			{day: 9, side: history{on(1, eight), on(3, ten), on(9, eight)}, points: 2},
			{day: 9, side: history{on(1, eight)}, points: 2},
		},
		"the earliest work after a forced commit decides": {
			{day: 9, main: history{on(0, eight), on(2, ten), on(9, two)}, commit: "HEAD~2", points: 8},
			{day: 9, main: history{on(0, eight), on(1, ten), on(9, two)}, commit: "HEAD~2", points: 8, held: true},
		},
		"a forced commit is after closing": {
			{day: 9, main: history{start, on(9, ten)}, commit: "HEAD", held: true},
			{day: 9, commit: "HEAD", time: tooLate, held: true},
			{day: 9, commit: "HEAD", time: onTime, points: 10},
		},
		"the files change, but their time doesn't": {
			{day: 1, main: history{on(0, eight)}, time: onTime, points: 8},
			{day: 5, main: history{on(0, eight), on(4, ten)}, time: onTime, points: 10, held: true},
			{day: 5, time: onTime, extension: 1, points: 10, held: true},
			{day: 5, time: onTime, commit: "HEAD~", points: 8},
		},
		"a time is older than the work": {
			{day: 5, main: history{on(0, eight), on(4, ten)}, time: onTime, points: 10, held: true},
			{day: 5, time: onTime, points: 10, held: true},
			{day: 5, time: onTime, commit: "HEAD", points: 10},
		},
		"a time overrules a date that the report has seen": {
			{day: 9, main: history{start, on(9, ten)}, points: 2},
			{day: 9, time: onTime, points: 10},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				s := newGitStudent(t, toy, rand.New(rand.NewPCG(1, 0)))
				s.lab.Late = marks.Late{PerDay: 1, Most: 5, Until: 7 * oneDay}
				out := t.TempDir()
				for i, step := range gradings {
					time.Sleep(time.Until(noon(step.day).Add(time.Hour)))
					if step.main != nil {
						s.setHistory(step.main)
					}
					if step.side != nil {
						s.importBranch("side", "greet.go", step.side)
					}
					s.listedCommit, s.listedTime = step.commit, step.time
					g, _ := s.grade(out, step.extension)
					require.Equal(t, float64(step.points), g.Points, "grading %d", i)
					require.Equal(t, step.held, s.isHeld(), "grading %d", i)
					if step.confirm {
						s.confirm(g)
					}
				}
			})
		})
	}
}
