package election

import (
	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
)

// A Bully is a process that takes part in bully elections: the heaviest process that is
// up becomes the coordinator. See Garcia-Molina, 1982.
//
// Send each message only once. No message to a process that is up is lost or takes
// longer than cfg.Bound, but the network may deliver a message twice.
type Bully struct {
	// Your fields here (2B).
}

// NewBully returns a process that has no coordinator and no running election. Other
// processes cannot reach it before NewBully has returned.
func NewBully(env *labrpc.Env, cfg electionapi.Config) *Bully {
	// Your code here (2B).
	return &Bully{}
}

// Start is called each time the process starts, as soon as other processes can reach it.
// It starts an election only if the process has restarted after a crash (env.Life() > 1).
func (b *Bully) Start() {
	// Your code here (2B).
}

// Kill stops the process. Its goroutines should end.
func (b *Bully) Kill() {
	// Your code here (2B).
}

// Chosen returns the process that this process considers the coordinator. It returns
// false if there has been none yet.
func (b *Bully) Chosen() (labrpc.NodeID, bool) {
	// Your code here (2B).
	return 0, false
}

// Elect starts an election and returns immediately. It does nothing if this process is
// already running an election. The election ends only with the VICTORY of this or
// a heavier process.
func (b *Bully) Elect() {
	// Your code here (2B).
}

// Election handles an ELECTION of a lighter process, which expects a TAKE-OVER and then
// a VICTORY.
func (b *Bully) Election(args *electionapi.ElectionArgs, reply *electionapi.Ack) {
	// Your code here (2B).
}

// TakeOver handles a TAKE-OVER. The process can no longer win its current election.
func (b *Bully) TakeOver(args *electionapi.TakeOverArgs, reply *electionapi.Ack) {
	// Your code here (2B).
}

// Victory handles a VICTORY. A heavier sender becomes the coordinator, even if this
// process was the coordinator. A lighter sender does not, and this process starts an
// election instead.
func (b *Bully) Victory(args *electionapi.VictoryArgs, reply *electionapi.Ack) {
	// Your code here (2B).
}
