package batch

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// Part 1B builds on part 0B of another lab, whose file is missing.
func TestUnwrittenPrerequisites(t *testing.T) {
	course := runnertest.Toy(t)
	g := &Grading{Course: course, Lab: &course.Labs[1]}
	files, err := course.Reference(g.Lab)
	require.NoError(t, err)
	delete(files, "lab0-toy/greet.go")
	sub := intake.Of("ada", files)
	sub.StandIns = []string{"lab0-toy/greet.go"}

	grade := &marks.Grade{Parts: []marks.PartScore{{Name: "1A"}, {Name: "1B"}}}
	require.NoError(t, g.markUnwritten(grade, sub))
	require.Equal(t, []marks.PartScore{{Name: "1A"}, {Name: "1B", Lacks: []string{"0B"}}}, grade.Parts)

	g.Lab.Parts[1].Avoidable = []string{"0B"}
	grade = &marks.Grade{Parts: []marks.PartScore{{Name: "1B"}}}
	require.NoError(t, g.markUnwritten(grade, sub))
	require.Empty(t, grade.Parts[0].Lacks, "some designs don't need 0B")
}
