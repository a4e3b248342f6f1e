package solotest

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/simtest"
)

// A missing election is blamed on a comparison with > only if the server's earlier elections fit that mistake.
func TestHintAboutStrictComparisons(t *testing.T) {
	elects := func(h *history, after time.Duration) {
		h.now += after
		h.send(own(1, bid(0, h.term+1, empty)))
	}
	for _, c := range []struct {
		name    string
		before  func(h *history)
		hasHint bool
		shows   string
	}{
		{name: "the timer never expires", before: func(*history) {}, hasHint: true},
		{name: "a candidate may need two timeouts", before: func(h *history) { elects(h, 400*ms) }, hasHint: true},
		{name: "a candidate's timer has worked", before: func(h *history) { elects(h, 200*ms) }},
		{name: "the timer has started a PreVote", before: func(h *history) {
			h.now += 200 * ms
			h.onOwnMethod()
		}},
		{name: "a follower's timer has worked", before: func(h *history) {
			elects(h, 400*ms)
			h.exchange(entries(2, empty, 0), 2, true)
		}},
		{name: "a deposed leader", shows: "stopped leading at 0.211s", before: func(h *history) {
			h.lead()
			h.now += 10 * ms
			h.exchange(entries(2, empty, 0), 2, true)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var failed *history
			rule := ruleOf("4A", func(h *history) {
				failed = h
				c.before(h)
				h.after(time.Second)
			})
			require.Equal(t, candidateAsksAll, rule)
			require.Contains(t, failed.message, "in time")
			require.Contains(t, failed.message, c.shows)
			require.Equal(t, c.hasHint, strings.Contains(failed.message, simtest.ExactSleep), failed.message)
		})
	}
}

// A new leader that stops leading is told about a larger term only if it has received one.
func TestLeaderThatStepsDownEarly(t *testing.T) {
	for _, c := range []struct {
		name   string
		before func(h *history)
		rule   string
	}{
		{name: "no larger term", rule: fewElections, before: func(*history) {}},
		{name: "a prompt reply", rule: stepsDown, before: func(h *history) {
			h.onAnswer(own(2, entries(1, empty, 0)), h.now, reply{term: 5})
		}},
		{name: "a late reply", rule: stepsDown, before: func(h *history) {
			h.onAnswer(own(2, bid(0, 1, empty)), h.now, reply{term: 5})
		}},
		{name: "a refused candidate", rule: stepsDown, before: func(h *history) {
			h.exchange(bid(2, 5, empty), 1, false)
		}},
	} {
		require.Equal(t, c.rule, ruleOf("4A", func(h *history) {
			h.lead()
			c.before(h)
			h.onGetState(1, false)
		}), c.name)
	}
}

// A refusal is blamed for a late election only if the server wasn't allowed to restart its timer then.
func TestRefusalThatDeposesALeaderIsNotBlamed(t *testing.T) {
	require.Equal(t, candidateAsksAll, ruleOf("4B", func(h *history) {
		h.lead()
		h.propose()
		h.now += 10 * ms
		h.exchange(bid(2, 5, empty), 5, false)
		h.after(time.Second)
	}))
	require.Equal(t, onlyVotesDelay, ruleOf("4B", func(h *history) {
		h.exchange(bid(1, 1, empty), 1, true)
		h.now += 10 * ms
		h.exchange(bid(2, 1, empty), 1, false)
		h.after(time.Second)
	}))
}

func TestSkippedTermIsNotAnEarlyElection(t *testing.T) {
	require.Equal(t, newerTermTakenUp, ruleOf("4A", func(h *history) { h.exchange(entries(3, empty, 0), 4, false) }))
	require.Equal(t, electionTimeouts, ruleOf("4A", func(h *history) {
		h.exchange(entries(3, empty, 0), 3, true)
		h.onGetState(4, false)
	}))
}

func TestStartIsBlamedForItsResult(t *testing.T) {
	require.Equal(t, leaderTakesCommands, ruleOf("4B", func(h *history) {
		h.exchange(entries(1, empty, 0), 1, true)
		h.onStartCommand("x", 1, 1, true)
	}))
}
