package chord_test

import (
	"testing"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/searchtest"
	"distlabs/labrpc"
)

func runKazaa(t *testing.T, k searchtest.Kazaa, body func(n *searchtest.Tiers)) {
	t.Helper()
	searchtest.RunKazaa(t, chord.NewLibrary, chord.NewSupernode, chord.NewOrdinaryNode, k, body)
}

func nodes(m ...labrpc.NodeID) []labrpc.NodeID { return m }

// Node 3 finds the files of node 4, which belongs to the same supernode, and those of
// nodes 5 and 6, which belong to others. This search must take exactly four messages between supernodes.
func TestKazaaTwoTiers3A(t *testing.T) {
	k := searchtest.Kazaa{
		Supernodes: searchtest.Circle(3),
		Songs:      songs{2: searchtest.Songs("Love Me Do.mp3")},
		Ordinary: []searchtest.Ordinary{
			{Knows: nodes(0)},
			{Knows: nodes(0), Share: searchtest.Songs("Help.mp3", "Girl.mp3")},
			{Knows: nodes(1), Share: searchtest.Songs("Help.mp3")},
			{Knows: nodes(2), Share: searchtest.Songs("Help.mp3", "Michelle.mp3")},
		},
	}
	runKazaa(t, k, func(n *searchtest.Tiers) {
		s := n.Search(3, "help")
		n.ExpectFloodCost(s)
		n.Get(3, s.Hits[0]).Succeeds()
		n.Search(3, "love")
		n.Search(5, "girl")
		n.Search(5, "yesterday")
	})
}

// Supernode 0 crashes. Nodes 2 and 3 publish their files to supernode 1.
func TestKazaaSupernodeDies3A(t *testing.T) {
	k := searchtest.Kazaa{Supernodes: searchtest.Line(2), Ordinary: []searchtest.Ordinary{
		{Knows: nodes(0, 1), Share: searchtest.Songs("Help.mp3")},
		{Knows: nodes(0, 1)},
		{Knows: nodes(1, 0), Share: searchtest.Songs("Girl.mp3")},
	}}
	runKazaa(t, k, func(n *searchtest.Tiers) {
		n.ExpectSupernode(2, 0)
		n.Search(4, "help")
		n.Crash(0)
		n.WaitForPeriod()
		n.ExpectSupernode(2, 1)
		n.Search(4, "help")
		n.Search(3, "girl")
	})
}
