//go:build ignore

package probe

import (
	"testing"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

const nodes = 3

var options = simtest.Options{
	Lab:    "lab0-probe",
	Nodes:  nodes,
	Link:   labrpc.Link{Delay: labrpc.Fixed(time.Millisecond)},
	Pauses: true,
}

// call calls a method of node 1 from both other nodes at the same time, a number of times.
func call(w *simtest.World, method string, times int) {
	w.Net().Start(1, func(env *labrpc.Env) { Start(env) })
	for range times {
		for _, from := range []labrpc.NodeID{0, 2} {
			go w.Net().Ends(from)[1].Call("Node."+method, new(Message), new(Message))
		}
		w.Sleep(100 * time.Millisecond)
	}
}

func run(t *testing.T, method string) {
	simtest.Run(t, options, func(w *simtest.World) { call(w, method, 1) })
}

func TestPrint(t *testing.T)          { run(t, "Print") }
func TestHandlerPanic(t *testing.T)   { run(t, "Panic") }
func TestGoroutinePanic(t *testing.T) { run(t, "PanicLater") }
func TestHeldMutex(t *testing.T)      { run(t, "Hold") }
func TestRace(t *testing.T)           { run(t, "Race") }

func TestLeak(t *testing.T) {
	o := options
	o.LeaksFail = true
	simtest.Run(t, o, func(w *simtest.World) { call(w, "Leak", 1) })
}

// The nodes exchange thousands of messages, and crash. The race detector must not see what the network does for them.
func TestCorrect(t *testing.T) {
	for range 5 {
		simtest.Run(t, options, func(w *simtest.World) {
			for id := range labrpc.NodeID(nodes) {
				w.Net().Start(id, func(env *labrpc.Env) { go Start(env).Gossip() })
			}
			for id := range labrpc.NodeID(nodes) {
				w.Sleep(300 * time.Millisecond)
				w.Net().Crash(id)
				w.Net().Restart(id)
			}
		})
	}
}

// pauses counts the pauses of a run.
type pauses struct{ count int }

func (p *pauses) Observe(e *trace.Event) error {
	if place, _ := e.Pause(); place != "" {
		p.count++
	}
	return nil
}

// The seed of the test decides where goroutines pause.
func TestPause(t *testing.T) {
	seen := new(pauses)
	o := options
	o.Checkers = []trace.Checker{seen}
	simtest.Run(t, o, func(w *simtest.World) { call(w, "Count", 200) })
	if seen.count == 0 {
		t.Error("no goroutine paused")
	}
}

func TestRandom(t *testing.T) {
	var drawn [2]int64
	for i := range drawn {
		simtest.Run(t, options, func(*simtest.World) { drawn[i] = Draw() })
	}
	if drawn[0] != drawn[1] {
		t.Errorf("the same seed produced both %d and %d", drawn[0], drawn[1])
	}
}
