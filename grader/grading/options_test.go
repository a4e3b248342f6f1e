package grading

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

func TestAReportLacksTheBonusPartsThatWereAddedLater(t *testing.T) {
	parts := []marks.Part{{Name: "5A"}, {Name: "5E", Bonus: true}, {Name: "5T", Bonus: true}}
	course := &runner.Course{Labs: []marks.Lab{{Dir: "lab5-kvraft", Parts: parts}}}
	graded := func(o Options) []marks.Part {
		lab, err := o.GradedLab(course)
		require.NoError(t, err)
		return lab.Parts
	}

	o := Options{Lab: "lab5-kvraft"}
	require.Equal(t, parts[:2], graded(o), "a report that doesn't list the lab's parts")
	o.LabParts = []string{"5A"}
	require.Equal(t, parts[:1], graded(o))
	o.UseSettings(course)
	require.Equal(t, parts, graded(o), "a new grading")
}

func TestNoOldReportOfLab1HasPart1R(t *testing.T) {
	for _, o := range []Options{{Lab: "lab1-clocks"}, {Lab: "lab1-clocks", LabParts: []string{"1A", "1B", "1C", "1D"}}} {
		require.True(t, o.Predates(marks.Part{Name: "1R", Bonus: true}))
		require.False(t, o.Predates(marks.Part{Name: "1D", Bonus: true}), "an instructor may have made it a bonus part")
	}
}
