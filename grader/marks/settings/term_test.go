package settings

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks/markstest"
)

const termSample = `zone: UTC
late: {per_day: 10%}
free_days: 3
free_days_per_deadline: 2
marked:
  exam: {points: 80, weight: 2}
labs:
  lab0-toy:
    weight: 1
    parts:
      0A: {points: 80, deadline: 2027-03-01}
      0B: {points: 10, deadline: 2027-03-08}
    marked:
      style: {points: 10}
  lab1-till:
    weight: 1
    deadline: 2027-04-01
    free_days_per_deadline: 9
`

func TestFreeDaysAndMarkedWork(t *testing.T) {
	c, err := parse(termSample)
	require.NoError(t, err)
	labs := c.Apply(markstest.Toys(), nil)
	require.Equal(t, 2, labs[0].Late.FreeLimit)
	require.Equal(t, 3, labs[1].Late.FreeLimit, "at most the budget")
	require.Equal(t, 100, labs[0].Points())
	require.Equal(t, 90, labs[0].Tested().Points())
	require.Equal(t, []string{"0B", "style"}, c.Schedule(labs[0])[1].Parts, "marked work is due with the last part")
	require.InDelta(t, 25, c.Share("lab0-toy"), 1e-9)
}

func TestMistakesInFreeDaysAndMarkedWork(t *testing.T) {
	for _, test := range []struct{ old, with, want string }{
		{"free_days: 3", "free_days: 72h", "whole number of days"},
		{"free_days: 3", "free_days: -1", "whole number of days"},
		{"free_days: 3\n", "", "needs the number of free days for the term"},
		{"late: {per_day: 10%}\n", "", "needs a late penalty"},
		{"    deadline: 2027-04-01\n", "", "add the missing ones in lab1-till"},
		{"10%}", "all, most: 50%}", "most has no effect"},
		{"style:", "Exam:", "its own name"},
		{"style:", "0a:", "already the name of a lab or a tested part"},
		{"style:", "email:", "already has another meaning"},
		{"style:", "=1+1:", "can't be the name"},
		{"style: {points: 10}", "style: {bonus: true}", "needs its points"},
		{"style: {points: 10}", "style: {points: 10, deadline: 2027-03-09}", "due together with a tested part"},
		{"style: {points: 10}", "style: {points: 10, file: ../DESIGN.md}", "directly in the lab's folder"},
		{"style: {points: 10}", "style: {points: 10, file: a.md}\n      plan: {points: 5, file: A.pdf}", "can't be told apart"},
		{"80, weight: 2", "80", "needs a weight"},
	} {
		_, err := parse(strings.Replace(termSample, test.old, test.with, 1))
		require.ErrorContains(t, err, test.want, test.with)
	}
}
