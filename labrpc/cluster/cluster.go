// Package cluster runs a lab's nodes as processes that call each other over TCP, and its clients.
//
// Each lab contains a program that connects the student's code with this package, in its folder "live". "lab cluster"
// builds it and starts one process for each node. The same program is a node or a client:
//
//	func main() { cluster.Main(cluster.Program{Serve: serve, Commands: …}) }
//
// Each node runs a [labrpc.Network] in which the others are proxies, so timeouts, partitions and "messages
// wait for earlier Saves" are the same as in the tests. Its disk is a journal, and [labrpc.Env.Life]
// counts the starts that this journal has seen.
//
// # Clients
//
// A client is a command of the program. It joins the cluster as an extra node, which the servers cannot call. Its Env
// is for the student's clerks. Several clerks may be used at the same time, but each only by one goroutine:
//
//	func put(c *cluster.Client, args []string) error {
//		fmt.Println(kvraft.MakeClerk(c.Env, c.Servers).Put(args[0], args[1]))
//		return nil
//	}
//
// With Commands: map[string]cluster.Command{"put": put}, this function runs when the program is started as
// "PROGRAM put DIR KEY VALUE". DIR is the folder of the cluster's data, and [control.Status] contains the path
// of the program. A method of a clerk returns only when a server has executed the command. To find out why
// it does not, use [Client.Reach] and [Client.Control].
package cluster

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/cluster/transport"
	"distlabs/labrpc/trace"
)

// A Program connects the student's code with this package.
type Program struct {
	// Serve starts the student's server on a node. The peers of its Env are only the servers of the same service.
	Serve func(env *labrpc.Env, o Options) Server
	// Watch receives the events of the node's network, such as the messages that the node sends, without their
	// numbers and times. It must not block. It may be nil.
	Watch func(trace.Event)
	// Shows reports whether the page shows a message that the node sends. It must not block. If it
	// is nil, the page shows none.
	Shows func(message trace.Event, o Options) bool
	// Commands holds the functions that clients can run, by name.
	Commands map[string]Command
}

// A Server is a student's server.
type Server struct {
	// Leads reports the term and whether the server is the leader. It is nil for labs without leaders.
	Leads func() (term int, leader bool)
	// Change requests that the service run on exactly these servers, and returns immediately. It is called repeatedly
	// until the change is done. If it returns possible == false at the leader, the student's code does not implement
	// such changes. Change is nil for labs without them.
	Change func(servers []labrpc.NodeID) (possible, done bool)
	// Describe returns the information that is specific to this lab. The values must not be changed later. It may be
	// nil.
	Describe func() control.Description
	// Saved describes the state that the node has saved last, or returns nil if it cannot read it. It is called while
	// a page shows the cluster. It is nil for labs without saved states.
	Saved func(state []byte) *control.Saved
}

// A Command is the function of a client. args are the command-line arguments after the folder.
type Command func(c *Client, args []string) error

// Options are the parameters of the servers. All but Group and First are the same for all nodes.
type Options struct {
	Part        string        // the part of the lab, such as "2B"; "" if it cannot be selected
	Groups      int           // the number of groups besides the placement service; 0 if there is only one service
	Group       int           // this server's group, from 1; 0 in the placement service or without groups
	First       bool          // no other node is running
	DiskLatency time.Duration // see journal.Slow
	FastReads   bool          // reads add no entries to the log
	MaxDrift    float64       // the clock drift that leases allow for; 0 means no leases

	// MaxState is the size of the log in bytes above which a server makes a snapshot. It is larger for large stores.
	MaxState int

	// Delay is added to each message to another server, so that one can watch it. Timeouts must be longer by some
	// multiples of it.
	Delay time.Duration
}

// CallTimeout returns the longest time that a Call waits. It includes the delays of the request and of the reply.
func (o Options) CallTimeout() time.Duration { return labrpc.DefaultCallTimeout + 5*o.Delay/2 }

// Main runs the program as a node or as a client, as its arguments require. It does not return.
func Main(p Program) {
	if len(os.Args) > 1 && os.Args[1] == nodeCommand {
		exit(runNode(p))
	}
	if len(os.Args) < 3 || p.Commands[os.Args[1]] == nil {
		exit(errors.New("this program must be started by lab"))
	}
	c, err := Join(os.Args[2])
	if err == nil {
		go func() {
			<-c.ended
			exit(errors.New("the cluster has stopped"))
		}()
		err = p.Commands[os.Args[1]](c, os.Args[3:])
	}
	exit(err)
}

func exit(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(0)
}

// problems returns a function that prints each mistake in the student's code once.
func problems() func(labrpc.Problem) {
	printed := make(map[string]bool)
	return func(p labrpc.Problem) {
		if text := p.String(); !printed[text] {
			printed[text] = true
			fmt.Fprintln(os.Stderr, text)
		}
	}
}

// newTransport returns a transport that prints once for each method that a message was too large.
func newTransport(n *labrpc.Network, key string) *transport.Transport {
	t := transport.New(n, key)
	var printed sync.Map
	t.TooLarge = func(method string, size int) {
		if _, again := printed.LoadOrStore(method, true); !again {
			fmt.Fprintf(os.Stderr, "A message was dropped because it is too large: %s is %d MB, and the limit is %d MB.\n",
				method, size>>20, transport.MaxMessage>>20)
		}
	}
	return t
}

// newNetwork returns a network with this number of nodes, whose random numbers differ each time. The last ones may be
// clients, which belong to no service.
func newNetwork(nodes int, services []control.Service, callTimeout time.Duration) *labrpc.Network {
	var seed [8]byte
	rand.Read(seed[:]) // never fails
	cfg := labrpc.Config{Seed: binary.LittleEndian.Uint64(seed[:]), CallTimeout: callTimeout, OnProblem: problems()}
	for i := range nodes {
		cfg.Nodes = append(cfg.Nodes, control.NameOf(i, services))
	}
	return labrpc.New(cfg)
}

// section returns an Env of the same node whose peers are the nodes of a service.
func section(env *labrpc.Env, s control.Service) *labrpc.Env {
	return env.Section(labrpc.NodeID(s.Nodes[0]), len(s.Nodes))
}
