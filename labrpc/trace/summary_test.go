package trace_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labgob/wire"
	"distlabs/labrpc/trace"
)

// An offerArgs is a message that a lab describes.
type offerArgs struct{ Number int }

func (a offerArgs) String() string { return fmt.Sprintf("offer %d", a.Number) }

// Diagrams show a message in the words of its lab. Programs whose messages have other
// fields are shown with the names of these fields.
func TestMessagesHaveSummaries(t *testing.T) {
	trace.Describe("Market.Offer", offerArgs{}, nil)
	message := func(v any) trace.Payload {
		m, err := wire.Marshal(v)
		require.NoError(t, err)
		return m
	}
	type more struct{ Number, Price, Weight int }
	events, want := []trace.Event{}, []string{}
	for _, c := range []struct {
		event trace.Event
		want  string
	}{
		{trace.Event{Kind: trace.Send, Payload: message(offerArgs{3})}, "offer 3"},
		{trace.Event{Kind: trace.Send, Payload: message(more{Number: 3, Price: 7})}, "offer 3 {Price:7}"},
		{trace.Event{Kind: trace.Send, Payload: message(struct{ No, Price int }{0, 7})}, "Offer {No:0 Price:7}"},
		{trace.Event{Kind: trace.Send, Payload: message(struct{ No int }{0})}, "Offer {No:0}"},
		{trace.Event{Kind: trace.Send, Payload: message(struct{}{})}, "Offer"},
		{
			trace.Event{Kind: trace.Send, Reply: true, Payload: message(more{Price: 7})},
			"reply {Number:0 Price:7 Weight:0}",
		},
		{trace.Event{Kind: trace.Send, Payload: trace.Rendered("{No:3}")}, "Offer {No:3}"}, // of an old file
		{trace.Event{Kind: trace.Apply, Payload: message("x")}, `"x"`},
		{trace.Event{Kind: trace.Deliver}, ""},
	} {
		if c.event.Kind != trace.Apply {
			c.event.Method = "Market.Offer"
		}
		c.event.ID = int64(len(events) + 1)
		require.Equal(t, c.want, c.event.Summary(100))
		events, want = append(events, c.event), append(want, c.want)
	}

	var file bytes.Buffer
	require.NoError(t, trace.Write(&file, twoNodes, events))
	read, err := trace.Read(&file)
	require.NoError(t, err)
	data := dataOf(t, read, trace.HTMLOptions{})
	for i, e := range read.Events {
		require.Equal(t, want[i], e.Summary(100), "after reading")
		require.Equal(t, want[i], data.Words[data.Events[i].Label])
	}
	long := trace.Event{Kind: trace.Apply, Payload: message(strings.Repeat("x", 200))}
	require.LessOrEqual(t, len(long.Summary(50)), 50)
}
