package figures_test

import (
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
)

// Split votes (dissertation §9.1 to §9.3). The unit of time is the range of the election
// timeouts, which are between 1 and 2. All timers start at time 0, and a message takes l.
const (
	unit      = 100 * ms
	splitRuns = 10_000
)

// A splitCase is a cluster of n servers of which s are up, and the latency l.
// published is the printed result with its mark, or "" if there is only the
// formula.
type splitCase struct {
	n, s      int
	l         float64
	published string
}

var splitCases = []splitCase{
	{5, 4, 0.01, "0.06 % [V]"},
	{3, 3, 0.1, ""}, {3, 2, 0.1, ""},
	{5, 5, 0.1, ""}, {5, 4, 0.1, "5.2 % [V]"}, {5, 3, 0.1, ""},
	{7, 7, 0.1, ""}, {7, 6, 0.1, ""}, {7, 5, 0.1, ""}, {7, 4, 0.1, ""},
	{9, 9, 0.1, ""}, {9, 8, 0.1, ""}, {9, 7, 0.1, ""}, {9, 6, 0.1, ""}, {9, 5, 0.1, "40 % [V]"},
	{3, 3, 0.2, ""}, {3, 2, 0.2, ""},
	{5, 5, 0.2, ""}, {5, 4, 0.2, "18.1 % [V]"}, {5, 3, 0.2, "about half [V]"},
	{7, 7, 0.2, ""}, {7, 6, 0.2, "~10 % [V]"}, {7, 5, 0.2, ""}, {7, 4, 0.2, ""},
	{9, 9, 0.2, ""}, {9, 8, 0.2, ""}, {9, 7, 0.2, "~15 % [V]"},
	{9, 6, 0.2, "~35 % [V]"}, {9, 5, 0.2, "nearly 70 % [V]"},
	{5, 5, 0.05, ""}, {5, 4, 0.05, ""}, {5, 3, 0.05, ""}, {9, 5, 0.05, ""},
	{5, 5, 0.15, ""}, {5, 4, 0.15, ""}, {5, 3, 0.15, ""}, {9, 5, 0.15, ""},
}

func (c *splitCase) name() string { return fmt.Sprintf("n=%d s=%d l=%v", c.n, c.s, c.l) }

func (c *splitCase) formula() float64 { return splitVote(c.n, c.s, c.l) }

// splitVote returns the probability that a vote splits because too many timers
// expire before the first candidate's request arrives. [V]
func splitVote(n, s int, l float64) (p float64) {
	for k := s - n/2; k <= s; k++ {
		p += choose(s, k) * math.Pow(l, float64(k)) * math.Pow(1-l, float64(s-k))
	}
	return p
}

func choose(n, k int) float64 {
	out := 1.0
	for i := range k {
		out *= float64(n-i) / float64(i+1)
	}
	return out
}

func (c *splitCase) conditions() conditions {
	l := time.Duration(c.l * float64(unit))
	return conditions{
		servers: c.n,
		failed:  c.n - c.s,
		min:     unit,
		max:     2 * unit,
		link:    labrpc.Fixed(l),
		limit:   time.Minute,
		oneTerm: true,
	}
}

// split returns the share of elections whose first term has no leader.
func split(t *testing.T, c conditions, seed uint64, runs int) float64 {
	splits := 0
	for i := range runs {
		if c.hold(t, seed<<32|uint64(i)).leader == 0 {
			splits++
		}
	}
	return float64(splits) / float64(runs)
}

func splitTable(t *testing.T) (*table, *curves) {
	out := &table{
		title:   "Votes that split (dissertation §9.1 to §9.3), 10 000 elections a line",
		columns: []string{"measured"},
		show:    percentage,
		notes: []string{"l=0.1 to 0.2: there is no closed form. What is printed with ~ is rounded; " +
			"drawing timeouts and delays for\n" +
			"three servers 100 000 times, without a network, gives 38.4 % [C], and 16.5 % [C] for four."},
	}
	drawn := &curves{}
	for i, c := range splitCases {
		p, published := c.formula(), percentage(c.formula())+" [C]"
		if c.published != "" {
			published += ", " + c.published
		}
		share := split(t, c.conditions(), uint64(i+1), splitRuns)
		drawn.point(c.name(), share)
		out.add(c.name(), "split", published, errors3(p, splitRuns), share)
	}
	for i, c := range []struct {
		s int
		p float64
	}{{4, 0.16}, {3, 0.40}} {
		varied := conditions{
			servers: 5,
			failed:  5 - c.s,
			min:     unit,
			max:     2 * unit,
			link:    labrpc.Uniform(unit/10, unit/5),
			limit:   time.Minute,
			oneTerm: true,
		}
		out.add(fmt.Sprintf("n=5 s=%d l=0.1 to 0.2", c.s), "split", fmt.Sprintf("~%.0f %% [V]", 100*c.p),
			errors3(c.p, splitRuns),
			split(t, varied, uint64(100+i), splitRuns))
	}
	return out, drawn
}

// wholeTable measures elections that continue until there is a leader.
func wholeTable(t *testing.T, runs int) *table {
	out := &table{
		title: fmt.Sprintf("Times in units of the range (dissertation §9.1 to §9.3), "+
			"n=5, l=0.1, %d elections a line", runs),
		columns: []string{"measured"},
		show:    func(v float64) string { return fmt.Sprintf("%.3f", v) },
	}
	for _, s := range []int{4, 3} {
		c := splitCase{n: 5, s: s, l: 0.1}
		whole := c.conditions()
		whole.oneTerm = false
		var candidate, leader, terms []float64
		for i := range runs {
			o := whole.hold(t, uint64(200+s)<<32|uint64(i))
			candidate = append(candidate, float64(o.candidate)/float64(unit)-1)
			leader = append(leader, float64(o.leader)/float64(unit))
			terms = append(terms, float64(o.term))
		}
		first := newSample(candidate)
		if s == 4 {
			out.add(c.name(), "first timeout ≤ 1/4", "0.684 [C], 0.68 [V]",
				errors3(1-math.Pow(0.75, 4), runs), first.below(0.25))
		}
		mean := 1 / float64(s+1)
		spread := 3 * math.Sqrt(float64(s)/float64((s+1)*(s+1)*(s+2))/float64(runs)) // the variance of the least of s
		tolerated := tolerance{low: mean - spread, high: mean + spread, text: fmt.Sprintf("±%.3f", spread)}
		out.add(c.name(), "mean first timeout", fmt.Sprintf("%.3f [C]", mean), tolerated, first.mean())
		out.add(c.name(), "mean term of the leader", fmt.Sprintf("%.3f [C]", 1/(1-c.formula())),
			untested, newSample(terms).mean())
		// On average, the crash happens half a heartbeat interval after the heartbeat.
		down := newSample(leader).mean() - 0.25
		expected := (1+mean+c.l)/(1-c.formula()) + c.l - 0.25
		out.add(c.name(), "time from crash to leader", fmt.Sprintf("%.3f [C]", expected), within(expected, 0.05), down)
		out.add(c.name(), "the same", "below 20 l [V]", tolerance{0, 20 * c.l, "< 20 l"}, down)
	}
	return out
}

// The formulas of the dissertation. Without -full there are few elections and wide
// tolerances.
func TestFigureSplit(t *testing.T) {
	if *full {
		shares, drawn := splitTable(t)
		keep(t, "split", shares, drawn)
		keep(t, "terms", wholeTable(t, splitRuns), nil)
		return
	}
	for i, c := range splitCases {
		const runs = 60
		p := c.formula()
		share := split(t, c.conditions(), uint64(i+1), runs)
		require.InDelta(t, p, share, 0.03+6*math.Sqrt(p*(1-p)/runs), "%s", c.name())
	}
}

// The formula is compared with the printed values and with a table that was
// computed elsewhere.
func TestSplitVoteFormula(t *testing.T) {
	for _, c := range []struct {
		n, s int
		l, p float64
	}{
		{5, 4, 0.01, 0.0006}, {5, 4, 0.1, 0.0523}, {5, 4, 0.2, 0.1808}, {5, 3, 0.2, 0.4880}, {5, 5, 0.1, 0.0086},
		{3, 3, 0.1, 0.0280}, {3, 2, 0.2, 0.3600}, {7, 4, 0.2, 0.5904}, {9, 9, 0.1, 0.0009},
		{9, 7, 0.2, 0.1480}, {9, 5, 0.1, 0.4095},
	} {
		require.InDelta(t, c.p, splitVote(c.n, c.s, c.l), 0.00005, "%+v", c)
	}
}
