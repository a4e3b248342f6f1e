package simtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
)

// A failure shows the last steps of a run, each with all of its lines.
func TestLastSteps(t *testing.T) {
	story := func(steps int) *Reply {
		var a Reply
		for i := range steps {
			a.StorySteps = append(a.StorySteps, explore.StoryStep{Number: i + 1, Text: "a → b: Add {}", Reply: "{}"})
		}
		a.Story = explore.Lines(a.StorySteps)
		return &a
	}
	all := story(mostSteps)
	require.Equal(t, all.Story, all.LastSteps())
	long := story(mostSteps + 220)
	short := long.LastSteps()
	require.Equal(t, long.Story[2*220:], short[1:])
	require.Contains(t, short[0], "220 earlier steps in "+ShortFile)
}

func TestShortRunWithoutStepsIsLeftOut(t *testing.T) {
	f := Failure{Cause: Violation, Rule: "FreeRunning", Text: "the clock showed the zero time"}
	result := Result{Failure: &f}
	same := f
	require.NoError(t, result.AddShort(Reply{Failure: &same, Failed: 3, Repeated: 3}, nil, t.TempDir()))
	require.Empty(t, f.Short)
	require.Empty(t, f.Files)
}
