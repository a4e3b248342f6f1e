package labcheck

import (
	"math/rand/v2"
	"slices"
)

// combine returns combinations of variants. Each contains one alternative of each choice, where nil
// is what the reference does. With pairs, the combinations cover every two alternatives that
// can be combined, and otherwise every alternative. The same arguments give the same result.
//
// It is hard to find the smallest number of combinations. This is the best result of several
// searches, which make their decisions in different orders.
func combine(choices [][]*Variant, pairs bool) [][]*Variant {
	const searches = 30
	table := newPairing(choices, pairs)
	random := rand.New(rand.NewPCG(1, 2))
	best := table.cover(random)
	for range searches - 1 {
		if found := table.cover(random); len(found) < len(best) {
			best = found
		}
	}
	var result [][]*Variant
	for _, taken := range best {
		combination := make([]*Variant, len(choices))
		for i, m := range taken {
			combination[i] = table.members[m]
		}
		result = append(result, combination)
	}
	return result
}

// A pairing numbers the alternatives of all choices. It records which pairs can be combined, and
// which pairs the combinations must cover.
type pairing struct {
	members  []*Variant // the alternatives of all choices; nil stands for the reference
	byChoice [][]int    // for each choice, its indexes in members
	fits     [][]bool   // fits[a][b] reports whether two members can be combined; defined only for b < a
	wanted   [][2]int   // the pairs to cover, smaller index first; {m, m} stands for member m alone
}

func newPairing(choices [][]*Variant, pairs bool) *pairing {
	p := &pairing{byChoice: make([][]int, len(choices))}
	for i, choice := range choices {
		for _, v := range choice {
			m := len(p.members)
			p.members = append(p.members, v)
			fits := make([]bool, m)
			for o := range m {
				fits[o] = p.members[o].goesWith(v)
				if pairs && fits[o] && !slices.Contains(p.byChoice[i], o) {
					p.wanted = append(p.wanted, [2]int{o, m})
				}
			}
			if !pairs || len(choices) == 1 {
				p.wanted = append(p.wanted, [2]int{m, m})
			}
			p.fits = append(p.fits, fits)
			p.byChoice[i] = append(p.byChoice[i], m)
		}
	}
	return p
}

// together reports whether two members of different choices can be combined.
func (p *pairing) together(a, b int) bool { return p.fits[max(a, b)][min(a, b)] }

// cover returns combinations that contain all wanted pairs. A combination holds one member of each
// choice, and is the best of several candidates.
func (p *pairing) cover(random *rand.Rand) [][]int {
	const candidates = 20
	missing := make([][]bool, len(p.members)) // by two members, the larger first
	for m := range missing {
		missing[m] = make([]bool, m+1)
	}
	for _, w := range p.wanted {
		missing[w[1]][w[0]] = true
	}
	var result [][]int
	for left := slices.Clone(p.wanted); len(left) > 0; {
		var best []int
		most := 0
		for range candidates {
			if taken, adds := p.candidate(left[random.IntN(len(left))], missing, random); adds > most {
				best, most = taken, adds
			}
		}
		for i, a := range best {
			for _, b := range best[:i+1] {
				missing[a][b] = false
			}
		}
		left = slices.DeleteFunc(left, func(w [2]int) bool { return !missing[w[1]][w[0]] })
		result = append(result, best)
	}
	return result
}

// candidate returns a combination with the first two members, and how many missing pairs it adds.
// For the other choices, in a random order, it takes the alternative that adds the most.
func (p *pairing) candidate(first [2]int, missing [][]bool, random *rand.Rand) (taken []int, adds int) {
	taken = make([]int, len(p.byChoice))
	var chosen []int // the same, in the order in which they are taken
	addedBy := func(m int) int {
		added := 0
		for _, o := range append(chosen, m) {
			if missing[max(o, m)][min(o, m)] {
				added++
			}
		}
		return added
	}
	take := func(i, m int) {
		adds += addedBy(m)
		taken[i] = m
		chosen = append(chosen, m)
	}
	order := random.Perm(len(p.byChoice))
	for _, m := range slices.Compact(first[:]) {
		i := slices.IndexFunc(p.byChoice, func(choice []int) bool { return slices.Contains(choice, m) })
		take(i, m)
		order = slices.DeleteFunc(order, func(other int) bool { return other == i })
	}
	for _, i := range order {
		best := 0
		most := -1
		for _, k := range random.Perm(len(p.byChoice[i])) {
			m := p.byChoice[i][k]
			if slices.ContainsFunc(chosen, func(o int) bool { return !p.together(o, m) }) {
				continue
			}
			if added := addedBy(m); added > most {
				best, most = m, added
			}
		}
		take(i, best)
	}
	return taken, adds
}
