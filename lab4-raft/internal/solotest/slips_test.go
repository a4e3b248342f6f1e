package solotest

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Each history violates its rule, unless the run tolerates the slip.
func TestSlips(t *testing.T) {
	stand := func(h *history) {
		h.now += 200 * ms
		h.send(own(1, bid(0, 1, empty)))
		h.send(own(2, bid(0, 1, empty)))
	}
	for _, tc := range []struct {
		name, rule string
		slip       Slips
		events     func(h *history)
	}{
		{"confirmed entries are resent", matchGoesForward, Slips{ResentEntries: true}, func(h *history) {
			h.lead()
			h.now += 2 * sendLag
			h.confirm(entries(1, h.propose(), 0), true)
			h.now += lag + ms
			h.send(own(1, entries(1, h.propose(), 0)))
		}},
		{"LeaderCommit falls", commitNeverDecreases, Slips{FallingCommit: true}, func(h *history) {
			h.lead()
			log := h.propose()
			h.confirm(entries(1, log, 0), true)
			h.send(own(1, request{method: appendEntries, term: 1, prev: log, last: log, commit: 1}))
			h.now += lag + ms
			h.send(own(1, entries(1, log, 1)))
		}},
		{"too many heartbeats", heartbeatRate, Slips{UnevenHeartbeats: true}, func(h *history) {
			h.lead()
			h.onIdle(1, 100)
		}},
		{"a deposed leader retries", stepsDown, Slips{StaleRetries: true}, func(h *history) {
			h.lead()
			h.send(own(1, entries(1, empty, 0)))
			h.exchange(entries(2, empty, 0), 2, true)
			h.now += deposedLag + ms
			h.send(own(1, entries(1, empty, 0)))
		}},
		{"a candidate asks once", candidateAsksAll, Slips{SlowCandidates: true}, func(h *history) {
			stand(h)
			h.after(2 * h.ElectionMax)
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			require.Equal(t, tc.rule, ruleOf(partB, tc.events))
			require.Empty(t, ruleOf(partB, func(h *history) {
				h.tolerate = tc.slip
				tc.events(h)
			}))
		})
	}
}

func TestSlipsHaveLimits(t *testing.T) {
	tolerant := func(events func(*history)) string {
		return ruleOf(partB, func(h *history) {
			h.tolerate = Slips{UnevenHeartbeats: true, StaleRetries: true, SlowCandidates: true}
			events(h)
		})
	}
	require.Equal(t, candidateAsksAll, tolerant(func(h *history) {
		h.now += 200 * ms
		h.send(own(1, bid(0, 1, empty)))
		h.after(h.ElectionMax)
	}), "a candidate never asks server 2")
	require.Equal(t, heartbeatRate, tolerant(func(h *history) {
		h.lead()
		h.after(h.ElectionMax)
	}), "the followers' timers expire")
	require.Equal(t, stepsDown, tolerant(func(h *history) {
		h.lead()
		h.exchange(entries(2, empty, 0), 2, true)
		h.now += deposedLag + ms
		h.send(own(1, entries(1, empty, 0)))
	}), "a deposed leader sends a new request")
}
