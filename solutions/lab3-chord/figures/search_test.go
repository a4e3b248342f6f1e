package figures_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/searchtest"
	"distlabs/labrpc"
	chord "distlabs/solutions/lab3-chord"
	"distlabs/solutions/plot"
)

// costs contains the results of several searches, on average.
type costs struct {
	messages float64 // that carried the question or the answer
	scope    float64 // fraction of the other peers' files that were searched
	found    int     // number of successful searches
}

const (
	searches = 20
	// neighbours is the average number of neighbours of a servent or supernode.
	neighbours = 4
	// family is the number of ordinary nodes of a supernode.
	family = 32
)

// treasures returns a different file for each node.
func treasures(machines int) []chordapi.Share {
	shares := make([]chordapi.Share, machines)
	for i := range shares {
		shares[i] = chordapi.Share{Items: []chordapi.SharedFile{{File: chordapi.File{Name: treasure(i)}}}}
	}
	return shares
}

func treasure(i int) string { return fmt.Sprintf("treasure %06d.", i) }

// each calls search for several pairs of an asker and the owner of a file. The pairs are
// the same in each run and for each system.
func each(n int, c *costs, search func(asker, owner int) (reached int, found bool)) {
	r, sum := rand.New(rand.NewPCG(3, uint64(n))), 0
	for range searches {
		asker, owner := r.IntN(n), r.IntN(n-1)
		if owner >= asker {
			owner++
		}
		reached, found := search(asker, owner)
		sum += reached
		if found {
			c.found++
		}
	}
	c.scope = float64(sum) / float64(searches*(n-1))
}

func napster(t *testing.T, n int) (c costs) {
	o := searchtest.Napster{Peers: treasures(n), Limits: limits}
	searchtest.RunNapster(t, chord.NewLibrary, chord.NewIndex, chord.NewSharer, o, func(h *searchtest.Hub) {
		h.Count()
		each(n, &c, func(asker, owner int) (int, bool) {
			return n - 1, len(h.Search(labrpc.NodeID(asker+1), treasure(owner))) == 1
		})
		c.messages = 2 * float64(h.Sent("Index.Query")) / searches // and its reply
	})
	return c
}

func gnutella(t *testing.T, n int) (c costs) {
	songs := make(map[labrpc.NodeID]chordapi.Share)
	for i, share := range treasures(n) {
		songs[labrpc.NodeID(i)] = share
	}
	graph := searchtest.RandomGraph(rand.New(rand.NewPCG(3, uint64(n))), n, neighbours*n/2)
	searchtest.RunGnutella(t, chord.NewLibrary, chord.NewServent,
		searchtest.Gnutella{Graph: graph, Songs: songs, Limits: limits}, func(o *searchtest.Overlay) {
			o.Count()
			each(n, &c, func(asker, owner int) (int, bool) {
				s := o.Search(labrpc.NodeID(asker), treasure(owner))
				return len(s.Reached), len(s.Hits) == 1
			})
			c.messages = float64(o.Sent("Servent.Query", "Servent.Hit")) / searches
		})
	return c
}

func kazaa(t *testing.T, n int) (c costs) {
	supernodes := max(1, n/family)
	k := searchtest.Kazaa{Supernodes: searchtest.RandomGraph(rand.New(rand.NewPCG(3, uint64(n))), supernodes,
		min(neighbours*supernodes/2, supernodes*(supernodes-1)/2)), Limits: limits}
	for i, share := range treasures(n) {
		k.Ordinary = append(k.Ordinary,
			searchtest.Ordinary{Knows: []labrpc.NodeID{labrpc.NodeID(i % supernodes)}, Share: share})
	}
	searchtest.RunKazaa(t, chord.NewLibrary, chord.NewSupernode, chord.NewOrdinaryNode, k, func(w *searchtest.Tiers) {
		w.Count()
		each(n, &c, func(asker, owner int) (int, bool) {
			s := w.Search(labrpc.NodeID(supernodes+asker), treasure(owner))
			return min((1+len(s.Reached))*n/supernodes, n-1), len(s.Hits) == 1
		})
		sent := w.Sent("Supernode.Search", "Supernode.Query", "Supernode.Hit", "OrdinaryNode.Hit")
		c.messages = float64(sent) / searches
	})
	return c
}

// TestFigureSearch measures the cost and the reach of a search in the three systems. Each peer shares one
// file, which another one searches for. The results are the system, the number of peers, the messages of a
// search, the fraction of the peers that it reaches, and the fraction of successful searches.
func TestFigureSearch(t *testing.T) {
	sizes := pick([]int{16, 64, 256, 1024, 4096, 16384}, []int{16, 64})
	var tsv strings.Builder
	for _, system := range []struct {
		name    string
		measure func(t *testing.T, n int) costs
	}{{"Napster", napster}, {"Gnutella", gnutella}, {"KaZaA", kazaa}} {
		for _, n := range sizes {
			t.Run(fmt.Sprintf("%s %d", system.name, n), func(t *testing.T) {
				c := system.measure(t, n)
				fmt.Fprintf(&tsv, "%s\t%d\t%.6g\t%.6g\t%.6g\n",
					system.name, n, c.messages, c.scope, float64(c.found)/searches)
			})
		}
	}
	keep(t, "search.tsv", tsv.String())
}

// TestHandoutSearch draws the results of the three systems.
func TestHandoutSearch(t *testing.T) {
	text, err := os.ReadFile("testdata/search.tsv")
	require.NoError(t, err)
	var cost, scope []plot.Series
	for line := range strings.Lines(string(text)) {
		fields := strings.Split(strings.TrimSpace(line), "\t")
		var v [4]float64
		for i, f := range fields[1:] {
			v[i], err = strconv.ParseFloat(f, 64)
			require.NoError(t, err)
		}
		if len(cost) == 0 || cost[len(cost)-1].Name != fields[0] {
			cost, scope = append(cost, plot.Series{Name: fields[0]}), append(scope, plot.Series{Name: fields[0]})
		}
		for s, y := range map[*plot.Series]float64{&cost[len(cost)-1]: v[1], &scope[len(scope)-1]: v[2]} {
			s.Line = append(s.Line, plot.Point{v[0], y})
			s.Dots = append(s.Dots, plot.Point{v[0], y})
		}
	}
	number := func(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }
	peers := plot.Axis{
		Name: "peers", Low: 10, High: 20_000, Log: true, Ticks: []float64{16, 64, 256, 1024, 4096, 16384},
		Show: number,
	}
	handout(t, "lab3-search", "cost and reach of a search in Napster, Gnutella and KaZaA",
		plot.Panel{Title: "Messages for one search", X: peers, Series: cost,
			Y: plot.Axis{
				Name: "messages", Low: 1, High: 100_000, Log: true,
				Ticks: []float64{1, 10, 100, 1000, 10_000, 100_000}, Show: number,
			}},
		plot.Panel{Title: "Peers that a search reaches", X: peers, Series: scope,
			Y: plot.Axis{Name: "fraction of the peers", Low: 0, High: 1.05, Ticks: []float64{0, 0.2, 0.4, 0.6, 0.8, 1},
				Show: func(v float64) string { return fmt.Sprintf("%.0f %%", 100*v) }}})
}
