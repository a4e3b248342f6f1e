package chord

import (
	"cmp"
	"slices"
	"time"

	"distlabs/lab3-chord/chordapi"
)

// A peer uploads only to the neighbours that have one of its o.Slots+1 slots. (Cohen 2003)
//
//	slots                 go to                   and are reassigned
//	o.Slots normal slots  the fastest uploaders   at the end of each period
//	the optimistic slot   a random neighbour      after o.Optimistic, or as soon as it is free
//	all of a seed's       whoever waited longest  at the end of each period, or as soon as one is free
//
// A slot also counts as free if its holder is no longer interested.

// An uploadState records whether one neighbour has a slot, and what we have told it.
type uploadState struct {
	unchoked      bool      // the neighbour has a slot
	since         time.Time // when unchoked last changed
	ackedUnchoked bool      // the last value of unchoked that the neighbour acknowledged
	sending       bool      // a Choke or Unchoke is in flight
}

// An occasion is a reason to look at the slots.
type occasion int

const (
	endOfPeriod occasion = iota // o.Choke has passed, so the holders must compete again
	midPeriod                   // a neighbour came or went, or somebody got a chunk
)

// endPeriod reassigns the slots, and starts counting the next period's chunks.
func (t *Torrent) endPeriod() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.assignSlots(endOfPeriod)
	for _, n := range t.neighbours {
		n.download.thisPeriod, n.download.lastPeriod = 0, n.download.thisPeriod
	}
}

// assignSlots decides who has a slot from now on. All choking and unchoking starts here. t.mu
// must be held.
func (t *Torrent) assignSlots(when occasion) {
	if t.isSeed() {
		t.unchokeOnly(t.nextInTurn(when))
		return
	}
	turnIsOver := t.optimisticTurnIsOver(when)

	// The normal slots. The optimistic neighbour competes for one only when its turn is over.
	var chosen []*neighbour
	switch {
	case when == midPeriod:
		chosen = t.normalSlotHolders()
	case turnIsOver:
		chosen = t.fastestExcept(nil)
	default:
		chosen = t.fastestExcept(t.optimistic)
	}

	// The optimistic slot.
	if turnIsOver {
		t.drawOptimistic(chosen)
	}
	if t.optimistic != nil {
		chosen = append(chosen, t.optimistic)
	}
	t.unchokeOnly(chosen)
}

// isInterested reports whether a neighbour is missing a chunk that this peer has. t.mu must be
// held.
func (t *Torrent) isInterested(n *neighbour) bool {
	return slices.ContainsFunc(t.got, func(i int) bool { return !n.have[i] })
}

// normalSlotHolders returns the neighbours that currently have a normal slot. t.mu must be held.
func (t *Torrent) normalSlotHolders() (holders []*neighbour) {
	for _, n := range t.neighbours {
		if n.upload.unchoked && n != t.optimistic {
			holders = append(holders, n)
		}
	}
	return holders
}

// fastestExcept returns the interested neighbours that have earned a normal slot by sending
// us the most chunks. This is tit for tat. excluded may be nil. t.mu must be held.
func (t *Torrent) fastestExcept(excluded *neighbour) []*neighbour {
	var all []*neighbour
	for _, n := range t.neighbours {
		if n != excluded && t.isInterested(n) && n.download.recentChunks() > 0 {
			all = append(all, n)
		}
	}
	slices.SortStableFunc(all, func(a, b *neighbour) int {
		return cmp.Compare(b.download.recentChunks(), a.download.recentChunks())
	})
	return all[:min(t.o.Slots, len(all))]
}

// optimisticTurnIsOver reports whether the optimistic slot needs a new holder. A turn expires
// only at the end of a period, so that a fast holder can move straight to a normal slot. t.mu
// must be held.
func (t *Torrent) optimisticTurnIsOver(when occasion) bool {
	switch {
	case t.optimistic == nil:
		return true
	case when == endOfPeriod:
		return t.env.Clock().Now().Sub(t.optimisticSince) >= t.o.Optimistic
	default:
		return !t.isInterested(t.optimistic)
	}
}

// drawOptimistic picks a random interested neighbour without a normal slot, so that even a
// newcomer gets something to trade. It picks the current holder again only if nobody else is
// waiting. Without any candidate, the slot stays free. t.mu must be held.
func (t *Torrent) drawOptimistic(normal []*neighbour) {
	var candidates []*neighbour
	for _, n := range t.neighbours {
		if t.isInterested(n) && !slices.Contains(normal, n) {
			candidates = append(candidates, n)
		}
	}
	if len(candidates) > 1 {
		candidates = slices.DeleteFunc(candidates, func(n *neighbour) bool { return n == t.optimistic })
	}
	t.optimistic, t.optimisticSince = nil, t.env.Clock().Now()
	if len(candidates) > 0 {
		t.optimistic = candidates[t.env.Rand().IntN(len(candidates))]
	}
}

// nextInTurn returns the neighbours that should have a seed's slots. A seed has no uploaders
// to reward, so its interested neighbours queue up. t.mu must be held.
func (t *Torrent) nextInTurn(when occasion) []*neighbour {
	var holders, waiting []*neighbour
	for _, n := range t.neighbours {
		if !t.isInterested(n) {
			continue
		}
		if n.upload.unchoked {
			holders = append(holders, n)
		} else {
			waiting = append(waiting, n)
		}
	}
	longestFirst := func(a, b *neighbour) int { return a.upload.since.Compare(b.upload.since) }
	slices.SortStableFunc(holders, longestFirst)
	slices.SortStableFunc(waiting, longestFirst)

	// The holders stay at the front until the period ends, and then go to the back.
	queue := slices.Concat(holders, waiting)
	if when == endOfPeriod {
		queue = slices.Concat(waiting, holders)
	}
	return queue[:min(t.o.Slots+1, len(queue))]
}

// unchokeOnly unchokes the chosen neighbours and chokes all others. t.mu must be held.
func (t *Torrent) unchokeOnly(chosen []*neighbour) {
	for _, n := range t.neighbours {
		if !slices.Contains(chosen, n) {
			t.setUnchoked(n, false)
		}
	}
	for _, n := range chosen {
		t.setUnchoked(n, true)
	}
}

// setUnchoked chokes or unchokes a neighbour. t.mu must be held.
func (t *Torrent) setUnchoked(n *neighbour, unchoked bool) {
	if n.upload.unchoked != unchoked {
		n.upload.unchoked, n.upload.since = unchoked, t.env.Clock().Now()
		t.maybeSendChokeState(n)
	}
}

// maybeSendChokeState sends a Choke or Unchoke if the neighbour's view is out of date. Only one
// is in flight at a time, so that they can't overtake each other. t.mu must be held.
func (t *Torrent) maybeSendChokeState(n *neighbour) {
	if !n.upload.sending && n.upload.ackedUnchoked != n.upload.unchoked && !t.dead {
		n.upload.sending = true
		go t.sendChokeState(n, n.upload.unchoked)
	}
}

// sendChokeState sends a Choke or Unchoke, and then catches up with any change made meanwhile.
func (t *Torrent) sendChokeState(n *neighbour, unchoked bool) {
	if unchoked {
		t.sendOrRemove(n, "Torrent.Unchoke", &chordapi.UnchokeArgs{From: t.env.ID()})
	} else {
		t.sendOrRemove(n, "Torrent.Choke", &chordapi.ChokeArgs{From: t.env.ID()})
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	n.upload.sending, n.upload.ackedUnchoked = false, unchoked
	t.maybeSendChokeState(n)
}
