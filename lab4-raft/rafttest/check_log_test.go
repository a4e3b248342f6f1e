package rafttest_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labgob"
)

// A thing is a command.
type thing struct {
	Key    string
	Values []int
	Counts map[string]int
	Next   *thing
}

func init() { labgob.Register(thing{}) }

func TestJudgeOfPromises(t *testing.T) {
	check(t, three, []testCase{
		{"the disk is slow", func(s *history) {
			n := s.cache(0, func(d *saved) { d.CurrentTerm, d.VotedFor = 1, 0 })
			s.durable(0, n)
			c := s.request(0, 1, s.ballot(0, 1))
			s.deliver(c)
			n = s.cache(1, func(d *saved) { d.CurrentTerm, d.VotedFor = 1, 0 })
			s.cache(1, func(d *saved) { d.CurrentTerm, d.VotedFor = 2, raftapi.Nobody })
			s.durable(1, n)
			s.reply(c, voted{Term: 1, VoteGranted: true})
		}, ""},
		{"a candidate's own vote is not yet durable", func(s *history) {
			s.cache(0, func(d *saved) { d.CurrentTerm, d.VotedFor = 1, 0 })
			s.request(0, 1, s.ballot(0, 1))
			s.after(1 * ms)
			s.request(0, 2, s.ballot(0, 1))
		}, ""},
		{"a candidate requests votes before it saves its own", func(s *history) {
			s.request(0, 1, vote{Term: 1, CandidateId: 0})
			s.runs(0, 1)
			s.after(1 * ms)
			s.request(0, 2, s.ballot(0, 1))
		}, ""},
		{"a candidate crashes before it has saved its vote, and votes for another", func(s *history) {
			s.request(0, 1, vote{Term: 1, CandidateId: 0})
			s.crash(0)
			s.after(1 * ms)
			s.restart(0)
			s.elects(1, 1, 0)
		}, ""},
		{"a candidate saves its vote later, when it is in another term", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm = 1 })
			s.request(0, 1, s.ballot(0, 1))
			s.after(2 * ms)
			s.save(0, func(d *saved) { d.CurrentTerm = 2 })
		}, ""},
		{"a candidate counts its vote before it has saved it", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm = 1 })
			s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1, VoteGranted: true}, func() { s.votes(1, 0, 1) })
			s.request(0, 1, appends{Term: 1, LeaderId: 0})
		}, rafttest.PersistBeforePromise},
		{
			"a leader has not saved its vote when it reaches a larger term, and then its old message leaves",
			func(s *history) {
				s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1, VoteGranted: true}, func() { s.votes(1, 0, 1) })
				s.save(0, func(d *saved) { d.CurrentTerm = 2 })
				s.request(0, 1, appends{Term: 1, LeaderId: 0})
			},
			"",
		},
		{"a voter saves several changes together, and the last one is a larger term", func(s *history) {
			s.runs(0, 1)
			s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1, VoteGranted: true}, func() {
				s.save(1, func(d *saved) { d.CurrentTerm = 2 })
			})
		}, ""},
		{"a vote is saved after the reply", func(s *history) {
			s.runs(0, 1)
			s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1, VoteGranted: true}, func() {
				s.save(1, func(d *saved) { d.CurrentTerm = 1 })
			})
		}, rafttest.PersistBeforePromise},
		{"a term is not saved", func(s *history) {
			s.runs(0, 1)
			s.exchange(0, 1, s.ballot(0, 1), voted{Term: 1}, nil)
		}, rafttest.PersistBeforePromise},
		{"entries are not saved", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1)
			s.exchange(0, 1, s.from(0, 1, 1, 0), added{Term: 1, Success: true}, nil)
		}, rafttest.PersistBeforePromise},
		{"one of several entries is not saved", func(s *history) {
			s.elects(0, 1, 1)
			s.appendsOwn(0, 1, 1)
			s.exchange(0, 1, s.from(0, 1, 2, 0), added{Term: 1, Success: true}, func() {
				s.takes(1, s.from(0, 1, 1, 0))
			})
		}, rafttest.PersistBeforePromise},
		{"a snapshot is not saved", func(s *history) {
			s.elects(0, 1, 1)
			snapshot := install{Term: 1, LeaderId: 0, LastIncludedIndex: 3, LastIncludedTerm: 1, Data: []byte{3}}
			s.exchange(0, 1, snapshot, taken{Term: 1}, nil)
		}, rafttest.PersistBeforePromise},
		{"a snapshot with a larger term is installed, but only the term is saved", func(s *history) {
			s.elects(0, 1, 1)
			c := s.request(0, 2, install{Term: 1, LeaderId: 0, LastIncludedIndex: 3, LastIncludedTerm: 1, Data: []byte{3}})
			s.deliver(c)
			s.save(2, func(d *saved) { d.CurrentTerm = 1 })
			s.reply(c, taken{Term: 1})
			s.restores(2, 3)
		}, rafttest.PersistBeforePromise},
		{"a snapshot with a larger term is ignored", func(s *history) {
			s.elects(0, 1, 1)
			snapshot := install{Term: 1, LeaderId: 0, LastIncludedIndex: 3, LastIncludedTerm: 1, Data: []byte{3}}
			s.exchange(0, 2, snapshot, taken{Term: 1}, func() { s.save(2, func(d *saved) { d.CurrentTerm = 1 }) })
		}, rafttest.NewerTermTakenUp},
		{"a leader counts an entry that it has not saved", func(s *history) {
			s.elects(0, 1, 1)
			a := appends{Term: 1, LeaderId: 0, Entries: entries(1, 1)}
			s.exchange(0, 1, a, added{Term: 1, Success: true}, func() { s.takes(1, a) })
			s.applies(0, 1, rafttest.Command(1, 1))
		}, rafttest.PersistBeforePromise},
	})
}

func TestJudgeOfLogs(t *testing.T) {
	command := func(s *history, p int, c any) {
		s.save(p, func(d *saved) { d.CurrentTerm, d.Log = 1, []raftapi.Entry{{Index: 1, Term: 1, Command: c}} })
	}
	sends := func(s *history, p int, c any) {
		s.elects(p, 1, 1)
		s.request(p, 1, appends{Term: 1, LeaderId: 0, Entries: []raftapi.Entry{{Index: 1, Term: 1, Command: c}}})
	}
	big := func() thing {
		return thing{
			Key:    "k",
			Values: []int{0, 1},
			Counts: map[string]int{"a": 1, "b": 2, "c": 0},
			Next:   &thing{Key: "n"},
		}
	}
	check(t, three, []testCase{
		{"equal numbers", func(s *history) { sends(s, 0, 7); command(s, 1, 7) }, ""},
		{"equal strings", func(s *history) { sends(s, 0, "x"); command(s, 1, "x") }, ""},
		{"equal structs", func(s *history) { sends(s, 0, big()); command(s, 1, big()) }, ""},
		{"a struct and a pointer to it", func(s *history) { b := big(); sends(s, 0, &b); command(s, 1, big()) }, ""},
		{"nil and empty values", func(s *history) {
			sends(s, 0, thing{Values: []int{}, Next: &thing{}})
			command(s, 1, thing{Next: &thing{}})
		}, ""},
		{"no command", func(s *history) { sends(s, 0, nil); command(s, 1, nil) }, ""},
		{"the first entry was lost in a crash, together with its term", func(s *history) {
			s.cache(0, func(d *saved) { d.CurrentTerm, d.Log = 1, []raftapi.Entry{{Index: 1, Term: 1, Command: 7}} })
			s.crash(0)
			s.restart(0)
			s.save(0, func(d *saved) { d.Log = []raftapi.Entry{{Index: 1, Term: 1, Command: 8}} })
		}, ""},
		{"different numbers", func(s *history) { sends(s, 0, 7); command(s, 1, 8) }, rafttest.LogMatching},
		{"different strings", func(s *history) { sends(s, 0, "x"); command(s, 1, "y") }, rafttest.LogMatching},
		{"different structs", func(s *history) {
			sends(s, 0, big())
			b := big()
			b.Next.Key = "m"
			command(s, 1, b)
		}, rafttest.LogMatching},
		{"a command and no command", func(s *history) { sends(s, 0, 7); command(s, 1, nil) }, rafttest.LogMatching},
		{"a command and a configuration", func(s *history) {
			sends(s, 0, 7)
			s.save(1, func(d *saved) { d.Log = []raftapi.Entry{{Index: 1, Term: 1, Config: &config{Old: nodes(0)}}} })
		}, rafttest.LogMatching},
		{"the same entry after different ones", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, 1, 2) })
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, 2, 2) })
		}, rafttest.LogMatching},
		{"success without the entry at PrevLogIndex", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1, 1) })
			s.elects(0, 2, 2)
			s.exchange(0, 1, s.from(0, 3, 2, 0), added{Term: 2, Success: true}, func() {
				s.save(1, func(d *saved) { d.CurrentTerm = 2 })
			})
		}, rafttest.LogMatching},
		{"success with another entry at PrevLogIndex", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, 2) })
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
			s.elects(0, 3, 2)
			s.exchange(0, 1, s.from(0, 2, 1, 0), added{Term: 3, Success: true}, func() {
				s.save(1, func(d *saved) { d.CurrentTerm = 3 })
			})
		}, rafttest.LogMatching},
		{"a gap", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, append(entries(1, 1), entries(3, 1)...) })
		}, rafttest.LogMatching},
		{"an entry before the first", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(0, 0, 1) })
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
		}, ""},
		{"no indexes", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, append(entries(1, 1), entries(0, 1)...) })
		}, rafttest.SavedIsReadable},
		{"bytes in another format", func(s *history) {
			s.saveBytes(0, "", []byte("my state"), nil)
		}, rafttest.SavedIsReadable},
		{"no log", func(s *history) {
			var b bytes.Buffer
			require.NoError(s.t, labgob.NewEncoder(&b).Encode(struct{ CurrentTerm, VotedFor int }{1, 0}))
			s.saveBytes(0, "", b.Bytes(), nil)
		}, rafttest.SavedIsReadable},
	})
}

func TestJudgeOfAppending(t *testing.T) {
	// follows makes server 0 the leader of term 3 and gives servers 0 and 1 their logs.
	follows := func(s *history, leaders, followers []int) {
		s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, leaders...) })
		s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, followers...) })
		s.elects(0, 3, 2)
	}
	success := added{Term: 3, Success: true}
	terms := func(s *history, terms ...int) func() {
		return func() {
			s.save(1, func(d *saved) { d.CurrentTerm, d.VotedFor, d.Log = 3, raftapi.Nobody, entries(1, terms...) })
		}
	}
	check(t, three, []testCase{
		{"a conflicting entry and the following ones are removed", func(s *history) {
			follows(s, []int{1, 2}, []int{1, 1, 1})
			s.exchange(0, 1, s.from(0, 2, 2, 0), success, terms(s, 1, 2))
		}, ""},
		{"a conflicting entry is removed with a refusal", func(s *history) {
			follows(s, []int{1, 2}, []int{1, 1, 1})
			s.exchange(0, 1, s.from(0, 3, 2, 0), added{Term: 3}, terms(s, 1))
		}, ""},
		{"two requests are handled before one Save", func(s *history) {
			follows(s, []int{1, 2}, []int{1, 1})
			a, b := s.request(0, 1, s.from(0, 2, 2, 0)), s.request(0, 1, s.from(0, 3, 2, 0))
			s.deliver(a)
			s.deliver(b)
			terms(s, 1, 2)()
			s.reply(b, success)
			s.reply(a, success)
		}, ""},
		{"an old request arrives again", func(s *history) {
			follows(s, []int{1, 2}, []int{1})
			s.exchange(0, 1, s.from(0, 2, 2, 0), success, terms(s, 1, 2))
			s.exchange(0, 1, s.from(0, 2, 1, 0), success, nil)
		}, ""},
		{"an old request removes later entries", func(s *history) {
			follows(s, []int{1, 2}, []int{1})
			s.exchange(0, 1, s.from(0, 2, 2, 0), success, terms(s, 1, 2))
			s.exchange(0, 1, s.from(0, 2, 1, 0), success, terms(s, 1))
		}, rafttest.AppendKeepsWhatFits},
		{"the log is gone after a restart", func(s *history) {
			follows(s, []int{1, 2}, []int{1, 2})
			s.crash(1)
			s.restart(1)
			terms(s)()
		}, rafttest.PersistBeforePromise},
		{"entries are gone after a restart", func(s *history) {
			follows(s, []int{1, 2}, []int{1, 2})
			s.crash(1)
			s.restart(1)
			terms(s, 1)()
		}, rafttest.AppendKeepsWhatFits},
		{"a conflicting entry remains", func(s *history) {
			follows(s, []int{1, 2}, []int{1, 1})
			s.exchange(0, 1, s.from(0, 2, 2, 0), success, terms(s, 1, 1))
		}, rafttest.ConflictRemoved},
		{"the entries after a conflicting one remain", func(s *history) {
			follows(s, []int{1, 2}, []int{1, 1, 1})
			s.exchange(0, 1, s.from(0, 2, 2, 0), success, terms(s, 1, 2, 1))
		}, rafttest.ConflictRemoved},
		{"a leader deletes", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
			s.elects(0, 2, 1)
			s.save(0, func(d *saved) { d.Log = nil })
		}, rafttest.LeaderAppendOnly},
		{"a leader overwrites", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
			s.elects(0, 2, 1)
			s.request(0, 1, s.from(0, 2, 1, 0))
			s.save(0, func(d *saved) { d.Log = entries(1, 2) })
		}, rafttest.LeaderAppendOnly},
		{"a candidate follows the leader of its term", func(s *history) {
			s.save(0, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 1) })
			s.save(1, func(d *saved) { d.CurrentTerm, d.Log = 2, entries(1, 2) })
			s.runs(0, 3)
			s.request(0, 1, s.ballot(0, 3))
			s.elects(1, 3, 2)
			s.exchange(1, 0, s.from(1, 1, 1, 0), success, func() {
				s.save(0, func(d *saved) { d.Log = entries(1, 2) })
			})
		}, ""},
	})
}

// Entries that are not committed may be overwritten.
func TestJudgeOfOverwriting(t *testing.T) {
	require.Empty(t, violatedRule(t, five, func(s *history) {
		s.elects(2, 1, 0, 1)
		s.appendsOwn(2, 1)
		s.replicates(2, 1, 1, 0, 1)
		s.elects(0, 2, 3, 4)
		s.appendsOwn(0, 2)
		s.replicates(0, 1, 1, 0, 1, 2, 3)
		s.applies(0, 1, rafttest.Command(1, 2))
	}))
}

func TestJudgeOfSnapshots(t *testing.T) {
	// full commits three entries.
	full := func(s *history) {
		s.elects(0, 1, 1)
		s.appendsOwn(0, 1, 1, 1)
		s.replicates(0, 1, 3, 0, 1)
		for i := range 3 {
			s.applies(0, i+1, rafttest.Command(i+1, 1))
		}
	}
	trim := func(s *history, p, index, term int) {
		s.save(p, func(d *saved) {
			n := len(d.Log)
			for n > 0 && d.Log[n-1].Index > index {
				n--
			}
			d.Log, d.LastIncludedIndex, d.LastIncludedTerm = d.Log[n:], index, term
		})
	}
	snapshot := func(index int) install {
		return install{Term: 1, LeaderId: 0, LastIncludedIndex: index, LastIncludedTerm: 1, Data: []byte{byte(index)}}
	}
	check(t, three, []testCase{
		{"of applied entries", func(s *history) {
			full(s)
			trim(s, 0, 2, 1)
			s.appendsOwn(0, 1)
			trim(s, 0, 3, 1)
			s.replicates(0, 4, 4, 3, 1)
		}, ""},
		{"the saved log still contains older entries", func(s *history) {
			full(s)
			s.save(0, func(d *saved) { d.LastIncludedIndex, d.LastIncludedTerm = 2, 1 })
			s.save(0, func(d *saved) { d.Log = append(d.Log, entries(4, 1)...) })
		}, ""},
		{"from a leader to an empty server", func(s *history) {
			full(s)
			trim(s, 0, 3, 1)
			s.exchange(0, 2, snapshot(3), taken{Term: 1}, func() {
				s.save(2, func(d *saved) { d.CurrentTerm, d.LastIncludedIndex, d.LastIncludedTerm = 1, 3, 1 })
			})
			s.restores(2, 3)
			s.appendsOwn(0, 1)
			s.replicates(0, 4, 4, 3, 1)
			s.replicates(0, 4, 4, 4, 2)
			s.applies(2, 4, rafttest.Command(4, 1))
		}, ""},
		{"from a leader to a server that has more entries", func(s *history) {
			full(s)
			s.exchange(0, 1, snapshot(2), taken{Term: 1}, func() { trim(s, 1, 2, 1) })
		}, ""},
		{"from a leader to a server that has all entries", func(s *history) {
			full(s)
			s.exchange(0, 1, snapshot(2), taken{Term: 1}, nil)
		}, ""},
		{"from a leader to a server with another log", func(s *history) {
			full(s)
			s.save(2, func(d *saved) { d.CurrentTerm, d.Log = 1, entries(1, 0, 0, 0, 0) })
			s.exchange(0, 2, snapshot(2), taken{Term: 1}, func() {
				s.save(2, func(d *saved) { d.Log, d.LastIncludedIndex, d.LastIncludedTerm = nil, 2, 1 })
			})
		}, ""},
		{"another LastIncludedTerm after a restart", func(s *history) {
			full(s)
			trim(s, 0, 2, 1)
			s.crash(0)
			s.restart(0)
			s.save(0, func(d *saved) { d.LastIncludedTerm = 2 })
		}, rafttest.LogMatching},
		{"from a leader, with the same entries but other bytes", func(s *history) {
			full(s)
			s.exchange(0, 1, snapshot(3), taken{Term: 1}, func() { trim(s, 1, 3, 1) })
			s.exchange(0, 1, snapshot(3), taken{Term: 1}, func() { s.saveBytes(1, "", s.state(1), []byte("the same")) })
		}, ""},
		{"the newest snapshot is sent with an older index", func(s *history) {
			full(s)
			data := rafttest.Snapshot(rafttest.Log(1, 1, 1)...)
			d := s.disks[0]
			d.Log, d.LastIncludedIndex, d.LastIncludedTerm = nil, 3, 1
			s.saveBytes(0, "", s.state(0), data)
			snapshot := install{Term: 1, LastIncludedIndex: 2, LastIncludedTerm: 1, Data: data}
			s.exchange(0, 1, snapshot, taken{Term: 1}, nil)
		}, rafttest.SnapshotIsWhole},
		{"an older snapshot is saved with the index of the newest one", func(s *history) {
			full(s)
			log, d := rafttest.Log(1, 1, 1), s.disks[1]
			s.exchange(0, 1, snapshot(3), taken{Term: 1}, func() {
				d.Log, d.LastIncludedIndex, d.LastIncludedTerm = nil, 3, 1
				s.saveBytes(1, "", s.state(1), rafttest.Snapshot(log...))
			})
			s.saveBytes(1, "", s.state(1), rafttest.Snapshot(log[:2]...))
		}, rafttest.SnapshotNeverGoesBack},
		{"an older snapshot is saved", func(s *history) {
			full(s)
			trim(s, 0, 2, 1)
			s.save(0, func(d *saved) { d.LastIncludedIndex, d.Log = 1, entries(2, 1, 1) })
		}, rafttest.SnapshotNeverGoesBack},
		{"a service receives an older snapshot", func(s *history) {
			full(s)
			s.restores(0, 2)
		}, rafttest.SnapshotNeverGoesBack},
		{"of entries that were not applied", func(s *history) {
			full(s)
			trim(s, 1, 2, 1)
		}, rafttest.SnapshotOfApplied},
		{"the entries after the snapshot are removed", func(s *history) {
			full(s)
			s.exchange(0, 1, snapshot(2), taken{Term: 1}, func() {
				s.save(1, func(d *saved) { d.Log, d.LastIncludedIndex, d.LastIncludedTerm = nil, 2, 1 })
			})
		}, rafttest.SnapshotKeepsWhatFollows},
		{"LastIncludedTerm is not saved", func(s *history) {
			full(s)
			trim(s, 0, 2, 0)
		}, rafttest.LogMatching},
		{"the snapshot is written before the log", func(s *history) {
			full(s)
			trim(s, 0, 1, 1)
			s.saveBytes(0, "", s.state(0), []byte{2})
			trim(s, 0, 2, 1)
		}, rafttest.SnapshotAndLogTogether},
		{"the log is written before the snapshot", func(s *history) {
			full(s)
			s.disks[0].LastIncludedIndex, s.disks[0].LastIncludedTerm, s.disks[0].Log = 2, 1, entries(3, 1)
			s.saveBytes(0, "", s.state(0), nil)
		}, rafttest.SnapshotAndLogTogether},
		{"a command in the snapshot is applied again after a restart", func(s *history) {
			full(s)
			trim(s, 0, 2, 1)
			s.crash(0)
			s.restart(0)
			s.applies(0, 2, rafttest.Command(2, 1))
		}, rafttest.AppliesInOrder},
	})
}

// A snapshot is saved with the newest configuration up to its last entry.
func TestJudgeOfConfigsInSnapshots(t *testing.T) {
	trim := func(s *history, c *config) {
		s.elects(0, 1, 1)
		s.save(0, func(d *saved) {
			d.Log = []raftapi.Entry{
				{Index: 1, Term: 1, Config: &config{Old: nodes(0, 1, 2), New: nodes(0, 1)}},
				{Index: 2, Term: 1, Command: 5},
			}
		})
		s.replicates(0, 1, 2, 0, 1)
		s.applies(0, 2, 5)
		s.save(0, func(d *saved) { d.Log, d.LastIncludedIndex, d.LastIncludedTerm, d.Config = nil, 2, 1, c })
	}
	check(t, three, []testCase{
		{"the newest", func(s *history) { trim(s, &config{Old: nodes(2, 1, 0), New: nodes(0, 1)}) }, ""},
		{"none", func(s *history) { trim(s, nil) }, rafttest.SnapshotKeepsConfig},
		{"the first", func(s *history) { trim(s, &config{Old: nodes(0, 1, 2)}) }, rafttest.SnapshotKeepsConfig},
	})
}
