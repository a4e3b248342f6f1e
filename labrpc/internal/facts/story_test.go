package facts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// Two actions may be taken at the same time, with no event between them.
func TestChangesFollowTheirAction(t *testing.T) {
	tick := explore.Step{Kind: explore.Act, Method: "tick", To: 1}
	note := func(id int64) trace.Event { return trace.Event{ID: id, Kind: trace.Note, Node: 1, Text: "tick"} }
	steps := []explore.Step{tick, {Kind: explore.Deliver}, {Kind: explore.Act, Method: "crash", To: 1}, tick}
	events := []trace.Event{{ID: 1, Kind: trace.Note, Node: trace.Nobody, Text: "begin"}, note(2), note(3)}
	require.Equal(t, []int64{0, 2, 2, 2, 3}, lastActions(steps, events))
}
