package election

import (
	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
)

// A Ring is a process that takes part in ring elections. The successor of process i is
// process i+1, and the successor of the last process is process 0. A process sends each
// message to its nearest successor that is up. If no other process is up, this is the
// process itself.
type Ring struct {
	// Your fields here (2C).
}

// NewRing returns a process that has no coordinator and no running election. Other
// processes cannot reach it before NewRing has returned.
func NewRing(env *labrpc.Env, cfg electionapi.Config) *Ring {
	// Your code here (2C).
	return &Ring{}
}

// Start is called each time the process starts, as soon as other processes can reach it.
// It starts an election only if the process has restarted after a crash (env.Life() > 1).
func (r *Ring) Start() {
	// Your code here (2C).
}

// Kill stops the process. Its goroutines should end.
func (r *Ring) Kill() {
	// Your code here (2C).
}

// Chosen returns the process that this process considers the coordinator. It returns
// false if there has been none yet.
func (r *Ring) Chosen() (labrpc.NodeID, bool) {
	// Your code here (2C).
	return 0, false
}

// Elect starts an election and returns immediately. It does nothing if an election that
// this process has started is still running.
func (r *Ring) Elect() {
	// Your code here (2C).
}

// Election handles an ELECTION, which may have returned to its initiator. An ELECTION
// whose initiator has crashed must not travel around the ring for ever.
func (r *Ring) Election(args *electionapi.RingElectionArgs, reply *electionapi.Ack) {
	// Your code here (2C).
}

// Coordinator handles a COORDINATOR. The heaviest process in args.Living becomes the
// coordinator. The message must travel around the ring only once, even if its initiator
// has crashed.
func (r *Ring) Coordinator(args *electionapi.RingCoordinatorArgs, reply *electionapi.Ack) {
	// Your code here (2C).
}
