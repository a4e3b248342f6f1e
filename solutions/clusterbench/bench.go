package main

import (
	"fmt"
	"io"
	"math"
	"runtime"
	"runtime/debug"
	"strings"
	"time"
)

// A task is what the systems do in turns.
type task struct {
	write   bool // and not linearizable reads
	clients int
	keys    int
}

func (t task) String() string {
	what := "reads"
	if t.write {
		what = "writes"
	}
	return fmt.Sprintf("%s, %d keys, %d clients", what, t.keys, t.clients)
}

// plan returns the tasks in their order. Only the smallest store has all of them; the others have writes of most
// clients.
func plan(clients, keys []int) (tasks []task) {
	for _, write := range []bool{true, false} {
		for _, n := range clients {
			tasks = append(tasks, task{write, n, keys[0]})
		}
	}
	for _, k := range keys[1:] {
		tasks = append(tasks, task{true, clients[len(clients)-1], k})
	}
	return tasks
}

// A bench measures systems.
type bench struct {
	settings
	systems []running
	rows    []row
}

// A running system has the keys below a number.
type running struct {
	kind
	system
	keys int
	warm bool // it has had a turn that was not measured
}

// A row has the results of one system in one task.
type row struct {
	task
	name    string
	results []result
}

func (b *bench) end() {
	for _, r := range b.systems {
		r.end()
	}
}

// measure lets all systems do a task in turns.
func (b *bench) measure(t task) error {
	first := len(b.rows)
	var systems []*running
	for i := range b.systems {
		if s := &b.systems[i]; !t.write || !s.readsOnly {
			systems = append(systems, s)
			b.rows = append(b.rows, row{task: t, name: s.name})
		}
	}
	for range b.rounds {
		for i, s := range systems {
			r, err := b.try(s, t)
			if err != nil {
				return fmt.Errorf("%s, %v: %w", s.name, t, err)
			}
			progress("%-18s %-32v %s", s.name, t, r)
			row := &b.rows[first+i]
			row.results = append(row.results, r)
		}
	}
	return nil
}

// try measures one turn. It begins again after an error, for example because there is a new leader.
func (b *bench) try(s *running, t task) (r result, err error) {
	for range 3 {
		err = s.fill(t.keys, b.size)
		if err == nil && !s.warm { // the first writes after the start are slower
			_, err = turn(s, task{write: true, clients: 16, keys: t.keys}, b.settings)
			s.warm = err == nil
		}
		if err == nil {
			r, err = turn(s, t, b.settings)
		}
		if err == nil {
			return r, err
		}
		progress("%s begins again: %v", s.name, err)
		time.Sleep(2 * time.Second)
	}
	return r, err
}

// print writes the results as tables.
func (b *bench) print(out io.Writer) {
	var all []result
	for _, r := range b.rows {
		all = append(all, r.results...)
	}
	fmt.Fprintf(out, "\n%s; %d processors, of which other work used %.0f %%; "+
		"values of %d bytes; medians of %d turns of %v.\n",
		versions(), runtime.NumCPU(), 100*median(all).others, b.size, b.rounds, b.turn)
	for _, heading := range []string{"Durable writes", "Linearizable reads"} {
		fmt.Fprintf(out, "\n%s:\n\n", heading)
		line := "| %7v | %7v | %-17v | %12v | %9v | %18v | %12v |\n"
		fmt.Fprintf(out, line,
			"keys", "clients", "system", "operations/s", "median ms", "99th percentile ms", "processor µs")
		fmt.Fprintf(out, line, "---:", "---:", "---", "---:", "---:", "---:", "---:")
		for _, r := range b.rows {
			if r.write == (heading == "Durable writes") {
				m := median(r.results)
				middle, slow := fmt.Sprintf("%.2f", m.middle), fmt.Sprintf("%.2f", m.slow)
				fmt.Fprintf(out, line, r.keys, r.clients, r.name,
					math.Round(m.rate), middle, slow, math.Round(m.processor))
			}
		}
	}
}

// versions returns the versions of Go and of the other systems.
func versions() string {
	out := []string{runtime.Version()}
	names := map[string]string{"go.etcd.io/etcd/server/v3": "etcd", "github.com/hashicorp/raft": "hashicorp/raft"}
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, m := range info.Deps {
			if name := names[m.Path]; name != "" {
				out = append(out, name+" "+m.Version)
			}
		}
	}
	return strings.Join(out, ", ")
}
