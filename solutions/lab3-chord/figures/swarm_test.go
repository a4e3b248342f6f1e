package figures_test

import (
	"fmt"
	"math/bits"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	chord "distlabs/solutions/lab3-chord"
	"distlabs/solutions/plot"
	"distlabs/solutions/plot/plottest"
)

// swarm runs body with a swarm whose seed depends on the name.
func swarm(t *testing.T, name string, crowd swarmtest.Crowd, body func(s *swarmtest.Swarm)) {
	t.Helper()
	crowd.Limits = limits
	t.Run(name, func(t *testing.T) { swarmtest.RunSwarm(t, chord.NewTracker, chord.NewTorrent, crowd, body) })
}

// numbers returns the peers from first to last.
func numbers(first, last int) (out []labrpc.NodeID) {
	for p := first; p <= last; p++ {
		out = append(out, labrpc.NodeID(p))
	}
	return out
}

// complete runs a swarm with one seed until all peers have the file. It returns the
// time, in multiples of the time to send one chunk.
func complete(t *testing.T, name string, leechers, chunks int) (took float64) {
	crowd := swarmtest.Crowd{Peers: 1 + leechers, Chunks: chunks, Seeds: numbers(1, 1)}
	swarm(t, name, crowd, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 20*s.Bound(), numbers(2, 1+leechers)...)
		took = float64(s.Now()) / float64(s.Options.Uplink)
	})
	return took
}

// completions are the measured swarms: the number of peers without the file, and the
// number of chunks.
var completions = [][2]int{{5, 100}, {10, 100}, {20, 100}, {50, 100}, {100, 100}, {5, 400}, {10, 400}, {20, 400},
	{50, 400}}

// TestFigureCompletion measures the time until all peers have the file, with equal
// uplinks. The lower bound max{F/us, NF/(us+Σu)} is F in this case, for every N. The
// best schedule that moves whole chunks in rounds takes M + floor(log2 N). (Kumar and
// Ross 2006; Mundinger, Weber and Weiss 2008) The results are N, M, and the time divided by the bound.
func TestFigureCompletion(t *testing.T) {
	var curve strings.Builder
	for _, c := range pick(completions, [][2]int{{5, 50}}) {
		n, m := c[0], c[1]
		bound := float64(swarmtest.SwarmBound(m, 1, n, time.Second)) / float64(time.Second)
		rounds := float64(m + bits.Len(uint(n)) - 1)
		var ratios []float64
		for i := range pick(5, 1) {
			took := complete(t, fmt.Sprintf("N=%d M=%d %d", n, m, i), n, m)
			require.GreaterOrEqual(t, took, rounds, "no swarm can be that fast")
			ratios = append(ratios, took/bound)
		}
		fmt.Fprintf(&curve, "%d\t%d\t%.4f\n", n, m, sample(ratios).mean())
	}
	keep(t, "completion.tsv", curve.String())
}

// TestHandoutSwarm draws the time until all peers have the file.
func TestHandoutSwarm(t *testing.T) {
	text, err := os.ReadFile("testdata/completion.tsv")
	require.NoError(t, err)
	series := []plot.Series{{Name: "100 chunks"}, {Name: "400 chunks"}}
	for line := range strings.Lines(string(text)) {
		var n, m int
		var ratio float64
		_, err := fmt.Sscanf(line, "%d %d %f", &n, &m, &ratio)
		require.NoError(t, err)
		for i, chunks := range []int{100, 400} {
			if m == chunks {
				point := plot.Point{float64(n), ratio}
				series[i].Line, series[i].Dots = append(series[i].Line, point), append(series[i].Dots, point)
			}
		}
	}
	show := func(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }
	handout(t, "lab3-swarm", "time until all peers have the file, compared with the lower bound",
		plot.Panel{Title: "Time until all peers have the file", Series: series,
			X: plot.Axis{
				Name: "peers, in addition to one seed", Low: 4, High: 120, Log: true,
				Ticks: []float64{5, 10, 20, 50, 100}, Show: show,
			},
			Y: plot.Axis{Name: "time / lower bound", Low: 0, High: 2, Ticks: []float64{0, 0.5, 1, 1.5, 2}, Show: show}})
}

// TestHandoutChoke draws which neighbours a peer has unchoked.
func TestHandoutChoke(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 7, Chunks: 400, Held: map[labrpc.NodeID][]int{1: {0}}, Played: numbers(2, 7)}
	for _, p := range crowd.Played {
		for i := 1; i < crowd.Chunks; i++ {
			crowd.Held[p] = append(crowd.Held[p], i)
		}
	}
	r := plottest.Record(t)
	swarmtest.RunSwarm(t, chord.NewTracker, chord.NewTorrent, crowd, func(s *swarmtest.Swarm) {
		s.Check(r)
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
			switch {
			case p <= 4:
				s.Play(p).Pace(time.Second)
			case p <= 6:
				s.Play(p).Pace(4 * time.Second)
			}
			if p <= 6 {
				s.Play(p).SayUnchoke(1)
			}
		}
		s.Sleep(2 * time.Minute)
	})
	const first = 2 // peer 2 has the first lane
	for i := range r.Events {
		r.Events[i].Node -= first
	}
	bar := func(e trace.Event) (begins, ends bool) {
		arrives := e.Kind == trace.Deliver && !e.Reply && e.From == 1
		return arrives && e.Method == "Torrent.Unchoke", arrives && e.Method == "Torrent.Choke"
	}
	d := plot.Diagram{Title: "the neighbours that peer 1 has unchoked", Until: 2 * time.Minute, Bar: bar,
		Lanes: []string{"peer 2, fast", "peer 3, fast", "peer 4, fast", "peer 5, slow", "peer 6, slow", "peer 7, none"},
		Label: func(e trace.Event) string {
			if begins, ends := bar(e); begins || ends {
				return fmt.Sprintf("%.0f s", e.At.Seconds())
			}
			return ""
		}}
	plottest.Figure(t, "lab3-chord", "lab3-choke", d.Draw(r.Events))
}
