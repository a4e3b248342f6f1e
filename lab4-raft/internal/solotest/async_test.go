package solotest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
)

// An overlap tells the specification for runs with pauses what server 0 of three receives and shows.
type overlap struct {
	*asyncSpec
	log func(terms ...int) *entry
}

func (o overlap) answer(m *openRequest, term int, yes bool) {
	o.onReplyTo(m, reply{method: m.method, term: term, yes: yes})
}

// lead lets the server win a term with the vote of server 1.
func (o overlap) lead(term int, log *entry) {
	m := own(1, bid(0, term, log))
	o.onSend(m, 0)
	o.onAnswer(m, 0, reply{term: term, yes: true})
}

// In each case, the server is correct if wrong is false. Otherwise it differs in one point, and violates the rule.
func TestOverlappingHistories(t *testing.T) {
	for _, tc := range []struct {
		name, part, rule string
		events           func(o overlap, wrong bool)
	}{
		{"a reply that is overtaken", partA, termsNeverDecrease, func(o overlap, wrong bool) {
			first := o.onArrival(entries(1, empty, 0))
			o.answer(o.onArrival(entries(2, empty, 0)), 2, true)
			o.answer(first, 1, true)
			o.onGetState(either(wrong, 1, 2), false)
		}},
		{"a request of an old term", partA, staleTermRefused, func(o overlap, wrong bool) {
			o.onGetState(2, false)
			o.answer(o.onArrival(entries(1, empty, 0)), 2, wrong)
		}},
		{"two candidates at once", partA, oneVotePerTerm, func(o overlap, wrong bool) {
			first := o.onArrival(bid(1, 1, empty))
			o.answer(o.onArrival(bid(2, 1, empty)), 1, true)
			o.answer(first, 1, wrong)
		}},
		{"a heartbeat that leaves late", partA, followersArePassive, func(o overlap, wrong bool) {
			o.lead(1, empty)
			o.answer(o.onArrival(entries(2, empty, 0)), 2, true)
			o.onSend(own(1, entries(either(wrong, 2, 1), empty, 0)), 0)
		}},
		{"entries that overtake a candidate", partB, voteUpToDate, func(o overlap, wrong bool) {
			candidate := o.onArrival(bid(2, 2, empty))
			term := either(wrong, 1, 2) // entries of term 2 may have come after the vote
			o.answer(o.onArrival(entries(term, o.log(term), 0)), term, true)
			o.answer(candidate, 2, true)
		}},
		{"a confirmation that a later leader overtakes", partC, persistBeforePromise, func(o overlap, wrong bool) {
			first := o.onArrival(entries(1, o.log(1), 0))
			if !wrong {
				o.onArrival(entries(2, o.log(2), 0))
			}
			o.onSave(savedState(2, raftapi.Nobody, empty, empty), nil)
			o.answer(first, 1, true)
		}},
		{"an earlier leader removes entries", partC, persistBeforePromise, func(o overlap, wrong bool) {
			o.onArrival(entries(1, o.log(1), 0))
			second := o.onArrival(entries(2, o.log(2), 0))
			o.onSave(savedState(2, raftapi.Nobody, o.log(2), empty), nil)
			o.answer(second, 2, true)
			o.onSave(savedState(2, raftapi.Nobody, o.log(either(wrong, 1, 2)), empty), nil)
		}},
		{"a commit without a majority", partB, commitRule, func(o overlap, wrong bool) {
			o.lead(1, empty)
			o.onStartCommand("x", 2, 1, true)
			m := own(1, entries(1, o.elections[1].log, 0))
			o.onSend(m, 0)
			o.onAnswer(m, 0, reply{term: 1, yes: !wrong})
			m.commit = 2
			o.onSend(m, 0)
		}},
		{"a command overtakes a snapshot", partD, appliesInOrder, func(o overlap, wrong bool) {
			first, second := o.log(1), o.log(1, 1)
			o.onCommitIndex(second)
			if !wrong {
				o.onApply(raftapi.ApplyMsg{SnapshotValid: true, Snapshot: []byte(first.snapshot()), SnapshotIndex: 1, SnapshotTerm: 1})
			}
			o.onApply(raftapi.ApplyMsg{CommandValid: true, Command: second.command, CommandIndex: 2})
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			ruleIf := func(wrong bool) string {
				return ruleOf(tc.part, func(h *history) {
					o := overlap{asyncSpec: newAsyncSpec(&h.spec), log: h.log}
					o.onStart(0)
					tc.events(o, wrong)
				})
			}
			require.Empty(t, ruleIf(false))
			require.Equal(t, tc.rule, ruleIf(true))
		})
	}
}
