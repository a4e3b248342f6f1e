package raft_test

import (
	"fmt"
	"testing"
	"time"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/lab4-raft/paxostest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// oldAndNew returns the state on the disks of 2*half+1 acceptors: half of them have
// accepted proposal 10, and the next one has accepted proposal 20, which it and the
// others have promised.
func oldAndNew(half int) map[int]*paxosapi.Saved {
	past := map[int]*paxosapi.Saved{half: {Promised: 20, AcceptedNumber: 20, AcceptedValue: "new"}}
	for i := range half {
		past[i] = &paxosapi.Saved{Promised: 10, AcceptedNumber: 10, AcceptedValue: "old"}
		past[half+1+i] = &paxosapi.Saved{Promised: 20}
	}
	return past
}

// runOldAndNew runs a proposer with the acceptors of oldAndNew. Those that have accepted
// nothing are down, and the replies of one are slower than the others.
func runOldAndNew(t *testing.T, half, late int) {
	t.Helper()
	runPaxos(t, paxostest.Setup{Proposers: 1, Acceptors: 2*half + 1, Past: oldAndNew(half)}, func(s *paxostest.Synod) {
		for i := range half {
			s.Crash(s.Acceptor(half + 1 + i))
		}
		s.Net().SetLink(s.Acceptor(late), 0, labrpc.Link{Delay: labrpc.Fixed(10 * time.Millisecond)})
		s.Propose(0, "own")
		s.WaitForChosen(0)
	})
}

// The proposal with the largest number is in the last promise, after ten promises with a smaller one. The proposer must
// propose the value of this one.
// In the second run, all acceptors have accepted the proposal with the smallest number.
func TestHighestNumberComesLast4P(t *testing.T) {
	runOldAndNew(t, 10, 10)
	first := &paxosapi.Saved{Promised: 20, AcceptedNumber: 1, AcceptedValue: "old"}
	past := map[int]*paxosapi.Saved{0: first, 1: first, 2: first}
	runPaxos(t, paxostest.Setup{Proposers: 1, Acceptors: 3, Past: past}, func(s *paxostest.Synod) {
		s.Propose(0, "own")
		s.WaitForChosen(0)
	})
}

// The proposal with the largest number arrives before a smaller one. The proposer must propose the value of the
// largest.
func TestHighestNumberComesFirst4P(t *testing.T) { runOldAndNew(t, 2, 0) }

// Only one of three acceptors is up, or two of four, and they are slow. Each must count once, even if the proposer
// repeats its requests, so no value is chosen. Then another one restarts and messages become fast, because some
// proposers give up a number if a reply takes too long. In the second run, two acceptors have accepted the same
// value, but in different proposals. The proposer must let them accept it in one, because only then is it chosen.
// Each string is a value.
func TestOneAcceptorIsNoMajority4P(t *testing.T) {
	slow := labrpc.Link{Delay: labrpc.Fixed(200 * time.Millisecond), Duplicate: 0.5}
	runPaxos(t, paxostest.Setup{Proposers: 1, Acceptors: simtest.Vary(t, 3, 4), Link: slow}, func(s *paxostest.Synod) {
		s.Crash(s.Acceptor(0), s.Acceptor(2))
		s.Propose(0, simtest.Vary(t, texts, "", "x"))
		s.Sleep(8 * time.Second)
		s.ExpectUndecided(paxostest.ReturnedIsChosen, 0)
		s.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(5 * time.Millisecond)})
		s.Restart(s.Acceptor(2))
		s.Sleep(time.Minute) // its pause may have doubled with each refusal of a repeated Prepare
		s.WaitForChosen(0)
	})
	past := map[int]*paxosapi.Saved{
		0: {Promised: 30, AcceptedNumber: 10, AcceptedValue: "apple"},
		1: {Promised: 30, AcceptedNumber: 30, AcceptedValue: "apple"},
		2: {Promised: 20, AcceptedNumber: 20, AcceptedValue: "pear"},
	}
	runPaxos(t, paxostest.Setup{Proposers: 1, Acceptors: 3, Past: past}, func(s *paxostest.Synod) {
		s.Crash(s.Acceptor(2))
		s.Propose(0, "own")
		s.WaitForChosen(0)
	})
}

// A proposer crashes several times after it has sent a Prepare, and once after an Accept. It must use new numbers after
// each restart. Then all other proposers begin, of which there are many more than acceptors. None of them may use one
// of these numbers.
func TestNumbersAreNotUsedAgain4P(t *testing.T) {
	runPaxos(t, paxostest.Setup{Proposers: simtest.Rarely(t, 120, 11), Acceptors: 3}, func(s *paxostest.Synod) {
		for i := range 3 {
			s.ProposeAndCrash(fmt.Sprintf("life %d", i+1), 0)
			s.Restart(0)
		}
		s.Propose(0, "life 4")
		s.WaitUntilSent(0, "Acceptor.Accept", 1)
		s.Crash(0)
		s.Restart(0)
		s.Propose(0, "life 5")
		s.WaitForChosen(0)
		s.ProposeAndCrash("plum", s.Proposers()[2:]...)
		s.Propose(1, "pear")
		s.WaitForChosen(1)
	})
}

// Another proposer obtains a larger promise from all acceptors before the Accepts arrive, a dozen times. The proposer
// must try again with larger numbers until its value is chosen, and pause in between. There may be only one acceptor.
func TestRefusedProposerPauses4P(t *testing.T) {
	slow := labrpc.Link{Delay: labrpc.Fixed(10 * time.Millisecond)}
	o := paxostest.Setup{Proposers: 2, Acceptors: simtest.Vary(t, 3, 1), Link: slow, Played: []labrpc.NodeID{1}}
	runPaxos(t, o, func(s *paxostest.Synod) {
		for a := range s.Acceptors() {
			s.Net().SetLink(1, s.Acceptor(a), labrpc.Link{})
			s.Net().SetLink(s.Acceptor(a), 1, labrpc.Link{})
		}
		s.Propose(0, "apple")
		s.Outbid(0, 1, 12)
		s.WaitForChosen(0)
	})
}

// A proposer is killed while it waits for a majority. It must not send any more messages.
func TestKilledProposerIsSilent4P(t *testing.T) {
	runPaxos(t, paxostest.Setup{Proposers: 2, Acceptors: 3}, func(s *paxostest.Synod) {
		s.Crash(s.Acceptor(0), s.Acceptor(1))
		s.Propose(0, "apple")
		s.Sleep(2 * time.Second)
		s.Kill(0)
		s.ExpectKilled(0)
		s.Restart(s.Acceptor(0))
		s.Propose(1, "pear")
		s.WaitForChosen(1)
	})
}
