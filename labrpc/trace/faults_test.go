package trace

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFaults(t *testing.T) {
	send, lost := Event{Kind: Send, To: 1, Call: 1}, Event{Kind: Drop, To: 1, Call: 1, Cause: 1}
	crash, restart := Event{Kind: Crash, Node: 1}, Event{Kind: Restart, Node: 1}
	for name, c := range map[string]struct {
		events []Event
		want   []Kind
	}{
		"none":                {[]Event{send, {Kind: Deliver, To: 1, Call: 1}}, nil},
		"a lost message":      {[]Event{send, lost}, []Kind{Drop}},
		"a timeout":           {[]Event{send, {Kind: Timeout, To: 1, Call: 1, Cause: 1}}, []Kind{Drop}},
		"a duplicate's reply": {[]Event{send, {Kind: Duplicate, To: 1, Call: 1}, lost}, []Kind{Duplicate}},
		"lost in a crash":     {[]Event{send, crash, restart, lost}, []Kind{Crash}},
		"lost after a crash":  {[]Event{crash, restart, send, {Kind: Drop, To: 1, Cause: 3}}, []Kind{Crash, Drop}},
	} {
		for i := range c.events {
			c.events[i].ID = int64(i + 1)
		}
		require.Equal(t, c.want, Trace{Events: c.events}.Faults(), name)
	}
}
