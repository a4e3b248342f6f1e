package explore

import (
	"math/rand/v2"
	"strconv"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/midwork"
	"distlabs/labrpc/trace"
)

// OfferCrashPoints lets schedules crash a node in the middle of its work: just after a save, or just before a request,
// for example halfway through a broadcast. Without it, a node crashes only while it waits. It must be called before
// Play.
//
// It applies to each node that has an [Option] named "crash", and uses that option's Rate and If. After such a crash,
// the option's Do is called with the node already down, so that the test can keep track of all crashes in one place.
//
// In a schedule, the actions "crash after save" and "crash before request" set a crash point, as
// [labrpc.Network.CrashAt] does. Their argument is the number of the save or request, counted from 1. A point lasts
// until its node crashes, the same action replaces it, or the schedule ends. If the option has an If, the point also
// ends when If is false or another node crashes. Crash points that the test sets itself are not affected.
func (s *Scheduler) OfferCrashPoints() { s.offersPoints = true }

// OfferAllCrashPoints is like [Scheduler.OfferCrashPoints], and adds the actions "crash after request" and "crash after
// reply". Random schedules don't take them. They repeat a script that crashes nodes at such points: a node that crashed
// only once it waited might already have saved what it had promised too early.
func (s *Scheduler) OfferAllCrashPoints() { s.offersPoints, s.offersAllPoints = true, true }

// points maps each action that sets a crash point to the point with a number.
var points = map[string]func(number int) labrpc.CrashPoint{
	midwork.AfterSave:     labrpc.AfterSave,
	midwork.BeforeRequest: func(number int) labrpc.CrashPoint { return labrpc.BeforeRequest("", number) },
	midwork.AfterRequest:  func(number int) labrpc.CrashPoint { return labrpc.AfterRequest("", number) },
	midwork.AfterReply:    func(number int) labrpc.CrashPoint { return labrpc.AfterReply("", number) },
}

// A crasher manages one kind of crash point for one node. It belongs to the network's dispatcher.
type crasher struct {
	net     *labrpc.Network
	crash   *offered // the node's option "crash"
	point   *point   // nil if none is set
	owesDo  bool     // the node has crashed at the point, and crash.Do hasn't been called yet
	reached int      // the number of crashes so far
}

// A point is a crash point that a step has set.
type point struct {
	midwork.Point
	isReached bool

	// Setting the point with this number, just before the step with this index, would have had the same effect.
	number, before int
}

// addCrashers offers the actions that set crash points.
func (s *Scheduler) addCrashers(net *labrpc.Network) {
	nodes := net.Nodes()
	for node := range labrpc.NodeID(nodes) {
		crash := s.options[offer{string(trace.Crash), node}]
		if crash == nil {
			continue
		}
		add := func(name string, rate, mean int) {
			c := &crasher{net: net, crash: crash}
			s.crashers = append(s.crashers, c)
			s.options[offer{name, node}] = &offered{crasher: c, Option: Option{
				Name: name,
				Node: node,
				Rate: rate,
				If:   crash.If,
				Arg:  func(r *rand.Rand) string { return strconv.Itoa(drawNumber(r, mean)) },
				Do:   func(string) {}, // Scheduler.take sets the point
			}}
		}
		add(midwork.AfterSave, crash.Rate, 2)
		add(midwork.BeforeRequest, crash.Rate, max(2, nodes-1)) // the size of a broadcast
		if s.offersAllPoints {
			add(midwork.AfterRequest, 0, 1)
			add(midwork.AfterReply, 0, 1)
		}
	}
}

// drawNumber returns a random number from 1 up with the given mean, favouring small numbers. It has no upper limit,
// because a node may save or send any number of times without waiting.
func drawNumber(r *rand.Rand, mean int) int {
	n := 1
	for r.IntN(mean) > 0 {
		n++
	}
	return n
}

// pointNumber returns the number of the crash point that the step sets, or 0 if it doesn't set one.
func (s *Step) pointNumber() int {
	n, err := strconv.Atoi(s.Arg)
	if err != nil || s.Kind != Act || points[s.Method] == nil {
		return 0
	}
	return max(n, 0)
}

// set sets the step's crash point, replacing an earlier one.
func (c *crasher) set(step *Step) {
	c.clear()
	at := points[step.Method](step.pointNumber())
	p := new(point)
	p.Point = c.net.ScheduleCrash(labrpc.NodeID(step.To), at, func() {
		p.isReached = true
		c.owesDo = true
		c.reached++
	})
	c.point, step.point = p, p
}

// clear removes the crash point, if it is set.
func (c *crasher) clear() {
	if c.point != nil {
		c.point.Cancel()
		c.point = nil
	}
}

// observe handles an event of the run. If often limits the number of crashes, but it can't be called until all nodes
// wait. Two nodes could reach their points before then, so the first crash cancels the other node's point.
func (c *crasher) observe(e *trace.Event) {
	isOwn := e.Node == int(c.crash.Node)
	switch {
	case e.Kind == trace.Crash && (isOwn || c.crash.If != nil):
		c.clear()
	case e.Kind == trace.Restart && isOwn:
		c.owesDo = false // it would crash the node again
	}
}

// clearForbiddenPoints removes the crash points of the nodes that may no longer crash.
func (s *Scheduler) clearForbiddenPoints() {
	for _, c := range s.crashers {
		if c.point != nil && c.crash.If != nil && !c.crash.If() {
			c.clear()
		}
	}
}

// takeOwedCrash returns the choice that calls a crash option's Do after its node has reached a point, or nil.
func (s *Scheduler) takeOwedCrash(pending *labrpc.Pending) *labrpc.Choice {
	for _, c := range s.crashers {
		if !c.owesDo {
			continue
		}
		for choice := range pending.All {
			if choice.Act != labrpc.Command || s.options[offer{choice.Method, choice.To}] != c.crash {
				continue
			}
			if c.crash.Arg != nil { // no step stores the argument, so a replay must draw the same one
				c.crash.arg = c.crash.Arg(rand.New(rand.NewPCG(uint64(choice.To), 0)))
			}
			c.owesDo = false
			return choice
		}
	}
	return nil
}

// postponePoints records that the current crash points could also have been set just before the next step.
func (s *Scheduler) postponePoints() {
	for _, c := range s.crashers {
		if p := c.point; p != nil && p.Remaining() > 0 {
			p.before, p.number = len(s.steps), p.Remaining()
		}
	}
}

// tightenPoints returns steps that give the same run, but set each crash point as late as possible, and only if it was
// reached. Otherwise, a crash after the third save would need the steps that cause the first two, and removing any of
// them would move the crash.
func tightenPoints(steps []Step) (tight []Step) {
	moved := make(map[int][]Step) // by the index of the step that they precede
	for i, step := range steps {
		p := step.point
		step.point = nil
		if p != nil && p.isReached && p.before < len(steps) {
			step.At, step.Arg = steps[p.before].At, strconv.Itoa(p.number)
			moved[p.before] = append(moved[p.before], step)
		}
		tight = append(tight, moved[i]...)
		if p == nil {
			tight = append(tight, step)
		} else if i == len(steps)-1 && moved[i] == nil { // the last step determines when the schedule ends
			tight = append(tight, Step{Kind: Wait, At: step.At, From: trace.Nobody, To: trace.Nobody})
		}
	}
	return tight
}
