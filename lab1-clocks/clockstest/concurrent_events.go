package clockstest

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"distlabs/labrpc/about"
)

// ExpectEveryEvent ends the run with a violation of [EveryEventCounts] unless the
// events that several goroutines of one process have at the same time are numbered
// 1, 2, 3 and so on. number returns the number of an event from its timestamp.
func (c *Cast[S]) ExpectEveryEvent(number func(S) uint64) {
	var numbers []uint64
	for _, s := range c.AtOnce(8, 60) {
		numbers = append(numbers, number(s))
	}
	c.expectCount(number, numbers)

	clock := c.construct(0)
	idle := c.construct(1).Send()
	of := [callers][]uint64{{number(clock.Tick())}}
	callInParallel(c.World, func(g, _ int) {
		if len(of[g])%2 == 0 {
			of[g] = append(of[g], number(clock.Receive(idle)))
		} else {
			of[g] = append(of[g], number(clock.Tick()))
		}
	}, func(int) { c.expectCount(number, slices.Concat(of[:]...)) })

	if !c.Pauses() {
		defer allowPauses(c.World)() // the rules of logical clocks do not depend on time
		for range 3 {
			c.interleave(number)
		}
	}
}

// interleave checks [EveryEventCounts] while goroutines may stop between two critical sections. Several of them receive
// messages from processes whose clocks are ahead, and have events of their own. Each event must have a number of its
// own, which is larger than that of an event that has ended before.
func (c *Cast[S]) interleave(number func(S) uint64) {
	clock := c.construct(0)
	var all sync.WaitGroup
	var mu sync.Mutex // protects the variables below
	type happened struct {
		number  uint64
		message []S // that was received, if any
		stamp   S
	}
	var events []happened
	seen := make(map[uint64]bool)
	c.concurrent = nil
	var latest uint64
	event := func(what string, f func() S, message ...S) {
		mu.Lock()
		before := latest
		mu.Unlock()
		var stamp S
		c.Unhurried(0, func() { stamp = f() })
		n := number(stamp)
		mu.Lock()
		events = append(events, happened{number: n, message: message, stamp: stamp})
		c.concurrent = append(c.concurrent, n)
		twice := seen[n]
		seen[n] = true
		latest = max(latest, n)
		mu.Unlock()
		switch {
		case twice:
			fail(c.World, EveryEventCounts, "several goroutines in process 0 called Tick, Send and Receive at the "+
				"same time, and two events got the number %d; one of them was %s", about.Item(0, numbersState, n), what)
		case n <= before:
			fail(c.World, EveryEventCounts, "process 0 had an event numbered %d, followed by %s numbered %d, while "+
				"other goroutines were using the clock",
				about.Value(0, "earlier number", before), what, about.Value(0, "later number", n))
		}
	}
	const goroutines = 2
	ahead := c.construct(1)
	var messages []S // each is ahead of all events that the earlier ones can lead to
	for range 60 {
		for range 4 * goroutines {
			ahead.Tick()
		}
		messages = append(messages, ahead.Send())
	}
	for g := range goroutines {
		all.Go(func() {
			for i := g; i < len(messages); i += goroutines {
				event("a receive event", func() S { return clock.Receive(messages[i]) }, messages[i])
				event("a send event", clock.Send)
			}
		})
	}
	all.Wait()
	if c.rule != VectorRules {
		return // a Lamport clock may be later than necessary
	}
	slices.SortFunc(events, func(a, b happened) int { return cmp.Compare(a.number, b.number) })
	again := c.construct(0) // the same events, one after the other
	for _, e := range events {
		var want S
		if len(e.message) > 0 {
			want = again.Receive(e.message[0])
		} else {
			want = again.Send()
		}
		if e.stamp.String() != want.String() {
			fail(c.World, EveryEventCounts, "several goroutines in process 0 called Send and Receive at the same "+
				"time, and event %d has the timestamp %v; given the earlier events, it should be %v",
				e.number, about.Value(0, "returned", stampText(e.stamp, want)),
				about.Value(0, "should be", stampText(want, e.stamp)))
		}
	}
}

// expectCount ends the run unless the numbers of a process's events are 1, 2, 3 and so on. If the clock
// makes the same mistake when only one goroutine uses it, the rule is another one.
func (c *Cast[S]) expectCount(number func(S) uint64, numbers []uint64) {
	err := checkCount(numbers)
	if err == nil {
		return
	}
	c.concurrent = untilMiscounted(numbers)
	clock, message := c.construct(0), c.construct(1).Send()
	sent := message.String()
	var stamps []S
	var texts []string
	for _, event := range []func() S{clock.Tick, clock.Send, func() S { return clock.Receive(message) }} {
		stamps = append(stamps, event())
		texts = append(texts, stamps[len(stamps)-1].String())
	}
	if now := message.String(); now != sent {
		b := broken(FrozenStamps, "Receive on process 0 changed the message's timestamp from %s to %s",
			about.Value(0, "message before", sent), about.Value(0, "message after", now))
		c.Fail(b.Because("Receive must not change its argument, because other processes may receive the same message."))
	}
	countsDifferently := false
	for i, s := range stamps {
		if now := s.String(); now != texts[i] {
			fail(c.World, FrozenStamps, "process 0 had an event with the timestamp %s, which has changed to %s",
				about.Value(0, "returned", texts[i]), about.Value(0, "changed to", now))
		}
		if number(s) == uint64(i+1) {
			continue
		}
		countsDifferently = true
		grows := i == 0 || number(s) > number(stamps[i-1])
		if !grows || !c.tolerate.has(OtherCounts) {
			fail(c.World, c.rule, "calling Tick, Send and Receive in turn on process 0 returned the timestamps %s; "+
				"each event must add 1", about.Value(0, "returned", strings.Join(texts, ", ")))
		}
	}
	if countsDifferently {
		err = checkDistinct(numbers)
	}
	c.Require(err)
}
