package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"net"
	"os"
	"os/signal"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/cluster/journal"
	"distlabs/labrpc/internal/outside"
	"distlabs/labrpc/trace"
)

const nodeCommand = "node"

// An Order is a JSON message to a node's standard input, from the program that has started the node. Only the first
// order sets Start. Every order sets all other fields. The node ends when its standard input is closed, so it does not
// outlive that program.
type Order struct {
	Start     *Start   `json:",omitempty"`
	Addresses []string // the addresses of all nodes; "" if unknown
	Groups    [][]int  // the partition; empty heals it
	Servers   []int    `json:",omitempty"` // the servers to which the service must move; empty if there is no change
	Measure   bool     `json:",omitempty"` // measure for some time, see [Measuring]
}

// A Start describes a node.
type Start struct {
	Node, Nodes int    // Nodes is the largest possible number, if nodes can be added later
	Dir         string // the folder for its data
	Listen      string // the address; the system selects the port if it is 0
	AnyPort     bool   // use another port if this one is taken
	Key         string // the key of the transport
	Options     Options
}

// An Output is a JSON message that a node writes to its standard output.
type Output struct {
	Address string // where it serves requests
	control.State
}

// Arguments are the command-line arguments that make the program run as a node.
var Arguments = []string{nodeCommand}

const (
	// With a small heap, Go's garbage collector runs very often. It may use more memory up to this limit.
	gcPercent   = 800
	memoryLimit = 1 << 30
	// largeSnapshot is the size in bytes above which snapshots take so long that the service becomes slow.
	// With values of 100 bytes, it is reached with about 30,000 keys.
	largeSnapshot = 4 << 20
	// reportEvery is how often a node checks whether it has something new to report.
	reportEvery = 50 * time.Millisecond
)

// runNode runs a node until its standard input is closed.
func runNode(p Program) error {
	answers := json.NewEncoder(os.Stdout)
	os.Stdout = os.Stderr // for what the student's code prints
	surviveInterrupts()
	debug.SetGCPercent(gcPercent)
	debug.SetMemoryLimit(memoryLimit)
	orders := json.NewDecoder(os.Stdin)
	var first Order
	if err := orders.Decode(&first); err != nil || first.Start == nil {
		return errors.New("nodes must be started by lab cluster")
	}
	s := first.Start
	l, err := net.Listen("tcp", s.Listen)
	if host, _, split := net.SplitHostPort(s.Listen); err != nil && split == nil && s.AnyPort {
		l, err = net.Listen("tcp", net.JoinHostPort(host, "0"))
	}
	if err != nil {
		return err
	}
	if l.Addr().(*net.TCPAddr).IP.IsLoopback() {
		// All nodes share this computer. With more processors for each, Go would often wake a thread that finds
		// nothing to do.
		runtime.GOMAXPROCS(max(1, runtime.GOMAXPROCS(0)/s.Nodes))
	}
	me := labrpc.NodeID(s.Node)
	n := s.network()
	seam := n.Outside()
	disk, err := journal.Open(s.Dir, func(number int64) { seam.Written(s.Node, number) })
	if err != nil {
		return err
	}
	disk.Slow(s.Options.DiskLatency)
	go func() {
		fmt.Fprintf(os.Stderr, "This node is shutting down because it cannot save its data: %v\n", <-disk.Failed())
		os.Exit(1)
	}()
	state, snapshot := disk.Contents()
	s.Options.MaxState = max(s.Options.MaxState, bestLog(len(snapshot)))
	seen := &states{latest: make(map[string]string)}
	m := &meter{servers: s.Nodes, states: seen.read}
	m.state.Store(&state)
	warn := sizeWarning()
	seam.SetDisk(s.Node, outside.Contents{State: state, Snapshot: snapshot}, disk.Starts(),
		func(number int64, c outside.Contents) {
			warn(len(c.Snapshot))
			m.state.Store(&c.State)
			disk.Write(number, c.State, c.Snapshot)
		})
	t := newTransport(n, s.Key)
	t.Answered = m.answered
	connect := func(addresses []string) {
		for i := range s.Nodes {
			address := "" // there is no such node yet
			if i < len(addresses) {
				address = addresses[i]
			}
			if i != s.Node {
				t.Connect(labrpc.NodeID(i), address)
			}
		}
	}
	connect(first.Addresses)
	partition(n, first.Groups)
	slow(n, me, s)

	if len(state) > 0 {
		rehearse(p, s)
	}
	sent := messages{node: s.Node}
	seam.Watch(func(e trace.Event) {
		seen.event(e)
		if p.Shows != nil && p.Shows(e, s.Options) {
			sent.event(e)
		}
		if p.Watch != nil {
			p.Watch(e)
		}
	})
	var c changer
	n.Start(me, func(env *labrpc.Env) { c.server = s.serve(p, env) })
	m.saved = c.server.Saved
	if c.server.Change != nil {
		go c.run()
	}
	go t.Serve(me, l)
	listening := Output{Address: l.Addr().String(), Life: disk.Starts()}
	go report(answers, listening, &sent, m, &c)
	for o := first; ; {
		c.order(o.Servers)
		if o.Measure {
			m.extend()
		}
		o = Order{}
		if err := orders.Decode(&o); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		connect(o.Addresses)
		partition(n, o.Groups)
	}
}

// surviveInterrupts lets this process continue after Ctrl-C, which reaches all processes of a terminal. On Windows,
// signal.Ignore would have no effect.
func surviveInterrupts() { signal.Notify(make(chan os.Signal, 1), os.Interrupt) }

// services returns the services of the cluster.
func (s *Start) services() []control.Service { return control.Divide(s.Nodes, s.Options.Groups) }

// network returns a network with all nodes.
func (s *Start) network() *labrpc.Network {
	return newNetwork(s.Nodes, s.services(), s.Options.CallTimeout())
}

// serve starts the student's server in its service.
func (s *Start) serve(p Program, env *labrpc.Env) Server {
	services, o := s.services(), s.Options
	o.Group = control.ServiceOf(s.Node, services)
	return p.Serve(section(env, services[o.Group]), o)
}

// bestLog returns how long a log should become before it is replaced by a snapshot of this size, in bytes. A Save
// encodes the whole log, so its costs grow with the log. The cost of snapshots per entry falls as the log grows, and
// rises with the size of the store. The sum is smallest if the log grows with the square root of the store. The factor
// was measured with 256 clients.
func bestLog(snapshot int) int { return int(200 * math.Sqrt(float64(snapshot))) }

// sizeWarning returns a function that prints a warning when a snapshot is large for the first time.
func sizeWarning() func(size int) {
	warned := false
	return func(size int) {
		if size > largeSnapshot && !warned {
			warned = true
			fmt.Fprintf(os.Stderr, "The snapshot is %d MB. It contains the whole store, so the service will slow "+
				"down; see the limits in handouts/cluster.md.\n", size>>20)
		}
	}
}

// rehearse calls the student's constructors once without data. Some programs register the types in their log
// there, but only after they have read the log. In the tests this works, since all nodes run in one process.
func rehearse(p Program, s *Start) {
	n := s.network()
	defer n.Cleanup()
	n.Start(labrpc.NodeID(s.Node), func(env *labrpc.Env) { s.serve(p, env) })
	n.Crash(labrpc.NodeID(s.Node)) // kills the services, so that their goroutines end
}

// slow delays the messages of a node to the other servers. Each process delays only what its own node sends, because
// a message passes the networks of two processes.
func slow(n *labrpc.Network, me labrpc.NodeID, s *Start) {
	for i := range s.Nodes {
		if to := labrpc.NodeID(i); to != me && s.Options.Delay > 0 {
			n.SetLink(me, to, labrpc.Link{Delay: labrpc.Fixed(s.Options.Delay)})
		}
	}
}

// partition divides the nodes into groups.
func partition(n *labrpc.Network, groups [][]int) {
	if len(groups) == 0 {
		n.Heal()
		return
	}
	ids := make([][]labrpc.NodeID, len(groups))
	for i, group := range groups {
		for _, node := range group {
			ids[i] = append(ids[i], labrpc.NodeID(node))
		}
	}
	n.Partition(ids...)
}

// report writes a with the current report, and again whenever that changes.
func report(out *json.Encoder, a Output, sent *messages, m *meter, c *changer) {
	for first := true; ; first = false {
		last := a.State
		if c.server.Leads != nil {
			a.Term, a.Leader = c.server.Leads()
		}
		a.Measured = m.read()
		a.Changes = c.try(current(a.Measured, m.servers))
		a.States = m.readStates()
		a.Messages = sent.list()
		if c.server.Describe != nil {
			a.Description = c.server.Describe()
		}
		if first || a.Measured != last.Measured || !reflect.DeepEqual(a.State, last) {
			if out.Encode(a) != nil {
				return // the program that has started this node is gone
			}
		}
		time.Sleep(reportEvery)
	}
}

// current returns the servers on which the service runs. It is nil if they are unknown.
func current(m *control.Measured, all int) (servers []labrpc.NodeID) {
	if m == nil || m.Saved == nil {
		return nil
	}
	for i := range all {
		if len(m.Saved.Servers) == 0 || slices.Contains(m.Saved.Servers, i) {
			servers = append(servers, labrpc.NodeID(i))
		}
	}
	return servers
}

// states holds the latest values that the student's code has passed to Env.State.
type states struct {
	mu     sync.Mutex // protects latest
	latest map[string]string
}

func (s *states) event(e trace.Event) {
	if e.Kind != trace.State {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.latest[e.Key] = e.Value
}

func (s *states) read() map[string]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.latest)
}
