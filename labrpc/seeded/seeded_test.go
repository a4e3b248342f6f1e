package seeded

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// Each choice is the same for a seed, and each of its possible results has a seed.
func TestChoicesDependOnlyOnTheSeed(t *testing.T) {
	type pair struct {
		name string
		on   bool
	}
	ready := func(n int) *Receive[int] {
		c := make(chan int, 1)
		c <- n
		return From(c)
	}
	for name, c := range map[string]struct {
		results int
		choose  func() any
	}{
		"IntN":    {3, func() any { return Rand(1).IntN(3) }},
		"N":       {3, func() any { return Rand(1).N(uint8(3)) }},
		"numbers": {6, func() any { return slices.Collect(Keys(1, map[int]bool{1: true, 2: true, 3: true})) }},
		"strings": {6, func() any { return slices.Collect(Values(1, map[string]int{"": 1, "ab": 2, "ba": 3})) }},
		"structs": {6, func() any {
			return slices.Collect(Values(1, map[pair]int{{"a", false}: 1, {"a", true}: 2, {"b", true}: 3}))
		}},
		"interfaces": {6, func() any { return slices.Collect(Values(1, map[any]int{1: 1, uint(1): 2, nil: 3})) }},
		"select": {3, func() any {
			a, b, c := ready(1), ready(2), To(make(chan int, 1)).Value(3)
			Select(1, a, b, From[int](nil), c)
			return []bool{a.C != nil, b.C != nil, c.C != nil}
		}},
	} {
		results := make(map[string]bool)
		for seed := range uint64(100) {
			var first, second any
			inRun(t, seed, func() { first = c.choose() })
			inRun(t, seed, func() { second = c.choose() })
			require.Equal(t, first, second, name)
			results[fmt.Sprint(first)] = true
		}
		require.Len(t, results, c.results, name)
	}
}

// Drawn changes during a range have the effects that Go's specification states, also if Go chooses the order.
func TestChangesDuringARange(t *testing.T) {
	for seed := range uint64(300) {
		inRun(t, seed, func() {
			random := rand.New(rand.NewPCG(seed, 0))
			size := []int{0, 1, 10, 40, mostKeys + 1}[seed%5]
			m := make(map[int]int)
			for key := range size {
				m[key] = key
			}
			due := maps.Clone(m) // the entries that must still be produced
			produced := make(map[int]bool)
			for e := Range(1, m); e.Next(); {
				value, exists := m[e.Key]
				require.True(t, exists && value == e.Value && !produced[e.Key], "seed %d, key %d", seed, e.Key)
				produced[e.Key] = true
				delete(due, e.Key)
				switch key := random.IntN(2*size + 1); random.IntN(3) {
				case 0:
					delete(m, key)
					delete(due, key)
					delete(produced, key) // the same key may become a new entry
				case 1:
					m[key] = random.Int()
				}
			}
			require.Empty(t, due, "seed %d", seed)
		})
	}
}

func TestKeysThatAreNotEqualToThemselves(t *testing.T) {
	inRun(t, 1, func() {
		m := map[any]int{math.NaN(): 1, [1]float64{math.NaN()}: 2, "": 3}
		require.ElementsMatch(t, []int{1, 2, 3}, slices.Collect(Values(1, m)))
	})
}
