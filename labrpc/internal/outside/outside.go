// Package outside connects a [distlabs/labrpc.Network] with nodes in other processes.
//
// Each process of a cluster holds a network with all nodes. One of them runs a program. The others
// are proxies: requests to them leave the process, and requests from them arrive. Timeouts,
// partitions and the rule that messages wait for earlier Saves work as in the simulation.
//
// The package is internal because students' programs must not use it. It has no reference to labrpc,
// which imports it.
package outside

import (
	"distlabs/labgob/wire"
	"distlabs/labrpc/trace"
)

// A Network is a labrpc.Network whose nodes are in several processes. Nodes are given by their
// numbers.
type Network interface {
	// Away declares that a node runs in another process. Requests to it are passed to send.
	Away(node int, send Carrier)
	// Arrive delivers a request from another process. The sender need not be a node of this
	// network. The network calls answer once, and answer must not block; ok is false if the request
	// has not been answered within the call timeout.
	Arrive(from, to int, method string, args wire.Message, answer Receiver)
	// SetDisk makes the disk of a node real. It must be called before the start of the node. contents is what the disk
	// stores, and life is the number of the node's next incarnation. Save calls write, which must not block.
	SetDisk(node int, contents Contents, life int, write func(number int64, c Contents))
	// Written reports that the write with this number and all earlier ones are durable.
	Written(node int, number int64)
	// Watch sets the function that receives the events of the network, without their numbers and
	// times. It must not block.
	Watch(event func(trace.Event))
}

// Contents are the state and the snapshot on a disk. The slices must not be changed.
type Contents struct{ State, Snapshot []byte }

// A Receiver receives the reply to a request. ok is false if there will be none.
type Receiver func(reply wire.Message, ok bool)

// A Carrier sends a request to a node in another process. It must not block. It calls answer once,
// from any goroutine, or never.
type Carrier func(from int, method string, args wire.Message, answer Receiver)
