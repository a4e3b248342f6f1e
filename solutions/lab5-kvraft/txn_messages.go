package kvraft

import (
	"slices"

	"distlabs/lab5-kvraft/txnapi"
	"distlabs/labrpc"
)

// A clerkID identifies one incarnation of a client.
type clerkID struct {
	Node labrpc.NodeID
	Life int
}

// An attemptID identifies one attempt to commit a transaction.
type attemptID struct {
	Txn          string        // the transaction's name
	Home         labrpc.NodeID // the coordinator
	Life, Number int           // the coordinator's incarnation, and a number that is unique in it
}

// A versioned is the value of a key, with the number of writes to the key so far.
type versioned struct {
	Value   string
	Version int
}

// submitArgs asks a coordinator to commit a transaction, unless it has already done so.
type submitArgs struct {
	Txn    txnapi.Txn
	Clerk  clerkID
	Serial int
	Born   int64 // when Do was called, in nanoseconds
}

type submitReply struct {
	Done bool // false if the clerk must ask again
	Read txnapi.Values
}

// lockArgs asks a participant for an attempt's locks on its shard.
type lockArgs struct {
	ID     attemptID
	Born   int64
	Keys   []string
	Writes []string // the transaction's; it shares the other keys with other readers
}

func (a *lockArgs) conflictsWith(b *lockArgs) bool {
	return slices.ContainsFunc(a.Keys, func(key string) bool {
		isWritten := slices.Contains(a.Writes, key) || slices.Contains(b.Writes, key)
		return isWritten && slices.Contains(b.Keys, key)
	})
}

func (a *lockArgs) isOlderThan(b *lockArgs) bool {
	return a.Born < b.Born || a.Born == b.Born && a.ID.Txn < b.ID.Txn
}

type lockReply struct {
	Granted bool // false if the coordinator must ask again
	Items   map[string]versioned
}

// finishArgs tells a participant that an attempt is over.
type finishArgs struct {
	ID     attemptID
	Writes map[string]versioned // empty after an abort
}

type finishReply struct{}

// askArgs asks a coordinator whether an attempt still needs its locks.
type askArgs struct {
	ID    attemptID
	Wound bool // an older transaction is waiting, so abort the attempt unless it has committed
}

type askReply struct {
	Over bool // it has aborted, or all of its shards have applied its writes
}
