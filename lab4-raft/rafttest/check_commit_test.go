package rafttest_test

import (
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc/trace"
)

func TestJudgeOfCommits(t *testing.T) {
	check(t, three, []testCase{
		{"a majority stores an entry, which is then committed", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.applies(0, 1, rafttest.Command(1, 1))
			s.replicates(0, 2, 1, 1, 1)
			s.replicates(0, 1, 1, 1, 2)
			s.applies(1, 1, rafttest.Command(1, 1))
			s.applies(2, 1, rafttest.Command(1, 1))
		}, ""},
		{"old entries committed with one of the current term", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
			s.elects(0, 2, 1)
			s.appendsOwn(0, 2)
			s.replicates(0, 1, 2, 0, 1)
			s.request(0, 2, s.from(0, 1, 2, 2))
		}, ""},
		{"entries that the new leader already knew to be committed", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.replicates(0, 2, 1, 1, 1)
			s.elects(1, 2, 2)
			s.request(1, 2, s.from(1, 1, 1, 1))
		}, ""},
		// Question 7 of the quiz in the Raft user study.
		{"an old leader commits after a new one was elected", func(s *history) {
			s.elects(0, 1, 2)
			s.appendsOwn(0, 1)
			a := s.request(0, 1, s.from(0, 1, 1, 0))
			s.deliver(a)
			s.takes(1, s.from(0, 1, 1, 0))
			s.reply(a, added{Term: 1, Success: true})
			s.elects(1, 2, 2)
			s.request(1, 2, s.from(1, 2, 1, 0))
			s.deliverReply(a)
			s.applies(0, 1, rafttest.Command(1, 1))
			s.request(0, 2, s.from(0, 1, 1, 1))
		}, ""},
		{"a leader saves an entry after it has sent it, and executes it when both are on disk", func(s *history) {
			s.elects(0, 1, 1)
			s.disks[0].Log = entries(1, 1)
			s.replicates(0, 1, 1, 0, 1)
			n := s.cache(0, func(*saved) {})
			s.durable(0, n)
			s.applies(0, 1, rafttest.Command(1, 1))
		}, ""},
		{"a leader executes an entry that a crash could remove from its disk", func(s *history) {
			s.elects(0, 1, 1)
			s.disks[0].Log = entries(1, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.cache(0, func(*saved) {})
			s.applies(0, 1, rafttest.Command(1, 1))
		}, rafttest.PersistBeforePromise},
		{"an earlier term's entry is committed along with one that the leader hasn't saved", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.elects(0, 2, 1)
			s.disks[0].Log = entries(1, 1, 2)
			s.replicates(0, 1, 2, 0, 1)
			s.applies(0, 1, rafttest.Command(1, 1))
		}, rafttest.PersistBeforePromise},
		{"a majority without the leader has the entry on disk", func(s *history) {
			s.elects(0, 1, 1)
			s.disks[0].Log = entries(1, 1)
			s.replicates(0, 1, 1, 0, 1, 2)
			s.cache(0, func(*saved) {})
			s.applies(0, 1, rafttest.Command(1, 1))
		}, ""},
		{"a leader steps down before its service has executed a committed entry", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1, 1)
			s.replicates(0, 1, 2, 0, 1)
			s.applies(0, 1, rafttest.Command(1, 1))
			s.votes(0, 2, 2)
			s.applies(0, 2, rafttest.Command(2, 1))
		}, ""},
		{"a leader steps down before an entry is committed, but executes it", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.applies(0, 1, rafttest.Command(1, 1))
			s.votes(0, 2, 2)
			s.applies(0, 2, rafttest.Command(2, 1))
		}, rafttest.CommitWithinReach},
		{"a method of the server contains what is committed", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.exchange(0, 1, news{1}, news{}, nil)
			s.applies(1, 1, rafttest.Command(1, 1))
		}, ""},
		{"a follower applies another entry than the committed one", func(s *history) {
			s.save(2, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
			s.elects(0, 2, 1)
			s.appendsOwn(0, 2)
			s.replicates(0, 1, 1, 0, 1)
			s.exchange(0, 2, news{1}, news{}, nil)
			s.applies(2, 1, rafttest.Command(1, 1))
		}, rafttest.CommitWithinReach},
		{"a voter sends the new leader what is committed", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.replicates(0, 1, 1, 1, 1)
			s.takes(2, s.from(0, 1, 1, 0))
			s.elects(2, 2, 1)
			s.applies(2, 1, rafttest.Command(1, 1))
		}, ""},
		{"another server refused the committed entry and has a different one", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
			s.elects(2, 2, 1)
			s.appendsOwn(2, 2, 2)
			s.replicates(2, 1, 2, 0, 1)
			s.exchange(2, 0, s.from(2, 2, 2, 2), added{Term: 2}, func() {
				s.save(0, func(d *saved) { d.CurrentTerm = 2 })
			})
			s.elects(1, 3, 2)
			s.applies(1, 1, rafttest.Command(1, 2))
		}, ""},
		{"a later reply repeats a lost acknowledgement", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			c := s.request(0, 1, s.from(0, 1, 1, 0))
			s.deliver(c)
			s.takes(1, s.from(0, 1, 1, 0))
			s.reply(c, added{Term: 1, Success: true}) // it is lost
			s.exchange(0, 1, s.from(0, 1, 0, 0), added{Term: 1, Success: true}, nil)
			s.applies(0, 1, rafttest.Command(1, 1))
		}, ""},
		{"a later reply overtakes that of a goroutine that has stopped", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.deliver(s.request(0, 1, s.from(0, 1, 1, 0)))
			s.takes(1, s.from(0, 1, 1, 0))
			s.exchange(0, 1, s.from(0, 1, 0, 0), added{Term: 1, Success: true}, nil)
			s.applies(0, 1, rafttest.Command(1, 1))
		}, ""},
		{"a later reply overtakes that of a goroutine that has not stored the entry yet", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.deliver(s.request(0, 1, s.from(0, 1, 1, 0)))
			s.exchange(0, 1, s.from(0, 1, 0, 0), added{Term: 1, Success: true}, nil)
			s.applies(0, 1, rafttest.Command(1, 1))
		}, rafttest.CommitRule},
		{"the follower crashes after it has repeated a lost acknowledgement", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			lost := s.request(0, 1, s.from(0, 1, 1, 0))
			s.deliver(lost)
			s.takes(1, s.from(0, 1, 1, 0))
			s.reply(lost, added{Term: 1, Success: true})
			c := s.request(0, 1, s.from(0, 1, 0, 0))
			s.deliver(c)
			s.reply(c, added{Term: 1, Success: true})
			s.crash(1)
			s.restart(1)
			s.deliverReply(c)
			s.applies(0, 1, rafttest.Command(1, 1))
		}, ""},
		{"a heartbeat with a smaller PrevLogIndex than the follower has acknowledged", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1, 1)
			s.replicates(0, 1, 2, 0, 1)
			s.exchange(0, 1, s.from(0, 2, 1, 2), added{Term: 1, Success: true}, nil)
			s.applies(1, 1, rafttest.Command(1, 1))
			s.applies(1, 2, rafttest.Command(2, 1))
		}, ""},
		{"a snapshot is acknowledged", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.applies(0, 1, rafttest.Command(1, 1))
			s.save(0, func(d *saved) { d.Log, d.LastIncludedIndex, d.LastIncludedTerm = nil, 1, 1 })
			snapshot := install{Term: 1, LeaderId: 0, LastIncludedIndex: 1, LastIncludedTerm: 1, Data: []byte{1}}
			s.exchange(0, 2, snapshot, taken{Term: 1}, func() {
				s.save(2, func(d *saved) { d.CurrentTerm, d.LastIncludedIndex, d.LastIncludedTerm = 1, 1, 1 })
			})
			s.request(0, 2, s.from(0, 2, 1, 1))
		}, ""},
		{"only the leader has the entry", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.request(0, 1, s.from(0, 1, 1, 0))
			s.applies(0, 1, rafttest.Command(1, 1))
		}, rafttest.CommitRule},
		{"the acknowledgement is lost", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			c := s.request(0, 1, s.from(0, 1, 1, 0))
			s.deliver(c)
			s.takes(1, s.from(0, 1, 1, 0))
			s.reply(c, added{Term: 1, Success: true})
			s.request(0, 2, s.from(0, 1, 1, 1))
		}, rafttest.CommitRule},
		{"a refusal is counted", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.exchange(0, 1, s.from(0, 2, 1, 0), added{Term: 1}, nil)
			s.request(0, 2, s.from(0, 1, 1, 1))
		}, rafttest.CommitRule},
		{"an acknowledgement is counted for entries that were not sent", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			c := s.request(0, 1, s.from(0, 1, 1, 0))
			s.deliver(c)
			s.takes(1, s.from(0, 1, 1, 0))
			s.reply(c, added{Term: 1, Success: true})
			s.appendsOwn(0, 1)
			s.deliverReply(c)
			s.request(0, 2, s.from(0, 1, 2, 2))
		}, rafttest.CommitRule},
		{"an acknowledgement of an earlier term is counted", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			c := s.request(0, 1, s.from(0, 1, 1, 0))
			s.deliver(c)
			s.takes(1, s.from(0, 1, 1, 0))
			s.reply(c, added{Term: 1, Success: true})
			s.elects(0, 2, 2)
			s.appendsOwn(0, 2)
			s.request(0, 2, s.from(0, 1, 2, 0))
			s.deliverReply(c)
			s.request(0, 2, s.from(0, 1, 2, 1))
		}, rafttest.CommitRule},
		{"an entry of an earlier term is committed by counting", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
			s.elects(0, 2, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.request(0, 2, s.from(0, 1, 1, 1))
		}, rafttest.CommitRule},
		{"a follower applies an entry that is not committed", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1, 1)
			s.replicates(0, 1, 2, 0, 1)
			s.applies(1, 1, rafttest.Command(1, 1))
		}, rafttest.CommitWithinReach},
		{"a follower commits entries after the last new one", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, 1, 2) })
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, 1, 1) })
			s.elects(0, 3, 2)
			s.appendsOwn(0, 3)
			s.replicates(0, 1, 0, 0, 2)
			s.replicates(0, 1, 3, 0, 2)
			s.exchange(0, 1, s.from(0, 2, 1, 3), added{Term: 3, Success: true}, func() {
				s.save(1, func(d *saved) { d.CurrentTerm = 3 })
			})
			s.applies(1, 1, rafttest.Command(1, 1))
			s.applies(1, 2, rafttest.Command(2, 1))
		}, rafttest.CommitWithinReach},
		{"LeaderCommit is not larger than what the follower has", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.replicates(0, 2, 1, 1, 1)
			s.after(200 * ms)
			s.replicates(0, 1, 1, 0, 2)
		}, ""},
		{"LeaderCommit decreases", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.replicates(0, 2, 1, 1, 1)
			s.after(200 * ms)
			s.replicates(0, 2, 1, 0, 1)
		}, rafttest.CommitNeverDecreases},
		{"an older request leaves slightly later", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.replicates(0, 2, 1, 1, 1)
			s.after(1 * ms)
			s.replicates(0, 2, 1, 0, 1)
		}, ""},
		{"a request without a reply is repeated", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.request(0, 2, s.from(0, 1, 1, 0))
			s.replicates(0, 1, 1, 0, 1)
			s.replicates(0, 2, 1, 1, 1)
			s.after(200 * ms)
			s.replicates(0, 1, 1, 0, 2)
		}, ""},
		{"a request with a reply is repeated", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1, 2)
			s.replicates(0, 2, 1, 1, 2)
			s.after(200 * ms)
			s.replicates(0, 1, 1, 0, 2)
		}, rafttest.CommitNeverDecreases},
		{"a leader does not know what is committed after a crash", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.replicates(0, 2, 1, 1, 1)
			s.crash(0)
			s.restart(0)
			s.after(1000 * ms)
			s.elects(0, 2, 1)
			s.replicates(0, 2, 1, 0, 1)
		}, ""},
	})
	check(t, rafttest.CheckerOptions{Servers: nodes(0), Machines: 1}, []testCase{
		{"a single server", func(s *history) {
			s.runs(0, 1)
			s.appendsOwn(0, 1)
			s.applies(0, 1, rafttest.Command(1, 1))
		}, ""},
		{"a single server that crashes before an entry is durable", func(s *history) {
			s.runs(0, 1)
			s.cache(0, func(d *saved) { d.Log = entries(1, 1) })
			s.applies(0, 1, rafttest.Command(1, 1))
			s.crash(0)
			s.restart(0)
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, 2, 2) })
			s.applies(0, 2, rafttest.Command(2, 2))
		}, ""},
		{"a single server that has not saved the entry", func(s *history) {
			s.runs(0, 1)
			s.applies(0, 1, rafttest.Command(1, 1))
		}, rafttest.PersistBeforePromise},
	})
}

// Figure 8 of the paper: server 0 leads term 2 and replicates entry 2 to server 1.
// Server 4 leads term 3 with another entry 2. Server 0 leads term 4.
func TestJudgeOfFigure8(t *testing.T) {
	begin := func(s *history) {
		for p := range 5 {
			s.save(p, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
		}
		s.elects(0, 2, 1, 2)
		s.appendsOwn(0, 2)
		s.replicates(0, 2, 2, 0, 1)
		s.elects(4, 3, 3, 2)
		s.appendsOwn(4, 3)
		s.elects(0, 4, 1, 2)
		s.replicates(0, 2, 2, 0, 2)
	}
	overwrite := func(s *history) {
		s.elects(4, 5, 3, 2, 1)
		s.replicates(4, 2, 2, 0, 1, 2)
	}
	check(t, five, []testCase{
		{"the entry is not committed and is overwritten", func(s *history) {
			begin(s)
			s.elects(4, 5, 3)
		}, ""},
		{"the entry is committed by counting", func(s *history) {
			begin(s)
			s.replicates(0, 2, 2, 0, 1)
			s.applies(0, 2, rafttest.Command(2, 2))
		}, rafttest.CommitRule},
		{"the entry is committed with one of term 4", func(s *history) {
			begin(s)
			s.appendsOwn(0, 4)
			s.replicates(0, 2, 3, 0, 1, 2)
			s.applies(0, 2, rafttest.Command(2, 2))
			overwrite(s)
		}, rafttest.VoteUpToDate},
	})
}

func TestJudgeOfLeaderCompleteness(t *testing.T) {
	o := three
	o.Played = nodes(1) // it votes for every candidate
	check(t, o, []testCase{
		{"a leader without a committed entry", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 1)
			s.applies(0, 1, rafttest.Command(1, 1))
			s.elects(2, 2, 1)
			s.request(2, 0, s.from(2, 1, 0, 0))
		}, rafttest.LeaderCompleteness},
		{"a leader of an earlier term", func(s *history) {
			s.elects(2, 1, 1)
			s.elects(0, 2, 1)
			s.appendsOwn(0, 2)
			s.replicates(0, 1, 1, 0, 1)
			s.applies(0, 1, rafttest.Command(1, 2))
			s.request(2, 0, s.from(2, 1, 0, 0))
		}, ""},
	})
}

// A joint commit needs a majority of Old and a majority of New. The configuration in the
// leader's log decides.
func TestJudgeOfJointCommits(t *testing.T) {
	o := rafttest.CheckerOptions{Servers: nodes(0, 1, 2), Machines: 5}
	both := config{Old: nodes(0, 1, 2), New: nodes(0, 3, 4)}
	next := config{Old: nodes(0, 3, 4)}
	adds := func(s *history, c config) {
		index, _ := s.last(0)
		s.save(0, func(d *saved) {
			d.Log = append(d.Log, raftapi.Entry{Index: index + 1, Term: d.CurrentTerm, Config: &c})
		})
	}
	check(t, o, []testCase{
		{"a complete change", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, both)
			s.replicates(0, 1, 1, 0, 1, 3)
			adds(s, next)
			s.replicates(0, 1, 2, 1, 4)
			s.request(0, 3, s.from(0, 2, 2, 2))
			adds(s, config{Old: nodes(0, 3, 4), New: nodes(0, 1)})
		}, ""},
		{"the old servers commit alone", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, both)
			s.replicates(0, 1, 1, 0, 1, 2)
			s.request(0, 3, s.from(0, 1, 1, 1))
		}, rafttest.CommitRule},
		{"the new servers commit alone", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, both)
			s.replicates(0, 1, 1, 0, 3, 4)
			s.request(0, 1, s.from(0, 1, 1, 1))
		}, rafttest.CommitRule},
		{"the new servers commit before C_new is saved", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, both)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 2, 0, 3)
			s.replicates(0, 1, 1, 0, 1)
			s.applies(0, 2, rafttest.Command(2, 1))
		}, ""},
		{"the old servers commit alone after C_old,new is committed", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, both)
			s.appendsOwn(0, 1)
			s.replicates(0, 1, 1, 0, 3)
			s.replicates(0, 1, 2, 0, 1, 2)
			s.applies(0, 2, rafttest.Command(2, 1))
		}, rafttest.CommitRule},
		{"both configurations are committed before the leader saves them", func(s *history) {
			s.elects(0, 1, 1)
			log := rafttest.With(rafttest.With(nil, 1, both), 1, next)
			sends := func(a appends, to ...int) {
				for _, q := range to {
					s.exchange(0, q, a, added{Term: 1, Success: true}, func() { s.takes(q, a) })
				}
			}
			sends(appends{Term: 1, Entries: log[:1]}, 1, 2, 3, 4)
			sends(appends{Term: 1, Entries: log, LeaderCommit: 1}, 3, 4)
			s.request(0, 3, appends{Term: 1, PrevLogIndex: 2, PrevLogTerm: 1, LeaderCommit: 2})
		}, ""},
		{"a removed leader counts itself", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, config{Old: nodes(0, 1, 2), New: nodes(1, 2, 3, 4)})
			s.replicates(0, 1, 1, 0, 1, 2, 3)
			adds(s, config{Old: nodes(1, 2, 3, 4)})
			s.replicates(0, 2, 2, 1, 1, 2)
			s.request(0, 1, s.from(0, 2, 2, 2))
		}, rafttest.CommitRule},
		{"C_new is appended before C_old,new is committed", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, both)
			adds(s, next)
		}, rafttest.OneChangeAtATime},
		{"another change before C_new", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, both)
			s.replicates(0, 1, 1, 0, 1, 3)
			adds(s, config{Old: nodes(0, 1, 2), New: nodes(0, 1)})
		}, rafttest.OneChangeAtATime},
		{"a direct change", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, next)
		}, rafttest.QuorumOfBoth},
		{"Old differs from the current configuration", func(s *history) {
			s.elects(0, 1, 1)
			adds(s, config{Old: nodes(0, 1), New: nodes(0, 3, 4)})
		}, rafttest.QuorumOfBoth},
	})
}

// A server that is alone can commit the entries before C_old,new by itself, but not C_old,new.
func TestCommitsOfAServerThatWasAlone(t *testing.T) {
	sendsCommit := func(commit int) func(s *history) {
		return func(s *history) {
			s.runs(0, 1)
			s.appendsOwn(0, 1)
			s.save(0, func(d *saved) {
				d.Log = append(d.Log, raftapi.Entry{Index: 2, Term: 1, Config: &config{Old: nodes(0), New: nodes(1)}})
			})
			s.request(0, 1, s.from(0, 2, 2, commit))
		}
	}
	check(t, rafttest.CheckerOptions{Servers: nodes(0), Machines: 2}, []testCase{
		{"the entry before C_old,new", sendsCommit(1), ""},
		{"C_old,new itself", sendsCommit(2), rafttest.CommitRule},
	})
}

func TestJudgeOfServices(t *testing.T) {
	o := three
	o.BlackBox = true
	check(t, o, []testCase{
		{"the same commands on all servers", func(s *history) {
			for p := range 3 {
				s.applies(p, 1, 7)
				s.applies(p, 3, thing{Key: "x"})
			}
		}, ""},
		{"again after a restart", func(s *history) {
			s.applies(0, 1, 7)
			s.crash(0)
			s.restart(0)
			s.applies(0, 1, 7)
		}, ""},
		{"starting from a snapshot", func(s *history) {
			s.applies(1, 1, 6)
			s.applies(0, 1, 6)
			s.applies(0, 2, 7)
			s.saveBytes(0, "", []byte("a log"), []byte("a snapshot"))
			s.crash(0)
			s.restart(0)
			s.applies(0, 3, 8)
			s.applies(1, 2, 7)
			s.restores(2, 2)
			s.applies(2, 3, 8)
		}, ""},
		{"starting from a snapshot after a later write was lost", func(s *history) {
			s.applies(0, 1, 6)
			s.saveBytes(0, "", []byte("a log"), []byte("a snapshot"))
			s.saveBytes(0, trace.Cached, []byte("a log"), nil)
			s.crash(0)
			s.restart(0)
			s.applies(0, 2, 7)
		}, ""},
		{"the next write deletes the snapshot", func(s *history) {
			s.applies(0, 1, 6)
			s.saveBytes(0, "", []byte("a log"), []byte("a snapshot"))
			s.saveBytes(0, "", []byte("a log"), nil)
			s.crash(0)
			s.restart(0)
			s.applies(0, 2, 7)
		}, rafttest.StateMachineSafety},
		{"another command", func(s *history) {
			s.applies(0, 1, 7)
			s.applies(1, 1, 8)
		}, rafttest.StateMachineSafety},
		{"another command after a restart", func(s *history) {
			s.applies(0, 1, 7)
			s.crash(0)
			s.restart(0)
			s.applies(0, 1, 8)
		}, rafttest.StateMachineSafety},
		{"a command at an index that another server has skipped", func(s *history) {
			s.applies(0, 2, 7)
			s.applies(1, 1, 6)
		}, rafttest.StateMachineSafety},
		{"an index skipped that another server has applied", func(s *history) {
			s.applies(1, 1, 6)
			s.applies(0, 2, 7)
		}, rafttest.StateMachineSafety},
		{"the same index twice", func(s *history) {
			s.applies(0, 1, 7)
			s.applies(0, 1, 7)
		}, rafttest.AppliesInOrder},
		{"a smaller index", func(s *history) {
			s.applies(0, 2, 7)
			s.applies(0, 1, 6)
		}, rafttest.AppliesInOrder},
		{"a command that the snapshot contains", func(s *history) {
			s.restores(0, 4)
			s.applies(0, 4, 7)
		}, rafttest.AppliesInOrder},
		{"an old snapshot", func(s *history) {
			s.applies(0, 2, 7)
			s.restores(0, 1)
		}, rafttest.SnapshotNeverGoesBack},
	})
}
