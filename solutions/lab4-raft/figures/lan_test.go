package figures_test

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
)

// full selects as many elections as were published. With -update, the results are
// written to testdata and the figures are drawn from them.
var full = flag.Bool("full", false, "run as many elections as were published, which takes minutes")

// Elections on a real network (Raft §9.3, Figure 16). There are five servers. The leader
// sends its last heartbeat to all others at the same time and crashes before the next
// one. The logs of the remaining four have different lengths, so two of them cannot win.
//
// The delays of network and disks are not published, except for a broadcast time of
// "about 15 ms". The values below are fitted, with another model than this network: 1 to
// 4 ms for a message in one direction and 2 to 6 ms for a write. A candidate's own write
// overlaps with its requests.
var (
	lanLink  = labrpc.Uniform(1*ms, 4*ms)
	lanWrite = labrpc.Uniform(2*ms, 6*ms)
)

// The second disk is not part of the fit. It shows the result if a server saves
// its vote before it sends requests on the simulated network.
var lanDisks = []struct {
	name string
	disk disk
}{
	{"overlapped", disk{lanWrite, true}},
	{"labrpc's disk", disk{lanWrite, false}},
}

// A lanLine is a line of Figure 16: the election timeouts, and the published times
// without a leader in ms. The values p50, p99 and the mean are compared with the
// measured ones. The figure contains all of them.
type lanLine struct {
	min, max  int
	quantiles []float64 // [D], at lanQuantiles
	mean      float64   // [D], but for the printed 35 of 12-24
	// The tolerances of p50, mean and p99: a share, or a factor if above 1. With 0 there is
	// no comparison.
	p50, rest, p99 float64
}

var lanQuantiles = []float64{0, 0.10, 0.25, 0.50, 0.75, 0.90, 0.95, 0.99, 1}

var lanLines = []lanLine{
	{150, 150, []float64{9869, 19979, 28507, 41127, 60701, 84989, 121510, 528_000, 528_000}, 54_000, 0, 0, 0},
	{150, 151, []float64{86, 434, 737, 1199, 1944, 3133, 4008, 6015, 8235}, 1536, 2, 0, 0},
	{150, 155, []float64{85, 119, 154, 287, 435, 609, 764, 1242, 2143}, 345, 0.3, 0, 0},
	{150, 175, []float64{84, 107, 121, 141, 164, 291, 314, 467, 610}, 164, 0.2, 0.2, 0.35},
	{150, 200, []float64{87, 110, 125, 146, 167, 193, 296, 352, 512}, 156, 0.2, 0.2, 0.35},
	{150, 300, []float64{93, 125, 144, 171, 208, 244, 265, 415, 603}, 181, 0.2, 0.2, 0.35},
	{100, 200, []float64{66, 85, 100, 120, 145, 166, 182, 277, 335}, 125, 0.2, 0.2, 0.35},
	{50, 100, []float64{37, 48, 56, 67, 79, 96, 120, 169, 253}, 71.3, 0.2, 0.2, 0.35},
	{25, 50, []float64{24, 31, 35, 43, 52, 74, 83, 119, 276}, 47.9, 0.2, 0.2, 0.35},
	{12, 24, []float64{15, 20, 24, 30, 42, 53, 67, 87, 152}, 34.7, 0.2, 0.2, 0.35},
}

// lanSteps are the shares of elections that end in the first round.
var lanSteps = []struct {
	line         string
	limit, share float64
}{
	{"150-151", 200, 0.025},
	{"150-155", 200, 0.29},
	{"150-175", 200, 0.84},
	{"150-200", 200, 0.92},
	{"150-300", 300, 0.976},
}

// lanLimit is the time after which an election counts as endless.
const lanLimit = 100 * time.Second

func (l *lanLine) name() string { return fmt.Sprintf("%d-%d", l.min, l.max) }

func (l *lanLine) conditions(d disk) conditions {
	return conditions{
		servers:   5,
		failed:    1,
		logs:      []int{0, 4, 3, 2, 1},
		min:       time.Duration(l.min) * ms,
		max:       time.Duration(l.max) * ms,
		link:      lanLink,
		disk:      d,
		limit:     lanLimit,
		heartbeat: true,
	}
}

// measure returns the times in ms from the crash until the other servers have
// received the first heartbeat of the new leader.
func (l *lanLine) measure(t *testing.T, c conditions, trials int) sample {
	var out []float64
	for i := range trials {
		seed := uint64(l.min)<<48 | uint64(l.max)<<32 | uint64(i)
		heard := c.hold(t, seed).heard
		crash := between(rand.New(rand.NewPCG(seed, 0)), labrpc.Uniform(0, c.min/2))
		if heard == 0 {
			out = append(out, math.Inf(1))
			continue
		}
		out = append(out, inMS(heard-crash))
	}
	return newSample(out)
}

func inMS(d time.Duration) float64 { return float64(d) / float64(ms) }

// tol returns the tolerance of a value.
func tol(published, by float64) tolerance {
	switch {
	case by == 0:
		return untested
	case by > 1:
		return factor(published, by)
	}
	return within(published, by)
}

// lanResults are the results with one of lanDisks.
type lanResults struct {
	lines map[string]sample
	more  sample  // more elections of 150-155
	still float64 // the result of equalDelays
}

const lanMore = 5000

func measureLAN(t *testing.T, d disk) *lanResults {
	out := &lanResults{lines: make(map[string]sample)}
	for _, l := range lanLines {
		trials := 1000
		if l.max == l.min {
			trials = 100
		}
		out.lines[l.name()] = l.measure(t, l.conditions(d), trials)
	}
	out.more = lanLines[2].measure(t, lanLines[2].conditions(d), lanMore)
	out.still = equalDelays(t, d, 100)
	return out
}

// lanTable compares the results of each disk with the published ones.
func lanTable(results []*lanResults) *table {
	out := &table{
		title: "Time without a leader after a crash, in ms (Raft, Figure 16), 1000 elections a line, 100 of 150-150",
		show:  number,
		notes: lanNotes,
	}
	for _, d := range lanDisks {
		out.columns = append(out.columns, d.name)
	}
	for _, l := range lanLines {
		each := func(f func(sample) float64) (values []float64) {
			for _, r := range results {
				values = append(values, f(r.lines[l.name()]))
			}
			return values
		}
		quantile := func(q float64) []float64 { return each(func(s sample) float64 { return s.quantile(q) }) }
		digitised := func(v float64) string { return number(v) + " [D]" }
		median := digitised(l.quantiles[3])
		if l.name() == "150-155" {
			median = "287 [V]"
		}
		out.add(l.name(), "min", digitised(l.quantiles[0]), atLeast(float64(l.min)/2), quantile(0)...)
		out.add(l.name(), "p50", median, tol(l.quantiles[3], l.p50), quantile(0.5)...)
		if l.max > l.min {
			out.add(l.name(), "mean", digitised(l.mean), tol(l.mean, l.rest), each(sample.mean)...)
		}
		out.add(l.name(), "p99", digitised(l.quantiles[7]), tol(l.quantiles[7], l.p99), quantile(0.99)...)
		out.add(l.name(), "max", digitised(l.quantiles[8]), untested, quantile(1)...)
	}
	text := func(cell func(r *lanResults) (text, verdict string), row ...string) {
		for _, r := range results {
			text, verdict := cell(r)
			row = append(row, text, verdict)
		}
		out.rows = append(out.rows, row)
	}
	for _, s := range lanSteps {
		text(func(r *lanResults) (string, string) { return percentage(r.lines[s.line].below(s.limit)), "-" },
			s.line, fmt.Sprintf("share < %.0f", s.limit), percentage(s.share)+" [D]", "-")
	}
	text(func(r *lanResults) (string, string) { return number(r.more.quantile(0.5)), "-" },
		"150-155", fmt.Sprintf("p50 of %d", lanMore), "287 [V]", "-")
	text(func(r *lanResults) (string, string) { return percentage(r.more.below(200)), "-" },
		"150-155", fmt.Sprintf("share < 200 of %d", lanMore), "29.00 % [D]", "-")
	text(func(r *lanResults) (string, string) {
		a, b, c := r.lines["150-151"].quantile(0.5), r.lines["150-155"].quantile(0.5), r.lines["150-175"].quantile(0.5)
		return fmt.Sprintf("%s, %s, %s", number(a), number(b), number(c)), verdict(a > b && b > c)
	}, "150-151, -155, -175", "p50 falls", "1199, 287, 141", "order")
	text(func(r *lanResults) (string, string) { return percentage(r.still), verdict(r.still >= 0.95) },
		"150-150, equal delays", "none in 10 s", "always [V]", "≥ 95 %")
	return out
}

var lanNotes = []string{
	"The delays are fitted, not published: 1 to 4 ms for a message in one direction, 2 to 6 ms for a write.\n" +
		"overlapped: a candidate requests votes while its own vote is written, as in the fit. labrpc's disk: the\n" +
		"requests leave only after this write, so votes split more often. The tolerances are those of the fit.",
	"150-150 is compared only for equal delays: no model that we know gives the published times.\n" +
		"\"no end\" is an election without a leader after 100 s of virtual time.",
	"150-155: half of the elections end in the first round, so it depends on chance whether the median belongs\n" +
		"to one round or to two. In the published measurement the first round fails more often.",
	"The reference has no pre-vote. It repeats a vote request after a heartbeat interval, which is half of the\n" +
		"minimum timeout, and ignores vote requests within the minimum timeout after a heartbeat (Raft §6). With a\n" +
		"narrow range of timeouts this affects the candidates that received the last heartbeat first.",
}

// equalDelays returns the share of elections with timeouts of exactly 150 ms that
// have no leader after 10 s if all messages and all writes take the same time.
func equalDelays(t *testing.T, d disk, trials int) float64 {
	c := lanLines[0].conditions(d)
	c.link, c.disk.write, c.limit = labrpc.Fixed(2500*time.Microsecond), labrpc.Fixed(4*ms), 10*time.Second
	return 1 - lanLines[0].measure(t, c, trials).below(math.Inf(1))
}

// Figure 16 of the paper. Without -full there are few elections and wide
// tolerances.
func TestFigureLAN(t *testing.T) {
	if *full {
		var results []*lanResults
		for _, d := range lanDisks {
			results = append(results, measureLAN(t, d.disk))
		}
		drawn := &curves{}
		for _, l := range lanLines {
			drawn.add(l.name(), results[0].lines[l.name()])
		}
		keep(t, "lan", lanTable(results), drawn)
		return
	}
	for _, l := range lanLines[1:] {
		for _, d := range lanDisks {
			t.Run(l.name()+" "+d.name, func(t *testing.T) {
				s := l.measure(t, l.conditions(d.disk), 30)
				require.GreaterOrEqual(t, s.quantile(0), float64(l.min)/2, "no timeout is shorter")
				if !d.disk.overlapped && l.p99 == 0 {
					return // the results differ too much, see the table
				}
				median := s.quantile(0.5)
				require.Equal(t, "yes", factor(l.quantiles[3], 3).verdict(median),
					"p50 is %v, published are %v", median, l.quantiles[3])
			})
		}
	}
	for _, d := range lanDisks {
		require.Equal(t, 1.0, equalDelays(t, d.disk, 3), "servers whose timers expire together never win")
	}
}
