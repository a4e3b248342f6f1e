package chordtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc/trace"
	"distlabs/labrpc/trace/tracetest"
)

// Node 0 replies to a FindNode for 12 with these contacts. K is 3.
func TestTreeChecker(t *testing.T) {
	for _, c := range []struct {
		name  string
		named []uint64
		want  string
	}{
		{"no contacts", nil, ""},
		{"the closest first", []uint64{13, 14, 8}, ""},
		{"the closest last", []uint64{8, 14, 13}, chordtest.ClosestAreNamed},
		{"in the order of a ring", []uint64{13, 8, 14}, chordtest.ClosestAreNamed},
		{"one twice", []uint64{13, 13}, chordtest.ClosestAreNamed},
		{"more than K", []uint64{12, 13, 14, 15}, chordtest.ClosestAreNamed},
	} {
		t.Run(c.name, func(t *testing.T) {
			var reply chordapi.FindNodeReply
			for _, id := range c.named {
				reply.Contacts = append(reply.Contacts, chordapi.Contact{ID: chordapi.ID{Lo: id}})
			}
			s := tracetest.NewStory(t, chordtest.NewTreeChecker(3))
			say := func(call int64, reply bool, message any) {
				s.Add(trace.Event{Kind: trace.Send, Method: "Kademlia.FindNode", Call: call, Reply: reply,
					Payload: s.Payload(message)})
			}
			say(7, true, &reply) // there was no request, so the checker ignores it
			say(5, false, &chordapi.FindNodeArgs{Target: chordapi.ID{Lo: 12}})
			require.NoError(t, s.Violation)
			say(5, true, &reply)
			require.Equal(t, c.want, tracetest.Rule(t, s.Violation))
		})
	}
}
