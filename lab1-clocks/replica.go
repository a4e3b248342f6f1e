package clocks

import "distlabs/labrpc"

// A Replica is one of five servers, each of which stores all keys.
//
// A client passes the last token that it received to its next call, or "" at first. You decide
// what a token contains. Get and Put must not wait. They may refuse a token that another server
// issued by returning false, and the call then has no effect.
type Replica struct {
	// Your fields here (1R).
}

// NewReplica starts the server env.ID(). After a crash, it is called again with the same disk.
// The messages are up to you, so call env.Serve for each value that has handlers.
func NewReplica(env *labrpc.Env) *Replica {
	// Your code here (1R).
	return &Replica{}
}

// Get returns the values of a key that no write has replaced, in any order, and the client's
// next token.
func (r *Replica) Get(key, token string) (values []string, next string, ok bool) {
	// Your code here (1R).
	return nil, "", false
}

// Put writes a value, which replaces exactly the values that the client has just read. The token
// comes from that Get of the same key, which may have been long ago or at another server. The
// value "" only deletes these values.
func (r *Replica) Put(key, value, token string) (next string, ok bool) {
	// Your code here (1R).
	return "", false
}
