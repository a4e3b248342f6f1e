package rafttest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"distlabs/lab4-raft/raftapi"
)

// Each log follows a snapshot that ends at index 5 of term 2.
func TestSavedIndexesAreFilledIn(t *testing.T) {
	type log = []raftapi.Entry
	unnumbered := raftapi.Entry{Term: 3, Command: "x"}
	for _, tc := range []struct {
		name string
		log  log
		want []raftapi.Index
	}{
		{"no indexes", log{{Term: 2, Command: "x"}, unnumbered}, []raftapi.Index{6, 7}},
		{"an empty placeholder", log{{}, unnumbered}, []raftapi.Index{0, 6}},
		{"a placeholder with the snapshot's term", log{{Term: 2}, unnumbered}, []raftapi.Index{0, 6}},
		{"a no-op", log{{Term: 3}, unnumbered}, []raftapi.Index{6, 7}},
		{"a correct log whose placeholder has a command", log{{Term: 2, Command: "x"}}, []raftapi.Index{0}},
		{"a wrong index stays wrong", log{unnumbered, {Index: 9, Term: 3}}, []raftapi.Index{6, 9}},
	} {
		new(view).fillSavedIndexes(raftapi.Saved{Log: tc.log, LastIncludedIndex: 5, LastIncludedTerm: 2})
		var got []raftapi.Index
		for _, e := range tc.log {
			got = append(got, e.Index)
		}
		assert.Equal(t, tc.want, got, tc.name)
	}
}
