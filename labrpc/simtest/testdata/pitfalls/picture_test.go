package pitfalls_test

import (
	"fmt"
	"testing"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A guesser counts the lines that node 0 has logged, and gives each node the same two states.
type guesser struct{ lines int }

func (g *guesser) Observe(e *trace.Event) error {
	if e.Kind == trace.LogLine {
		g.lines++
	}
	return nil
}

func (g *guesser) States() (all [][]explore.State) {
	for range 5 {
		all = append(all, []explore.State{{Key: "value", Value: "guessed"}, {Key: "lines", Value: fmt.Sprint(g.lines)}})
	}
	return all
}

// TestPicture has a node that can be read, one that is down, one that is played, and two whose reading goes wrong.
func TestPicture(t *testing.T) {
	o := simtest.Options{Nodes: 5, Played: []labrpc.NodeID{2}, Observer: func() simtest.Observer { return new(guesser) }}
	simtest.Run(t, o, func(w *simtest.World) {
		var envs [5]*labrpc.Env
		for id := range labrpc.NodeID(5) {
			w.Net().Start(id, func(env *labrpc.Env) { envs[id] = env })
		}
		w.Show(func(node labrpc.NodeID) []explore.State {
			switch node {
			case 2:
				return nil
			case 3:
				panic("broken")
			case 4:
				envs[4].Sleep(time.Hour)
			}
			if w.IsLastLook() {
				return []explore.State{{Key: "value", Value: "whole"}}
			}
			return []explore.State{{Key: "value", Value: "short"}, {Key: "passing", Value: "yes"}}
		})
		w.Sleep(time.Millisecond)
		w.Net().Crash(1)
		w.Failf("Drawn", "the picture is due")
	})
}

// TestLongPicture has more events than the log keeps. It prints how often its node was read.
func TestLongPicture(t *testing.T) {
	o := simtest.Options{Nodes: 1, Observer: func() simtest.Observer { return new(guesser) }}
	reads := 0
	defer func() { fmt.Printf("%d reads\n", reads) }()
	simtest.Run(t, o, func(w *simtest.World) {
		var env *labrpc.Env
		w.Net().Start(0, func(e *labrpc.Env) { env = e })
		w.Show(func(labrpc.NodeID) []explore.State {
			reads++
			return []explore.State{{Key: "value", Value: "read"}}
		})
		for range 2100 {
			for range 100 {
				env.Logf("a line")
			}
			w.Sleep(time.Millisecond)
		}
		w.Failf("Drawn", "the picture is due")
	})
}

// TestPictureOfALateCheck is found wrong only after the run, at a time when its node had the value 2.
func TestPictureOfALateCheck(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 1}, func(w *simtest.World) {
		countToFour(w)
		w.AfterRun(func() error { return &trace.RuleError{Rule: "Drawn", Text: "it was 2", At: 2 * time.Second} })
	})
}

func TestPictureOfALateFailure(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 2}, func(w *simtest.World) {
		countToFour(w)
		b := trace.Rules{}.Broken("Drawn", "it was %d, although node 1 was idle", about.Value(0, "count", 2))
		b.At = 2 * time.Second
		w.Fail(b)
	})
}

func countToFour(w *simtest.World) {
	var env *labrpc.Env
	w.Net().Start(0, func(e *labrpc.Env) { env = e })
	value := 0
	w.Show(func(labrpc.NodeID) []explore.State {
		return []explore.State{{Key: "value", Value: fmt.Sprint(value, " ", w.IsLastLook())}}
	})
	for range 4 {
		w.Sleep(time.Second)
		value++
		env.Logf("changed")
	}
}
