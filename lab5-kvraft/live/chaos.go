package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"time"

	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/chaos"
	"distlabs/labrpc/linear"
	"distlabs/labrpc/simtest"
)

// patience is the time after the last fault in which all calls must return.
const patience = 30 * time.Second

// underFaults is the command lab cluster -chaos. Clients use the service while its nodes fail. It returns an
// error unless all calls return in the end and their results are linearizable.
func underFaults(c *cluster.Client, args []string) error {
	fs := flag.NewFlagSet("chaos", flag.ContinueOnError)
	length := fs.Duration("for", time.Minute, "how long to inject faults")
	seed := fs.Uint64("seed", 0, "random seed for the faults and calls")
	if err := fs.Parse(args); err != nil {
		return err
	}
	picture := filepath.Join(c.Control.Dir, linear.PictureFile)
	os.Remove(picture) // of the last time
	s, err := c.Control.Status()
	if err != nil {
		return err
	}
	groups := newShards(c)
	if groups != nil {
		if err := distributeSoon(c); err != nil {
			return err
		}
	}
	fmt.Printf("Running %d clients for %v while injecting faults. The seed is %d.\n", clients, *length, *seed)
	l := Start(*seed, func() clerk { return newClerk(c, newShards(c)) })
	mark := func(lane, what string) {
		l.Mark(lane, what)
		fmt.Printf("%7.1fs  %s: %s\n", time.Since(l.began).Seconds(), lane, what)
	}
	markFault := func(node int, what string) {
		lane := "network"
		if node != chaos.Network {
			lane = s.Nodes[node].Name
		}
		mark(lane, what)
	}
	f := chaos.Faults{Cluster: c.Control, Rand: rand.New(rand.NewPCG(*seed, 0)), Quiet: l.Quiet, Report: markFault}
	ctx, cancel := context.WithTimeout(context.Background(), *length)
	defer cancel()
	moved := make(chan struct{}) // closed when the moves are complete
	go func() {
		defer close(moved)
		m := mover{shards: groups, dir: c.Control.Dir, mark: mark, Rand: rand.New(rand.NewPCG(*seed, clients+1))}
		m.run(ctx)
	}()
	if err := f.Run(ctx); err != nil {
		return err
	}
	open := l.Finish(patience)
	select {
	case <-moved:
	case <-time.After(patience):
		open = append(open, "Move")
	}
	if len(open) > 0 {
		fmt.Printf("These calls still had not returned %v after the last fault:\n    %s\n",
			patience, strings.Join(open, "\n    "))
	}
	began := time.Now()
	report := l.Check()
	fmt.Printf("Checked %d calls on %d keys in %v.\n",
		report.Calls, report.Keys, time.Since(began).Round(100*time.Millisecond))
	switch b := report.Breach; {
	case report.Verdict == linear.Illegal:
		return fmt.Errorf("%w\nrepeat:   -seed %d injects the same faults, but timing varies from run to run",
			violation(report, picture), *seed)
	case len(open) > 0:
		return errors.New("the service did not recover from the faults: " + why(c, needsAll(c)))
	case report.Verdict != linear.Legal:
		return fmt.Errorf("could not determine whether the history is linearizable: %s %s", b.Text, b.Why)
	}
	fmt.Println("The history is linearizable, and no acknowledged writes were lost.")
	return nil
}

// distributeSoon distributes the shards. It returns an error if this takes too long.
func distributeSoon(c *cluster.Client) error {
	distributed := make(chan error, 1)
	go func() {
		_, err := distributeShards(func() *shards { return newShards(c) })
		distributed <- err
	}()
	select {
	case err := <-distributed:
		return err
	case <-time.After(patience):
		return errors.New("the shards could not be distributed: " + why(c, needsAll(c)))
	}
}

// violation returns the violation of a history as the tests show it, and draws it.
func violation(report *linear.Report, picture string) error {
	b := report.Breach
	f := simtest.Failure{Cause: simtest.Violation, Rule: b.Rule, Text: b.Text, Why: b.Why, At: b.At, Detail: b.Detail}
	text := f.Explain()
	if report.Picture != nil {
		file, err := os.Create(picture)
		if err == nil {
			err = errors.Join(report.Picture(file), file.Close())
		}
		if err != nil {
			return fmt.Errorf("%s\ndraw the history: %w", text, err)
		}
		text += "\npicture:  " + picture
	}
	return errors.New(text)
}
