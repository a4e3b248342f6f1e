// Command clusterbench compares the reference solution of lab 5, run by "lab cluster", with etcd and with
// hashicorp/raft. "make cluster-bench" builds and starts it.
//
// Each system has three servers, which are processes on this computer and save every write on the same disk.
// The systems take turns of a few seconds, so that other work on the computer affects all of them. Processor
// time is that of the three servers together.
//
// This folder is a Go module of its own, so neither the course nor the grader depends on these systems.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"
)

// gcPercent and memoryLimit are those of "lab cluster". All other processes here have them, too.
const (
	gcPercent   = 800
	memoryLimit = 1 << 30
)

// dataDir is the folder for the data of the servers.
const dataDir = "out/cluster-bench/data"

func main() {
	if len(os.Args) > 1 && servers[os.Args[1]] != nil {
		serve(servers[os.Args[1]], os.Args[2:])
	}
	debug.SetGCPercent(gcPercent)
	debug.SetMemoryLimit(memoryLimit)
	go func() { finished <- run(os.Args[1:]) }()
	if err := <-finished; err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "cluster-bench:", err)
		os.Exit(1)
	}
}

// settings are the flags.
type settings struct {
	starter, overlay string
	turn             time.Duration
	rounds           int
	size             int // of the values in bytes
}

func run(args []string) error {
	var s settings
	fs := flag.NewFlagSet("cluster-bench", flag.ContinueOnError)
	fs.StringVar(&s.starter, "starter", "out/cluster-bench/lab-cluster", "the `program` lab-cluster")
	fs.StringVar(&s.overlay, "overlay", "out/_overlay/lab5-kvraft/overlay.json",
		"the `file` that replaces the stubs by the reference solution")
	fs.DurationVar(&s.turn, "turn", 1500*time.Millisecond,
		"how long each system runs before the next one takes its turn")
	fs.IntVar(&s.rounds, "rounds", 3, "the number of turns; the results are their medians")
	fs.IntVar(&s.size, "size", 100, "the size of the values in `bytes`")
	only := fs.String("systems", "", "measure only these `systems`, such as reference,etcd")
	reads := fs.Bool("reads", true, "measure reads, too")
	clients := fs.String("clients", "1,16,256", "the `numbers` of clients")
	keys := fs.String("keys", "100,10000,100000", "the `numbers` of keys; only the first has all measurements")
	if err := fs.Parse(args); err != nil {
		return err
	}
	clientCounts, err := numbers(*clients)
	if err != nil {
		return fmt.Errorf("-clients: %w", err)
	}
	keyCounts, err := numbers(*keys)
	if err != nil {
		return fmt.Errorf("-keys: %w", err)
	}
	if s.rounds < 1 || s.turn <= 0 || s.size < 1 || s.size > len(noise)/2 {
		return fmt.Errorf("-rounds, -turn and -size must be positive, and -size at most %d", len(noise)/2)
	}
	chosen, err := choose(*only)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(dataDir); err != nil {
		return err
	}
	defer os.RemoveAll(dataDir)
	b := &bench{settings: s}
	defer b.end()
	for _, k := range chosen {
		progress("Starting %s …", k.name)
		sys, err := k.start(s, filepath.Join(dataDir, strings.NewReplacer("/", "-", ", ", "-").Replace(k.name)))
		if err != nil {
			return fmt.Errorf("start %s: %w", k.name, err)
		}
		b.systems = append(b.systems, running{kind: k, system: sys})
	}
	for _, t := range plan(clientCounts, keyCounts) {
		if !t.write && !*reads {
			continue
		}
		if err := b.measure(t); err != nil {
			return err
		}
	}
	b.print(os.Stdout)
	return nil
}

// numbers reads a list of positive numbers.
func numbers(text string) (list []int, err error) {
	for word := range strings.SplitSeq(text, ",") {
		n, err := strconv.Atoi(word)
		if err != nil || n < 1 {
			return nil, fmt.Errorf("%q is not a positive number", word)
		}
		list = append(list, n)
	}
	slices.Sort(list)
	return list, nil
}

func progress(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }
