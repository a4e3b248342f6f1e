package grading

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// A student has a final grade for work from the first late day, and then pushes again on the third.
func TestALaterPushNeverLowersAFinalGrade(t *testing.T) {
	const broken = "package toy // TestCountsUp0A\n"
	for _, test := range []struct {
		name       string
		late       marks.Late
		extension  int // from the second grading on
		next       string
		listedTime string
		change     func(*gitStudent)
		counted    int // an index in the history
		isHeld     bool
	}{
		{name: "no late rule", next: broken},
		{name: "more time", late: marks.Late{PerDay: 1}, extension: 3, next: broken},
		{name: "a listed time", listedTime: "2020-11-11T17:00:00Z", next: broken},
		{name: "a tie goes to the newer work", next: "package toy // tidied\n", counted: 1},
		{name: "a forced commit wins", next: broken, counted: 1, change: func(s *gitStudent) { s.listedCommit = s.history[1].id }},
		{name: "the commit is gone", next: broken, isHeld: true, change: func(s *gitStudent) {
			s.setHistory(s.history[1:])
			s.work.Git("reflog", "expire", "--expire=now", "--all")
			s.work.Git("gc", "-q", "--prune=now")
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
			s.lab.Late, s.listedTime = test.late, test.listedTime
			out := t.TempDir()
			history := []pushedCommit{
				{at: gitDeadline.Add(oneDay), code: "package toy\n"},
				{at: gitDeadline.Add(3 * oneDay), code: test.next},
			}
			s.setHistory(history[:1])
			s.grade(out, 0)
			require.False(t, s.isHeld())
			if s.setHistory(history); test.change != nil {
				test.change(s)
			}
			for range 2 {
				g, _ := s.grade(out, test.extension)
				require.Equal(t, s.history[test.counted].id, g.Commit)
				require.Equal(t, test.isHeld, s.isHeld())
				require.Zero(t, g.Charge().Cost)
			}
		})
	}
}
