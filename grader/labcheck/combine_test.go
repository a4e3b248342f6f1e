package labcheck

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/recipe"
)

// alternativesOf returns choices with numbers of alternatives, including the reference. Alternative
// 2 of choice 0 cannot be combined with 1 of choice 1.
func alternativesOf(counts ...int) [][]*Variant {
	var choices [][]*Variant
	for i, count := range counts {
		choice := []*Variant{nil}
		for j := 1; j < count; j++ {
			v := &Variant{Recipe: &recipe.Recipe{Name: fmt.Sprintf("%d-%d", i, j)}, Choice: fmt.Sprint(i)}
			if v.Name == "0-2" {
				v.NotWith = []string{"1-1"}
			}
			choice = append(choice, v)
		}
		choices = append(choices, choice)
	}
	return choices
}

func TestCombinationsCoverAllPairs(t *testing.T) {
	for _, tc := range []struct {
		counts []int
		most   int // combinations
	}{
		{nil, 0},
		{[]int{3}, 3},
		{[]int{3, 2}, 5},
		{[]int{3, 3, 3, 3}, 13},
		{[]int{4, 3, 2, 3, 2, 3, 3, 2, 2, 4}, 24},
	} {
		choices := alternativesOf(tc.counts...)
		found := combine(choices, true)
		require.LessOrEqual(t, len(found), tc.most, "%v", tc.counts)
		for _, combination := range found {
			require.Len(t, combination, len(choices))
			for i, a := range combination {
				require.Contains(t, choices[i], a)
				for _, b := range combination[:i] {
					require.True(t, b.goesWith(a))
				}
			}
		}
		for i, choice := range choices {
			for _, a := range choice {
				for j, other := range choices[:i] {
					for _, b := range other {
						has := false
						for _, combination := range found {
							has = has || combination[i] == a && combination[j] == b
						}
						require.Equal(t, a.goesWith(b), has, "%v: %v and %v", tc.counts, a, b)
					}
				}
			}
		}
	}
}

func TestCombinationsCoverEachAlternative(t *testing.T) {
	choices := alternativesOf(4, 3, 2, 3)
	found := combine(choices, false)
	require.Len(t, found, 4)
	for i, choice := range choices {
		for _, a := range choice {
			has := false
			for _, combination := range found {
				has = has || combination[i] == a
			}
			require.True(t, has, "%v", a)
		}
	}
}
