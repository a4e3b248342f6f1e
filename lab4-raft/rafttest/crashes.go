package rafttest

import (
	"fmt"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// Raft returns the current incarnation of a server, or the last one if it is down.
func (c *Cluster) Raft(p labrpc.NodeID) raftapi.Raft { return c.server(p).raft }

// server returns the current incarnation of a server. It panics if the server is
// scripted.
func (c *Cluster) server(p labrpc.NodeID) *server {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.servers[p]
	if s == nil {
		panic(fmt.Sprintf("rafttest: server %d is scripted", p))
	}
	return s
}

// Up reports whether a server is up.
func (c *Cluster) Up(p labrpc.NodeID) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.up[p]
}

// Crash crashes servers. What is durable on their disks remains.
func (c *Cluster) Crash(servers ...labrpc.NodeID) {
	for _, p := range servers {
		c.setUp(p, false)
		c.Net().Crash(p)
	}
}

// CrashAt makes a server crash when it reaches a point in its execution, see
// [Cluster.WaitForCrash].
func (c *Cluster) CrashAt(p labrpc.NodeID, point labrpc.CrashPoint) {
	c.mu.Lock()
	c.hasCrashPoint[p] = true
	c.mu.Unlock()
	c.Net().CrashAt(p, point)
}

// observeCrashPoints marks a server as down when it reaches a point that was set with CrashAt. It runs as a checker,
// so that Up is already false when the crash interrupts a call to one of the server's methods.
func (c *Cluster) observeCrashPoints(e *trace.Event) *trace.RuleError {
	if e.Kind == trace.Crash && e.Text != "" { // only a crash point has a text
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.hasCrashPoint[e.Node] {
			c.up[e.Node] = false
		}
	}
	return nil
}

// WaitForCrash waits until a server has reached the point that was set with
// CrashAt. Otherwise the test fails with a violation of rule.
func (c *Cluster) WaitForCrash(rule string, p labrpc.NodeID) {
	c.wait(rule, func() string {
		if c.Up(p) {
			return fmt.Sprintf("server %d never reached its planned crash point, because it saved or sent less than expected",
				p)
		}
		return ""
	})
}

// Restart restarts servers that are down.
func (c *Cluster) Restart(servers ...labrpc.NodeID) {
	for _, p := range servers {
		c.Net().Restart(p)
		c.setUp(p, true)
	}
}

func (c *Cluster) setUp(p labrpc.NodeID, up bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.up[p] = up
}

// CommitUntilCrash commits new commands among the other servers until a server has
// reached the point that was set with CrashAt. If this takes more than most
// commands, the test fails with a violation of rule.
func (c *Cluster) CommitUntilCrash(rule string, p labrpc.NodeID, most int) {
	c.CommitWhileUp(p, most)
	c.WaitForCrash(rule, p)
}

// CrashAll crashes every server that is up.
func (c *Cluster) CrashAll() { c.Crash(c.Living(c.unscripted())...) }

// RestartAll restarts every server that is down.
func (c *Cluster) RestartAll() {
	for _, p := range c.unscripted() {
		if !c.Up(p) {
			c.Restart(p)
		}
	}
}

// Kill calls the Kill method of servers, as their services do. Their nodes stay
// up. The cluster no longer expects anything of these servers until they have
// crashed and restarted.
func (c *Cluster) Kill(servers ...labrpc.NodeID) {
	for _, p := range servers {
		c.Acted(killAction, p, "")
		c.setUp(p, false)
		c.KillService(KilledIsSilent, p, c.Raft(p))
	}
}

// ExpectSilence fails the test if killed servers still send requests, or messages
// to their services. They have an election timeout to complete what they have
// started.
func (c *Cluster) ExpectSilence(servers ...labrpc.NodeID) {
	began := c.Now()
	for _, p := range servers {
		c.Check(silent(p, began+c.Timeout(), began+4*c.Timeout()))
	}
	c.Idle(4)
}

// ExpectGetStateReturns fails the test unless GetState of a killed server returns. Its results are not used.
func (c *Cluster) ExpectGetStateReturns(p labrpc.NodeID) { c.getState(p, c.server(p)) }

// limit gives a call of a server's method a limit; see [simtest.World.Limit].
func (c *Cluster) limit(p labrpc.NodeID, method string) (returned func()) {
	call := simtest.Call{Node: p, Method: method}
	if !c.Up(p) {
		call.Rule = KilledIsSilent
	}
	return c.Limit(call)
}

// silent returns a checker of [KilledIsSilent] for a server that has been killed: after from and up to until, it must
// send no request and apply nothing. The checker ends when the server crashes.
func silent(p labrpc.NodeID, from, until time.Duration) trace.Checker {
	crashed := false
	return trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		crashed = crashed || e.Kind == trace.Crash && e.Node == int(p)
		if crashed || e.Node != int(p) || e.At <= from || e.At > until {
			return nil
		}
		sendsRequest := e.Kind == trace.Send && !e.Reply
		if sendsRequest || e.Kind == trace.Apply {
			return activeAfterKill(e)
		}
		return nil
	})
}

// CrashNear makes a server crash when it reaches a point in its execution, see
// [Cluster.ExpectCrash]. In a Raft with its own messages, any method counts.
func (c *Cluster) CrashNear(p labrpc.NodeID, point labrpc.CrashPoint) {
	if c.foreign {
		point = point.OfAnyMethod()
	}
	c.CrashAt(p, point)
}

// ExpectCrash waits until a server has reached the point that was set with
// CrashNear. A correct program may save and send less often than the test expects.
// Then its server is crashed wherever it is, without a failure, so no rule can be
// violated here.
func (c *Cluster) ExpectCrash(_ string, p labrpc.NodeID) {
	for deadline := c.Now() + 4*c.Timeout(); c.Up(p); c.Sleep(ms) {
		if c.Now() >= deadline {
			c.Notef("server %d didn't reach its planned crash point, so it was crashed at a different point", p)
			c.Net().CancelCrash(p)
			c.Crash(p)
		}
	}
}

// CommitWhileUp commits new commands among the other servers until a server has
// crashed, but not more than most.
func (c *Cluster) CommitWhileUp(p labrpc.NodeID, most int) {
	for i := 0; i < most && c.Up(p); i++ {
		c.CommitAmong(c.Others(p), c.Next())
	}
}
