package electiontest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/lab2-election/electionapi"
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
	if len(faults) != c.episode.faults || c.episode.disturbed || len(c.episode.initiators) == 0 || slices.ContainsFunc(c.players, func(p *PlayedProcess) bool { return p != nil }) {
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
				victories = append(victories, step{route: route{"Bully.Victory", p, q}})
			default:
				out = append(out, step{route: route{"Bully.Election", p, q}})
				if up(q) {
					out = append(out, step{route: route{"Bully.TakeOver", q, p}})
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
					out = append(out, step{route{method, p, next}, labrpc.NodeID(initiator)})
				}
				out = append(out, step{route{method, p, next}, labrpc.NodeID(initiator)})
				if p = next; p == initiator {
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

// endless returns the violation of [ElectionsEnd] by processes that still send messages. If one of them
// waits for a message that was never sent, and starts again, this is the cause. Otherwise it is the
// first message that is not expected.
func (c *Electorate) endless(all trace.Calls) *trace.RuleError {
	if took := c.unfinished(all); took != nil {
		b := Rules.Broken(ElectionsEnd, "process %d took over the election of process %d at %s, but has sent no VICTORY since", took.From, took.To, took.Time()).
			Because("A process that sends TAKE-OVER must hold an election of its own, even if it is the " +
				"coordinator already.")
		b.Nodes = []int{took.From, took.To}
		show(b, all.LedTo(took.Event, 1).Last())
		show(b, took)
		return b
	}
	surplus, missing := compare(c.withoutEchoes(all), c.expected())
	switch {
	case missing != nil:
		return c.unsent(ElectionsEnd, all, missing)
	case surplus == nil || c.expected() == nil:
		surplus = all.Last()
	}
	return c.unnecessary(ElectionsEnd, all, surplus)
}

// unfinished returns the first TAKE-OVER of the heaviest process after which it has sent no VICTORY in
// time, or nil.
func (c *Electorate) unfinished(all trace.Calls) *trace.Call {
	winner, _ := heaviest(c.Config, c.Up)
	sent := all.From(int(winner))
	var before int64 // the last VICTORY
	if last := sent.Of("Bully.Victory").Last(); last != nil {
		before = last.ID
	}
	return sent.Of("Bully.TakeOver").Where(func(m *trace.Call) bool { return m.ID > before && c.Now() > m.At+c.quiet }).First()
}

// withoutEchoes leaves out each second TAKE-OVER for an ELECTION that the network has duplicated.
func (c *Electorate) withoutEchoes(all trace.Calls) trace.Calls {
	doubled, seen := make(map[route]bool), make(map[route]bool)
	for _, e := range c.record.Since(c.episode.begin) {
		if e.Kind == trace.Duplicate && e.Arrives("Bully.Election") {
			doubled[route{"Bully.TakeOver", e.To, e.From}] = true
		}
	}
	return all.Where(func(m *trace.Call) bool {
		r := routeOf(m)
		echo := doubled[r] && seen[r]
		seen[r] = true
		return !echo
	})
}

// unnecessary returns the violation of a rule by a message, with the events before it.
func (c *Electorate) unnecessary(rule string, all trace.Calls, m *trace.Call) *trace.RuleError {
	before := all.Where(func(o *trace.Call) bool { return o.ID < m.ID })
	b := Rules.Broken(rule, "process %d sent an unnecessary %s to process %d at %s", m.From, nameOf(m.Method), m.To, m.Time())
	if lastOn(before, routeOf(m)) != nil {
		b.Text = fmt.Sprintf("process %d sent %s to process %d again at %s", m.From, nameOf(m.Method), m.To, m.Time())
	}
	if turns, round := c.turnsBefore(before, m); turns > 0 && turns < 2 {
		b.Text = fmt.Sprintf("process %d started round %d of its election at %s, %.1f turns after round %d; it must wait for two turns",
			m.From, round, m.Time(), turns, round-1)
	}
	b.Nodes, b.Evidence = []int{m.From, m.To}, []int64{m.ID}
	show(b, before.From(m.From).To(m.To).Last())
	show(b, before.LedTo(m.Event, 1).Last())
	return b
}

// turnsBefore returns the time since the start of the round before if m starts another round of an election
// on the ring, and the number of the new round. The time is 0 if it does not, or if the test has called
// Elect again or crashed a process.
func (c *Electorate) turnsBefore(before trace.Calls, m *trace.Call) (turns float64, round int64) {
	round, starts := startOf(m)
	if !starts || c.episode.repeated || c.episode.disturbed {
		return 0, round
	}
	last := before.From(m.From).Where(func(o *trace.Call) bool {
		r, ok := startOf(o)
		return ok && r == round-1
	}).First()
	if last == nil {
		return 0, round
	}
	return float64(m.At-last.At) / float64(c.Config.Turn()), round
}

// startOf returns the round of an ELECTION on the ring, and whether its initiator has sent it.
func startOf(m *trace.Call) (round int64, starts bool) {
	var args electionapi.RingElectionArgs
	if m.Method != "Ring.Election" || m.Payload.Unmarshal(&args) != nil {
		return 0, false
	}
	return args.Round, int(args.Initiator) == m.From
}

// unsent returns the violation of a rule by a message that has not been sent. It shows the last restart
// of its sender. On the ring it shows the message that the sender should have sent on. Otherwise it shows the
// first message that the sender received, and the first one that it sent.
func (c *Electorate) unsent(rule string, all trace.Calls, missing *step) *trace.RuleError {
	p := missing.from
	b := Rules.Broken(rule, "process %d sent no %s to process %d", p, nameOf(missing.method), missing.to)
	if strings.HasPrefix(missing.method, "Ring.") {
		b.Text = fmt.Sprintf("process %d did not send the %s of process %d to process %d", p, nameOf(missing.method), missing.initiator, missing.to)
	}
	b.Nodes = []int{p, missing.to}
	if e := c.record.restart(p); e != nil && e.ID > c.episode.begin {
		b.Show(e, "process %d restarted at %s", p, e.Time())
	}
	ofThis := all.Where(func(m *trace.Call) bool { return stepOf(m).initiator == missing.initiator })
	if missing.method == "Ring.Coordinator" {
		showLastHop(b, ofThis, missing)
		return b
	}
	received, sent := ofThis.To(p).Arrived().First(), ofThis.From(p).First()
	show(b, received)
	show(b, sent)
	if received == nil && sent == nil {
		b.Show(nil, "process %d sent and received no messages", p)
	}
	return b
}

// showLastHop shows the message after which a COORDINATOR is missing: the COORDINATOR that its sender has received,
// or the ELECTION that has returned to the initiator. election has the messages of this initiator.
func showLastHop(b *trace.RuleError, election trace.Calls, missing *step) {
	p := missing.from
	arrived := election.To(p).Arrived()
	tried := election.Of(missing.method).From(p).Last()
	if p == int(missing.initiator) {
		show(b, arrived.Of("Ring.Election").Last())
		show(b, tried)
		return
	}
	show(b, arrived.Of(missing.method).Last())
	show(b, tried)
}

// showLatest shows the last message that process p has received, and the last one that it has
// sent.
func showLatest(b *trace.RuleError, all trace.Calls, p int) {
	received := all.To(p).Arrived().Last()
	if received == nil {
		b.Show(nil, "process %d has received no message", p)
	}
	show(b, received)
	sent := all.From(p).Last()
	if sent == nil {
		b.Show(nil, "process %d has sent no message", p)
	}
	show(b, sent)
}

// disagree ends the run with a violation of rule, because a process does not consider want the
// coordinator. The text begins with the first message that is missing, if it is known.
func (c *Electorate) disagree(rule string, p int, want labrpc.NodeID, text string) {
	all := c.record.Calls(c.episode.begin)
	b := Rules.Broken(rule, "%s", text)
	if _, missing := compare(all, c.expected()); missing != nil {
		b = c.unsent(rule, all, missing)
		b.Text += "; " + text
	} else {
		showLatest(b, all, int(want))
	}
	if e := c.record.restart(int(want)); e != nil && e.ID > c.episode.begin {
		b.Show(e, "process %d restarted at %s", want, e.Time())
	}
	announced := all.Of("Bully.Victory", "Ring.Coordinator").To(p).Arrived().Last()
	show(b, announced)
	var args electionapi.RingCoordinatorArgs
	if c.ring && announced != nil && announced.Payload.Unmarshal(&args) == nil {
		b.Show(nil, "the last COORDINATOR that process %d received had the list %v", p, args.Living)
		best, _ := heaviest(c.Config, func(q labrpc.NodeID) bool { return slices.Contains(args.Living, q) })
		if best == want && (rule == EveryElectionEnds || rule == NextThatIsUp) {
			b.Rule, b.Why = Agreement, Rules[Agreement] // the messages were right, but the choice was not
		}
	}
	c.explain(b, all)
	showHabits(b, all)
	b.Late = true
	c.Fail(b)
}
