package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/control"
)

// A starter starts the nodes of a cluster on this computer, and controls them.
type starter struct {
	source
	dir     string // the folder for the data of the cluster
	key     string // the key of the transport
	fixed   bool   // the addresses are given
	options cluster.Options
	self    string // the command that starts the program lab
	say     func(format string, args ...any)
	ctx     context.Context

	mu      sync.Mutex // protects the fields below
	program string     // the path of the program with the student's code
	nodes   []*node
	groups  [][]int         // the partition
	servers []int           // the servers of the last requested change
	lost    map[string]bool // the files of nodes that have ended
	saved   saved
	begun   bool         // all nodes have been started
	works   map[int]bool // the services that have reached the goal of their lab
	named   *node        // the node that was last printed as the leader, or nil
	ended   bool
	asked   time.Time // when measuring was last requested
}

// A node is a node of the cluster.
type node struct {
	number  int
	here    bool
	address string     // the last one; before the first start, the one to listen at
	changes sync.Mutex // held while the process is started or ended; taken before starter.mu

	// starter.mu protects these fields.
	process *process // nil if the node is down or runs elsewhere
	serves  bool     // the process has reported that it serves requests
	paused  bool
	report  control.State
	heard   time.Time // when it last reported something
}

// find returns a node that runs on this computer.
func (s *starter) find(number int) (*node, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.exist([]int{number}); err != nil {
		return nil, err
	}
	if n := s.nodes[number]; n.here {
		return n, nil
	}
	return nil, fmt.Errorf("%s runs on another computer; run this command there", s.name(number))
}

// exist returns an error unless there are nodes with these numbers. The caller holds s.mu.
func (s *starter) exist(numbers []int) error {
	for _, number := range numbers {
		if number < 0 || number >= len(s.nodes) {
			return fmt.Errorf("there is no node %d; the nodes are 0 to %d", number, len(s.nodes)-1)
		}
	}
	return nil
}

// state returns the order with which all nodes learn the addresses, the partition, and the rest that the user has
// selected. The caller holds s.mu.
func (s *starter) state() cluster.Order {
	o := cluster.Order{Groups: s.partition(), Servers: s.servers, Measure: s.measuring()}
	for _, n := range s.nodes {
		o.Addresses = append(o.Addresses, n.address)
	}
	return o
}

// tell sends this order to all nodes. The caller holds s.mu.
func (s *starter) tell() {
	for _, n := range s.nodes {
		if n.process != nil {
			n.process.tell(s.state())
		}
	}
}

// room returns how many nodes the cluster can have. The caller holds s.mu.
func (s *starter) room() int {
	if s.about.Grows {
		return maxNodes
	}
	return len(s.nodes)
}

// starting limits how long a node may need until it serves requests.
const starting = time.Minute

// Start starts a node that is down.
func (s *starter) Start(number int) error {
	n, err := s.find(number)
	if err != nil {
		return err
	}
	n.changes.Lock()
	defer n.changes.Unlock()
	return s.start(n)
}

// start starts a node and waits until it serves requests. The caller holds n.changes.
func (s *starter) start(n *node) error {
	ready := make(chan struct{})
	s.mu.Lock()
	name := s.name(n.number)
	if n.process != nil || s.ended {
		s.mu.Unlock()
		return fmt.Errorf("%s is already running", name)
	}
	first := s.state()
	first.Start = &cluster.Start{
		Node:    n.number,
		Nodes:   s.room(),
		Dir:     filepath.Join(s.dir, fmt.Sprint("node", n.number)),
		Listen:  n.address,
		AnyPort: !s.fixed,
		Key:     s.key,
		Options: s.options,
	}
	first.Start.Options.First = !slices.ContainsFunc(s.nodes, func(n *node) bool { return n.process != nil || !n.here })
	first.Addresses[n.number] = ""
	var p *process // protected by s.mu, because the first report may arrive before p is set
	report := func(a cluster.Output) {
		s.mu.Lock()
		defer s.mu.Unlock()
		if n.process == p { // otherwise it has been killed
			s.reported(n, a, ready)
		}
	}
	p, err := start(s.program, first, report, func(line string) { s.say("%s: %s", name, line) })
	if err != nil {
		s.mu.Unlock()
		return fmt.Errorf("start %s: %w", name, err)
	}
	n.process = p
	s.mu.Unlock()
	go s.watch(n, p)
	select {
	case <-ready:
		return nil
	case <-p.ended:
		return fmt.Errorf("%s exited: %w", name, p.err)
	case <-time.After(starting):
		return fmt.Errorf("%s did not start within %v: MakeWith or another function in the lab has not returned",
			name, starting)
	}
}

// reported handles a report of a node's process. The first one closes ready. The caller holds s.mu.
func (s *starter) reported(n *node, a cluster.Output, ready chan struct{}) {
	elected := a.Leader && (!n.report.Leader || n.report.Term != a.Term)
	n.report = a.State
	n.heard = time.Now()
	if elected {
		s.announce(n)
	}
	s.announceOther()
	notReady := func(n *node) bool { return n.here && !n.report.Ready }
	if a.Ready && !s.works[0] && !slices.ContainsFunc(s.nodes, notReady) {
		s.reached(0)
		s.say("%s", s.about.Reached)
	}
	if n.serves {
		return
	}
	n.serves = true
	close(ready)
	n.address = a.Address
	s.tell()
}

// watch waits until a process ends, and reports it if it has ended by itself.
func (s *starter) watch(n *node, p *process) {
	<-p.ended
	s.mu.Lock()
	defer s.mu.Unlock()
	if n.process != p {
		return
	}
	s.down(n)
	if !s.ended {
		s.say("%s exited (%v). To restart it with your current code: %s cluster restart %s",
			capital(s.name(n.number)), p.err, s.self, short(n.number, s.services()))
	}
}

// down records that the process of a node has ended. The caller holds s.mu.
func (s *starter) down(n *node) {
	for _, file := range n.report.Files {
		if s.lost == nil {
			s.lost = make(map[string]bool)
		}
		s.lost[file] = true
	}
	n.process = nil
	n.serves = false
	n.paused = false
	measured := n.report.Measured
	n.report = control.State{Page: n.report.Page}
	if measured != nil {
		n.report.Measured = &control.Measured{Saved: measured.Saved} // it is still on the disk
	}
	s.announceOther()
}

// missing returns the lost files that no node has now, in order. The caller holds s.mu.
func (s *starter) missing() []string {
	for _, n := range s.nodes {
		for _, file := range n.report.Files {
			delete(s.lost, file)
		}
	}
	return slices.Sorted(maps.Keys(s.lost))
}

// begin builds the program and starts all nodes of this computer.
func (s *starter) begin() error {
	program, err := s.build(s.ctx, s.dir)
	if err != nil {
		return err
	}
	s.mu.Lock()
	s.program = program
	err = s.saved.write(s.dir)
	s.mu.Unlock()
	if err != nil {
		return err
	}
	var all sync.WaitGroup
	errs := make([]error, len(s.nodes))
	for i, n := range s.nodes {
		if n.here {
			all.Go(func() { errs[i] = s.Start(i) })
		}
	}
	all.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.begun = true
	return errors.Join(errs...)
}

// end ends all nodes.
func (s *starter) end() {
	s.mu.Lock()
	s.ended = true
	var running []*process
	for _, n := range s.nodes {
		if n.process != nil {
			running = append(running, n.process)
		}
	}
	s.mu.Unlock()
	for _, p := range running {
		if err := p.kill(); err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
	}
}
