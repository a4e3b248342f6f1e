package batch

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

func TestPartsThatRanOnStubs(t *testing.T) {
	course := runnertest.Toy(t)
	g := &Grading{Course: course, Lab: &course.Labs[0]}
	g.Lab.Parts[1].On = []string{"0A"}
	sub := intake.Of("ada", map[string][]byte{"greet.go": []byte("package toy")})
	sub.StandIns = []string{"counter.go"}
	parts := func(missing ...string) []marks.PartScore {
		grade := &marks.Grade{Refusals: []marks.Refused{{Path: "mine.go"}}, Parts: []marks.PartScore{{Name: "0A"}, {Name: "0B"}}}
		require.NoError(t, g.markReplaced(grade, sub, missing))
		for i := range grade.Parts {
			require.NotEmpty(t, grade.Parts[i].Files)
			grade.Parts[i].Files = "" // a digest
		}
		return grade.Parts
	}
	require.Equal(t, []marks.PartScore{
		{Name: "0A", Replaced: sub.StandIns, OnlyStubs: true},
		{Name: "0B", Replaced: sub.StandIns},
	}, parts())
	require.Equal(t, []marks.PartScore{{Name: "0A", OnlyStubs: true}, {Name: "0B"}}, parts("counter.go"),
		"the rejected file is not why the stub was used")
}
