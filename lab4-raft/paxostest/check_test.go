package paxostest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/lab4-raft/paxostest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

type testCase struct {
	name   string
	bench  paxostest.Bench
	events func(s *history)
	rule   string
}

func check(t *testing.T, cases []testCase) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) { require.Equal(t, c.rule, violatedRule(t, c.bench, c.events)) })
	}
}

// played has only scripted proposers, so that only the acceptors are checked.
var played = paxostest.Bench{Acceptors: bench.Acceptors, Played: []labrpc.NodeID{0, 1}}

// after is like played, but acceptor 2 has a saved state before the run.
func after(s paxosapi.Saved) paxostest.Bench {
	b := played
	b.Past = map[labrpc.NodeID]*paxosapi.Saved{2: &s}
	return b
}

func TestChosenChecker(t *testing.T) {
	check(t, []testCase{
		{"one value, twice", bench, func(s *history) {
			s.chooses(0, 10, "x")
			s.proposes(1, "y")
			s.promises(1, 3, 21, 10, "x")
			s.promises(1, 4, 21, 0, "")
			s.accepts(1, 3, 21, "x")
			s.accepts(1, 4, 21, "x")
			s.returns(1, "x")
			s.returns(0, "x")
		}, ""},
		{"two values", played, func(s *history) {
			s.accepts(0, 2, 10, "x")
			s.accepts(0, 3, 10, "x")
			s.accepts(1, 3, 21, "y")
			s.accepts(1, 4, 21, "y")
		}, paxostest.OneValueChosen},
		{"a minority each", played, func(s *history) {
			s.accepts(0, 2, 10, "x")
			s.accepts(1, 3, 21, "y")
			s.accepts(1, 2, 21, "y")
		}, ""},
		{"accepted by two acceptors with different numbers", played, func(s *history) {
			s.accepts(0, 2, 10, "x")
			s.accepts(0, 3, 20, "x")
			s.returns(0, "x")
		}, paxostest.ReturnedIsChosen},
		{"accepted twice by one acceptor", played, func(s *history) {
			s.accepts(0, 2, 10, "x")
			s.accepts(0, 2, 10, "x")
			s.returns(0, "x")
		}, paxostest.ReturnedIsChosen},
		{"another value returned", bench, func(s *history) {
			s.chooses(0, 10, "x")
			s.returns(1, "y")
		}, paxostest.ReturnedIsChosen},
		{"on the disks, before any reply", played, func(s *history) {
			for a := 2; a < 4; a++ {
				s.accept(0, a, 10, "x").deliver()
				s.save(a, paxosapi.Saved{Promised: 10, AcceptedNumber: 10, AcceptedValue: "x"})
			}
			s.accepts(1, 3, 21, "y")
			s.accepts(1, 4, 21, "y")
		}, paxostest.OneValueChosen},
		{"saved but not durable", played, func(s *history) {
			s.accepts(0, 2, 10, "x")
			cached := trace.Event{Kind: trace.Save, Node: 3, Value: trace.Cached}
			s.writes(cached, paxosapi.Saved{Promised: 10, AcceptedNumber: 10, AcceptedValue: "x"})
			s.accepts(1, 3, 21, "y")
			s.accepts(1, 4, 21, "y")
			s.returns(1, "y")
		}, ""},
		{
			"accepted by one acceptor before the run",
			after(paxosapi.Saved{Promised: 5, AcceptedNumber: 5, AcceptedValue: "old"}),
			func(s *history) {
				s.accepts(0, 3, 5, "old")
				s.returns(0, "old")
			},
			"",
		},
	})
}

func TestAcceptorChecker(t *testing.T) {
	yes, no := &paxosapi.PrepareReply{Promised: true}, &paxosapi.PrepareReply{Highest: 20}
	check(t, []testCase{
		{"correct replies", played, func(s *history) {
			s.promises(0, 2, 10, 0, "")
			s.accepts(0, 2, 10, "x")
			s.promises(1, 2, 20, 10, "x")
			s.accept(0, 2, 10, "x").deliver().reply(&paxosapi.AcceptReply{Highest: 20})
			s.prepare(0, 2, 15).deliver().reply(no)
		}, ""},
		{"a lower promise", played, func(s *history) {
			s.promises(1, 2, 20, 0, "")
			s.promises(0, 2, 10, 0, "")
		}, paxostest.PromiseKept},
		{"a late Accept", played, func(s *history) {
			s.promises(1, 2, 20, 0, "")
			s.accepts(0, 2, 10, "x")
		}, paxostest.PromiseKept},
		{"an Accept below one that was accepted", played, func(s *history) {
			s.accepts(1, 2, 20, "y")
			s.accepts(0, 2, 10, "x")
		}, paxostest.PromiseKept},
		{"a promise forgotten in a crash", played, func(s *history) {
			s.promises(1, 2, 20, 0, "")
			s.add(trace.Event{Kind: trace.Crash, Node: 2})
			s.add(trace.Event{Kind: trace.Restart, Node: 2})
			s.accepts(0, 2, 10, "x")
		}, paxostest.PromiseKept},
		{"a promise of an earlier run", after(paxosapi.Saved{Promised: 20}), func(s *history) {
			s.promises(0, 2, 10, 0, "")
		}, paxostest.PromiseKept},
		{"two concurrent handlers whose replies leave in the other order", played, func(s *history) {
			late, early := s.accept(0, 2, 10, "x").deliver(), s.prepare(1, 2, 20).deliver()
			s.save(2, paxosapi.Saved{Promised: 10, AcceptedNumber: 10, AcceptedValue: "x"})
			s.save(2, paxosapi.Saved{Promised: 20, AcceptedNumber: 10, AcceptedValue: "x"})
			early.reply(&paxosapi.PrepareReply{Promised: true, AcceptedNumber: 10, AcceptedValue: "x"})
			late.reply(&paxosapi.AcceptReply{Accepted: true})
		}, ""},
		{"a promise that is not saved", played, func(s *history) {
			s.prepare(0, 2, 10).deliver().reply(yes)
		}, paxostest.PromiseOnDisk},
		{"a promise that is not durable", played, func(s *history) {
			c := s.prepare(0, 2, 10).deliver()
			s.writes(trace.Event{Kind: trace.Save, Node: 2, Value: trace.Cached}, paxosapi.Saved{Promised: 10})
			c.reply(yes)
		}, paxostest.PromiseOnDisk},
		{"a promise that has become durable", played, func(s *history) {
			c := s.prepare(0, 2, 10).deliver()
			s.writes(trace.Event{Kind: trace.Save, Node: 2, Value: trace.Cached}, paxosapi.Saved{Promised: 10})
			s.writes(trace.Event{Kind: trace.Durable, Node: 2}, paxosapi.Saved{Promised: 10})
			c.reply(yes)
		}, ""},
		{"only a promise where an acceptance should be", played, func(s *history) {
			s.promises(0, 2, 10, 0, "")
			s.accept(0, 2, 10, "x").deliver().reply(&paxosapi.AcceptReply{Accepted: true})
		}, paxostest.PromiseOnDisk},
		{"another value than was accepted", played, func(s *history) {
			c := s.accept(0, 2, 10, "x").deliver()
			s.save(2, paxosapi.Saved{Promised: 10, AcceptedNumber: 10, AcceptedValue: "y"})
			c.reply(&paxosapi.AcceptReply{Accepted: true})
		}, paxostest.PromiseOnDisk},
		{"a saved state in another format", played, func(s *history) {
			s.save(2, "promised 10")
		}, paxostest.PromiseOnDisk},
		{"a saved state with more fields", played, func(s *history) {
			c := s.prepare(0, 2, 10).deliver()
			s.save(2, struct {
				Promised paxosapi.Number
				Mood     string
			}{10, "good"})
			c.reply(yes)
		}, ""},
		{"a promise without the accepted proposal", played, func(s *history) {
			s.accepts(0, 2, 10, "x")
			s.promises(1, 2, 20, 0, "")
		}, paxostest.PromiseTells},
		{"a promise with an older accepted proposal", played, func(s *history) {
			s.accepts(0, 2, 10, "x")
			s.accepts(0, 2, 20, "y")
			s.promises(1, 2, 30, 10, "x")
		}, paxostest.PromiseTells},
		{"a promise with a value that was not proposed", played, func(s *history) {
			s.accepts(0, 2, 10, "x")
			s.promises(1, 2, 20, 10, "y")
		}, paxostest.PromiseTells},
		{
			"a promise without the proposal accepted before the run",
			after(paxosapi.Saved{Promised: 5, AcceptedNumber: 5}),
			func(s *history) {
				s.promises(1, 2, 20, 0, "")
			},
			paxostest.PromiseTells,
		},
		{"a promised proposal is refused", played, func(s *history) {
			s.promises(1, 2, 20, 0, "")
			s.accept(1, 2, 20, "y").deliver().reply(&paxosapi.AcceptReply{Highest: 20})
		}, paxostest.RefusedForAHigher},
		{"a larger number is refused", played, func(s *history) {
			s.promises(0, 2, 10, 0, "")
			s.prepare(1, 2, 20).deliver().reply(&paxosapi.PrepareReply{Highest: 10})
		}, paxostest.RefusedForAHigher},
		{"a repeated Prepare may be refused", played, func(s *history) {
			s.promises(1, 2, 20, 0, "")
			s.prepare(1, 2, 20).deliver().reply(no)
		}, ""},
		{"refused because of a number that is not yet durable", played, func(s *history) {
			s.prepare(1, 2, 20).deliver()
			s.prepare(0, 2, 10).deliver().reply(no)
		}, ""},
		{"a refusal with a number that is too small", played, func(s *history) {
			s.promises(1, 2, 20, 0, "")
			s.prepare(0, 2, 10).deliver().reply(&paxosapi.PrepareReply{Highest: 10})
		}, paxostest.RefusalTells},
		{"a refusal with a number that is too large", played, func(s *history) {
			s.promises(1, 2, 20, 0, "")
			s.accept(0, 2, 10, "x").deliver().reply(&paxosapi.AcceptReply{Highest: 21})
		}, paxostest.RefusalTells},
	})
}

func TestProposerChecker(t *testing.T) {
	check(t, []testCase{
		{"its own value after promises without proposals", bench, func(s *history) { s.chooses(0, 10, "x") }, ""},
		{"the value of the highest number", bench, func(s *history) {
			s.accepted(2, 5, "old")
			s.accepted(3, 6, "new")
			s.proposes(0, "x")
			s.promises(0, 2, 10, 5, "old")
			s.promises(0, 3, 10, 6, "new")
			s.accepts(0, 2, 10, "new")
		}, ""},
		{"the value of a lower number", bench, func(s *history) {
			s.accepted(2, 5, "old")
			s.accepted(3, 6, "new")
			s.proposes(0, "x")
			s.promises(0, 2, 10, 5, "old")
			s.promises(0, 3, 10, 6, "new")
			s.accept(0, 2, 10, "old")
		}, paxostest.HighestAcceptedWins},
		{"its own value although a promise contains another one", bench, func(s *history) {
			s.accepted(2, 5, "")
			s.proposes(0, "x")
			s.promises(0, 2, 10, 5, "")
			s.promises(0, 3, 10, 0, "")
			s.accept(0, 2, 10, "x")
		}, paxostest.HighestAcceptedWins},
		{"a value that was not proposed", bench, func(s *history) {
			s.proposes(0, "x")
			s.promises(0, 2, 10, 0, "")
			s.promises(0, 3, 10, 0, "")
			s.accept(0, 2, 10, "y")
		}, paxostest.HighestAcceptedWins},
		{"a majority of the promises contains no proposal", bench, func(s *history) {
			s.accepted(4, 5, "old")
			s.proposes(0, "x")
			s.promises(0, 2, 10, 0, "")
			s.promises(0, 3, 10, 0, "")
			s.promises(0, 4, 10, 5, "old")
			s.accept(0, 2, 10, "x")
		}, ""},
		{"one promise received twice", bench, func(s *history) {
			s.proposes(0, "x")
			s.promises(0, 2, 10, 0, "")
			s.promises(0, 2, 10, 0, "")
			s.accept(0, 2, 10, "x")
		}, paxostest.MajorityOfDistinct},
		{"a promise of an earlier number", bench, func(s *history) {
			s.proposes(0, "x")
			s.promises(0, 2, 10, 0, "")
			s.promises(0, 3, 13, 0, "")
			s.accept(0, 2, 13, "x")
		}, paxostest.MajorityOfDistinct},
		{"a promise that has not arrived", bench, func(s *history) {
			s.proposes(0, "x")
			s.promises(0, 2, 10, 0, "")
			c := s.prepare(0, 3, 10).deliver()
			s.save(3, paxosapi.Saved{Promised: 10})
			c.reply(&paxosapi.PrepareReply{Promised: true})
			s.accept(0, 2, 10, "x")
		}, paxostest.MajorityOfDistinct},
		{"a refusal is not a promise", bench, func(s *history) {
			s.proposes(0, "x")
			s.promises(0, 2, 10, 0, "")
			s.prepare(1, 3, 20).deliver()
			s.deliverReply(s.prepare(0, 3, 10).deliver().reply(&paxosapi.PrepareReply{Highest: 20}))
			s.accept(0, 2, 10, "x")
		}, paxostest.MajorityOfDistinct},
		{"a Prepare is repeated", bench, func(s *history) {
			s.prepare(0, 2, 10)
			s.prepare(0, 2, 10)
			s.prepare(1, 2, 11)
		}, ""},
		{"a number of two proposers", bench, func(s *history) {
			s.prepare(0, 2, 10)
			s.prepare(1, 3, 10)
		}, paxostest.UniqueNumbers},
		{"a number used before and after a crash", bench, func(s *history) {
			s.prepare(0, 2, 10)
			s.lives[0]++
			s.prepare(0, 2, 10)
		}, paxostest.UniqueNumbers},
		{"a number of two values", bench, func(s *history) {
			s.chooses(0, 10, "x")
			s.proposes(0, "y")
			s.accept(0, 4, 10, "y")
		}, paxostest.UniqueNumbers},
		{"number 0", bench, func(s *history) { s.prepare(0, 2, 0) }, paxostest.UniqueNumbers},
		{"scripted proposers are not checked", played, func(s *history) {
			s.prepare(0, 2, 0)
			s.prepare(1, 3, 10)
			s.accept(0, 4, 10, "x")
		}, ""},
	})
}

// accepted makes an acceptor accept a proposal of the scripted proposer 9.
func (s *history) accepted(a int, n paxosapi.Number, value string) { s.accepts(9, a, n, value) }
