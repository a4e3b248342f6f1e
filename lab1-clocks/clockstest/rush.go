package clockstest

import (
	"cmp"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/labrpc"
)

// Some updates are lost only if another goroutine runs between two instructions. To
// find them, rush runs goroutines at the same time on several processors. Two
// goroutines start many short rounds together. A third one keeps running, so that a
// processor has work when one of the two waits for a mutex.
const (
	bouts   = 12
	rounds  = 100 // in a bout
	each    = 50  // calls of a goroutine in a round
	rushers = 3   // goroutines
)

// rush calls f(g, i) from goroutines g = 0, 1 and 2 at the same time, and calls check
// after each bout. Between two bouts it calls sleep, because a run in which virtual
// time does not advance counts as hanging.
//
// For goroutines 0 and 1, i is 0, 1, 2 and so on, and both start each round with the
// same i. Goroutine 2 repeats the first i of the round.
//
// With a single processor, rush does nothing.
func rush(sleep func(time.Duration), f func(g, i int), check func(calls int)) {
	if runtime.NumCPU() == 1 {
		return
	}
	bouts := bouts
	if labrpc.RaceEnabled {
		bouts = 1 // the race detector finds a race even if the goroutines do not run at the same time
	}
	for bout := range bouts {
		sideBySide(func(g, i int) { f(g, bout*rounds*each+i) })
		check((bout + 1) * rounds * each)
		sleep(100 * time.Millisecond)
	}
}

// sideBySide runs one bout.
func sideBySide(f func(g, i int)) {
	if before := runtime.GOMAXPROCS(0); before < 2 {
		runtime.GOMAXPROCS(2)
		defer runtime.GOMAXPROCS(before)
	}
	var (
		all   sync.WaitGroup
		start start
		begun atomic.Int64 // the number of the round
		over  atomic.Bool
	)
	for g := range 2 {
		all.Go(func() {
			defer over.Store(true)
			for round := range rounds {
				begun.Store(int64(round))
				start.wait(g)
				for i := range each {
					f(g, round*each+i)
				}
			}
		})
	}
	all.Go(func() {
		for !over.Load() {
			f(2, int(begun.Load())*each)
			runtime.Gosched()
		}
	})
	all.Wait()
}

// A start lets two goroutines continue at the same time, on two processors.
type start struct {
	met [2]atomic.Int64 // the number of meetings that each goroutine has reached
}

// wait returns when both goroutines have called it. They meet several times, because
// a goroutine that yielded before the first meeting continues later than the other
// one. At the next meeting both are running.
func (s *start) wait(g int) {
	const (
		meetings = 3
		patience = 1000 // spins before a goroutine yields its processor to the other one
	)
	for range meetings {
		n := s.met[g].Add(1)
		for spins := 1; s.met[1-g].Load() < n; spins++ {
			if spins%patience == 0 {
				runtime.Gosched()
			}
		}
	}
}

// ExpectEveryEvent ends the run with a violation of [EveryEventCounts] unless the
// events that several goroutines of one process have at the same time are numbered
// 1, 2, 3 and so on. number returns the number of an event from its timestamp.
func (c *Cast[S]) ExpectEveryEvent(number func(S) uint64) {
	var numbers []uint64
	for _, s := range c.AtOnce(8, 60) {
		numbers = append(numbers, number(s))
	}
	c.expectCount(number, numbers)

	clock, idle := c.construct(0), c.construct(1).Send()
	of := [rushers][]uint64{{number(clock.Tick())}}
	rush(c.Sleep, func(g, _ int) {
		if len(of[g])%2 == 0 {
			of[g] = append(of[g], number(clock.Receive(idle)))
		} else {
			of[g] = append(of[g], number(clock.Tick()))
		}
	}, func(int) { c.expectCount(number, slices.Concat(of[:]...)) })

	if !c.Pauses() {
		defer c.stop()()
		for range 3 {
			c.interleave(number)
		}
	}
}

// stop lets goroutines stop for a few milliseconds between two critical sections, until release is called. The rules of
// logical clocks do not depend on time. There are no such pauses under the race detector.
func (c *Cast[S]) stop() (release func()) {
	random := rand.New(rand.NewPCG(c.Rand().Uint64(), 0))
	var mu sync.Mutex // protects random
	labrpc.SetPauser(func(string) {
		mu.Lock()
		length := max(0, random.IntN(8)-3) // none in half of the cases
		mu.Unlock()
		time.Sleep(time.Duration(length) * time.Millisecond)
	})
	release = func() { labrpc.SetPauser(nil) }
	c.AtEnd(release) // if the run fails, the caller does not continue
	return release
}

// interleave checks [EveryEventCounts] while goroutines may stop between two critical sections. Several of them receive
// messages from processes whose clocks are ahead, and have events of their own. Each event must have a number of its own,
// which is larger than that of an event that has ended before.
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
	var latest uint64
	event := func(what string, f func() S, message ...S) {
		mu.Lock()
		before := latest
		mu.Unlock()
		var stamp S
		c.Unhurried(0, func() { stamp = f() })
		n := number(stamp)
		mu.Lock()
		events = append(events, happened{n, message, stamp})
		twice := seen[n]
		seen[n], latest = true, max(latest, n)
		mu.Unlock()
		switch {
		case twice:
			fail(c.World, EveryEventCounts, "several goroutines of process 0 called Tick, Send and Receive at the same time, and two events have the number %d; one of them was %s", n, what)
		case n <= before:
			fail(c.World, EveryEventCounts, "process 0 had an event with the number %d, and after it %s with the number %d, while other goroutines used the clock", before, what, n)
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
				event("the receiving of a message", func() S { return clock.Receive(messages[i]) }, messages[i])
				event("the sending of a message", clock.Send)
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
			fail(c.World, EveryEventCounts, "several goroutines of process 0 called Send and Receive at the same time, and event %d has the timestamp %v; after the events before it, it should be %v", e.number, e.stamp, want)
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
	clock, message := c.construct(0), c.construct(1).Send()
	sent := message.String()
	var stamps []S
	var texts []string
	for _, event := range []func() S{clock.Tick, clock.Send, func() S { return clock.Receive(message) }} {
		stamps = append(stamps, event())
		texts = append(texts, stamps[len(stamps)-1].String())
	}
	if now := message.String(); now != sent {
		c.Fail(broken(FrozenStamps, "Receive of process 0 changed the timestamp of the message from %s to %s", sent, now).
			Because("Receive must not change its argument, because other processes may receive the same message."))
	}
	for i, s := range stamps {
		if now := s.String(); now != texts[i] {
			fail(c.World, FrozenStamps, "process 0 had an event with the timestamp %s, which has changed to %s", texts[i], now)
		}
		if number(s) != uint64(i+1) {
			fail(c.World, c.rule, "Tick, Send and Receive of process 0, called one after the other, returned the timestamps %s; each event must add 1", strings.Join(texts, ", "))
		}
	}
	c.Require(err)
}
