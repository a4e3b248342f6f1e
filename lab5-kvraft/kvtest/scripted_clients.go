package kvtest

import (
	"sync/atomic"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
)

// Press sends a command to all of these servers every millisecond until one of them has
// executed it, and returns the result. It gets the result no later than any clerk would. After a
// second it sends less often, because servers that do not reply keep all requests in memory.
func (c *Cluster) Press(host int, command kvapi.Command, servers ...labrpc.NodeID) kvapi.Result {
	send, done := c.scriptedClient(host, command)
	began, pause := c.Now(), time.Millisecond
	for deadline := began + c.patience(); done.Load() == nil; c.Sleep(pause) {
		if c.Now() > began+time.Second {
			pause = 20 * time.Millisecond
		}
		if c.Now() > deadline {
			c.Fail(c.serversSilent(host, command, servers))
		}
		for _, p := range servers {
			go send(p)
		}
	}
	return *done.Load()
}

// Try sends a command once to one server and does not wait for the reply.
func (c *Cluster) Try(host int, command kvapi.Command, server labrpc.NodeID) {
	send, _ := c.scriptedClient(host, command)
	go send(server)
}

// tryAll is like Try, but sends the command to all servers. The first result counts.
func (c *Cluster) tryAll(host int, command kvapi.Command) {
	send, _ := c.scriptedClient(host, command)
	for _, p := range c.Servers() {
		go send(p)
	}
}

// TryChange sends a request for a change of the servers once to one server, and does not wait for the reply.
func (c *Cluster) TryChange(host int, servers []labrpc.NodeID, server labrpc.NodeID) {
	end := c.Net().Ends(c.Host(host))[server]
	go end.Call("KV.ChangeServers", &kvapi.ChangeArgs{Servers: servers}, new(kvapi.ChangeReply))
}

// firstScripted is the number of the first scripted client. Those of clerks are smaller.
const firstScripted = 1000

// scriptedClient returns a function that sends a command to a server. done is the result
// after the first reply that has one. The call is recorded in the history.
func (c *Cluster) scriptedClient(
	host int, command kvapi.Command,
) (send func(labrpc.NodeID), done *atomic.Pointer[kvapi.Result]) {
	c.mu.Lock()
	number := firstScripted + c.users
	c.users++
	c.mu.Unlock()
	return c.sender(host, command, number)
}

// sender returns the function of the scripted client with this number.
func (c *Cluster) sender(
	host int, command kvapi.Command, number int,
) (send func(labrpc.NodeID), done *atomic.Pointer[kvapi.Result]) {
	what := command.String()
	command.Client, command.Serial = int64(-number), 1 // see kvapi.DoArgs.String
	ends := c.Net().Ends(c.Host(host))
	op := c.history.Client(number).Begin(command.Key, command)
	done = new(atomic.Pointer[kvapi.Result])
	return func(p labrpc.NodeID) {
		c.acted(c.Host(host), requestText(what, number, p))
		var reply kvapi.DoReply
		ok := ends[p].Call("KV.Do", &kvapi.DoArgs{Command: command}, &reply) && reply.Status == kvapi.Done
		if ok && done.CompareAndSwap(nil, &reply.Result) {
			op.End(reply.Result)
		}
	}, done
}
