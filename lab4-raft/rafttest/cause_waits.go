package rafttest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
)

// The functions in this file describe what a test has waited for in vain.

func notExecutedBy(p labrpc.NodeID, command any) lack {
	return lack{
		rule:     Agreement,
		what:     fmt.Sprintf("command %s has not been executed by server %d", bareText(command), p),
		among:    Group{p},
		proposal: Proposal{Server: raftapi.Nobody},
	}
}

// proposalNotExecuted describes a proposal for the group g. Of the servers that the leader reaches, have has executed
// it and without has not.
func proposalNotExecuted(p Proposal, g, have, without Group) lack {
	l := lack{rule: Agreement, among: without, proposal: p}
	switch {
	case without == nil:
		l.among = g
		l.what = fmt.Sprintf("%v cannot be executed by %v: server %d can't reach any live server in this group that "+
			"belongs to its configuration",
			p, g, p.Server)
	case have == nil:
		l.what = fmt.Sprintf("%v has not been executed by %v", p, without)
	default:
		l.what = fmt.Sprintf("%v has been executed by %v, but not by %v", p, have, without)
	}
	return l
}

// failWait fails the test because something has not happened in time. If a correct Raft could not have done it, the
// test itself is wrong, and no rule is violated.
func (c *Cluster) failWait(l lack) {
	if l.rule == LeaderElected && l.among != nil {
		if why := c.hopeless(l.among); why != "" {
			c.Errorf("The test is waiting for one of %v to be a leader that can reach a majority, but %s: %s",
				l.among, why, c.states(c.All()))
			c.FailNow()
		}
	}
	if l.rule == Agreement {
		c.failIfSnapshotWasIgnored(l.among)
		l.what = cmp.Or(c.executedElsewhere(l), l.what) + c.restarts(l.among)
	}
	w := c.causeOf(l)
	w.Late = true
	w.Mark(l.among)
	if l.rule == Agreement {
		w.Nodes = l.servers()
		for _, p := range w.Nodes {
			w.Mark(about.Entry(p, l.proposal.Index))
		}
	}
	w.Detail = append(w.Detail, c.senders()...)
	c.fail(w, l.rule, "after %d election timeouts, %s", Patience, l.what+c.unanswered())
}

// executedElsewhere describes a proposal that a server which lacks it has executed at another index, or returns "".
func (c *Cluster) executedElsewhere(l lack) string {
	p := l.proposal
	if p.Server == raftapi.Nobody || p.Command == nil {
		return ""
	}
	for _, q := range c.running(l.among) {
		if index, ok := c.server(q).service.find(p.Command); ok && !c.has(q, p) {
			return fmt.Sprintf("server %d has executed command %s at index %d, but not at index %d, which Start on "+
				"server %d returned for it in term %d",
				q, bareText(p.Command), index, p.Index, p.Server, p.Term)
		}
	}
	return ""
}

// restarts names the servers of a group that have restarted, or returns "". Their services have only what they have
// received since then.
func (c *Cluster) restarts(g Group) string {
	restarted := slices.DeleteFunc(c.running(g), func(p labrpc.NodeID) bool { return c.server(p).service.env.Life() == 1 })
	if len(restarted) == 0 {
		return ""
	}
	return fmt.Sprintf(" (counted from the last restart of %v)", restarted)
}

// recently returns " since 1.200s" for a sentence about [Cluster.calls] if the record may have dropped older ones, and
// otherwise "".
func (c *Cluster) recently() string {
	events := c.recent.Since(0)
	if len(events) < c.recent.Keep {
		return ""
	}
	return " since " + events[0].Time()
}

// servers returns the leader that has accepted the proposal, if there is one, and the servers that lack it.
func (l lack) servers() (nodes []int) {
	for _, p := range append(Group{l.proposal.Server}, l.among...) {
		if p != raftapi.Nobody && !slices.Contains(nodes, int(p)) {
			nodes = append(nodes, int(p))
		}
	}
	return nodes
}

// hopeless returns the reason why a correct Raft elects no leader in a group under the present
// conditions, or "".
func (c *Cluster) hopeless(g Group) string {
	if !slices.ContainsFunc(c.running(g), c.electable) {
		return "no majority is up and connected"
	}
	if leader, term, ok := c.leader(c.All()); ok && !g.has(leader) {
		return fmt.Sprintf("server %d, which is not among them, is the leader of term %d", leader, term)
	}
	for _, p := range c.running(c.All()) {
		if c.electable(p) || !c.Leads(p) {
			continue
		}
		follows := make(map[labrpc.NodeID]bool)
		for _, m := range c.calls() {
			if m.from == int(p) && m.kind == appendRequest && m.Arrived != nil && c.Now()-m.Arrived.At < c.Timeout() {
				follows[labrpc.NodeID(m.to)] = true
			}
		}
		if !HasMajority(c.config(p), func(q labrpc.NodeID) bool { return q != p && !follows[q] }) {
			return fmt.Sprintf("server %d's heartbeats are preventing an election, although the replies to them are being lost",
				p)
		}
	}
	return ""
}

// states describes the terms and the leaders of a group, for messages.
func (c *Cluster) states(g Group) string {
	type state struct {
		term  raftapi.Term
		leads bool
	}
	groups := make(map[state]Group)
	for _, p := range c.running(g) {
		term, leads := c.State(p)
		groups[state{term, leads}] = append(groups[state{term, leads}], p)
	}
	var out []string
	byFirstServer := func(a, b state) int { return cmp.Compare(groups[a][0], groups[b][0]) }
	for _, s := range slices.SortedFunc(maps.Keys(groups), byFirstServer) {
		switch g := groups[s]; {
		case s.leads:
			out = append(out, fmt.Sprintf("%v is the leader of term %d", g, s.term))
		case len(g) == 1:
			out = append(out, fmt.Sprintf("%v is in term %d and not the leader", g, s.term))
		default:
			out = append(out, fmt.Sprintf("%v are in term %d and not the leader", g, s.term))
		}
	}
	if out == nil {
		return "none of its servers is up"
	}
	return strings.Join(out, "; ")
}

// senders returns the places where servers wait for a channel while their services wait for
// them: probably for applyCh.
func (c *Cluster) senders() (lines []string) {
	for _, p := range c.running(c.All()) {
		if c.server(p).service.waitsFor() == "" {
			continue
		}
		for _, place := range c.Where(p) {
			if strings.HasSuffix(place, "waits: chan send") || strings.HasSuffix(place, "waits: select") {
				lines = append(lines, fmt.Sprintf("server %d: %s", p, place))
			}
		}
	}
	return lines
}

// unanswered describes the services that wait for a call of their server, or
// returns "".
func (c *Cluster) unanswered() (said string) {
	for _, p := range c.running(c.All()) {
		if method := c.server(p).service.waitsFor(); method != "" {
			said += fmt.Sprintf("; server %d's service is waiting for %s to return and can't receive messages until then",
				p, method)
		}
	}
	return said
}
