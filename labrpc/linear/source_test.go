package linear

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labgob/wire"
	"distlabs/labrpc/trace"
)

// hasSource reports whether a call that returns out has a source. A reply with some content arrives, followed by the
// other events, either while the call runs or just before it begins.
func hasSource[O comparable](t *testing.T, out O, content any, during bool, others ...trace.Event) bool {
	h := NewHistory(Model[int, int, O]{}, func() time.Duration { return 0 })
	payload, err := wire.Marshal(content)
	require.NoError(t, err)
	arrive := func() {
		h.observe(&trace.Event{ID: 1, Kind: trace.Send, Reply: true, Payload: payload})
		h.observe(&trace.Event{ID: 2, Kind: trace.Deliver, Reply: true, Cause: 1})
		for _, e := range others {
			h.observe(&e)
		}
	}
	if !during {
		arrive()
	}
	op := h.Client(0).Begin("x", 0)
	if during {
		arrive()
	}
	op.End(out)
	return op.r.source() != nil
}

// A node is the source of an output only if its reply contained the output and made the call return.
func TestSource(t *testing.T) {
	type Stamped struct {
		Seq, Writer int
		Value       string
	}
	type Wrapped struct {
		Status string
		Result Stamped
	}
	type output struct{ value string }
	stamped := Stamped{Seq: 1, Writer: 2, Value: "a"}

	require.True(t, hasSource(t, "a", "a", true))
	require.True(t, hasSource(t, "a", stamped, true))
	require.True(t, hasSource(t, output{"a"}, stamped, true))
	require.True(t, hasSource(t, stamped, Wrapped{Result: stamped}, true))

	require.False(t, hasSource(t, "b", stamped, true), "the last reply of a quorum has another value")
	require.False(t, hasSource(t, output{"b"}, stamped, true))
	require.False(t, hasSource(t, "ok", struct{}{}, true), "an acknowledgement has no value")
	require.False(t, hasSource(t, 1, stamped, true), "either number could be the output")
	require.False(t, hasSource(t, "a", "a", false), "the reply belongs to an earlier call")
	require.False(t, hasSource(t, "a", "a", true, trace.Event{Kind: trace.Timeout}), "a timeout ended the call")
}
