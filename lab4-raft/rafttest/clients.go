package rafttest

import (
	"fmt"
	"sync"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labgob"
	"distlabs/labrpc"
)

// Clients propose commands to the leader and record which of them are executed.
// Each client waits for one command before it proposes the next.
type Clients struct {
	c    *Cluster
	busy sync.WaitGroup

	mu    sync.Mutex // protects the fields below
	next  int
	done  []any // executed by the server that accepted them
	ended bool
}

// StartClients starts the given number of clients.
func (c *Cluster) StartClients(count int) *Clients {
	cl := &Clients{c: c}
	for i := range count {
		cl.busy.Go(func() { cl.run(i) })
	}
	return cl
}

// run is one client. It gives up a command after two election timeouts, or when
// the server is no longer the leader.
func (cl *Clients) run(number int) {
	c := cl.c
	for at := number; ; {
		command, ok := cl.command()
		if !ok {
			return
		}
		at = (at + 1) % len(c.unscripted())
		p := labrpc.NodeID(at)
		var proposal Proposal
		if ok = c.Up(p); ok {
			proposal, ok = c.TryPropose(p, command)
		}
		if !ok {
			c.Sleep(7 * ms)
			continue
		}
		for deadline := c.Now() + 2*c.Timeout(); c.Now() < deadline; c.Sleep(5 * ms) {
			if c.has(p, proposal) {
				cl.executed(proposal)
				break
			}
			if c.lost(proposal) {
				break
			}
		}
		at-- // the same server may still be the leader
		c.Sleep(40 * ms)
	}
}

// command returns a new command. ok is false if the clients must stop.
func (cl *Clients) command() (command any, ok bool) {
	cl.mu.Lock()
	defer cl.mu.Unlock()
	cl.next++
	return various(1000 + cl.next), !cl.ended
}

// A transfer is a command of a type that cannot be compared with ==.
type transfer struct {
	Number int
	Steps  []string
}

func init() { labgob.Register(transfer{}) }

// various returns the command with a number: an integer, a text or a struct. A server
// must not depend on the type of its commands.
func various(number int) any {
	switch number % 3 {
	case 0:
		return fmt.Sprint(number)
	case 1:
		return transfer{number, []string{"take", "put"}}
	}
	return number
}

func (cl *Clients) executed(p Proposal) {
	cl.c.remember(p)
	cl.mu.Lock()
	defer cl.mu.Unlock()
	cl.done = append(cl.done, p.Command)
}

// Stop stops the clients and returns the commands that were executed.
func (cl *Clients) Stop() []any {
	cl.mu.Lock()
	cl.ended = true
	cl.mu.Unlock()
	cl.busy.Wait()
	return cl.done
}

// remember records that the server that accepted a command has executed it.
func (c *Cluster) remember(p Proposal) {
	hash, _ := hashOfCommand(p.Command)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.places[hash] = p.Index
}

// ExpectExecuted fails the test unless all servers that are up have executed the
// commands. It waits for servers that have not come so far yet, if the leader can reach
// them.
func (c *Cluster) ExpectExecuted(commands ...any) {
	c.waitAny(func() lack {
		present := c.present()
		for _, p := range c.running(c.All()) {
			history, last := c.server(p).service.history()
			for _, command := range commands {
				hash, _ := hashOfCommand(command)
				if history[hash] {
					continue
				}
				if index := c.placeOf(command, hash); index != 0 && index <= last {
					c.Fail(skippedCommand(p, command))
				}
				if present.has(p) {
					return notExecutedBy(p, command)
				}
			}
		}
		return lack{}
	})
}

// placeOf returns the index at which a server has executed a command, or 0.
func (c *Cluster) placeOf(command any, hash uint64) raftapi.Index {
	c.mu.Lock()
	index := c.places[hash]
	c.mu.Unlock()
	for _, p := range c.running(c.All()) {
		if index == 0 {
			index, _ = c.server(p).service.find(command)
		}
	}
	return index
}
