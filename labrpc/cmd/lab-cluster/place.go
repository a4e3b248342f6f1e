package main

import (
	"bufio"
	"crypto/sha256"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"

	"distlabs/labrpc/cluster/control"
)

// place determines the nodes, their services and addresses, and which of them run on this computer.
func (s *starter) place(o settings) error {
	var err error
	if s.saved, err = readSaved(s.dir); err != nil {
		return err
	}
	if err := s.divide(o.groups); err != nil {
		return err
	}
	services, of := 1+s.options.Groups, ""
	if services > 1 {
		of = fmt.Sprintf(" for the placement service and %d groups", s.options.Groups)
	}
	var addresses []string
	if o.addresses != "" {
		if addresses, err = readAddresses(o.addresses); err != nil {
			return err
		}
		if o.nodes != 0 && o.nodes*services != len(addresses) {
			return fmt.Errorf("-nodes is %d, but %s has %d addresses%s", o.nodes, o.addresses, len(addresses), of)
		}
		if len(addresses)%services != 0 {
			return fmt.Errorf("%s has %d addresses%s, but each must have the same number of servers",
				o.addresses, len(addresses), of)
		}
		o.nodes = len(addresses) / services
		s.fixed = true
		common := fmt.Sprint(s.lab, s.options.Groups, addresses) // the same on all computers
		s.key = fmt.Sprintf("%x", sha256.Sum256([]byte(common)))
	}
	switch {
	case o.nodes < 0 || o.nodes > maxNodes:
		return fmt.Errorf("-nodes must be between 1 and %d", maxNodes)
	case o.nodes == 0 && s.saved.Nodes == 0:
		o.nodes = 3
	case o.nodes == 0:
		o.nodes = s.saved.Nodes
	case s.about.Keeps && s.saved.Nodes != 0 && s.saved.Nodes != o.nodes:
		return fmt.Errorf("the data in %s is from a cluster with -nodes %d; use the same number, or delete the data with -fresh",
			s.dir, s.saved.Nodes)
	}
	s.saved.Nodes = o.nodes
	all := o.nodes * services
	if all > maxNodes {
		return fmt.Errorf("that would make %d nodes%s; a cluster can have at most %d", all, of, maxNodes)
	}
	here, err := read(o.here, control.Divide(all, s.options.Groups))
	if err != nil {
		return fmt.Errorf("-here: %w", err)
	}
	for i := range all {
		n := &node{number: i, here: len(here) == 0 || slices.Contains(here, i), address: "127.0.0.1:0"}
		if s.fixed {
			n.address = addresses[i]
		}
		s.nodes = append(s.nodes, n)
	}
	if i := slices.IndexFunc(here, func(i int) bool { return i >= all }); i >= 0 || len(here) > 0 && !s.fixed {
		return errors.New("-here requires -addresses, because it selects nodes from that file")
	}
	for _, n := range s.nodes {
		if err := reachable(n, s.nodes, net.ResolveTCPAddr); err != nil {
			return fmt.Errorf("%s: %w", s.name(n.number), err)
		}
	}
	if open := slices.IndexFunc(addresses, func(a string) bool { return !loopback(a) }); open >= 0 {
		s.say("Warning: other computers can reach these nodes, for example at %s. There is no authentication, so "+
			"anyone who can reach them can read and change the data.", addresses[open])
	}
	return nil
}

const maxNodes = 64

// divide determines the number of groups. 0 keeps the number from the last start.
func (s *starter) divide(groups int) error {
	switch {
	case groups < 0:
		return errors.New("-groups must be at least 1")
	case groups > 0 && len(s.about.Groups) == 0:
		return fmt.Errorf("-groups does not work with %s, because its nodes form a single service", s.lab)
	case groups == 0:
		groups = s.saved.Groups
	case s.saved.Nodes != 0 && s.saved.Groups == 0:
		return fmt.Errorf("the data in %s is from a cluster without groups; delete it with -fresh", s.dir)
	case s.saved.Nodes != 0 && s.saved.Groups != groups:
		return fmt.Errorf("the data in %s is from a cluster with %d groups; use -groups %d, or delete the data with -fresh",
			s.dir, s.saved.Groups, s.saved.Groups)
	}
	if groups > 0 && (s.options.FastReads || s.options.MaxDrift > 0) {
		return errors.New("-fast-reads and -max-drift do not work with groups")
	}
	s.options.Groups, s.saved.Groups = groups, groups
	return nil
}

// readAddresses reads a file that lists the address of one node in each line.
func readAddresses(path string) (addresses []string, err error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	lines := bufio.NewScanner(f)
	for lines.Scan() {
		address, _, _ := strings.Cut(lines.Text(), "#")
		if address = strings.TrimSpace(address); address == "" {
			continue
		}
		if _, port, err := net.SplitHostPort(address); err != nil || port == "" || port == "0" {
			return nil, fmt.Errorf("%s: %q is not a valid address; expected something like 192.168.0.7:4000", path, address)
		}
		addresses = append(addresses, address)
	}
	if len(addresses) == 0 && lines.Err() == nil {
		return nil, fmt.Errorf("%s has no addresses; list one per line, such as 192.168.0.7:4000", path)
	}
	return addresses, lines.Err()
}

// reachable returns an error if a node of this computer has an address that the nodes of other computers cannot use.
// On Debian, the name of a computer leads to 127.0.1.1 there.
func reachable(n *node, all []*node, resolve func(network, address string) (*net.TCPAddr, error)) error {
	elsewhere := slices.ContainsFunc(all, func(other *node) bool { return !other.here && !loopback(other.address) })
	if !n.here || !elsewhere || loopback(n.address) { // someone has written 127.0.0.1 on purpose
		return nil
	}
	a, err := resolve("tcp", n.address)
	if err != nil {
		return err
	}
	if a.IP.IsLoopback() {
		return fmt.Errorf("other computers cannot reach %s, because it resolves to %v here. Use this computer's IP "+
			"address on your network instead", n.address, a.IP)
	}
	return nil
}

// loopback reports whether only this computer can reach an address.
func loopback(address string) bool {
	host, _, err := net.SplitHostPort(address)
	return err == nil && (host == "localhost" || net.ParseIP(host).IsLoopback())
}
