package rafttest

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc"
	"distlabs/labrpc/about"
)

// A Group is a set of servers.
type Group []labrpc.NodeID

func (g Group) String() string {
	var numbers []string
	for _, p := range g {
		numbers = append(numbers, fmt.Sprint(p))
	}
	switch n := len(numbers); n {
	case 0:
		return "no server"
	case 1:
		return "server " + numbers[0]
	default:
		return "servers " + strings.Join(numbers[:n-1], ", ") + " and " + numbers[n-1]
	}
}

func (g Group) has(p labrpc.NodeID) bool { return slices.Contains(g, p) }

// All returns all servers.
func (c *Cluster) All() (g Group) {
	for p := range c.o.Servers + c.o.More {
		g = append(g, labrpc.NodeID(p))
	}
	return g
}

// Group returns these servers as a Group.
func (c *Cluster) Group(servers ...labrpc.NodeID) Group { return servers }

// Rest returns the servers that are in none of the groups.
func (c *Cluster) Rest(groups ...Group) Group {
	named := slices.Concat(groups...)
	return slices.DeleteFunc(c.All(), named.has)
}

// Others returns all servers except these.
func (c *Cluster) Others(servers ...labrpc.NodeID) Group { return c.Rest(servers) }

// Living returns the servers of a group that are up.
func (c *Cluster) Living(g Group) Group {
	return slices.DeleteFunc(slices.Clone(g), func(p labrpc.NodeID) bool { return !c.Up(p) })
}

func (c *Cluster) scripted(p labrpc.NodeID) bool { return slices.Contains(c.o.Played, p) }

// unscripted returns the servers that are not scripted.
func (c *Cluster) unscripted() Group { return slices.DeleteFunc(c.All(), c.scripted) }

// running returns the servers of a group that are up and not scripted.
func (c *Cluster) running(g Group) Group {
	return slices.DeleteFunc(c.Living(g), c.scripted)
}

// Any returns count servers of a group, chosen by the seed of the run.
func (c *Cluster) Any(count int, g Group) Group {
	g = slices.Clone(g)
	c.Rand().Shuffle(len(g), func(i, j int) { g[i], g[j] = g[j], g[i] })
	g = g[:min(count, len(g))]
	slices.Sort(g)
	return g
}

// Marks lets the picture of a violation mark the servers that its sentence lists.
func (g Group) Marks() []about.Mark { return about.Nodes("", g...).Marks() }
