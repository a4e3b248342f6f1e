package kvtest

import (
	"maps"

	"distlabs/lab5-kvraft/kvapi"
)

// Slips is a set of mistakes that leave the algorithm working. The graded tests that aren't about such a mistake
// tolerate it, so that it doesn't cost the whole part. The random schedules of "lab test" tolerate none.
type Slips uint

const (
	// MissingIndex lets State leave Index at 0. A [Stage] then goes by what the server has received, and a [Cluster]
	// compares the servers' values only at the end.
	MissingIndex Slips = 1 << iota
	// SharedMap lets State return the server's own map. The race detector still reports this.
	SharedMap
	// UnwantedSnapshots lets a server take snapshots although MaxState is 0. A scripted Raft ignores them.
	UnwantedSnapshots
	// SlowStart lets a leader take more than 0.1 s to pass a command to a scripted Raft.
	SlowStart

	// AnySlip contains all of the above.
	AnySlip = ^Slips(0)
)

func (s Slips) has(slip Slips) bool { return s&slip != 0 }

// detach returns a state whose map no longer belongs to the server, if the test tolerates a [SharedMap].
func (s Slips) detach(state kvapi.State) kvapi.State {
	if s.has(SharedMap) {
		state.Data = maps.Clone(state.Data)
	}
	return state
}

// excusesIndex reports whether a state has keys but no index, and the test tolerates that.
func (s Slips) excusesIndex(state kvapi.State) bool {
	return s.has(MissingIndex) && state.Index == 0 && len(state.Data) > 0
}
