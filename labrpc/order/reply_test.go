package order

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/result"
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
	all := story(MostSteps)
	require.Equal(t, all.Story, all.LastSteps())
	long := story(MostSteps + 220)
	short := long.LastSteps()
	require.Equal(t, long.Story[2*220:], short[1:])
	require.Contains(t, short[0], "220 earlier steps in "+result.ShortFile)
}

func TestShortRunWithoutStepsIsLeftOut(t *testing.T) {
	f := result.Failure{Cause: result.Violation, Rule: "FreeRunning", Text: "the clock showed the zero time"}
	r := &result.Result{Failure: &f}
	same := f
	a := Reply{Failure: &same, Failed: 3, Repeated: 3}
	require.NoError(t, a.AddShortTo(r, nil, t.TempDir()))
	require.Empty(t, f.Short)
	require.Empty(t, f.Files)
}

func TestALongRunIsNotShort(t *testing.T) {
	a := Reply{Failure: &result.Failure{Rule: "Order"}, Failed: 3, Repeated: 3}
	a.StorySteps = make([]explore.StoryStep, longestShortRun)
	require.NotEmpty(t, a.Short("Order"))
	a.StorySteps = append(a.StorySteps, explore.StoryStep{})
	require.Empty(t, a.Short("Order"))
}
