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
	dir     string // for the data of the cluster
	key     string // of the transport
	fixed   bool   // the addresses are given
	options cluster.Options
	self    string // the command that starts the program lab
	say     func(format string, args ...any)
	ctx     context.Context

	mu      sync.Mutex // protects the fields below
	program string     // with the student's code
	nodes   []*node
	groups  [][]int         // the partition
	servers []int           // to which the service has been changed
	lost    map[string]bool // the files of nodes that have ended
	saved   saved
	begun   bool         // all nodes have been started
	works   map[int]bool // the services that have reached the goal of their lab
	named   *node        // which has been printed last as the one that leads, or nil
	ended   bool
	asked   time.Time // when the nodes were asked to measure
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
	heard   time.Time // when it has reported something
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
	return nil, fmt.Errorf("%s runs on another computer; use this command there", s.name(number))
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
		return fmt.Errorf("%s is running already", name)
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
	var p *process
	p, err := start(s.program, first, func(a cluster.Output) { s.reported(n, p, a, ready) },
		func(line string) { s.say("%s: %s", name, line) })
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
		return fmt.Errorf("%s has ended: %w", name, p.err)
	case <-time.After(starting):
		return fmt.Errorf("%s has not started within %v: MakeWith or another function of the lab does not return",
			name, starting)
	}
}

// reported handles a report of the process p of a node. The first one closes ready.
func (s *starter) reported(n *node, p *process, a cluster.Output, ready chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n.process != p { // it has been killed
		return
	}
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

// watch waits until a process ends, and reports it if nobody has ended it.
func (s *starter) watch(n *node, p *process) {
	<-p.ended
	s.mu.Lock()
	defer s.mu.Unlock()
	if n.process != p {
		return
	}
	s.down(n)
	if !s.ended {
		s.say("%s has ended (%v). To start it with your current code: %s cluster restart %s",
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
	n.report = control.State{Description: control.Description{Page: n.report.Page}}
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

// Kill ends the process of a node at once.
func (s *starter) Kill(number int) error {
	n, err := s.find(number)
	if err != nil {
		return err
	}
	s.mu.Lock()
	p, serves := n.process, n.serves
	s.mu.Unlock()
	if p != nil && !serves {
		return p.kill() // start holds n.changes, and returns when the process has ended
	}
	n.changes.Lock()
	defer n.changes.Unlock()
	return s.kill(n)
}

// kill ends the process of a node. The caller holds n.changes.
func (s *starter) kill(n *node) error {
	s.mu.Lock()
	p, name := n.process, s.name(n.number)
	if p != nil {
		s.down(n)
	}
	s.mu.Unlock()
	if p == nil {
		return fmt.Errorf("%s is down already", name)
	}
	return p.kill()
}

// Add adds a node and starts it.
func (s *starter) Add() (number int, err error) {
	s.mu.Lock()
	number = len(s.nodes)
	switch {
	case !s.about.Grows:
		err = fmt.Errorf("%s has a fixed number of nodes", s.lab)
	case s.fixed:
		err = errors.New("the number of nodes is that of the file with their addresses")
	case number == maxNodes:
		err = fmt.Errorf("there are already %d nodes; start one that is down", maxNodes)
	default:
		s.nodes = append(s.nodes, &node{number: number, here: true, address: "127.0.0.1:0"})
		s.saved.Nodes++
		err = s.saved.write(s.dir)
	}
	s.mu.Unlock()
	if err != nil {
		return 0, err
	}
	return number, s.Start(number)
}

// Leave lets a node give its data to the others, and ends it.
func (s *starter) Leave(number int) error {
	n, err := s.find(number)
	if err != nil {
		return err
	}
	if !s.about.Grows {
		return fmt.Errorf("the nodes of %s cannot leave", s.lab)
	}
	n.changes.Lock()
	defer n.changes.Unlock()
	if err := s.leave(n); err != nil {
		return err
	}
	return s.kill(n)
}

// leave lets a node give its data to the others. The caller holds n.changes.
func (s *starter) leave(n *node) error {
	s.mu.Lock()
	serves := n.serves && !n.paused
	s.mu.Unlock()
	if !serves {
		return fmt.Errorf("node %d is down or paused", n.number)
	}
	if err := s.request(s.ctx, "leave", fmt.Sprint(n.number)); err != nil {
		return fmt.Errorf("node %d cannot leave: %w", n.number, err)
	}
	return nil
}

// Restart builds the current code and replaces a node by it. A node that is down is started. If nodes can leave, this
// one gives its data to the others first.
func (s *starter) Restart(number int) error {
	n, err := s.find(number)
	if err != nil {
		return err
	}
	program, err := s.build(s.ctx, s.dir)
	if err != nil {
		return err
	}
	n.changes.Lock()
	defer n.changes.Unlock()
	if s.about.Grows {
		s.leave(n) // if it cannot, for example because it is alone, the data are lost
	}
	s.mu.Lock()
	s.program = program
	up := n.process != nil
	s.mu.Unlock()
	if up {
		if err := s.kill(n); err != nil {
			return err
		}
	}
	return s.start(n)
}

// Pause stops the process of a node until Resume.
func (s *starter) Pause(number int) error { return s.pause(number, true) }

// Resume continues a paused node.
func (s *starter) Resume(number int) error { return s.pause(number, false) }

func (s *starter) pause(number int, stop bool) error {
	n, err := s.find(number)
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if n.process == nil {
		return fmt.Errorf("%s is down", s.name(number))
	}
	if err := pause(n.process.cmd.Process, stop); err != nil {
		return err
	}
	n.paused = stop
	n.heard = time.Now()
	s.announceOther()
	return nil
}

// partition returns the groups of nodes that are separated from each other, or nil. Nodes that nobody has named
// are one more group. The caller holds s.mu.
func (s *starter) partition() [][]int {
	if len(s.groups) == 0 {
		return nil
	}
	var rest []int
	for _, n := range s.nodes {
		if !slices.ContainsFunc(s.groups, func(g []int) bool { return slices.Contains(g, n.number) }) {
			rest = append(rest, n.number)
		}
	}
	if rest == nil {
		return s.groups
	}
	return append(slices.Clone(s.groups), rest)
}

// Partition divides the nodes into groups, or heals the partition.
func (s *starter) Partition(groups ...[]int) error {
	all := slices.Concat(groups...)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.exist(all); err != nil {
		return err
	}
	for i, number := range all {
		if slices.Contains(all[:i], number) {
			return fmt.Errorf("%s is on two sides of the partition", s.name(number))
		}
	}
	s.groups = groups
	s.tell()
	return nil
}

// Status describes the cluster.
func (s *starter) Status() control.Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	status := control.Status{
		Lab:      s.lab,
		Title:    s.about.Goal,
		Program:  s.program,
		Groups:   s.partition(),
		Servers:  s.servers,
		Lost:     s.missing(),
		Starting: !s.begun,
	}
	for _, n := range s.nodes {
		d := control.Node{
			Name:    s.name(n.number),
			Address: n.address,
			Here:    n.here,
			Up:      n.serves,
			Paused:  n.paused,
			Silent:  s.silent(n),
			State:   n.report,
		}
		if n.process != nil {
			d.Process = n.process.cmd.Process.Pid
		}
		status.Nodes = append(status.Nodes, d)
	}
	status.Services = s.services()
	for i := range status.Services {
		status.Services[i].Leader = status.LeaderOf(status.Services[i].Nodes)
	}
	return status
}

// Join returns what a new client needs.
func (s *starter) Join() (control.Membership, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.saved.Clients++
	if err := s.saved.write(s.dir); err != nil {
		return control.Membership{}, err
	}
	here := slices.IndexFunc(s.nodes, func(n *node) bool { return n.here })
	return control.Membership{
		Node:        s.room() + here,
		Life:        s.saved.Clients,
		Key:         s.key,
		Addresses:   s.state().Addresses,
		Groups:      s.options.Groups,
		CallTimeout: s.options.CallTimeout(),
	}, nil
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
