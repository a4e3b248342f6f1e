package grading

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

func TestBrokenPromises(t *testing.T) {
	course := &runner.Course{Root: t.TempDir()}
	lab := &runnertest.Toy(t).Labs[0]
	broken, err := BrokenPromises(course, lab)
	require.NoError(t, err)
	require.Empty(t, broken, "there is no handout")
	for _, c := range []struct{ name, handout, sentence string }{
		{"as in the table", "| 0A counting | 8 |\n| 0B greeting | 2 |\n\n## 0A: counting\n\nCount.\n", ""},
		{
			name:    "another table",
			handout: "# Lab\n\n## Overview\n\n| 0A counting | 8 |\n| 0B greeting | 2 |\n\n## Weeks\n\n| 0A | 3 |\n",
		},
		{"points", "| 0A counting | 9 |\n| 0B greeting | 2 |\n", "promises 9 points for 0A, but the lab table says 8"},
		{"missing part", "| 0A counting | 8 |\n", "does not list any points for 0B, but the lab table says 2"},
		{
			name:     "unknown part",
			handout:  "| 0A counting | 8 |\n| 0B greeting | 2 |\n| 0C more | 1 |\n",
			sentence: "promises points for 0C, which is not in the lab table",
		},
		{
			name:     "bonus in the overview",
			handout:  "| 0A counting | 8 |\n| 0B greeting (bonus) | 2 |\n",
			sentence: "calls 0B a bonus part in its overview, but the lab table requires it",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			intaketest.Write(t, course.Root, map[string]string{"handouts/lab0-toy.md": c.handout})
			broken, err := BrokenPromises(course, lab)
			require.NoError(t, err)
			if c.sentence == "" {
				require.Empty(t, broken)
				return
			}
			require.Equal(t, []string{"handouts/lab0-toy.md " + c.sentence}, broken)
		})
	}

	lab.Parts[1].Bonus = true
	const points = "| 0A counting | 8 |\n| 0B greeting (bonus) | 2 |\n"
	withoutBonus := strings.Replace(points, " (bonus)", "", 1)
	intaketest.Write(t, course.Root, map[string]string{"handouts/lab0-toy.md": withoutBonus})
	broken, err = BrokenPromises(course, lab)
	require.NoError(t, err)
	require.Equal(t,
		[]string{"handouts/lab0-toy.md does not call 0B a bonus part in its overview, but the lab table does"}, broken)

	for _, c := range []struct {
		own, common string
		cost        int
		sentence    string
	}{
		{"", "No word.", 0, ""},
		{"", "Data races cost <!-- race-cost -->20 %.", 20, ""},
		{
			common: "Data races cost <!-- race-cost -->20 %.",
			cost:   10,
			sentence: "handouts/testing.md says that data races cost 20% of a part in lab0-toy, but " +
				"the lab table says 10%",
		},
		{
			common: "No word.",
			cost:   10,
			sentence: "handouts/testing.md does not state the data race penalty for lab0-toy: " +
				"add a sentence containing <!-- race-cost -->10 %",
		},
		{
			own:    "Here, data races cost <!-- race-cost -->10 %.",
			common: "Data races cost <!-- race-cost -->20 %.",
			cost:   10,
		},
		{
			own:  "Here, data races cost <!-- race-cost -->10 %.",
			cost: 0,
			sentence: "handouts/lab0-toy.md says that data races cost 10% of a part in lab0-toy, but " +
				"the lab table says 0%",
		},
	} {
		lab.RaceCost = c.cost
		intaketest.Write(t, course.Root, map[string]string{
			"handouts/lab0-toy.md": points + c.own,
			"handouts/testing.md":  c.common,
		})
		broken, err = BrokenPromises(course, lab)
		require.NoError(t, err)
		require.Equal(t, c.sentence, strings.Join(broken, " "))
	}
}
