package simtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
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

func TestALongRunIsNotShort(t *testing.T) {
	a := Reply{Failure: &Failure{Rule: "Order"}, Failed: 3, Repeated: 3}
	a.StorySteps = make([]explore.StoryStep, longestShortRun)
	require.NotEmpty(t, a.Short("Order"))
	a.StorySteps = append(a.StorySteps, explore.StoryStep{})
	require.Empty(t, a.Short("Order"))
}

// Two actions may be taken at the same time, with no event between them.
func TestChangesFollowTheirAction(t *testing.T) {
	tick := explore.Step{Kind: explore.Act, Method: "tick", To: 1}
	note := func(id int64) trace.Event { return trace.Event{ID: id, Kind: trace.Note, Node: 1, Text: "tick"} }
	steps := []explore.Step{tick, {Kind: explore.Deliver}, {Kind: explore.Act, Method: "crash", To: 1}, tick}
	events := []trace.Event{{ID: 1, Kind: trace.Note, Node: trace.Nobody, Text: "begin"}, note(2), note(3)}
	require.Equal(t, []int64{0, 2, 2, 2, 3}, lastActions(steps, events))
}
