package solotest

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A history tells the specification what server 0 of three receives and shows.
type history struct {
	spec
	message string // of its violation
}

// A violation is the rule that a history has violated.
type violation string

func (h *history) violates(rule, format string, args ...any) {
	h.message = fmt.Sprintf(format, args...)
	panic(violation(rule))
}

func (*history) tell(string, ...any) {}

// ruleOf returns the rule that a history violates, or "".
func ruleOf(part string, events func(*history)) (rule string) {
	h := new(history)
	options := raftapi.Options{ElectionMin: 150 * ms, ElectionMax: 300 * ms, Heartbeat: 50 * ms}
	options.Servers = []labrpc.NodeID{0, 1, 2}
	h.spec = newSpec(setup{Options: options, part: part, servers: 3}, h)
	h.now = ms
	h.onStart(0)
	defer func() {
		if p := recover(); p != nil {
			rule = string(p.(violation))
		}
	}()
	events(h)
	return ""
}

// log returns the log with entries of these terms. The command of an entry is ten times its index plus its term.
func (h *history) log(terms ...int) *entry {
	log := empty
	for _, term := range terms {
		next := h.tree[place{log.index + 1, term}]
		if next == nil {
			next = h.tree.add(log, term, 10*(log.index+1)+term)
		}
		log = next
	}
	return log
}

func (h *history) after(d time.Duration) {
	h.now += d
	h.onTime(true)
}

func (h *history) exchange(m request, term int, yes bool) {
	h.onRequest(m)
	h.onReply(reply{method: m.method, term: term, yes: yes})
}

func bid(from labrpc.NodeID, term int, log *entry) request {
	return request{method: requestVote, from: from, term: term, prev: empty, last: log}
}

// entries returns an AppendEntries of server 1 with the entries of a log after an index.
func entries(term int, log *entry, after int) request {
	return request{method: appendEntries, from: 1, term: term, prev: log.upTo(after), last: log}
}

// own turns a request into one of the server.
func own(to labrpc.NodeID, m request) request {
	m.from, m.to = 0, to
	return m
}

func (h *history) send(m request) { h.onSend(m, h.now) }

// lead lets the server win the next term with the vote of server 1.
func (h *history) lead() {
	h.now += 200 * ms
	m := own(1, bid(0, h.term+1, h.logs[0]))
	h.send(m)
	h.onAnswer(m, h.now, reply{term: m.term, yes: true})
	h.onGetState(m.term, true)
}

// propose lets the leader append a command, and returns its log.
func (h *history) propose() *entry {
	index := h.logs[0].index + 1
	h.onStartCommand(10*index+h.term, index, h.term, true)
	return h.logs[0]
}

// confirm lets the leader send a request to server 1, which replies immediately.
func (h *history) confirm(m request, yes bool) {
	h.now += ms
	h.send(own(1, m))
	h.onAnswer(own(1, m), h.now, reply{term: m.term, yes: yes})
}

func (h *history) apply(e *entry) {
	h.onApply(raftapi.ApplyMsg{CommandValid: true, Command: e.command, CommandIndex: e.index})
}

func (h *history) save(term int, vote labrpc.NodeID, log, base *entry) {
	h.onSave(savedState(term, vote, log, base), []byte(base.snapshot()))
}

// savedState returns a state with the entries of log after base.
func savedState(term int, vote labrpc.NodeID, log, base *entry) raftapi.Saved {
	saved := raftapi.Saved{CurrentTerm: term, VotedFor: vote}
	saved.LastIncludedIndex, saved.LastIncludedTerm = base.index, base.term
	saved.Log = entries(term, log, base.index).args().(raftapi.AppendEntriesArgs).Entries
	return saved
}

// store lets the server save, confirm and apply a log of term 1 that is committed.
func (h *history) store(log *entry) {
	h.onCommitIndex(log)
	h.save(1, raftapi.Nobody, log, empty)
	h.exchange(entries(1, log, 0), 1, true)
	for index := range log.index {
		h.apply(log.upTo(index + 1))
	}
}

// In each case, the server is correct if wrong is false. Otherwise it differs in one point, and violates the rule.
func TestHistories(t *testing.T) {
	for _, tc := range []struct {
		name, part, rule string
		events           func(h *history, wrong bool)
	}{
		{"a request of an old term", partA, staleTermRefused, func(h *history, wrong bool) {
			h.exchange(entries(2, empty, 0), 2, true)
			h.exchange(entries(1, empty, 0), 2, wrong)
		}},
		{"two candidates", partA, oneVotePerTerm, func(h *history, wrong bool) {
			h.exchange(bid(1, 1, empty), 1, true)
			h.exchange(bid(2, 1, empty), 1, wrong)
		}},
		{"a follower ignores a candidate", partA, newerTermTakenUp, func(h *history, wrong bool) {
			h.exchange(entries(1, empty, 0), 1, true)
			h.after(290 * ms)
			term := either(wrong, 2, 1) // after its own election, it knows no leader
			h.onGetState(term, false)
			h.exchange(bid(2, 3, empty), term, false)
		}},
		{"a server that has just started ignores a candidate", partA, newerTermTakenUp, func(h *history, wrong bool) {
			h.after(either(wrong, 250*ms, 140*ms))
			h.exchange(bid(2, 1, empty), 0, false)
		}},
		{"no vote in a term that has a leader", partA, newerTermTakenUp, func(h *history, wrong bool) {
			if !wrong {
				h.exchange(entries(1, empty, 0), 1, true)
			}
			h.after(250 * ms)
			term := either(wrong, 2, 1) // in term 1, it might have become a candidate itself
			h.exchange(bid(2, term, empty), term, false)
		}},
		{"a vote for the leader of the term", partA, oneVotePerTerm, func(h *history, wrong bool) {
			h.exchange(bid(2, 1, empty), 1, true)
			if !wrong {
				h.exchange(entries(1, empty, 0), 1, true)
			}
			h.exchange(bid(1, 1, empty), 1, true)
		}},
		{"the leader of the term is saved as the vote", partC, oneVotePerTerm, func(h *history, wrong bool) {
			h.save(1, 2, empty, empty)
			h.exchange(bid(2, 1, empty), 1, true)
			h.onRequest(entries(1, empty, 0))
			h.save(1, either[labrpc.NodeID](wrong, raftapi.Nobody, 1), empty, empty)
		}},
		{"a refusal is no evidence for an entry without a command", partB, voteUpToDate, func(h *history, wrong bool) {
			h.lead()
			h.onAnswer(own(2, entries(1, empty, 0)), h.now, reply{term: 2})
			h.onGetState(2, false)
			h.after(250 * ms)
			h.exchange(bid(1, 2, empty), 2, false)
			h.send(own(1, bid(0, 3, either(wrong, h.log(2), empty))))
		}},
		{"Start skips an index", partB, leaderTakesCommands, func(h *history, wrong bool) {
			h.lead()
			h.onStartCommand("x", 2, 1, true)
			first := raftapi.Entry{Index: 1, Term: 1, Command: either[any](wrong, "x", nil)}
			h.find("an AppendEntries", 0, 0, []raftapi.Entry{first})
		}},
		{"a refusal after a snapshot of applied entries", partD, acceptsWhatFits, func(h *history, wrong bool) {
			log := h.log(1)
			h.store(log)
			h.exchange(request{method: installSnapshot, from: 1, term: 1, prev: empty, last: log, commit: 1}, 1, true)
			h.now += either(wrong, applyLag+ms, applyLag)
			h.checkApplied(true)
			h.exchange(entries(1, log, 1), 1, false)
		}},
		{"a snapshot reaches the service during a refusal", partD, acceptsWhatFits, func(h *history, wrong bool) {
			log := h.log(1)
			h.store(log)
			h.exchange(request{method: installSnapshot, from: 1, term: 1, prev: empty, last: log, commit: 1}, 1, true)
			h.onRequest(entries(1, log, 1))
			h.onApply(raftapi.ApplyMsg{SnapshotValid: true, Snapshot: []byte(log.snapshot()), SnapshotIndex: 1, SnapshotTerm: 1})
			h.onReply(reply{method: appendEntries, term: 1})
			h.exchange(entries(1, log, 1), 1, !wrong)
		}},
		{"a refusal while a snapshot waits for the service", partD, acceptsWhatFits, func(h *history, wrong bool) {
			log := h.log(1)
			h.onCommitIndex(log)
			h.onRequest(request{method: installSnapshot, from: 1, term: 1, prev: empty, last: log, commit: 1})
			h.save(1, raftapi.Nobody, log, log)
			h.onReply(reply{method: installSnapshot, term: 1, yes: true})
			if wrong {
				h.onApply(raftapi.ApplyMsg{SnapshotValid: true, Snapshot: []byte(log.snapshot()), SnapshotIndex: 1, SnapshotTerm: 1})
			}
			h.exchange(entries(1, log, 1), 1, false)
		}},
		{"an early election", partA, electionTimeouts, func(h *history, wrong bool) {
			h.after(either(wrong, 90*ms, 100*ms))
			h.onGetState(1, false)
		}},
		{"an election after two timeouts", partA, onlyVotesDelay, func(h *history, wrong bool) {
			h.exchange(bid(1, 1, empty), 1, true)
			h.after(200 * ms)
			h.exchange(bid(2, 1, empty), 1, false)
			h.after(either(wrong, 600*ms, 400*ms))
		}},
		{"a vote during a PreVote", partA, electionTimeouts, func(h *history, wrong bool) {
			h.after(200 * ms)
			if !wrong {
				h.onOwnMethod()
			}
			h.exchange(bid(1, 1, empty), 1, true)
			h.after(40 * ms)
			h.onGetState(2, false)
		}},
		{"a PreVote that has waited for the disk", partA, electionTimeouts, func(h *history, wrong bool) {
			h.after(200 * ms)
			h.exchange(bid(1, 1, empty), 1, true)
			if !wrong {
				h.onOwnMethod()
			}
			h.after(40 * ms)
			h.onGetState(2, false)
		}},
		{"a term that is adopted without an output", partA, candidateAsksAll, func(h *history, wrong bool) {
			h.after(200 * ms)
			h.send(own(1, bid(0, 1, empty)))
			h.onAnswer(own(1, bid(0, 1, empty)), h.now, reply{term: either(wrong, 2, 5)})
			h.now += lag + ms
			h.onGetState(5, false)
		}},
		{"an election in a term that was ignored", partA, candidateAsksAll, func(h *history, wrong bool) {
			h.lead()
			h.now += 150 * ms
			h.exchange(bid(1, 3, empty), 1, false)
			if !wrong {
				h.onAnswer(own(2, entries(1, empty, 0)), h.now, reply{term: 2})
			}
			h.send(own(1, bid(0, 3, empty)))
		}},
		{"a vote that is refused later", partA, leaderElected, func(h *history, wrong bool) {
			h.after(200 * ms)
			m := own(1, bid(0, 1, empty))
			h.send(m)
			h.onAnswer(m, h.now, reply{term: 1, yes: true})
			h.onAnswer(m, h.now, reply{term: 1, yes: wrong})
			h.after(lag + ms)
		}},
		{"a candidate that has lost", partA, candidateAsksAll, func(h *history, wrong bool) {
			h.after(200 * ms)
			h.send(own(1, bid(0, 1, empty)))
			h.onAnswer(own(1, bid(0, 1, empty)), h.now, reply{term: 1})
			if !wrong {
				h.onAnswer(own(2, bid(0, 1, empty)), h.now, reply{term: 1})
			}
			h.after(500 * ms)
		}},
		{"the timer expires before a request is handled", partA, electionTimeouts, func(h *history, wrong bool) {
			h.after(either(wrong, 90*ms, 200*ms))
			h.exchange(entries(1, empty, 0), 1, true)
			h.send(own(1, bid(0, 1, empty)))
		}},
		{"a late reply with a larger term", partA, stepsDown, func(h *history, wrong bool) {
			h.lead()
			h.onAnswer(own(2, either(wrong, entries(1, empty, 0), bid(0, 1, empty))), h.now, reply{term: 5})
			h.after(lag + ms)
		}},
		{"a leader without replies steps down", partA, fewElections, func(h *history, wrong bool) {
			h.lead()
			h.now += either(wrong, 100*ms, 150*ms)
			h.onGetState(1, false)
		}},
		{"every second heartbeat", partA, heartbeatRate, func(h *history, wrong bool) {
			h.lead()
			h.after(either(wrong, 200*ms, 100*ms))
		}},
		{"a request that waits in its sender", partA, heartbeatRate, func(h *history, wrong bool) {
			h.lead()
			h.after(either(wrong, 185*ms, 175*ms))
		}},
		{"a reply with a larger term restarts the timer", partA, candidateAsksAll, func(h *history, wrong bool) {
			h.after(200 * ms)
			h.send(own(1, bid(0, 1, empty)))
			h.exchange(entries(1, empty, 0), 1, true)
			h.after(500 * ms)
			h.onAnswer(own(1, bid(0, 1, empty)), 200*ms, reply{term: either(wrong, 1, 2)})
			h.after(500 * ms)
		}},
		{"a larger term cancels a PreVote", partB, onlyVotesDelay, func(h *history, wrong bool) {
			h.exchange(entries(1, h.log(1), 0), 1, true)
			h.after(500 * ms)
			if !wrong {
				h.onOwnMethod()
			}
			h.exchange(bid(2, 3, empty), 3, false)
			h.after(500 * ms)
		}},
		{"a larger term cancels a PreVote that waits for the disk", partB, onlyVotesDelay, func(h *history, wrong bool) {
			h.exchange(entries(1, h.log(1), 0), 1, true)
			h.after(500 * ms)
			h.exchange(bid(2, 3, empty), 3, false)
			h.after(either(wrong, 40*ms, 10*ms))
			h.onOwnMethod()
			h.after(500 * ms)
		}},
		{"a server that is alone does not wait", partA, electionTimeouts, func(h *history, wrong bool) {
			if !wrong {
				h.servers, h.Servers = 1, h.Servers[:1]
				h.onStart(0)
			}
			h.onGetState(1, true)
		}},
		{"an idle leader repeats a request", partA, heartbeatRate, func(h *history, wrong bool) {
			h.lead()
			if !wrong {
				h.send(own(1, entries(1, empty, 0)))
			}
			h.onIdle(1, 2*idleIntervals+1)
		}},
		{"the heartbeats of an earlier term go on", partA, heartbeatRate, func(h *history, wrong bool) {
			h.lead()
			first := h.tenures[h.term]
			h.lead()
			first.ended = h.now - either(wrong, 2*h.Heartbeat+sendLag, h.Heartbeat)
			h.onIdle(1, 3*idleIntervals)
		}},
		{"Success has no meaning in 4A", partA, acceptsWhatFits, func(h *history, wrong bool) {
			h.part = either(wrong, partB, partA)
			h.exchange(entries(1, empty, 0), 1, false)
		}},
		{"a repeated vote after the log has grown", partB, voteUpToDate, func(h *history, wrong bool) {
			if !wrong {
				h.exchange(bid(2, 1, empty), 1, true)
			}
			h.exchange(entries(1, h.log(1), 0), 1, true)
			h.exchange(bid(2, 1, empty), 1, true)
		}},
		{"a reply that another one has overtaken", partB, matchGoesForward, func(h *history, wrong bool) {
			h.lead()
			m := own(1, entries(1, h.propose(), 0))
			h.send(m)
			sent := h.now
			if !wrong {
				h.confirm(entries(1, empty, 0), true)
			}
			h.onAnswer(m, sent, reply{term: 1, yes: true})
			h.now += lag + ms
			h.send(own(1, entries(1, h.propose(), 0)))
		}},
		{"a commit index of a request that is refused", partB, commitWithinReach, func(h *history, wrong bool) {
			h.exchange(entries(1, h.log(1), 0), 1, true)
			if !wrong {
				h.onCommitIndex(h.log(1, 1))
			}
			h.exchange(entries(1, h.log(1, 1), 2), 1, false)
			h.apply(h.log(1))
		}},
		{"a snapshot while commands wait for the service", partD, logIsTrimmed, func(h *history, wrong bool) {
			h.store(h.log(1))
			if !wrong {
				h.onCommitIndex(h.log(1, 1))
			}
			h.onSnapshot(h.log(1))
			h.after(lag + ms)
			h.exchange(entries(1, h.log(1), 1), 1, true)
		}},
		{"an entry without a command", partB, leaderTakesCommands, func(h *history, wrong bool) {
			h.lead()
			h.onStartCommand("x", either(wrong, 3, 2), 1, true)
		}},
		{"an entry of an earlier term", partB, commitRule, func(h *history, wrong bool) {
			log := h.log(1)
			h.exchange(entries(1, log, 0), 1, true)
			h.lead()
			if !wrong {
				log = h.propose()
			}
			h.confirm(entries(2, log, 0), true)
			h.apply(h.log(1))
		}},
		{"a late refusal", partB, matchGoesForward, func(h *history, wrong bool) {
			h.lead()
			first := h.propose()
			h.confirm(entries(1, first, 0), true)
			h.now += lag + ms
			h.onAnswer(own(1, entries(1, first, 1)), h.now-lag-2*ms, reply{term: 1})
			second := h.propose()
			h.send(own(1, either(wrong, entries(1, second, 0), entries(1, first, 0)))) // only a repetition is allowed
		}},
		{"a refusal removes what does not match", partB, voteUpToDate, func(h *history, wrong bool) {
			h.exchange(entries(1, h.log(1, 1, 1), 0), 1, true)
			h.exchange(entries(2, h.log(1, 2), 2), 2, false)
			h.now += 200 * ms
			h.send(own(1, bid(0, 3, either(wrong, empty, h.log(1)))))
		}},
		{"an old request", partB, appendKeepsWhatFits, func(h *history, wrong bool) {
			h.exchange(entries(1, h.log(1, 1), 0), 1, true)
			h.exchange(entries(1, h.log(1), 0), 1, true)
			h.exchange(entries(1, h.log(1, 1), 2), 1, !wrong)
		}},
		{"a conflict", partB, conflictRemoved, func(h *history, wrong bool) {
			h.exchange(entries(1, h.log(1, 1), 0), 1, true)
			h.exchange(entries(2, h.log(2), 0), 2, true)
			h.now += 200 * ms
			h.send(own(1, bid(0, 3, either(wrong, h.log(1, 1), h.log(2)))))
		}},
		{"a command that is not committed", partB, commitWithinReach, func(h *history, wrong bool) {
			h.onCommitIndex(h.log(1))
			h.exchange(entries(1, h.log(1, 1), 0), 1, true)
			h.apply(either(wrong, h.log(1, 1), h.log(1)))
		}},
		{"a last election after Kill waits for the disk", partC, killedIsSilent, func(h *history, wrong bool) {
			h.killedAt = h.now
			h.now += h.ElectionMax + either(wrong, sendLag+ms, 20*ms)
			h.onSendAfterKill()
		}},
		{"a write that ends after Kill", partC, persistBeforePromise, func(h *history, wrong bool) {
			h.onSave(raftapi.Saved{CurrentTerm: 1}, nil)
			h.lead()
			log := h.propose()
			h.confirm(entries(1, log, 0), true)
			if !wrong {
				h.killedAt = h.now
			}
			h.apply(log)
		}},
		{"a vote on the disk", partC, persistBeforePromise, func(h *history, wrong bool) {
			h.save(1, either(wrong, raftapi.Nobody, 1), empty, empty)
			h.exchange(bid(1, 1, empty), 1, true)
		}},
		{"a snapshot is saved with the next reply", partD, logIsTrimmed, func(h *history, wrong bool) {
			log := h.log(1, 1)
			h.store(log)
			h.onSnapshot(log)
			h.after(lag + ms)
			if !wrong {
				h.save(1, raftapi.Nobody, log, log)
			}
			h.exchange(entries(1, log, 2), 1, true)
		}},
		{"a leader refuses a request before it saves its snapshot", partD, logIsTrimmed, func(h *history, wrong bool) {
			log := h.log(1, 1)
			h.store(log)
			if !wrong {
				h.save(2, 0, log, empty)
				h.lead()
			}
			h.onSnapshot(log)
			h.after(lag + ms)
			h.exchange(entries(1, log, 2), either(wrong, 1, 2), wrong)
		}},
		{"a request that begins in the snapshot", partD, acceptsWhatFits, func(h *history, wrong bool) {
			log := h.log(1, 1)
			h.store(log)
			h.onSnapshot(log)
			h.save(1, raftapi.Nobody, log, log)
			h.exchange(entries(1, log, either(wrong, 2, 1)), 1, false)
		}},
		{"a snapshot has no commit index", partD, commitNeverDecreases, func(h *history, wrong bool) {
			log := h.log(1, 1)
			h.store(log)
			h.save(2, 0, log, log)
			h.lead()
			method := either(wrong, appendEntries, installSnapshot)
			h.send(own(1, request{method: method, term: 2, prev: empty, last: log, commit: 2}))
			h.now += lag + ms
			h.send(own(1, entries(2, log, 2)))
		}},
		{"the entries after a snapshot", partD, snapshotKeepsWhatFollows, func(h *history, wrong bool) {
			h.store(h.log(1, 1))
			h.onRequest(request{method: installSnapshot, from: 1, term: 1, prev: empty, last: h.log(1), commit: 1})
			h.save(1, raftapi.Nobody, either(wrong, h.log(1), h.log(1, 1)), h.log(1))
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			require.Empty(t, ruleOf(tc.part, func(h *history) { tc.events(h, false) }))
			require.Equal(t, tc.rule, ruleOf(tc.part, func(h *history) { tc.events(h, true) }))
		})
	}
}

func either[T any](wrong bool, ifWrong, otherwise T) T {
	if wrong {
		return ifWrong
	}
	return otherwise
}
