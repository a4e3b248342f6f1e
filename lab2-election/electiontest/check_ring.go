package electiontest

import (
	"fmt"
	"slices"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// NewRingChecker returns a checker of [NextThatIsUp], [ListIsTheLiving] and [OneTurn].
//
// OneTurn is not checked in these cases:
//
//   - The network has duplicated a message.
//   - The initiator has crashed at least once. Wrong numbers of rounds after a restart violate [Agreement].
//   - A process has crashed in this round. It may have sent the message on without
//     acknowledging it. The process before it cannot know this, and sends the message to the
//     next process too.
//
// A process that has tried all the others may call its own handler instead of sending itself the message.
func NewRingChecker(cfg electionapi.Config) trace.Checker { return newRingChecker(cfg, 0) }

func newRingChecker(cfg electionapi.Config, tolerate Slips) trace.Checker {
	c := &ringChecker{
		cfg:      cfg,
		tolerate: tolerate,
		roster:   newRoster(),
		lists:    make(map[string]bool),
		seen:     make(map[string]*trace.Event),
		hops:     make(map[string]map[int]bool),
		began:    make(map[string]int),
		onCrash:  make(map[int][]func()),
	}
	return trace.CheckerFunc(c.observe)
}

type ringChecker struct {
	cfg      electionapi.Config
	tolerate Slips
	roster   roster
	record   record
	crashes  int                     // of all processes
	began    map[string]int          // by initiator and round: crashes before the round
	lists    map[string]bool         // the lists that each process has received
	seen     map[string]*trace.Event // the messages that each process has received
	hops     map[string]map[int]bool // the hops of the COORDINATORs that each process has received
	onCrash  map[int][]func()        // by process: the shortcuts that its first crash allows
	repeated bool                    // the network has duplicated a message
	cut      bool                    // the test has cut links, so processes cannot know which others are up
}

// observe checks each message that is sent or arrives, until the test cuts a link.
func (c *ringChecker) observe(e *trace.Event) (b *trace.RuleError) {
	c.roster.observe(e)
	c.record.Observe(e)
	switch e.Kind {
	case trace.Crash:
		c.crashes++
		for _, receive := range c.onCrash[e.Node] {
			receive()
		}
		delete(c.onCrash, e.Node)
	case trace.Duplicate:
		c.repeated = true
	case trace.Partition:
		c.cut = true
	}
	if c.cut {
		return nil
	}
	switch {
	case e.Sends("Ring.Election") || e.Arrives("Ring.Election"):
		var args electionapi.RingElectionArgs
		if b = c.record.read(e, &args); b == nil {
			b = c.election(e, &args)
		}
	case e.Sends("Ring.Coordinator") || e.Arrives("Ring.Coordinator"):
		var args electionapi.RingCoordinatorArgs
		if b = c.record.read(e, &args); b == nil {
			b = c.coordinator(e, &args)
		}
	}
	if b != nil {
		showHabits(b, c.record.messages())
	}
	return b
}

// election checks [ListIsTheLiving] for an ELECTION. The initiator must send a list that contains only itself. Every
// other process must send a list that it has received, with itself appended, and must not be on it already.
func (c *ringChecker) election(e *trace.Event, args *electionapi.RingElectionArgs) *trace.RuleError {
	list := args.List
	if c.tolerate.has(UnorderedLists) {
		list = inUsualOrder(list, args.Initiator, labrpc.NodeID(e.From))
	}
	if e.Arrives(e.Method) {
		c.lists[c.listKey(e.To, args.Initiator, list)] = true
		return c.passes(e, args.Initiator, args.Round)
	}
	if len(list) == 0 || list[len(list)-1] != labrpc.NodeID(e.From) {
		return Rules.BrokenAt(ListIsTheLiving, e,
			"process %d sent an ELECTION with the list %v, which doesn't end with its own number",
			e.From, about.Value(e.From, "list sent", args.List))
	}
	rest := list[:len(list)-1]
	switch {
	case slices.Contains(rest, labrpc.NodeID(e.From)):
		return Rules.BrokenAt(ListIsTheLiving, e,
			"process %d sent an ELECTION with the list %v, which contains its own number twice",
			e.From, about.Value(e.From, "list sent", args.List))
	case int(args.Initiator) == e.From && len(rest) > 0:
		return Rules.BrokenAt(ListIsTheLiving, e,
			"process %d started an ELECTION with the list %v; the initial list must contain only the initiator",
			e.From, about.Value(e.From, "list sent", args.List))
	case int(args.Initiator) != e.From && !c.lists[c.listKey(e.From, args.Initiator, rest)]:
		return c.inventedList(e, args, rest)
	}
	sender := e.From
	c.allowShortcut(e, func() { c.lists[c.listKey(sender, args.Initiator, list)] = true })
	return c.next(e)
}

// coordinator checks a COORDINATOR. The initiator must send a list with which one of its ELECTIONs has returned
// ([ListIsTheLiving]). The hops begin at 1, grow by 1 at each process, and end at the length of the list ([OneTurn]).
func (c *ringChecker) coordinator(e *trace.Event, args *electionapi.RingCoordinatorArgs) *trace.RuleError {
	if e.Arrives(e.Method) {
		c.recordHops(e.To, args)
		return c.passes(e, args.Initiator, args.Round)
	}
	initiates := int(args.Initiator) == e.From
	received := c.hops[turnOf(e.From, args)]
	checksHops := !c.tolerate.has(WrongHops)
	switch {
	case checksHops && !initiates && len(received) > 0 && !received[args.Hops-1]:
		return c.wrongHops(e, args, received)
	case initiates && !c.lists[c.listKey(e.From, args.Initiator, args.Living)]:
		return c.listNotReturned(e, args)
	case checksHops && args.Hops < 1:
		return Rules.BrokenAt(OneTurn, e, "process %d sent a COORDINATOR with hops = %d; the count starts at 1",
			e.From, about.Value(e.From, "hops sent", args.Hops))
	case checksHops && args.Hops > len(args.Living):
		return Rules.BrokenAt(OneTurn, e, "process %d sent process %d's COORDINATOR (round %d) with hops = %d, but "+
			"its list has only %d processes; the message must be discarded once hops equals the length of the list",
			e.From, args.Initiator, args.Round, about.Value(e.From, "hops sent", args.Hops),
			about.Value(e.From, "length of the list", len(args.Living)))
	}
	sender := e.From
	c.allowShortcut(e, func() { c.recordHops(sender, args) })
	if initiates && c.tolerate.has(BroadcastResult) {
		return nil
	}
	return c.next(e)
}

// recordHops records that a process has received a COORDINATOR.
func (c *ringChecker) recordHops(process int, args *electionapi.RingCoordinatorArgs) {
	at := turnOf(process, args)
	if c.hops[at] == nil {
		c.hops[at] = make(map[int]bool)
	}
	c.hops[at][args.Hops] = true
}

// allowShortcut lets the sender of e handle the message itself if the receiver is its predecessor, the last process to
// try, and may be down. The network won't show that receipt, so receive records it. The predecessor may also crash
// while the message is on its way.
func (c *ringChecker) allowShortcut(e *trace.Event, receive func()) {
	switch {
	case (e.To+1)%len(c.cfg.Weights) != e.From:
	case c.roster.crashed[e.To]:
		receive()
	default:
		c.onCrash[e.To] = append(c.onCrash[e.To], receive)
	}
}

// turnOf identifies the turn of a COORDINATOR at a process.
func turnOf(process int, args *electionapi.RingCoordinatorArgs) string {
	return fmt.Sprint(process, args.Initiator, args.Round)
}

// listKey identifies the list in an ELECTION of an initiator that has arrived at a process.
func (c *ringChecker) listKey(at int, initiator labrpc.NodeID, list []labrpc.NodeID) string {
	if c.tolerate.has(UnorderedLists) {
		list = slices.Compact(slices.Sorted(slices.Values(list)))
	}
	return fmt.Sprint(at, initiator, list)
}

// next checks [NextThatIsUp]: all processes between the sender and the receiver of a message must have crashed at
// least once.
func (c *ringChecker) next(e *trace.Event) *trace.RuleError {
	n := len(c.cfg.Weights)
	for p := (e.From + 1) % n; p != e.To; p = (p + 1) % n {
		if p != e.From && !c.roster.crashed[p] {
			return c.skipped(e, p)
		}
	}
	return nil
}

// passes checks [OneTurn]: a message may arrive at a process only once. [NewRingChecker] lists the exceptions.
func (c *ringChecker) passes(e *trace.Event, initiator labrpc.NodeID, round int64) *trace.RuleError {
	turn := fmt.Sprint(initiator, round)
	if _, ok := c.began[turn]; !ok {
		c.began[turn] = c.crashes
	}
	crashInRound := c.began[turn] != c.crashes
	if c.repeated || c.roster.crashed[int(initiator)] || crashInRound {
		return nil
	}
	key := fmt.Sprint(e.Method, e.To, initiator, round)
	if first, ok := c.seen[key]; ok {
		b := Rules.BrokenAt(OneTurn, e,
			"process %d sent the %s started by process %d (round %d) to process %d, which had already received it at %s",
			e.From, names[e.Method], initiator, round, e.To, first.Time())
		b.Evidence = []int64{first.ID, e.Cause, e.ID}
		return b
	}
	c.seen[key] = e
	return nil
}
