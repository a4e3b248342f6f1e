package chordapi_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/chordapi"
)

func TestMessagesInWords(t *testing.T) {
	node := func(id uint64) chordapi.Contact { return chordapi.Contact{ID: chordapi.ID{Lo: id}} }
	for _, c := range []struct {
		message fmt.Stringer
		want    string
	}{
		{chordapi.NextArgs{ID: node(5).ID, Avoid: []chordapi.Contact{node(3)}}, "next node for 5, avoid [3]"},
		{chordapi.NextReply{Done: true, Node: node(0)}, "owner 0"},
		{chordapi.NextReply{Node: node(3)}, "continue at 3"},
		{chordapi.NeighboursReply{Successors: []chordapi.Contact{node(5), node(7)}},
			"predecessor unknown, successors [5 7]"},
		{chordapi.StoreReply{}, "not the owner"},
		{chordapi.FetchReply{Mine: true, Found: true, Value: "v"}, `"v"`},
		{chordapi.QueryArgs{Query: "a b", TTL: 7}, `query "a b", TTL 7`},
		{chordapi.HandshakeReply{Have: []bool{true, false, true}}, "has 2 of 3 chunks"},
	} {
		require.Equal(t, c.want, c.message.String())
	}
}
