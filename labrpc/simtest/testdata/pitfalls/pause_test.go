package pitfalls_test

import (
	"testing"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	pitfall "distlabs/labrpc/simtest/testdata/pitfalls/lab0-two-sections"
	"distlabs/labrpc/trace"
)

var lockRules = []trace.Rule{
	{Name: "OneHolder", Kind: trace.Safety, Async: true, Statement: "The lock has at most one holder."},
	{Name: "SomebodyHasIt", Kind: trace.Safety, Statement: "A client gets the lock within 3 ms."},
}

// Two clients request a lock. Only if the node stops between two critical sections do both get it.
func TestTwoSections(t *testing.T) { twoSections(t, func() {}) }

// The second run of the process hangs, and its goroutines make a third one panic.
func TestTwoSectionsAndAHang(t *testing.T) {
	outside := make(chan struct{})
	runs := 0
	twoSections(t, func() {
		runs++
		switch runs {
		case 2:
			<-outside
		case 3:
			go panic("a run has begun after an abandoned one")
		}
	})
}

// twoSections calls begin at the beginning of each run.
func twoSections(t *testing.T, begin func()) {
	rules := trace.Explained(lockRules...)
	o := simtest.Options{Rules: rules, Nodes: 3, Names: []string{"the lock", "client 1", "client 2"}, Pauses: true}
	acquire := func(w *simtest.World, client labrpc.NodeID, holders *int) {
		var reply pitfall.Reply
		if w.Net().Ends(client)[0].Call("Lock.Acquire", &pitfall.Args{Client: int(client)}, &reply) && reply.Granted {
			if *holders++; *holders > 1 {
				w.Failf("OneHolder", "both clients have the lock")
			}
		}
	}
	start := func(w *simtest.World) {
		begin()
		w.Net().Start(0, func(env *labrpc.Env) { pitfall.New(env) })
	}
	o.Explore = func(bool) (simtest.Options, func(*simtest.World, *explore.Scheduler)) {
		return o, func(w *simtest.World, s *explore.Scheduler) {
			holders := 0
			for client := labrpc.NodeID(1); client <= 2; client++ {
				s.Offer(explore.Option{Name: "request", Node: client, Rate: 100, Do: func(string) { go acquire(w, client, &holders) }})
			}
			start(w)
			s.Play(w.Net())
		}
	}
	simtest.Run(t, o, func(w *simtest.World) {
		start(w)
		holders := 0
		w.Acted("request", 1, "")
		go acquire(w, 1, &holders)
		w.Sleep(2 * time.Millisecond)
		w.Acted("request", 2, "")
		go acquire(w, 2, &holders)
		w.Sleep(time.Millisecond)
		if holders == 0 {
			w.Failf("SomebodyHasIt", "no client has the lock")
		}
		w.Sleep(100 * time.Millisecond)
	})
}
