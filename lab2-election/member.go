package election

import (
	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
)

// A Member is a process of a group that shares a lock. One member is also the
// coordinator. If it crashes, the others elect a new one. A process that holds the lock
// keeps it, and processes that wait for it still get it. If a process crashes while it
// holds the lock, the lock becomes free.
//
// No message to a process that is up is lost or takes longer than cfg.Bound.
type Member struct {
	// Your fields here (2D).
}

// NewMember returns a member that neither holds the lock nor waits for it.
//
// The caller registers the Member with env.Serve. NewMember must do the same for all
// other types whose methods other members call, such as the election that it uses. When
// the process crashes, Kill is called for each registered value. Member.Kill must
// therefore not call Kill on those values.
func NewMember(env *labrpc.Env, cfg electionapi.Config) *Member {
	// Your code here (2D).
	return &Member{}
}

// Start is called each time the process starts, after NewMember.
func (m *Member) Start() {
	// Your code here (2D).
}

// Kill stops the member. Its goroutines should end, and a Lock that is waiting returns
// false.
func (m *Member) Kill() {
	// Your code here (2D).
}

// Chosen returns the process that this member considers the coordinator. It returns
// false if there has been none yet.
func (m *Member) Chosen() (labrpc.NodeID, bool) {
	// Your code here (2D).
	return 0, false
}

// Lock waits until this member holds the lock, and returns true. It returns false if
// Kill is called first.
//
// Only one goroutine at a time uses Lock and Unlock.
func (m *Member) Lock() bool {
	// Your code here (2D).
	return false
}

// Unlock releases the lock. It does not wait for the network.
func (m *Member) Unlock() {
	// Your code here (2D).
}
