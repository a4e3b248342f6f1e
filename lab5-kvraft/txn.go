package kvraft

import (
	"distlabs/lab5-kvraft/txnapi"
	"distlabs/labrpc"
)

// A TxnServer stores the keys of one shard. It doesn't use Raft.
type TxnServer struct {
	// Your fields here (5T).
}

// NewTxnServer starts the server of shard env.ID(). After a crash, it is called again with the
// same disk. The messages are up to you, so call env.Serve for each value that has handlers.
func NewTxnServer(env *labrpc.Env) *TxnServer {
	// Your code here (5T).
	return &TxnServer{}
}

// A TxnClerk runs the transactions of one client, one at a time.
type TxnClerk struct {
	// Your fields here (5T).
}

// NewTxnClerk returns the only clerk of a client's node. If the node restarts, it gets a new
// clerk, and env.Life() is larger.
func NewTxnClerk(env *labrpc.Env) *TxnClerk {
	// Your code here (5T).
	return &TxnClerk{}
}

// Do commits a transaction exactly once, however many attempts that takes, and returns the values
// that it read from t.Keys. It also returns when env.Sleep returns false, and the result is then
// ignored.
func (c *TxnClerk) Do(t txnapi.Txn) txnapi.Values {
	// Your code here (5T).
	return nil
}
