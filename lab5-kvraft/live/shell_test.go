package main

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc/cluster/control"
)

func TestCommandsOfShell(t *testing.T) {
	var out strings.Builder
	s := &service{do: newStore().do, out: &out}
	for _, c := range []struct{ command, want string }{
		{"put x hello world", "version 1\n"},
		{"get x", "hello world\n"},
		{"append x !", "version 2\n"},
		{"cas x 1 a", "x was not set because its version is 2"},
		{"cas x 2 a b", "version 3\n"},
		{"cas x two a", `the version must be a non-negative integer, got "two"`},
		{"delete x", "deleted\n"},
		{"delete x", "x does not exist"},
		{"get x", "x does not exist"},
		{"put x \xff", "keys and values must be valid UTF-8"},
		{"shards", errNoGroups.Error()},
		{"move 3 2", errNoGroups.Error()},
	} {
		out.Reset()
		if err := s.execute(strings.Fields(c.command)); err != nil {
			out.WriteString(err.Error())
		}
		require.Equal(t, c.want, out.String(), c.command)
	}
	for _, command := range []string{"put x", "get", "get x y", "cas x 1", "list"} {
		require.ErrorContains(t, s.execute(strings.Fields(command)), usage, command)
	}
}

func TestWhyThereIsNoAnswer(t *testing.T) {
	up := control.Node{Here: true, Up: true}
	leader := control.Node{Here: true, Up: true, State: control.State{Term: 4, Leader: true}}
	paused := control.Node{Here: true, Up: true, Paused: true}
	down, remote := control.Node{Here: true}, control.Node{}
	oneOfTwo := up
	oneOfTwo.Measured = &control.Measured{Saved: &control.Saved{Servers: []int{1, 2}, Log: new(control.Log)}}
	for _, c := range []struct {
		nodes []control.Node
		sides [][]int
		want  string
	}{
		{
			nodes: []control.Node{down, up, paused},
			want: "node 0 is down; node 2 is paused; " +
				"there is no majority (2 of 3 nodes needed, 1 running and connected)",
		},
		{
			nodes: []control.Node{up, down, oneOfTwo},
			want: "node 1 is down; " +
				"there is no majority of the service's members {1, 2} (2 of 2 nodes needed, 1 running and connected)",
		},
		{
			nodes: []control.Node{up, up, remote},
			want:  "node 2 is not responding (no route); the nodes have not elected a leader",
		},
		{
			nodes: []control.Node{up, leader, up},
			want:  "node 1 is the leader in term 4, but it has not executed the command",
		},
		{
			nodes: []control.Node{up, leader, up},
			sides: [][]int{{0}, {1}, {2}},
			want: "there is a partition (0 | 1 | 2); " +
				"there is no majority (2 of 3 nodes needed, 1 running and connected)",
		},
		{
			nodes: []control.Node{up, up, down},
			sides: [][]int{{0}, {1, 2}},
			want: "node 2 is down; there is a partition (0 | 1, 2); " +
				"there is no majority (2 of 3 nodes needed, 1 running and connected)",
		},
	} {
		require.Equal(t, c.want, reasonOf(c.nodes, 0, c.sides, needs{shard: 3}))
	}

	// Shard 0 is in group 1, shard 1 is moving to group 2, and no group has shard 2. The other server of the placement
	// service is behind.
	behind, placement := leader, leader
	behind.Page = placements{[]place{{kvapi.Place{From: 0, To: 1}, 1}}}
	placement.Page = placements{[]place{{kvapi.Place{From: 1, To: 1}, 2}, {kvapi.Place{From: 1, To: 2}, 3}}}
	working := []control.Node{behind, placement, leader, up, leader, up}
	for _, c := range []struct {
		down  int // or -1
		sides [][]int
		needs needs
		want  string
	}{
		{
			down:  -1,
			needs: needs{shard: 0},
			want: "shard 0 is in group 1; group 1, server 0 is the leader in term 4, " +
				"but it has not executed the command",
		},
		{
			down:  5,
			needs: needs{shard: 0},
			want: "shard 0 is in group 1; group 1, server 0 is the leader in term 4, " +
				"but it has not executed the command",
		},
		{
			down:  3,
			needs: needs{shard: 0},
			want: "shard 0 is in group 1; group 1, server 1 is down; " +
				"there is no majority of group 1 (2 of 2 nodes needed, 1 running and connected)",
		},
		{
			down:  5,
			needs: needs{shard: 0, groups: []int{2}},
			want: "shard 0 is in group 1; group 2, server 1 is down; " +
				"there is no majority of group 2 (2 of 2 nodes needed, 1 running and connected)",
		},
		{
			down:  0,
			needs: needs{shard: -1},
			want: "placement, server 0 is down; there is no majority of the placement service (2 of 2 nodes needed, " +
				"1 running and connected)",
		},
		{
			down:  -1,
			needs: needs{shard: 1},
			want: "shard 1 is moving from group 1 to group 2; " +
				"if the client moving it has crashed, finish the move with: lab kv move 1 2",
		},
		{
			down:  -1,
			needs: needs{shard: 2},
			want:  "no group has shard 2; shards are distributed once the cluster has started",
		},
		{
			down:  -1,
			sides: [][]int{{2}, {0, 1, 3, 4, 5}},
			needs: needs{shard: 0},
			want: "shard 0 is in group 1; there is a partition (group 1, server 0 | placement; group 1, server 1; " +
				"group 2); there is no majority of group 1 (2 of 2 nodes needed, 1 running and connected)",
		},
	} {
		nodes := slices.Clone(working)
		if c.down >= 0 {
			nodes[c.down] = control.Node{
				Here:  true,
				State: control.State{Description: control.Description{Page: nodes[c.down].Page}},
			}
		}
		require.Equal(t, c.want, reasonOf(nodes, 2, c.sides, c.needs))
	}
}

// reasonOf returns the reason for a cluster in which only nodes of this computer answer.
func reasonOf(nodes []control.Node, groups int, sides [][]int, n needs) string {
	s := control.Status{Nodes: nodes, Groups: sides, Services: control.Divide(len(nodes), groups)}
	for i := range s.Services {
		s.Services[i].Leader = s.LeaderOf(s.Services[i].Nodes)
	}
	for i := range nodes {
		nodes[i].Name = control.NameOf(i, s.Services)
	}
	return reason(s, n, func(node int) error {
		if !nodes[node].Here {
			return errors.New("no route")
		}
		return nil
	})
}

// A fakeGroups moves shards in a placement service that is in memory. Broken clients do nothing.
type fakeGroups struct {
	*store
	broken bool
}

func (f fakeGroups) Do(c kvapi.Command) kvapi.Result { return f.do(c) }

func (f fakeGroups) Move(shard, group int) {
	if !f.broken {
		f.do(kvtest.Put(kvapi.PlaceKey(shard), kvapi.Place{From: group, To: group}.String()))
	}
}

func TestCommandsForShards(t *testing.T) {
	var out strings.Builder
	placement := newStore()
	s := &service{shards: &shards{
		ShardClerk: fakeGroups{store: placement},
		placement:  placement.do,
		groups:     2,
	}, out: &out}
	count, err := distributeShards(func() *shards { return s.shards })
	require.NoError(t, err)
	require.Equal(t, kvapi.Shards, count)
	placement.do(kvtest.Put(kvapi.PlaceKey(5), "2>1")) // its mover has crashed
	for _, c := range []struct{ command, want string }{
		{"move 3 1", "shard 3 is in group 1\n"},
		{"shards", "group 1: shards 0, 2, 3, 4, 6\ngroup 2: shards 1, 7\nshard 5 is moving from group 2 to group 1\n"},
		{"move 8 1", "there is no shard 8; the shards are 0 to 7"},
		{"move x 1", "there is no shard x; the shards are 0 to 7"},
		{"move 3 0", "there is no group 0; the groups are 1 to 2"},
		{"move 3", "move needs a shard and a group, for example: move 3 2"},
		{"shards 3", `"shards" has no arguments`},
	} {
		out.Reset()
		if err := s.execute(strings.Fields(c.command)); err != nil {
			out.WriteString(err.Error())
		}
		require.Equal(t, c.want, out.String(), c.command)
	}
	count, err = distributeShards(func() *shards { return s.shards })
	require.NoError(t, err)
	require.Zero(t, count, "all have a group")

	unplaced := newStore()
	s.shards = &shards{ShardClerk: fakeGroups{store: unplaced, broken: true}, placement: unplaced.do, groups: 2}
	require.ErrorContains(t, s.execute([]string{"move", "3", "2"}), "no group has shard 3. Moving shards requires part 5E")
}
