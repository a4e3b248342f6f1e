package main

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cluster/control"
)

func TestNotation(t *testing.T) {
	groups := control.Divide(9, 2)
	for _, c := range []struct {
		text     string
		services []control.Service
		want     []int
		err      string
	}{
		{"0,2", control.Divide(3, 0), []int{0, 2}, ""},
		{"7", control.Divide(3, 0), []int{7}, ""}, // the cluster refuses it
		{"2.1", control.Divide(3, 0), nil, `"2.1" is not a node number`},
		{"", groups, nil, ""},
		{"2.1", groups, []int{7}, ""},
		{"0.2, 1", groups, []int{2, 3, 4, 5}, ""},
		{"3", groups, nil, "there is no group 3; the groups are 1 to 2, and 0 is the placement service"},
		{"2.3", groups, nil, "group 2 has no server 3; its servers are 0 to 2"},
		{"2.x", groups, nil, `"2.x" is not a server; 2.1 is server 1 of group 2`},
		{"-1", groups, nil, `"-1" is not a server`},
	} {
		nodes, err := read(c.text, c.services)
		require.Equal(t, c.want, nodes, c.text)
		if c.err == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, c.err)
		}
	}
	require.Equal(t, "2.1", short(7, groups))
	require.Equal(t, "7", short(7, control.Divide(9, 0)))
}

// A cluster continues with its groups.
func TestPlacesOfGroups(t *testing.T) {
	for _, c := range []struct {
		lab   string
		saved saved
		flags settings
		nodes int
		err   string
	}{
		{flags: settings{groups: 2}, nodes: 9},
		{flags: settings{groups: 4, nodes: 1}, nodes: 5},
		{saved: saved{Nodes: 3, Groups: 2}, nodes: 9},
		{saved: saved{Nodes: 3, Groups: 2}, flags: settings{groups: 2, nodes: 3}, nodes: 9},
		{
			saved: saved{Nodes: 3, Groups: 2},
			flags: settings{groups: 3},
			err:   "is from a cluster with 2 groups; use -groups 2",
		},
		{
			saved: saved{Nodes: 3},
			flags: settings{groups: 3},
			err:   "is from a cluster without groups; delete it with -fresh",
		},
		{flags: settings{groups: -1}, err: "-groups must be at least 1"},
		{
			flags: settings{groups: 30},
			err:   "that would make 93 nodes for the placement service and 30 groups; a cluster can have at most 64",
		},
		{lab: "lab4-raft", flags: settings{groups: 2}, err: "-groups does not work with lab4-raft"},
	} {
		if c.lab == "" {
			c.lab = "lab5-kvraft"
		}
		s := &starter{lab: c.lab, about: aboutOf(t, c.lab), dir: t.TempDir()}
		require.NoError(t, c.saved.write(s.dir))
		if err := s.place(c.flags); c.err != "" {
			require.ErrorContains(t, err, c.err)
			continue
		} else {
			require.NoError(t, err)
		}
		require.Len(t, s.nodes, c.nodes)
	}
	s := &starter{lab: "lab5-kvraft", about: aboutOf(t, "lab5-kvraft"), dir: t.TempDir()}
	s.options.FastReads = true
	require.ErrorContains(t, s.place(settings{groups: 2}), "-fast-reads and -max-drift do not work with groups")
}

// Shards move while the cluster runs, and a group that is down stops only its own shards. The next start continues with
// the groups and their data.
func TestGroups(t *testing.T) {
	t.Parallel()
	out := t.TempDir()
	r := startCluster(t, out, "-groups", "2", "-nodes", "1")
	command := func(args ...string) string {
		t.Helper()
		var printed output
		require.NoError(t, run(t.Context(), append([]string{"-root", root, "-out", out}, args...), nil, &printed))
		return printed.String()
	}
	for _, text := range []string{"group 2: shards 1, 3, 5, 7", "Group 2, server 0 is the leader of term"} {
		printed := func() bool { return strings.Contains(r.out.String(), text) }
		require.Eventually(t, printed, time.Minute, 10*time.Millisecond, text)
	}
	t.Run("page", func(t *testing.T) { testPageOfGroups(t, r.in(t)) })
	shards := []string{"shard0", "shard1"} // a key with this name is in this shard
	for _, key := range shards {
		require.Equal(t, "version 1\n", r.kv("", "put", key, "a"))
	}
	require.Equal(t, "shard 0 is in group 2\n", r.kv("", "move", "0", "2"))
	require.Equal(t, "version 2\n", r.kv("", "append", "shard0", "b"))
	require.Equal(t, "group 1: shards 2, 4, 6\ngroup 2: shards 0, 1, 3, 5, 7\n", r.kv("", "shards"))

	require.Equal(t, "shard 1 is in group 1\n", r.kv("", "move", "1", "1"))
	require.Equal(t, "Group 2, server 0 has been killed.\n", command("kill", "2"))
	require.Equal(t, "a\n", r.kv("", "get", "shard1"))
	require.Regexp(t, `(?m)^placement, server 0 +leader(.|\n)*^group 2, server 0 +down`, command("status"))
	require.Equal(t, "Group 2, server 0 is running again.\n", command("start", "2.0"))
	require.Equal(t, "Only nodes on the same side can reach each other: group 1 | placement; group 2\n",
		command("partition", "1"))
	r.end()

	r = startCluster(t, out)
	require.Equal(t, "ab\n", r.kv("", "get", "shard0"))
	s, err := r.Status()
	require.NoError(t, err)
	require.Len(t, s.Services, 3)
}
