// Package pitfall waits until the time is after a deadline, but never sleeps beyond that deadline.
package pitfall

import (
	"sync"
	"time"

	"distlabs/labrpc"
)

// A Node has an election timer.
type Node struct {
	mu       sync.Mutex
	deadline time.Time
}

// Sleep runs a node that sleeps until the deadline.
func Sleep(*labrpc.Env) {
	n := &Node{deadline: time.Now().Add(time.Second)}
	go func() {
		for !n.hasExpired() {
			time.Sleep(time.Until(n.deadline))
		}
	}()
}

// Timer runs a node that waits for a timer.
func Timer(*labrpc.Env) {
	n := &Node{deadline: time.Now().Add(time.Second)}
	go func() {
		for !n.hasExpired() {
			<-time.After(time.Until(n.deadline))
		}
	}()
}

// EventLoop runs a node whose timer sends ticks to another goroutine.
func EventLoop(*labrpc.Env) {
	n := &Node{deadline: time.Now().Add(time.Second)}
	ticks := make(chan bool)
	go func() {
		for {
			time.Sleep(time.Until(n.deadline))
			ticks <- true
		}
	}()
	go func() {
		for <-ticks && !n.hasExpired() {
		}
	}()
}

func (n *Node) hasExpired() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return time.Now().After(n.deadline)
}
