package figures_test

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/solutions/plot"
	"distlabs/solutions/plot/plottest"
)

// The results in virtual time are stored in testdata, and the figures of the handouts are drawn
// from them. After a change of the reference or of the network, run:
//
//	go test ./solutions/lab5-kvraft/figures -run Figure -full -update
//	go test ./solutions/lab5-kvraft/figures -run Handout -update
var full = flag.Bool("full", false, "also measure a hundred clients, and in real time")

// loads returns all loads with at most this number of clients.
func loads(most int) (all []load) {
	for _, servers := range []int{3, 5} {
		for _, k := range kinds {
			for _, clients := range []int{1, 10, 100} {
				if clients <= most {
					all = append(all, load{kind: k, servers: servers, clients: clients})
				}
			}
		}
	}
	return all
}

func (l load) String() string { return fmt.Sprintf("%d\t%s\t%d", l.servers, l.name, l.clients) }

// A column is a number that is derived from a measurement.
type column struct {
	name     string
	decimals int
	value    func(l load, m measurement) float64
}

var virtual = []column{
	{"in a round trip", 1, func(_ load, m measurement) float64 { return m.perTrip() }},
	{"round trips each", 2, func(l load, m measurement) float64 { return float64(l.clients) / m.perTrip() }},
	{"requests each", 2, func(_ load, m measurement) float64 { return m.per(m.requests) }},
	{"between servers", 2, func(_ load, m measurement) float64 { return m.per(m.between) }},
	{"bytes each", 0, func(_ load, m measurement) float64 { return m.per(m.bytes) }},
}

// A table has a row for each load.
type table struct {
	title   string
	columns []column
	rows    [][]string
}

func (b *table) add(l load, m measurement) {
	row := strings.Split(l.String(), "\t")
	for _, c := range b.columns {
		row = append(row, strconv.FormatFloat(c.value(l, m), 'f', c.decimals, 64))
	}
	b.rows = append(b.rows, row)
}

func (b *table) String() string {
	var out strings.Builder
	out.WriteString("\n" + b.title + "\n\n")
	w := tabwriter.NewWriter(&out, 0, 0, 2, ' ', tabwriter.AlignRight)
	head := []string{"servers", "operation", "clients"}
	for _, c := range b.columns {
		head = append(head, c.name)
	}
	for _, row := range append([][]string{head}, b.rows...) {
		fmt.Fprintln(w, strings.Join(row, "\t")+"\t")
	}
	w.Flush()
	return out.String()
}

const resultsFile = "testdata/virtual.tsv"

func (b *table) save(t *testing.T) {
	var out strings.Builder
	for _, row := range b.rows {
		out.WriteString(strings.Join(row, "\t") + "\n")
	}
	require.NoError(t, os.WriteFile(resultsFile, []byte(out.String()), 0o644))
}

// readResults returns the stored numbers of each load.
func readResults(t *testing.T) map[string][]float64 {
	text, err := os.ReadFile(resultsFile)
	require.NoError(t, err)
	out := make(map[string][]float64)
	for line := range strings.Lines(string(text)) {
		fields := strings.Split(strings.TrimSpace(line), "\t")
		var values []float64
		for _, f := range fields[3:] {
			v, err := strconv.ParseFloat(f, 64)
			require.NoError(t, err)
			values = append(values, v)
		}
		out[strings.Join(fields[:3], "\t")] = values
	}
	return out
}

// The time and cost of an operation in virtual time. The number of bytes varies: gob numbers the
// types of the whole program, and a number above 127 takes a byte more in each definition.
func TestFigureThroughput(t *testing.T) {
	most := 10
	if *full {
		most = 100
	}
	out := table{
		title:   "Operations of the reference. A message takes 1 ms, a disk takes no time, and values have 16 bytes.",
		columns: virtual,
	}
	for _, l := range loads(most) {
		// On a busy machine, Go's scheduler occasionally batches the commands differently, so we take the median.
		runs := []measurement{l.inVirtualTime(t), l.inVirtualTime(t), l.inVirtualTime(t)}
		slices.SortFunc(runs, func(a, b measurement) int { return cmp.Compare(a.perTrip(), b.perTrip()) })
		out.add(l, runs[1])
	}
	t.Log(out.String())
	if *plottest.Update && *full {
		out.save(t)
	}
	old := readResults(t)
	for _, row := range out.rows {
		want := old[strings.Join(row[:3], "\t")]
		require.Len(t, want, len(virtual))
		for i, cell := range row[3:] {
			got, err := strconv.ParseFloat(cell, 64)
			require.NoError(t, err)
			tolerance := 0.03
			if virtual[i].name == "bytes each" {
				tolerance = 0.1
			}
			require.InDelta(t, want[i], got, 0.03+tolerance*want[i],
				"%s, %s: %s is out of date: go test ./solutions/lab5-kvraft/figures -run Figure -full -update",
				row[:3], virtual[i].name, resultsFile)
		}
	}
}

// A slow disk delays a Put twice: the leader writes before it sends, and a follower writes before
// it replies. A read without a log entry writes nothing.
func TestFigureDisk(t *testing.T) {
	const write = 5 * ms
	for i, writes := range []int{2, 2, 0, 0} {
		l := load{kind: kinds[i], servers: 3, clients: 1}
		without := l.inVirtualTime(t).each()
		l.write = write
		with := l.inVirtualTime(t).each()
		t.Logf("%s takes %v, and %v with a disk that takes %v", l.name, without, with, write)
		require.InDelta(t, without+time.Duration(writes)*write, with, float64(ms)/2)
	}
}

// The number of operations per second in real time, without network delays.
func TestFigureWallClock(t *testing.T) {
	if !*full {
		t.Skip("runs only with -full: it takes a minute, and the results depend on the computer")
	}
	title := fmt.Sprintf("Operations of the reference in real time, on %d processors of %s/%s.",
		runtime.GOMAXPROCS(0), runtime.GOOS, runtime.GOARCH)
	out := table{title: title,
		columns: []column{
			{"in a second", 0, func(_ load, m measurement) float64 { return float64(m.operations) / m.took.Seconds() }},
			{"µs each takes", 0, func(l load, m measurement) float64 {
				return float64(l.clients) * float64(m.took.Microseconds()) / float64(m.operations)
			}},
			{"requests each", 2, func(_ load, m measurement) float64 { return m.per(m.requests) }},
			{"bytes each", 0, func(_ load, m measurement) float64 { return m.per(m.bytes) }},
		}}
	for _, l := range loads(100) {
		out.add(l, l.measure(labrpc.Config{}, time.Second))
	}
	t.Log(out.String())
}

// The figure of kv-speed.md.
func TestHandoutThroughput(t *testing.T) {
	values := readResults(t)
	var speed, cost []plot.Series
	for _, l := range loads(100) {
		v := values[l.String()]
		require.Len(t, v, len(virtual))
		if l.servers == 3 { // five servers are as fast
			speed = draw(speed, l.name, l.clients, v[0])
		}
		if l.name != kinds[1].name { // it costs as much as a Put
			cost = draw(cost, fmt.Sprintf("%s, %d", l.name, l.servers), l.clients, v[2])
		}
	}
	clients := plot.Axis{Name: "clients", Low: 1, High: 100, Log: true, Ticks: []float64{1, 10, 100}, Show: short}
	title := "Operations per round-trip time, and requests per operation, by the number of clients"
	plottest.Figure(t, "lab5-kvraft", "lab5-throughput", plot.Draw(title,
		plot.Panel{Title: "Operations per round-trip time", X: clients, Series: speed,
			Y: plot.Axis{
				Name: "operations", Low: 0.4, High: 120, Log: true,
				Ticks: []float64{0.5, 1, 2, 5, 10, 20, 50, 100}, Show: short,
			}},
		plot.Panel{Title: "Requests per operation, with 3 and 5 servers", X: clients, Series: cost,
			Y: plot.Axis{Name: "requests", Low: 0, High: 6, Ticks: []float64{0, 1, 2, 3, 4, 5, 6}, Show: short}}))
}

// The table in kv-speed.md has the stored results.
func TestHandoutTable(t *testing.T) {
	values := readResults(t)
	page, err := os.ReadFile("../../../handouts/kv-speed.md")
	require.NoError(t, err)
	for i, name := range []string{"Put", "Get through the log", "Get with ReadIndex", "Get with a lease"} {
		alone := values[load{kind: kinds[i], servers: 3, clients: 1}.String()]
		among := values[load{kind: kinds[i], servers: 3, clients: 100}.String()]
		row := fmt.Sprintf("| %s | %.1f | %.1f | %.1f | %.2f | %.0f | %.0f |",
			name, alone[1], among[1], alone[2], among[2], alone[4], among[4])
		require.Contains(t, string(page), "\n"+row+"\n")
	}
}

func short(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }

// draw adds a point to the last curve, or to a new one if the name differs.
func draw(all []plot.Series, name string, clients int, v float64) []plot.Series {
	if n := len(all); n == 0 || all[n-1].Name != name {
		all = append(all, plot.Series{Name: name})
	}
	s := &all[len(all)-1]
	s.Line = append(s.Line, plot.Point{float64(clients), v})
	s.Dots = s.Line
	return all
}
