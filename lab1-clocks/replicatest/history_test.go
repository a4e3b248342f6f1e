package replicatest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

// A server shows three random views. The checker must accept them if a search finds growing sets of writes that explain
// them, and must judge the first view exactly. Later, it may rarely miss that a value which the server never showed must
// have come and gone.
func TestAgreesWithASearch(t *testing.T) {
	const writes, sets = 8, 1 << 8
	keys := []string{"x", "y"}
	var illegal, missed int
	for seed := range uint64(5000) {
		r := rand.New(rand.NewPCG(seed, 0))
		h := newHistory()
		h.servers[0].heard = &trace.Event{ID: 1}
		var causes, replaced [writes]int // sets of writes
		for i := range writes {
			s, key, value := newSession(0), keys[r.IntN(2)], []string{"", fmt.Sprint("v", i)}[min(1, r.IntN(3))]
			for _, w := range h.writes {
				if w.key == key && w.value != "" && r.IntN(2) == 0 {
					s.read, replaced[i] = append(s.read, w), replaced[i]|1<<w.id
				} else if r.IntN(5) > 0 {
					continue
				}
				s.fresh, causes[i] = append(s.fresh, fact{write: w}), causes[i]|1<<w.id
			}
			h.beginPut(s, key, value, &trace.Event{})
		}
		viewOf := func(set int) (v view, isClosed bool) {
			v, isClosed = view{"x": nil, "y": nil}, true
			gone := 0
			for i := range writes {
				if set>>i&1 == 1 {
					gone, isClosed = gone|replaced[i], isClosed && causes[i]&^set == 0
				}
			}
			for i, w := range h.writes {
				if (set&^gone)>>i&1 == 1 && w.value != "" {
					v[w.key] = append(v[w.key], w.value)
				}
			}
			return v, isClosed
		}
		var closed []int
		views := make(map[int]view)
		for set := range sets {
			if v, isClosed := viewOf(set); isClosed {
				closed, views[set] = append(closed, set), v
			}
		}
		possible, shown := []int{0}, 0
		for look := range 3 {
			shown = shown | r.IntN(sets)&r.IntN(sets)
			for i := writes - 1; i >= 0 && r.IntN(20) > 0; i-- { // mostly with the causes
				shown |= causes[i] * (shown >> i & 1)
			}
			v, _ := viewOf(shown &^ (1 << r.IntN(3*writes)))
			var next []int
			for _, set := range closed {
				if slices.Equal(views[set]["x"], v["x"]) && slices.Equal(views[set]["y"], v["y"]) &&
					slices.ContainsFunc(possible, func(before int) bool { return before&^set == 0 }) {
					next = append(next, set)
				}
			}
			broken := h.look(v, &trace.Event{})
			if possible = next; next != nil {
				require.Nil(t, broken, "seed %d", seed)
				continue
			}
			if illegal++; broken == nil {
				missed++
				require.Positive(t, look, "seed %d", seed)
			}
			break
		}
	}
	t.Logf("%d illegal histories, of which %d were missed", illegal, missed)
	require.Greater(t, illegal, 500)
	require.Less(t, missed, illegal/100)
}
