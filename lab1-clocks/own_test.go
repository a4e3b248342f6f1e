package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/lab1-clocks/replicatest"
	"distlabs/labrpc"
)

// This file is yours: updates of the course do not change it, and its tests have no points.
// Copy an example, and change its name, its steps and the network. The name must begin
// with TestOwn and end with the part. This command runs your tests with 200 seeds:
//
//	go tool lab stress lab1-clocks -run TestOwn -runs 200

// A client with a slow clock synchronises over a network that loses messages.
func TestOwnSlowReplies1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: -100 * ms, Drift: 1e-4}},
		Discipline: clocksapi.Discipline{Drift: 1e-4, MinDelay: 5 * ms, MaxRTT: 60 * ms, MaxSkew: 100 * ms, Slew: 0.1},
		Link:       labrpc.Link{Delay: labrpc.Uniform(5*ms, 20*ms), Loss: 0.1},
	}, func(s *clockstest.Site) {
		for range 10 {
			s.Client(1).Sync()
			s.Watch(time.Second, 50*ms)
		}
	})
}

// One clock is six minutes ahead of two others. After a round, all are two minutes ahead.
func TestOwnOneIsAhead1B(t *testing.T) {
	machines := []clockstest.Hardware{{}, {Ahead: 6 * time.Minute}, {}}
	runGroup(t, clockstest.Averaging{Machines: machines}, func(g *clockstest.Group) {
		g.Round()
		g.Expect(clockstest.Average, 2*time.Minute, 0, 0, 1, 2)
	})
}

// Process 0 sends a message to process 1. Then 20 random events follow.
func TestOwnMessage1C(t *testing.T) {
	network := labrpc.Link{Delay: labrpc.Uniform(0, 10*ms), Loss: 0.1}
	runLamport(t, clockstest.Processes{Count: 3, Link: network}, func(c *clockstest.Cast[clocksapi.Stamp]) {
		c.Tick(0)
		c.Receive(1, c.Send(0))
		c.Random(20)
	})
}

// Process 2 learns of an event of process 0 through process 1. Then 20 random events follow.
func TestOwnChain1D(t *testing.T) {
	network := labrpc.Link{Delay: labrpc.Uniform(0, 10*ms), Loss: 0.1}
	runVector(t, clockstest.Processes{Count: 3, Link: network}, func(c *clockstest.Cast[clocksapi.Vector]) {
		c.Receive(1, c.Send(0))
		c.Receive(2, c.Send(1))
		c.Random(20)
	})
}

// Client 1 writes x at server 0. During a partition, it replaces the value, and client 2 deletes it at server 3.
func TestOwnReplaceAndDelete1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		c.Write(1, 0, "x")
		c.Converge()
		c.Partition(replicatest.Group{0, 1}, replicatest.Group{2, 3, 4})
		c.Write(1, 0, "x")
		c.Erase(2, 3, "x")
		c.Converge()
	})
}
