package txntest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
)

// Shard a is down. The last call of each case must return anyway only if nothing connects it with that shard.
func TestRuleDespiteFaults(t *testing.T) {
	type call struct {
		client labrpc.NodeID
		txn    string
	}
	for name, tc := range map[string]struct {
		calls []call
		rule  string
	}{
		"alone":                  {[]call{{4, "T1 b1* c1"}}, OwnShardsSuffice},
		"other keys":             {[]call{{4, "T1 a1* b1*"}, {5, "T2 b2*"}}, OtherKeysGoOn},
		"its own shard is down":  {[]call{{4, "T1 a1 b1"}}, ""},
		"a key in common":        {[]call{{4, "T1 a1 b1"}, {5, "T2 b1"}}, ""},
		"through a third":        {[]call{{4, "T1 a1* b1*"}, {5, "T2 b1* c1*"}, {6, "T3 c1*"}}, ""},
		"through its client":     {[]call{{4, "T1 a1*"}, {4, "T2 b1*"}}, ""},
		"through another client": {[]call{{4, "T1 a1*"}, {4, "T2 b1*"}, {5, "T3 b1*"}}, ""},
	} {
		c := &Cluster{nodes: make([]node, 7)}
		for _, k := range tc.calls {
			txn, ok := parse(k.txn)
			require.True(t, ok, k.txn)
			c.calls = append(c.calls, &Call{Txn: txn, node: k.client})
		}
		last := c.calls[len(c.calls)-1]
		require.Empty(t, c.ruleDespiteFaults(last), "%s: without faults, Settle waits for it", name)
		c.nodes[0].isDown = true
		require.Equal(t, tc.rule, c.ruleDespiteFaults(last), name)
		c.nodes[last.node].isCut = true
		require.Empty(t, c.ruleDespiteFaults(last), "%s: its client is cut off", name)
	}
}
