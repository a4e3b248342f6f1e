package electiontest

import (
	"cmp"
	"slices"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// An episode is the time from the first step of the test after a Settle to the next Settle. If
// no process crashes or restarts during its elections, the messages of the elections are known.
type episode struct {
	begin      int64 // the last event before the episode
	settled    bool  // the episode has ended
	initiators []int // processes that must start an election
	disturbed  bool  // a process has crashed or restarted during an election
	repeated   bool  // a process has been asked for more than one election
	faults     int   // crashes and restarts by [Electorate.Crash] and [Electorate.Restart]
}

// proceed begins a new episode if the last one has ended.
func (c *Electorate) proceed() {
	if c.episode.settled {
		c.episode = episode{begin: c.record.Latest()}
	}
}

// A step is a message that an election takes. On the ring it belongs to the election of its
// initiator.
type step struct {
	route
	initiator labrpc.NodeID
}

func stepOf(m *trace.Call) step {
	var args struct{ Initiator labrpc.NodeID } // remains 0 for the bully algorithm
	_ = m.Payload.Unmarshal(&args)
	return step{routeOf(m), args.Initiator}
}

// expected returns the messages that the elections of this episode take, in the order in which
// they can be sent. It returns nil if they are not known.
func (c *Electorate) expected() []step {
	faults := slices.DeleteFunc(slices.Clone(c.record.Since(c.episode.begin)), func(e *trace.Event) bool {
		return e.Kind != trace.Crash && e.Kind != trace.Restart && e.Kind != trace.Partition
	})
	onlyKnownFaults := len(faults) == c.episode.faults
	played := slices.ContainsFunc(c.players, func(p *PlayedProcess) bool { return p != nil })
	if !onlyKnownFaults || c.episode.disturbed || len(c.episode.initiators) == 0 || played {
		return nil
	}
	present := present(c.Net())
	up := func(p int) bool { return present(labrpc.NodeID(p)) }
	if c.ring {
		return c.expectedOnRing(up)
	}
	lightest := slices.MinFunc(c.episode.initiators, c.weigh)
	var out, victories []step
	for _, p := range c.byWeight() {
		if !slices.Contains(c.episode.initiators, p) && (!up(p) || c.weigh(p, lightest) < 0) {
			continue
		}
		victories = nil
		for q := range c.electors {
			switch {
			case q == p:
			case c.weigh(q, p) < 0:
				victories = append(victories, step{method: "Bully.Victory", from: p, to: q})
			default:
				out = append(out, step{method: "Bully.Election", from: p, to: q})
				if up(q) {
					out = append(out, step{method: "Bully.TakeOver", from: q, to: p})
				}
			}
		}
	}
	return append(out, victories...) // of the heaviest process that is up
}

func (c *Electorate) expectedOnRing(up func(p int) bool) (out []step) {
	n := len(c.electors)
	for _, method := range []string{"Ring.Election", "Ring.Coordinator"} {
		for _, initiator := range c.episode.initiators {
			for p := initiator; ; {
				next := (p + 1) % n
				for ; !up(next); next = (next + 1) % n {
					out = append(out, step{route{method: method, from: p, to: next}, labrpc.NodeID(initiator)})
				}
				out = append(out, step{route{method: method, from: p, to: next}, labrpc.NodeID(initiator)})
				p = next
				if p == initiator {
					break
				}
			}
		}
	}
	return out
}

func (c *Electorate) weigh(p, q int) int {
	return cmp.Or(cmp.Compare(c.Config.Weights[p], c.Config.Weights[q]), cmp.Compare(p, q))
}

// byWeight returns the processes, from the lightest to the heaviest.
func (c *Electorate) byWeight() []int {
	all := make([]int, len(c.electors))
	for p := range all {
		all[p] = p
	}
	slices.SortFunc(all, c.weigh)
	return all
}

// compare returns the first message that is not expected, and the first one that is expected and
// has not been sent. They are nil if there are none.
func compare(sent trace.Calls, expected []step) (surplus *trace.Call, missing *step) {
	left := make(map[step]bool)
	for _, s := range expected {
		left[s] = true
	}
	for _, m := range sent {
		s := stepOf(m)
		if !left[s] && surplus == nil {
			surplus = m
		}
		left[s] = false
	}
	for i := range expected {
		if left[expected[i]] {
			return surplus, &expected[i]
		}
	}
	return surplus, nil
}
