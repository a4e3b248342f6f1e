package rafttest_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

func TestJudgeOfTerms(t *testing.T) {
	check(t, three, []testCase{
		{"terms increase, also by more than 1", func(s *history) {
			s.elects(0, 1, 1)
			s.replicates(0, 1, 0, 0, 1, 2)
			s.elects(1, 7, 2)
			s.replicates(1, 1, 0, 0, 0, 2)
		}, ""},
		{"a reply that was made before the term increased", func(s *history) {
			s.elects(0, 1, 1)
			c := s.request(0, 2, s.from(0, 1, 0, 0))
			s.deliver(c)
			s.takes(2, s.from(0, 1, 0, 0))
			s.runs(2, 2)
			s.reply(c, added{Term: 1, Success: true})
		}, ""},
		{"a leader is deposed while a message is on its way", func(s *history) {
			s.elects(0, 1, 1)
			s.replicates(0, 1, 0, 0, 1)
			s.save(0, func(d *saved) { d.CurrentTerm, d.VotedFor = 2, raftapi.Nobody })
			s.request(0, 2, appends{Term: 1, LeaderId: 0})
		}, ""},
		{"a killed server's empty reply", func(s *history) {
			s.runs(1, 3)
			s.runs(0, 1)
			s.exchange(0, 1, s.ballot(0, 1), voted{}, nil)
		}, ""},
		{"a term that was not durable is lost", func(s *history) {
			s.runs(0, 1)
			s.cache(0, func(d *saved) { d.CurrentTerm = 2 })
			s.crash(0)
			s.restart(0)
			s.save(0, func(d *saved) { d.CurrentTerm = 1 })
		}, ""},
		{"a leader ignores a candidate", func(s *history) {
			s.elects(0, 1, 1)
			s.replicates(0, 1, 0, 0, 1)
			s.runs(2, 2)
			s.exchange(2, 0, s.ballot(2, 2), voted{Term: 1}, nil)
			s.after(2000 * ms)
			s.replicates(0, 1, 0, 0, 1)
		}, ""},
		{"the saved term decreases", func(s *history) {
			s.runs(0, 2)
			s.save(0, func(d *saved) { d.CurrentTerm = 1 })
		}, rafttest.TermsNeverDecrease},
		{"the saved term decreases after a restart", func(s *history) {
			s.runs(0, 2)
			s.crash(0)
			s.restart(0)
			s.save(0, func(d *saved) { d.CurrentTerm = 1 })
		}, rafttest.TermsNeverDecrease},
		{"the term in a reply decreases", func(s *history) {
			s.runs(1, 3)
			s.runs(0, 1)
			s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1}, nil)
		}, rafttest.TermsNeverDecrease},
		{"the term of a reply is filled in last", func(s *history) {
			s.elects(0, 1, 1)
			c := s.request(0, 2, s.from(0, 1, 0, 0))
			s.deliver(c)
			s.takes(2, s.from(0, 1, 0, 0))
			s.runs(2, 2)
			s.reply(c, added{Term: 2, Success: true})
		}, ""},
		{"a request of an old leader is accepted", func(s *history) {
			s.elects(0, 1, 1)
			s.runs(1, 2)
			s.exchange(0, 1, s.from(0, 1, 0, 0), added{Term: 2, Success: true}, nil)
		}, rafttest.StaleTermRefused},
		{"a candidate of an old term receives a vote", func(s *history) {
			s.runs(0, 1)
			s.runs(1, 2)
			s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1, VoteGranted: true}, nil)
		}, rafttest.StaleTermRefused},
		{"a follower sends AppendEntries", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm = 1 })
			s.request(0, 1, s.from(0, 1, 0, 0))
		}, rafttest.FollowersArePassive},
		{"a leader sends another LeaderId", func(s *history) {
			s.elects(0, 1, 1)
			s.request(0, 1, appends{Term: 1, LeaderId: 2})
		}, rafttest.FollowersArePassive},
		{"a leader does not step down", func(s *history) {
			s.elects(0, 1, 1)
			s.runs(2, 2)
			s.exchange(0, 2, s.from(0, 1, 0, 0), added{Term: 2}, nil)
			s.after(600 * ms)
			s.request(0, 1, s.from(0, 1, 0, 0))
		}, rafttest.StepsDown},
		{"a leader hears from the next one and does not step down", func(s *history) {
			s.elects(0, 1, 1)
			s.request(0, 1, s.from(0, 1, 0, 0))
			s.elects(2, 2, 1)
			s.deliver(s.request(2, 0, s.from(2, 2, 0, 0)))
			s.after(600 * ms)
			s.request(0, 1, s.from(0, 1, 0, 0))
		}, rafttest.StepsDown},
		{"a leader ignores a reply that belongs to its election", func(s *history) {
			s.elects(0, 1, 1)
			late := s.request(0, 2, s.ballot(0, 1))
			s.request(0, 1, s.from(0, 1, 0, 0))
			s.deliver(late)
			s.runs(2, 2)
			s.reply(late, voted{Term: 2})
			s.deliverReply(late)
			s.after(600 * ms)
			s.request(0, 1, s.from(0, 1, 0, 0))
		}, ""},
	})
}

func TestJudgeOfVotes(t *testing.T) {
	check(t, three, []testCase{
		{"a candidate sends a larger LastLogTerm than it has", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1, 1) })
			s.crash(0)
			s.restart(0)
			s.runs(0, 2)
			s.request(0, 1, vote{Term: 2, CandidateId: 0, LastLogIndex: 2, LastLogTerm: 2})
		}, rafttest.VoteUpToDate},
		{"a vote request is repeated after entries were removed", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1, 1) })
			s.runs(0, 2)
			ballot := s.ballot(0, 2)
			s.request(0, 1, ballot)
			s.elects(1, 3, 2)
			s.appendsOwn(1, 3)
			s.replicates(1, 1, 1, 0, 0)
			s.request(0, 2, ballot)
		}, ""},
		{"a deposed leader sends the index of entries that it has not saved", func(s *history) {
			s.elects(0, 1, 1)
			s.request(0, 1, s.from(0, 1, 0, 0))
			s.runs(0, 2)
			s.request(0, 1, vote{Term: 2, CandidateId: 0, LastLogIndex: 1, LastLogTerm: 1})
		}, ""},
		{"again for the same candidate", func(s *history) {
			s.runs(0, 1)
			c := s.request(0, 1, s.ballot(0, 1))
			s.deliver(c)
			s.votes(1, 0, 1)
			s.reply(c, voted{Term: 1, VoteGranted: true})
			s.deliver(c)
			s.reply(c, voted{Term: 1, VoteGranted: true})
			s.crash(1)
			s.restart(1)
			s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1, VoteGranted: true}, nil)
		}, ""},
		{"a vote that was not durable is lost", func(s *history) {
			s.runs(0, 1)
			s.runs(2, 1)
			s.deliver(s.request(0, 1, s.ballot(0, 1)))
			s.cache(1, func(d *saved) { d.CurrentTerm, d.VotedFor = 1, 0 })
			s.crash(1)
			s.restart(1)
			s.exchange(2, 1, s.ballot(2, 1), voted{Term: 1, VoteGranted: true}, func() { s.votes(1, 2, 1) })
		}, ""},
		{"the old vote is still on disk with the new term", func(s *history) {
			s.elects(0, 1, 1)
			s.save(1, func(d *saved) { d.CurrentTerm = 2 })
			s.runs(2, 2)
			s.exchange(2, 1, s.ballot(2, 2), voted{Term: 2, VoteGranted: true}, func() { s.votes(1, 2, 2) })
		}, ""},
		{"the voter's log grows after its vote", func(s *history) {
			s.elects(0, 1, 1)
			s.runs(2, 2)
			c := s.request(2, 1, s.ballot(2, 2))
			s.deliver(c)
			s.votes(1, 2, 2)
			s.save(1, func(d *saved) { d.Log = entries(1, 1) })
			s.reply(c, voted{Term: 2, VoteGranted: true})
		}, ""},
		{"two candidates", func(s *history) {
			s.elects(0, 1, 1)
			s.runs(2, 1)
			s.exchange(2, 1, s.ballot(2, 1), voted{Term: 1, VoteGranted: true}, nil)
		}, rafttest.OneVotePerTerm},
		{"its own vote and another one", func(s *history) {
			s.runs(0, 1)
			s.request(0, 1, s.ballot(0, 1))
			s.runs(2, 1)
			s.exchange(2, 0, s.ballot(2, 1), voted{Term: 1, VoteGranted: true}, nil)
		}, rafttest.OneVotePerTerm},
		{"the old vote is on disk with the new term, in which its candidate runs again", func(s *history) {
			s.elects(0, 1, 1)
			s.runs(0, 2)
			s.request(0, 1, s.ballot(0, 2))
			s.save(1, func(d *saved) { d.CurrentTerm = 2 })
			s.elects(2, 2, 1)
			s.request(2, 1, s.from(2, 1, 0, 0))
		}, ""},
		{"before and after a crash", func(s *history) {
			s.elects(0, 1, 1)
			s.crash(1)
			s.restart(1)
			s.save(1, func(d *saved) { d.VotedFor = raftapi.Nobody })
			s.runs(2, 1)
			s.exchange(2, 1, s.ballot(2, 1), voted{Term: 1, VoteGranted: true}, nil)
		}, rafttest.OneVotePerTerm},
		{"a shorter log of the same term", func(s *history) {
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1, 1) })
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
			s.elects(0, 2, 1)
		}, rafttest.VoteUpToDate},
		{"a longer log of an older term", func(s *history) {
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, 2) })
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1, 1) })
			s.elects(0, 3, 1)
		}, rafttest.VoteUpToDate},
		{"a vote is repeated after the new leader has sent an entry", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 0)
			c := s.request(0, 1, vote{Term: 1, CandidateId: 0})
			s.deliver(c)
			s.reply(c, voted{Term: 1, VoteGranted: true})
		}, ""},
		{"an equal log", func(s *history) {
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1, 1) })
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1, 1) })
			s.elects(0, 2, 1)
		}, ""},
	})
}

func TestJudgeOfVotesAmongChanges(t *testing.T) {
	o := three
	o.Played = nodes(2) // it leads term 4
	check(t, o, []testCase{
		{"the voter's log has changed when it votes", func(s *history) {
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 3, entries(1, 1, 3) })
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 3, entries(1, 1, 2) })
			s.runs(0, 5)
			c := s.request(0, 1, s.ballot(0, 5))
			s.deliver(c)
			s.deliver(s.request(2, 1, appends{
				Term:         4,
				LeaderId:     2,
				PrevLogIndex: 1,
				PrevLogTerm:  1,
				Entries:      entries(2, 2),
			}))
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 4, entries(1, 1, 2) })
			s.votes(1, 0, 5)
			s.save(1, func(d *saved) { d.Log = entries(1, 1, 2, 5) })
			s.reply(c, voted{Term: 5, VoteGranted: true})
		}, ""},
	})
}

func TestJudgeOfLeaders(t *testing.T) {
	heartbeat := func(s *history, p int) { s.request(p, (p+1)%3, s.from(p, 1, 0, 0)) }
	check(t, three, []testCase{
		{"one after the other", func(s *history) {
			s.elects(0, 1, 1)
			heartbeat(s, 0)
			s.elects(1, 2, 2)
			heartbeat(s, 1)
		}, ""},
		{"two in one term", func(s *history) {
			s.elects(0, 1, 1)
			heartbeat(s, 0)
			s.elects(2, 1, 1)
			heartbeat(s, 2)
		}, rafttest.OneVotePerTerm},
		{"only its own vote", func(s *history) {
			s.elects(0, 1)
			s.request(0, 1, s.ballot(0, 1))
			heartbeat(s, 0)
		}, rafttest.ElectionQuorum},
		{"a vote that did not arrive", func(s *history) {
			s.runs(0, 1)
			c := s.request(0, 1, s.ballot(0, 1))
			s.deliver(c)
			s.votes(1, 0, 1)
			s.reply(c, voted{Term: 1, VoteGranted: true})
			heartbeat(s, 0)
		}, rafttest.ElectionQuorum},
		{"a vote for the term before", func(s *history) {
			s.runs(0, 1)
			c := s.request(0, 1, s.ballot(0, 1))
			s.deliver(c)
			s.votes(1, 0, 1)
			s.reply(c, voted{Term: 1, VoteGranted: true})
			s.runs(0, 2)
			s.request(0, 2, s.ballot(0, 2))
			s.deliverReply(c)
			heartbeat(s, 0)
		}, rafttest.ElectionQuorum},
		{"a refusal", func(s *history) {
			s.runs(0, 1)
			s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1}, func() { s.save(1, func(d *saved) { d.CurrentTerm = 1 }) })
			heartbeat(s, 0)
		}, rafttest.ElectionQuorum},
		{"votes from before a crash", func(s *history) {
			s.elects(0, 1, 1)
			s.crash(0)
			s.restart(0)
			heartbeat(s, 0)
		}, rafttest.ElectionQuorum},
	})
	check(t, five, []testCase{
		{"one voter twice", func(s *history) {
			s.runs(0, 1)
			for range 2 {
				s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1, VoteGranted: true}, func() { s.votes(1, 0, 1) })
			}
			heartbeat(s, 0)
		}, rafttest.ElectionQuorum},
	})
	four := rafttest.CheckerOptions{Servers: nodes(0, 1, 2, 3), Machines: 5}
	check(t, four, []testCase{
		{"half", func(s *history) {
			s.elects(0, 1, 1)
			heartbeat(s, 0)
		}, rafttest.ElectionQuorum},
		{"more than half", func(s *history) {
			s.elects(0, 1, 1, 2)
			heartbeat(s, 0)
		}, ""},
		{"a vote from outside of the configuration", func(s *history) {
			s.elects(0, 1, 1, 4)
			heartbeat(s, 0)
		}, rafttest.ElectionQuorum},
	})
}

// A leader needs a majority of both halves of a joint configuration as soon as it
// is in its log.
func TestJudgeOfJointElections(t *testing.T) {
	joint := &config{Old: nodes(0, 1, 2), New: nodes(0, 3, 4)}
	learn := func(s *history) {
		s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, []raftapi.Entry{{Index: 1, Term: 1, Config: joint}} })
	}
	o := rafttest.CheckerOptions{Servers: nodes(0, 1, 2), Machines: 5}
	check(t, o, []testCase{
		{"only the old servers", func(s *history) {
			learn(s)
			s.elects(0, 2, 1, 2)
			s.request(0, 1, s.from(0, 2, 1, 0))
		}, rafttest.ElectionQuorum},
		{"a majority of both", func(s *history) {
			learn(s)
			s.elects(0, 2, 1, 4)
			s.request(0, 1, s.from(0, 2, 1, 0))
		}, ""},
		{"C_old,new was removed", func(s *history) {
			learn(s)
			s.save(2, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, 2) })
			a := appends{Term: 2, LeaderId: 2, Entries: entries(1, 2)}
			s.elects(2, 3, 1)
			a.Term = 3
			s.exchange(2, 0, a, added{Term: 3, Success: true}, func() {
				s.save(0, func(d *saved) { d.CurrentTerm, d.VotedFor, d.Log = 3, raftapi.Nobody, entries(1, 2) })
			})
			s.elects(0, 4, 1)
			s.request(0, 1, s.from(0, 2, 1, 0))
		}, ""},
	})
}

// The messages of scripted servers are not checked.
func TestJudgesOfPlayedServers(t *testing.T) {
	o := three
	o.Played = nodes(1, 2)
	check(t, o, []testCase{
		{"two leaders of a term that were not candidates", func(s *history) {
			s.request(1, 0, appends{Term: 3, LeaderId: 1})
			s.request(2, 0, appends{Term: 3, LeaderId: 1, LeaderCommit: 9})
		}, ""},
		{"votes that were not saved", func(s *history) {
			s.runs(0, 1)
			s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1, VoteGranted: true}, nil)
			s.request(0, 1, s.from(0, 1, 0, 0))
		}, ""},
	})
}

// Servers that need not save their state are checked by their messages.
func TestJudgesWithoutDisks(t *testing.T) {
	o := three
	o.Volatile = true
	elects := func(s *history, p, term int, voter int) {
		s.exchange(p, voter, vote{Term: term, CandidateId: labrpc.NodeID(p)}, voted{Term: term, VoteGranted: true}, nil)
	}
	check(t, o, []testCase{
		{"nothing is saved", func(s *history) {
			elects(s, 0, 1, 1)
			a := appends{Term: 1, LeaderId: 0, Entries: entries(1, 1)}
			s.exchange(0, 1, a, added{Term: 1, Success: true}, nil)
			s.request(0, 2, appends{Term: 1, LeaderId: 0, Entries: entries(1, 1), LeaderCommit: 1})
			s.applies(0, 1, rafttest.Command(1, 1))
		}, ""},
		{"the saved state is incomplete", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm = 1 })
			elects(s, 0, 1, 1)
			s.exchange(0, 1, appends{Term: 1, LeaderId: 0, Entries: entries(1, 1)}, added{Term: 1, Success: true}, nil)
			s.save(0, func(d *saved) { d.CurrentTerm = 0 })
		}, ""},
		{"the saved state has another format", func(s *history) {
			s.saveBytes(0, "", []byte("term 1"), nil)
			elects(s, 0, 1, 1)
			s.request(0, 1, appends{Term: 1, LeaderId: 0})
		}, ""},
		{"the next leader no longer saves its state", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.applies(0, 1, rafttest.Command(1, 1))
			request := vote{Term: 2, CandidateId: 1, LastLogIndex: 1, LastLogTerm: 1}
			s.exchange(1, 0, request, voted{Term: 2, VoteGranted: true}, nil)
			s.request(1, 0, appends{Term: 2, LeaderId: 1, PrevLogIndex: 1, PrevLogTerm: 1})
		}, ""},
		{"all is saved, and a log loses matching entries", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1, 1)
			s.replicates(0, 1, 2, 0, 1)
			s.exchange(0, 1, s.from(0, 1, 1, 0), added{Term: 1, Success: true}, func() {
				s.save(1, func(d *saved) { d.Log = d.Log[:1] })
			})
		}, rafttest.AppendKeepsWhatFits},
		{"a leader without enough votes", func(s *history) {
			s.request(0, 1, vote{Term: 1, CandidateId: 0})
			s.request(0, 1, appends{Term: 1, LeaderId: 0})
		}, rafttest.ElectionQuorum},
		{"a commit without acknowledgements", func(s *history) {
			elects(s, 0, 1, 1)
			s.request(0, 1, appends{Term: 1, LeaderId: 0, Entries: entries(1, 1)})
			s.request(0, 1, appends{Term: 1, LeaderId: 0, PrevLogIndex: 1, PrevLogTerm: 1, LeaderCommit: 1})
		}, rafttest.CommitRule},
	})
}

// A reply whose term is 0 is not a decreased term: its field was not set.
func TestMessageOfAReplyWithoutATerm(t *testing.T) {
	for term, hint := range map[raftapi.Term]bool{0: true, 1: false} {
		s := newHistory(t, trace.NewLog(trace.Header{}, trace.Options{}), three.Machines)
		s.log.Watch(rafttest.NewCheckers(three)...)
		s.runs(0, 2)
		s.exchange(0, 1, s.ballot(0, 2), voted{Term: 2, VoteGranted: true}, func() {
			s.save(1, func(d *saved) { d.CurrentTerm, d.VotedFor = 2, 0 })
		})
		s.exchange(0, 1, s.ballot(0, 2), voted{Term: term, VoteGranted: true}, nil)
		require.ErrorContains(t, s.violation, rafttest.TermsNeverDecrease)
		require.Equal(t, hint, strings.Contains(s.violation.Error(), "is reply.Term set?"), s.violation)
	}
}

// Server 3 votes for the loser of an election, but saves another server as its vote. That server must be the winner.
func TestLeaderReplacesAnUnsavedVote(t *testing.T) {
	savesVoteFor := func(server int) func(s *history) {
		return func(s *history) {
			s.runs(4, 1)
			s.elects(0, 1, 1, 2)
			s.deliver(s.request(0, 3, appends{Term: 1, LeaderId: 0}))
			s.exchange(4, 3, s.ballot(4, 1), voted{Term: 1, VoteGranted: true}, func() { s.votes(3, server, 1) })
		}
	}
	check(t, rafttest.CheckerOptions{Servers: nodes(0, 1, 2, 3, 4), Machines: 5}, []testCase{
		{"the leader", savesVoteFor(0), ""},
		{"another server", savesVoteFor(1), rafttest.PersistBeforePromise},
	})
}

// A leader may stop waiting for a reply after ElectionMax, so it may never see the larger term in a slow reply.
func TestSlowReplyWithALargerTerm(t *testing.T) {
	keepsLeading := func(delay time.Duration) func(*history) {
		return func(s *history) {
			s.elects(0, 1, 1)
			s.runs(2, 2)
			s.exchange(0, 2, s.from(0, 1, 0, 0), added{Term: 2}, func() { s.after(delay) })
			s.after(600 * ms)
			s.request(0, 1, s.from(0, 1, 0, 0))
		}
	}
	o := three
	o.ElectionMax = 300 * ms
	check(t, o, []testCase{
		{"the reply is in time", keepsLeading(250 * ms), rafttest.StepsDown},
		{"the reply is late", keepsLeading(350 * ms), ""},
	})
}
