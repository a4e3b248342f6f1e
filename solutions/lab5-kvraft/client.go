package kvraft

import (
	"slices"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
)

// A Clerk is a client of the service. It sends its commands one after the other, so only
// one goroutine at a time may use it.
type Clerk struct {
	env     *labrpc.Env
	servers []labrpc.NodeID
	id      int64
	serial  int64 // of the last command

	at       int  // the index of the server to try next
	turn     int  // the index of the last server that was tried in turn
	hinted   bool // at was named as the leader by another server
	failures int  // requests since the last success
}

// MakeClerk returns a client of a service that runs on some or all of these servers. A
// node may have several clerks.
func MakeClerk(env *labrpc.Env, servers []labrpc.NodeID) *Clerk {
	first := env.Rand().IntN(len(servers))
	return &Clerk{env: env, servers: servers, id: env.Rand().Int64(), at: first, turn: first}
}

// Get returns the value and the version of a key. The version of an absent key is 0.
//
// Like all methods of a Clerk, Get returns only when a server has executed the command,
// however long that takes, or when env.Sleep returns false.
func (c *Clerk) Get(key string) (value string, version kvapi.Version) {
	r := c.do(kvapi.Command{Op: kvapi.Get, Key: key})
	return r.Value, r.Version
}

// Put sets the value of a key and returns its new version.
func (c *Clerk) Put(key, value string) kvapi.Version {
	return c.do(kvapi.Command{Op: kvapi.Put, Key: key, Value: value}).Version
}

// Append appends to the value of a key and returns its new version. An absent key counts
// as empty.
func (c *Clerk) Append(key, value string) kvapi.Version {
	return c.do(kvapi.Command{Op: kvapi.Append, Key: key, Value: value}).Version
}

// CompareAndSwap sets the value of a key if the key has this version; version 0 means
// that the key must be absent. It reports whether the value was set, and returns the
// version that the key has afterwards.
func (c *Clerk) CompareAndSwap(key string, version kvapi.Version, value string) (now kvapi.Version, ok bool) {
	r := c.do(kvapi.Command{Op: kvapi.CompareAndSwap, Key: key, Version: version, Value: value})
	return r.Version, r.OK
}

// Delete deletes a key and reports whether it was present.
func (c *Clerk) Delete(key string) bool {
	return c.do(kvapi.Command{Op: kvapi.Delete, Key: key}).OK
}

// do sends a command to one server after the other until one has executed it, or until the
// clerk's node crashes.
func (c *Clerk) do(command kvapi.Command) kvapi.Result {
	c.serial++
	command.Client, command.Serial = c.id, c.serial
	args := &kvapi.DoArgs{Command: command}
	for c.env.Sleep(0) {
		var reply kvapi.DoReply
		answered := c.call("KV.Do", args, &reply)
		if answered && reply.Status == kvapi.Done {
			c.failures, c.hinted = 0, false
			return reply.Result
		}
		c.chooseServer(answered, reply.Leader)
	}
	return kvapi.Result{}
}

func (c *Clerk) call(method string, args, reply any) bool {
	return c.env.Peers()[c.servers[c.at]].Call(method, args, reply)
}

// pause is the time that a clerk waits after it has tried as many servers as there are.
const pause = 20 * time.Millisecond

// chooseServer chooses the server to try next: the leader that the last server has named,
// or else the next server in turn. It does not follow two hints in a row, because servers
// with outdated information may name each other.
func (c *Clerk) chooseServer(answered bool, leader labrpc.NodeID) {
	c.failures++
	if c.failures%len(c.servers) == 0 {
		c.env.Clock().Sleep(pause)
	}
	if at := slices.Index(c.servers, leader); answered && !c.hinted && at >= 0 {
		c.at, c.hinted = at, true
		return
	}
	c.turn = (c.turn + 1) % len(c.servers)
	c.at, c.hinted = c.turn, false
}
