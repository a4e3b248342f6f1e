package chordtest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// Node 0's fingers are 1, 4, 9, 22 and 32, and its successors are 1, 4, 9 and 13.
func TestRoutesFollowTheTables(t *testing.T) {
	contacts := func(ids ...uint64) (all []chordapi.Contact) {
		for _, id := range ids {
			all = append(all, chordapi.Contact{ID: chordapi.ID{Lo: id}, Machine: labrpc.NodeID(id)})
		}
		return all
	}
	ring := truth{bits: 6, list: 4, nodes: contacts(0, 1, 4, 9, 13, 22, 31, 32, 40, 50, 61)}
	for _, tc := range []struct {
		name  string
		id    uint64
		asked []uint64
		ok    bool
	}{
		{"by fingers", 45, []uint64{0, 32, 40}, true},
		{"by the successor list", 20, []uint64{0, 13}, true},
		{"ignoring the successor list", 20, []uint64{0, 9, 13}, true},
		{"calling itself first", 45, []uint64{0, 0, 32, 40}, true},
		{"its own identifier", 63, []uint64{0}, true},
		{"straight to the owner's predecessor", 45, []uint64{0, 40}, false},
		{"straight to the owner", 45, []uint64{0}, false},
		{"from successor to successor", 10, []uint64{0, 1, 4, 9}, false},
	} {
		b := ring.badRoute(contacts(tc.asked...), chordapi.ID{Lo: tc.id})
		assert.Equal(t, tc.ok, b == nil, "%s: %v", tc.name, b)
	}
}
