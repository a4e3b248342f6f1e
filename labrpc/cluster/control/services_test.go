package control_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cluster/control"
)

func TestNamesOfNodes(t *testing.T) {
	require.Equal(t, []control.Service{{Nodes: []int{0, 1, 2}, Leader: -1}}, control.Divide(3, 0))
	groups := control.Divide(9, 2)
	require.Equal(t, control.Service{Name: "group 1", Nodes: []int{3, 4, 5}, Leader: -1}, groups[1])
	for node, name := range map[int]string{
		0: "placement, server 0",
		5: "group 1, server 2",
		6: "group 2, server 0",
		9: "node 9",
	} {
		require.Equal(t, name, control.NameOf(node, groups))
	}
	require.Equal(t, "node 7", control.NameOf(7, control.Divide(9, 0)))
}

func TestSides(t *testing.T) {
	s := control.Status{Services: control.Divide(9, 2), Groups: [][]int{{6}, {0, 1, 2, 4, 7, 8}, {3, 5}}}
	require.Equal(t, "group 2, server 0 | placement; group 1, server 1; group 2, servers 1, 2 | group 1, servers 0, 2",
		s.Sides())
	s.Services = control.Divide(9, 0)
	require.Equal(t, "6 | 0, 1, 2, 4, 7, 8 | 3, 5", s.Sides())
}
