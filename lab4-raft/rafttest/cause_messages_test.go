package rafttest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
)

// A message names the values and servers that are the cause.
func TestMessagesNameTheCause(t *testing.T) {
	joint := &config{Old: nodes(0, 1, 2), New: nodes(0, 3, 4)}
	for _, c := range []struct {
		name   string
		o      rafttest.CheckerOptions
		events func(s *history)
		want   string
	}{
		{
			name: "half is enough",
			o:    five,
			events: func(s *history) {
				s.elects(0, 1, 1, 2)
				s.appendsOwn(0, 1)
				s.replicates(0, 1, 1, 0, 2)
				s.applies(0, 1, rafttest.Command(1, 1))
			},
			want: "server 0, the leader of term 1, applied index 1, " +
				"but only servers 0 and 2 of 5 have stored this entry, according to the replies that it has received",
		},
		{
			name: "no follower",
			o:    three,
			events: func(s *history) {
				s.elects(0, 1, 1)
				s.appendsOwn(0, 1)
				s.request(0, 1, s.from(0, 1, 1, 0))
				s.applies(0, 1, rafttest.Command(1, 1))
			},
			want: "but only server 0 of 3 has stored this entry",
		},
		{
			name: "one majority of all servers during a change",
			o:    rafttest.CheckerOptions{Servers: nodes(0, 1, 2), Machines: 5},
			events: func(s *history) {
				s.elects(0, 1, 1)
				s.save(0, func(d *saved) { d.Log = append(d.Log, raftapi.Entry{Index: 1, Term: 1, Config: joint}) })
				s.appendsOwn(0, 1)
				s.replicates(0, 1, 2, 0, 3, 4)
				s.applies(0, 2, rafttest.Command(2, 1))
			},
			want: "it needs a majority of both configurations: " +
				"according to the replies that it has received, the entry is on server 0 of the old one (servers 0, " +
				"1 and 2) and on servers 0, 3 and 4 of the new one (servers 0, 3 and 4)",
		},
		{
			name: "a snapshot is saved without the configuration",
			o:    three,
			events: func(s *history) {
				s.elects(0, 1, 2)
				snapshot := install{
					Term:              1,
					LeaderId:          0,
					LastIncludedIndex: 1,
					LastIncludedTerm:  1,
					Config:            &config{Old: nodes(0, 1)},
					Data:              []byte{1},
				}
				s.exchange(0, 1, snapshot, taken{Term: 1}, func() {
					s.save(1, func(d *saved) { d.CurrentTerm, d.LastIncludedIndex, d.LastIncludedTerm = 1, 1, 1 })
				})
			},
			want: "server 1 saved server 0's snapshot with no configuration, " +
				"but received it with the configuration of servers 0 and 1",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := violationOf(t, c.o, c.events)
			require.NotNil(t, b)
			require.Contains(t, b.Text, c.want)
		})
	}
}

// The evidence of CommitRule is the reply that must not count, and not a later one that is correct.
func TestCommitRuleShowsTheRepliesThatDoNotCount(t *testing.T) {
	b := violationOf(t, five, func(s *history) {
		s.elects(0, 1, 1, 2)
		s.appendsOwn(0, 1)
		s.replicates(0, 1, 0, 0, 3) // a heartbeat
		s.replicates(0, 1, 1, 0, 2)
		s.applies(0, 1, rafttest.Command(1, 1))
	})
	require.Equal(t, rafttest.CommitRule, b.Rule)
	require.Contains(t, b.Nodes, 3)
	require.NotContains(t, b.Nodes, 2)
	require.Contains(t, b.Detail[len(b.Detail)-1], "only index 0: server 3")
}

func TestCommitRuleNamesTheServersThatHaveNotReplied(t *testing.T) {
	b := violationOf(t, five, func(s *history) {
		s.elects(0, 1, 1, 2)
		s.appendsOwn(0, 1)
		s.replicates(0, 1, 1, 0, 2)
		s.applies(0, 1, rafttest.Command(1, 1))
	})
	require.Equal(t, rafttest.CommitRule, b.Rule)
	require.Contains(t, b.Detail[len(b.Detail)-1], "servers 1, 3 and 4")
}
