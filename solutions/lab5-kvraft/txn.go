package kvraft

import (
	"time"

	"distlabs/lab5-kvraft/txnapi"
	"distlabs/labrpc"
)

// This design uses two-phase locking and two-phase commit. The shard of a transaction's first key
// coordinates it, so a client holds nothing that others could wait for, and its crash needs no
// recovery.
//
// The coordinator asks each shard to lock its keys. A shard saves the locks before it returns the
// values, so its reply is also its vote to commit. The coordinator then computes the writes, saves
// them as its decision, and announces them. It saves nothing about other attempts, so one that it
// doesn't know has aborted (presumed abort).
//
// An older transaction aborts a younger one that holds its keys, and a younger one waits
// (wound-wait), so there is no deadlock. A transaction keeps its age when it tries again, so it
// can't starve.

// A TxnServer stores the keys of one shard. It doesn't use Raft.
type TxnServer struct {
	participant *participant
	coordinator *coordinator
}

// NewTxnServer starts the server of shard env.ID(). After a crash, it is called again with the
// same disk. The messages are up to you, so call env.Serve for each value that has handlers.
func NewTxnServer(env *labrpc.Env) *TxnServer {
	node := newTxnNode(env)
	node.participant = &participant{txnNode: node}
	node.coordinator = &coordinator{
		txnNode:   node,
		accepted:  make(map[clerkID]int),
		undecided: make(map[attemptID]bool),
	}
	env.Serve(node.participant)
	env.Serve(node.coordinator)
	node.resume()
	return &TxnServer{participant: node.participant, coordinator: node.coordinator}
}

// A TxnClerk runs the transactions of one client, one at a time.
type TxnClerk struct {
	env    *labrpc.Env
	serial int // of the last transaction
}

// NewTxnClerk returns the only clerk of a client's node. If the node restarts, it gets a new
// clerk, and env.Life() is larger.
func NewTxnClerk(env *labrpc.Env) *TxnClerk {
	return &TxnClerk{env: env}
}

// Do commits a transaction exactly once, however many attempts that takes, and returns the values
// that it read from t.Keys. It also returns when env.Sleep returns false, and the result is then
// ignored.
func (c *TxnClerk) Do(t txnapi.Txn) txnapi.Values {
	c.serial++
	args := &submitArgs{
		Txn:    t,
		Clerk:  clerkID{Node: c.env.ID(), Life: c.env.Life()},
		Serial: c.serial,
		Born:   time.Now().UnixNano(),
	}
	home := c.env.Peer(txnapi.ServerOf(t.Keys[0]))
	for c.env.Sleep(0) {
		var reply submitReply
		if home.Call("coordinator.Submit", args, &reply) && reply.Done {
			return reply.Read
		}
	}
	return nil
}
