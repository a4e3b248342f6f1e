package kvraft

import (
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
)

// A Clerk is a client of the service. It sends its commands one after the other, so only
// one goroutine at a time may use it.
type Clerk struct {
	// Your fields here (5A, 5D).
}

// MakeClerk returns a client of a service that runs on some or all of these servers. A
// node may have several clerks.
func MakeClerk(env *labrpc.Env, servers []labrpc.NodeID) *Clerk {
	// Your code here (5A).
	return &Clerk{}
}

// Get returns the value and the version of a key. The version of an absent key is 0.
//
// Like all methods of a Clerk, Get returns only when a server has executed the command,
// however long that takes, or when env.Sleep returns false.
func (c *Clerk) Get(key string) (value string, version kvapi.Version) {
	// Your code here (5A).
	return "", 0
}

// Put sets the value of a key and returns its new version.
func (c *Clerk) Put(key, value string) kvapi.Version {
	// Your code here (5A).
	return 0
}

// Append appends to the value of a key and returns its new version. An absent key counts
// as empty.
func (c *Clerk) Append(key, value string) kvapi.Version {
	// Your code here (5A).
	return 0
}

// CompareAndSwap sets the value of a key if the key has this version; version 0 means
// that the key must be absent. It reports whether the value was set, and returns the
// version that the key has afterwards.
func (c *Clerk) CompareAndSwap(key string, version kvapi.Version, value string) (now kvapi.Version, ok bool) {
	// Your code here (5A).
	return 0, false
}

// Delete deletes a key and reports whether it was present.
func (c *Clerk) Delete(key string) bool {
	// Your code here (5A).
	return false
}
