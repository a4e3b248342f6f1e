package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/control"
)

// needs are the groups that a command needs besides the placement service.
type needs struct {
	shard  int   // its groups; -1 if there is none
	groups []int // others
}

// needsAll returns the needs of a client that uses all groups.
func needsAll(c *cluster.Client) needs {
	n := needs{shard: -1}
	for group := range c.Services {
		n.groups = append(n.groups, group)
	}
	return n
}

// why returns why a command gets no answer.
func why(c *cluster.Client, n needs) string {
	s, err := c.Control.MeasuredStatus()
	if errors.Is(err, control.ErrSilent) {
		return err.Error()
	}
	if err != nil {
		return "the cluster has stopped"
	}
	return reason(s, n, func(node int) error { return c.Reach(labrpc.NodeID(node), time.Second) })
}

// reason returns it for a cluster in which reach returns an error for a node that does not answer.
func reason(s control.Status, n needs, reach func(node int) error) string {
	var known, causes []string
	hint := "" // if all services work
	if len(s.Services) > 1 && n.shard >= 0 {
		p := placesOf(s)[n.shard]
		known = append(known, p.text(n.shard))
		n.groups = append(n.groups, p.From, p.To)
		if p.To == 0 {
			hint = "shards are distributed once the cluster has started"
		} else if p.From != p.To {
			hint = fmt.Sprintf("if the client moving it has crashed, finish the move with: lab kv move %d %d",
				n.shard, p.To)
		}
	}
	last := "" // about the last service that works
	for i, service := range s.Services {
		if i > 0 && !slices.Contains(n.groups, i) {
			continue
		}
		if text, leads := state(s, service, reach); leads {
			last = text
		} else {
			causes = append(causes, text)
		}
	}
	if len(causes) == 0 {
		causes = append(causes, cmp.Or(hint, last))
	}
	return strings.Join(append(known, causes...), "; ")
}

// state describes a service. It reports whether a leader has a majority.
func state(s control.Status, service control.Service, reach func(node int) error) (text string, leads bool) {
	var causes []string
	works := make(map[int]bool)
	members, former := s.Members(service)
	for _, i := range service.Nodes {
		switch n := s.Nodes[i]; {
		case !slices.Contains(members, i) && !slices.Contains(former, i): // the service doesn't need it
		case n.Here && !n.Up:
			causes = append(causes, n.Name+" is down")
		case n.Paused:
			causes = append(causes, n.Name+" is paused")
		default:
			err := reach(i)
			if works[i] = err == nil; err != nil {
				causes = append(causes, fmt.Sprintf("%s is not responding (%v)", n.Name, err))
			}
		}
	}
	parts := 0 // the sides of the partition with nodes of the service
	for _, side := range s.Groups {
		if slices.ContainsFunc(side, func(node int) bool { return slices.Contains(service.Nodes, node) }) {
			parts++
		}
	}
	if parts > 1 {
		causes = append(causes, "there is a partition ("+s.Sides()+")")
	}
	last := "the nodes" + service.Of() + " have not elected a leader"
	if missing := s.MissingMajority(service, func(node int) bool { return works[node] }); missing != "" {
		last = missing
	} else if leader := service.Leader; leader >= 0 {
		last = fmt.Sprintf("%s is the leader in term %d, but it has not executed the command",
			s.Nodes[leader].Name, s.Nodes[leader].Term)
		leads = true
	}
	return strings.Join(append(causes, last), "; "), leads
}
