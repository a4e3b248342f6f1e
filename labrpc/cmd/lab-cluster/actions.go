package main

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"distlabs/labrpc/cluster/control"
)

// This file implements the methods of [controller] that change the running cluster or report its state.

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
		return fmt.Errorf("%s is already down", name)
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
		err = errors.New("the number of nodes is fixed by the address file")
	case number == maxNodes:
		err = fmt.Errorf("there are already %d nodes; restart a stopped node instead", maxNodes)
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
		return fmt.Errorf("nodes cannot leave a %s cluster", s.lab)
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
	// The files in the node's last report count as lost when its process ends, so wait for a newer report.
	s.awaitReports(func() bool { return len(n.report.Files) == 0 })
	return nil
}

// awaitReports waits for up to a second until the nodes' reports meet a condition, which it calls with s.mu held.
func (s *starter) awaitReports(condition func() bool) {
	for began := time.Now(); time.Since(began) < time.Second; time.Sleep(10 * time.Millisecond) {
		s.mu.Lock()
		isMet := condition()
		s.mu.Unlock()
		if isMet {
			return
		}
	}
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

// partition returns the groups of nodes that are separated from each other, or nil. Nodes that were not named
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
			return fmt.Errorf("%s is on more than one side of the partition", s.name(number))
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
