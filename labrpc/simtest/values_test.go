package simtest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The run that has the seed 12307 is number 7.
func TestVary(t *testing.T) {
	o := &processOf(t).order
	defer func(seeds []uint64) { o.Seeds = seeds }(o.Seeds)
	o.Seeds = []uint64{12307}
	require.Equal(t, "d", Vary(t, "a", "b", "c", "d"))
	require.Equal(t, 7, Vary(t, 0, 1, 2, 3, 4, 5, 6, 7, 8))
}

// Unused names the kinds of values that no run has used, and the fields that always had the same value.
func TestUnused(t *testing.T) {
	type options struct {
		Slots, View int
		ID          *int
		own         int
	}
	w := &World{run: new(run), uses: make(map[use]bool)}
	w.Uses("key", "Ab")
	w.Uses("weight", 7)
	w.Uses("weight", 0)
	w.Uses("delay", time.Hour)
	w.Uses("number of nodes", Amount(1))
	w.Uses("number of servers", Voters(3))
	w.Uses("number of acceptors", Voters(1))
	w.Uses("number of acceptors", Voters(5))
	w.Uses("Options", options{Slots: 3, View: 25})
	w.Uses("Options", options{Slots: 4, View: 25, ID: new(int), own: 1})
	want := []string{
		"Options.View other than 25", "delay: negative", "delay: zero", "key: empty",
		"key: longer than 64 KiB", "key: not text", "key: one byte", "key: with separators",
		"number of nodes other than 1", "number of nodes: hundreds",
		"number of servers other than 3", "number of servers: five or more", "number of servers: one",
		"weight: negative", "weight: the largest",
	}
	require.Equal(t, want,
		Unused(w.run.result.Counts))

	w = &World{run: new(run), uses: make(map[use]bool)}
	for _, text := range Texts() {
		w.Uses("text", text)
	}
	for _, n := range Numbers() {
		w.Uses("number", n)
	}
	require.Empty(t, Unused(w.run.result.Counts))
}
