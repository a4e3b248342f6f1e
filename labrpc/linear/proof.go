package linear

import (
	"maps"
	"slices"
)

// A proof is a part of a history that a reader can check without the rest. Starting from any state that is possible
// at the cut, its calls fit no order, even if some of the other calls that ran after the cut are added.
type proof[S comparable, I any, O comparable] struct {
	from  cut[S, I, O]
	calls []*record[I, O] // in the order in which they began
}

const (
	maxStates = 3 // possible states at the beginning of a proof

	// proofEffort is the number of steps for making a proof short. A proof is valid however few steps there are.
	proofEffort = effort / 75
)

// prove returns a proof that fits into the table, or else the shortest one that it finds.
func (e *explanation[S, I, O]) prove() proof[S, I, O] {
	p := e.newProver()
	var best proof[S, I, O]
	for _, c := range e.candidates() {
		if !p.isStart(c) {
			continue
		}
		if calls := p.needed(c); best.calls == nil || len(calls) < len(best.calls) {
			best = proof[S, I, O]{from: c, calls: calls}
		}
		if len(best.calls) <= maxRows {
			break
		}
	}
	return best
}

// candidates returns the cuts at which a proof might begin, the best first: the cut before the calls that the message
// names, the last few cuts, and then earlier ones at growing distances. The first cut of the history is always
// included, because a proof can always begin there.
func (e *explanation[S, I, O]) candidates() []cut[S, I, O] {
	at := slices.IndexFunc(e.cuts, func(c cut[S, I, O]) bool { return c.next == e.from.next })
	cuts := slices.Concat(e.cuts[at:at+1], e.cuts[max(at+1, len(e.cuts)-maxRows):])
	for back := 1; at > 0; back *= 2 {
		at = max(0, at-back)
		cuts = append(cuts, e.cuts[at])
	}
	return cuts
}

// A prover selects the calls of a proof.
type prover[S comparable, I any, O comparable] struct {
	*explanation[S, I, O]
	steps int // the steps that are left
}

func (e *explanation[S, I, O]) newProver() *prover[S, I, O] {
	return &prover[S, I, O]{explanation: e, steps: proofEffort}
}

// isStart reports whether the states at a cut and all calls since then prove the violation. They may not, because a
// state doesn't tell the reader which of the open calls have already taken effect.
func (p *prover[S, I, O]) isStart(c cut[S, I, O]) bool {
	if len(c.states()) > maxStates {
		return false
	}
	hasProgress := func(k config[S]) bool { return k.done != slots{} }
	return !slices.ContainsFunc(c.configs, hasProgress) || p.isIllegal(c, nil)
}

// needed returns the calls since a cut, without those that the proof can spare. Calls that may have changed the object
// help the reader, so they remain if there is room.
func (p *prover[S, I, O]) needed(c cut[S, I, O]) []*record[I, O] {
	calls := p.since(c)
	omitted := make(map[*record[I, O]]bool)
	for _, changes := range []bool{false, true} {
		if changes && len(calls)-len(omitted) <= maxRows {
			break
		}
		stays := func(r *record[I, O]) bool { return p.remark(r) != "" || p.changes[r] != changes }
		omitted = p.omit(c, omitted, slices.DeleteFunc(slices.Clone(calls), stays))
	}
	return slices.DeleteFunc(calls, func(r *record[I, O]) bool { return omitted[r] })
}

// omit adds as many of some calls to the omitted ones as it can, and returns the result.
func (p *prover[S, I, O]) omit(
	c cut[S, I, O], omitted map[*record[I, O]]bool, some []*record[I, O],
) map[*record[I, O]]bool {
	if len(some) == 0 || p.steps <= 0 {
		return omitted
	}
	more := maps.Clone(omitted)
	for _, r := range some {
		more[r] = true
	}
	// An open call is optional anyway, so omitting it allows no further orders.
	allOpen := !slices.ContainsFunc(some, func(r *record[I, O]) bool { return !r.open(p.horizon) })
	if p.blamesOnlyWrongCall(c, more) && (allOpen || p.isIllegal(c, more)) {
		return more
	}
	if len(some) == 1 {
		return omitted
	}
	half := len(some) / 2
	return p.omit(c, p.omit(c, omitted, some[:half]), some[half:])
}

// isIllegal reports whether the calls since a cut certainly fit no order, whichever of the omitted ones happen.
func (p *prover[S, I, O]) isIllegal(c cut[S, I, O], omitted map[*record[I, O]]bool) bool {
	if p.steps <= 0 {
		return false
	}
	s, events := p.begin(c)
	s.optional = omitted
	at, err := s.run(events)
	return err == nil && at < len(events)
}

// blamesOnlyWrongCall reports whether the calls that aren't omitted fit an order until the wrong one returns. Otherwise
// the reader would see a contradiction that isn't in the history, such as a read of a value that nobody wrote.
func (p *prover[S, I, O]) blamesOnlyWrongCall(c cut[S, I, O], omitted map[*record[I, O]]bool) bool {
	s, events := p.begin(c)
	s.blank = p.call
	events = slices.DeleteFunc(events[:len(events)-1], func(e event[I, O]) bool { return omitted[e.record] })
	at, err := s.run(events)
	return err == nil && at == len(events)
}

// begin returns a search that knows only what a reader knows about a cut, and the events from there to the wrong
// return.
func (p *prover[S, I, O]) begin(c cut[S, I, O]) (s *search[S, I, O], events []event[I, O]) {
	s = newSearch(p.model, p.horizon, &p.steps)
	s.configs = nil
	for _, state := range c.states() {
		s.configs = append(s.configs, config[S]{state: state})
	}
	for _, r := range c.running() {
		events = append(events, event[I, O]{number: r.call, record: r})
	}
	events = append(events, p.events[c.next:p.wrong+1]...)
	p.steps -= len(events)
	return s, events
}
