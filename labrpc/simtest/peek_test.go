package simtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
)

func TestFindField(t *testing.T) {
	type peer struct{ id labrpc.NodeID }
	type node struct {
		self   *node
		ends   []*labrpc.ClientEnd
		lookup struct {
			swarms map[string]map[labrpc.NodeID][]*peer
		}
		spare any
	}
	n := &node{ends: []*labrpc.ClientEnd{{}}}
	n.self = n
	n.lookup.swarms = map[string]map[labrpc.NodeID][]*peer{"film": {3: {{id: 5}, nil}}}

	field, ok := FindField(n, "queue", Holds[labrpc.NodeID])
	require.True(t, ok, "neither the cycle nor the network's structs count")
	require.Equal(t, "lookup.swarms", field.Path)
	require.ElementsMatch(t, []labrpc.NodeID{3, 5}, ValuesIn[labrpc.NodeID](field.Value))

	n.spare = struct{ waitQueue []peer }{[]peer{{7}}}
	field, ok = FindField(n, "queue", Holds[labrpc.NodeID])
	require.True(t, ok)
	require.Equal(t, []labrpc.NodeID{7}, ValuesIn[labrpc.NodeID](field.Value))

	_, ok = FindField(n, "table", Holds[labrpc.NodeID])
	require.False(t, ok, "two fields match, and neither has the hint")
	_, ok = FindField(nil, "", Holds[labrpc.NodeID])
	require.False(t, ok)
}
