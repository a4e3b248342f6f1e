package electiontest

import (
	"slices"
	"time"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A roster records which processes are up, from the events of a run.
type roster struct {
	down    map[int]bool
	since   map[int]time.Duration // the last restart of each process
	crashed map[int]bool          // has crashed at least once
}

func newRoster() roster {
	return roster{down: make(map[int]bool), since: make(map[int]time.Duration), crashed: make(map[int]bool)}
}

func (r *roster) observe(e *trace.Event) {
	switch e.Kind {
	case trace.Crash:
		r.down[e.Node] = true
		r.crashed[e.Node] = true
	case trace.Restart:
		delete(r.down, e.Node)
		r.since[e.Node] = e.At
	}
}

// upSince reports whether a process has been up from t until now.
func (r *roster) upSince(p int, t time.Duration) bool {
	since, again := r.since[p]
	return !r.down[p] && (!again || since <= t)
}

// present returns a function that reports whether a process is in the largest group of processes that can reach
// each other.
func present(net *labrpc.Network) func(labrpc.NodeID) bool {
	groups := net.Groups()
	return func(p labrpc.NodeID) bool {
		if len(groups) == 0 {
			return false
		}
		_, found := slices.BinarySearch(groups[0], p)
		return found
	}
}

// dissenter returns the first process that is present and does not consider want the coordinator.
func dissenter[E interface{ Chosen() (labrpc.NodeID, bool) }](processes []E, present func(labrpc.NodeID) bool,
	want labrpc.NodeID) (int, bool) {
	for p, e := range processes {
		if !present(labrpc.NodeID(p)) || any(e) == nil {
			continue
		}
		if chosen, ok := e.Chosen(); !ok || chosen != want {
			return p, true
		}
	}
	return 0, false
}

// heavier reports whether p counts as heavier than q.
func heavier(cfg electionapi.Config, p, q int) bool {
	if cfg.Weights[p] != cfg.Weights[q] {
		return cfg.Weights[p] > cfg.Weights[q]
	}
	return p > q
}

// heaviest returns the heaviest process for which up returns true. It returns false if there
// is none.
func heaviest(cfg electionapi.Config, up func(labrpc.NodeID) bool) (best labrpc.NodeID, ok bool) {
	for p := range cfg.Weights {
		if up(labrpc.NodeID(p)) && (!ok || heavier(cfg, p, int(best))) {
			best, ok = labrpc.NodeID(p), true
		}
	}
	return best, ok
}
