package electiontest

import (
	"cmp"
	"fmt"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A test names the rule that its scenario is about, but other mistakes make the same wait fail. The functions in this
// file look in the messages for such mistakes.

// explain adds the cause of a violation, if the messages show one.
func (c *Electorate) explain(b *trace.RuleError, all trace.Calls) {
	switch {
	case c.ring && (c.explainRemovedCoordinator(b, all) || c.explainReusedRound(b, all)):
	case b.Rule == LighterYields:
		c.explainIgnoredVictory(b, all)
	case b.Rule == RecoveredElects:
		c.explainIgnoredRestart(b, all)
	}
}

// explainRemovedCoordinator reports whether a process has removed a COORDINATOR before the end of its turn. This
// message then replaces the evidence, because all later ones are only its consequences.
func (c *Electorate) explainRemovedCoordinator(b *trace.RuleError, all trace.Calls) bool {
	coordinators := all.Of("Ring.Coordinator")
	read := func(m *trace.Call) (args electionapi.RingCoordinatorArgs) {
		_ = m.Payload.Unmarshal(&args) // the checker reports a message that cannot be read
		return args
	}
	sent := make(map[string]bool)
	for _, m := range coordinators {
		args := read(m)
		sent[turnOf(m.From, &args)] = true
	}
	removed := coordinators.Arrived().Where(func(m *trace.Call) bool {
		args := read(m)
		ended := m.To == int(args.Initiator) || args.Hops >= len(args.Living)
		restart := c.record.restart(m.To)
		stayedUp := c.Up(labrpc.NodeID(m.To)) && (restart == nil || restart.ID < m.ID)
		return !ended && !sent[turnOf(m.To, &args)] && stayedUp && c.Now() > m.Arrived.At+c.Config.Bound
	})
	m := removed.First()
	if m == nil {
		return false
	}
	if len(b.Nodes) > 0 { // the process that the text names
		m = cmp.Or(removed.To(b.Nodes[0]).First(), m)
	}
	args := read(m)
	b.Detail, b.Evidence = nil, nil
	b.Nodes = []int{m.To}
	show(b, m)
	b.Show(m.Arrived, "process %d did not forward this COORDINATOR, which had hops = %d and a list of %d processes",
		m.To, args.Hops, len(args.Living))
	b.Because("A process must forward another initiator's COORDINATOR as long as hops is less than the length of the list.")
	return true
}

// explainReusedRound reports whether an initiator has used the same round before and after a restart.
func (c *Electorate) explainReusedRound(b *trace.RuleError, all trace.Calls) bool {
	for _, again := range all {
		round, starts := startOf(again)
		if !starts {
			continue
		}
		restart := c.record.restart(again.From)
		if restart == nil || again.ID < restart.ID {
			continue
		}
		before := all.From(again.From).Where(func(m *trace.Call) bool {
			r, starts := startOf(m)
			return starts && r == round && m.ID < restart.ID
		}).Last()
		if before != nil {
			because(b, fmt.Sprintf("process %d started round %d at %s and reused that number at %s, after restarting",
				again.From, round, before.Time(), again.Time()), trace.Calls{before, again})
			b.Because("Messages from before a crash can still come back, so a restarted process must not reuse its round numbers.")
			return true
		}
	}
	return false
}

// explainIgnoredVictory looks for a process that has started no election after the VICTORY of a lighter one.
func (c *Electorate) explainIgnoredVictory(b *trace.RuleError, all trace.Calls) {
	lighter := all.Of("Bully.Victory").Arrived().Where(func(m *trace.Call) bool {
		return heavier(c.Config, m.To, m.From) && c.players[m.To] == nil
	}).Last()
	if lighter == nil {
		return
	}
	since := c.record.Calls(lighter.Arrived.ID).From(lighter.To)
	if since.Of("Bully.Election", "Bully.Victory") != nil {
		return
	}
	because(b, fmt.Sprintf("process %d received a VICTORY from process %d, which is lighter, at %s, but didn't start an election",
		lighter.To, lighter.From, lighter.Arrived.Time()), trace.Calls{lighter})
	b.Because("It is not enough to ignore a lighter process's VICTORY, because others may have accepted it. " +
		"Start an election.")
}

// explainIgnoredRestart corrects the explanation if all processes that have restarted have started an election.
func (c *Electorate) explainIgnoredRestart(b *trace.RuleError, all trace.Calls) {
	var first *trace.Call
	for p := range c.electors {
		restart := c.record.restart(p)
		if restart == nil || restart.ID < c.episode.begin {
			continue
		}
		first = all.From(p).Where(func(m *trace.Call) bool {
			_, starts := startOf(m)
			return m.ID > restart.ID && (starts || m.Method == "Bully.Election" || m.Method == "Bully.Victory")
		}).First()
		if first == nil {
			return
		}
	}
	if first != nil {
		show(b, first)
		b.Because("The process did start an election here, so the bug is in that election. The others must treat it " +
			"like any other live process.")
	}
}
