package electiontest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

const releaseKeepsNumber = "A RELEASE must have the same process and number as the request that it ends, even if it " +
	"is resent after the next call of Lock."

// secondHolder explains why a process got the lock at event e while another one held it.
func (c *holderChecker) secondHolder(e *trace.Event) *trace.RuleError {
	b := Rules.Broken(AtMostOneHolder, "process %d got the lock while process %d held it (since %s)",
		lockIs(e.Node, lockHeld), lockIs(c.holder.Node, lockHeld), trace.Seconds(c.holder.At))
	b.Nodes = []int{c.holder.Node, e.Node}
	b.Evidence = []int64{c.holder.ID, e.ID}
	// The GRANT, and the message that led to it.
	all := c.record.messages()
	for _, m := range all.LedTo(e, 2) {
		show(b, m)
	}
	history := newLockHistory(all)
	if len(history.order) == 0 { // the messages are the student's own (2D)
		if release, check := c.outdatedCheck(all, e); check != nil {
			b.Show(release, "process %d released the lock at %s", release.Node, release.Time())
			b.Show(check.Expired, "process %d sent %s to process %d at %s, and that Call returned false at %s",
				check.From, check.Method, check.To, check.Time(), check.Expired.Time())
			return b.Because("The lock can change hands while a Call waits. When a Call returns false, free the " +
				"lock only if it hasn't been released since you made that Call.")
		}
		if c.isFromSameCoordinator(all, e) {
			return b
		}
		return b.Because("Even a new coordinator must wait until the holder releases the lock or crashes, however " +
			"long that takes. Processes must ignore GRANTs from a coordinator that has been replaced.")
	}
	for _, got := range []*trace.Event{c.holder, e} {
		r := history.latest(got.Node)
		if number, grant := history.mistaken(r, got.ID); grant != nil {
			cause := fmt.Sprintf("process %d got the lock for request %d, but it had only received GRANTs up to request %d",
				got.Node, r.number, number)
			because(b, cause, trace.Calls{grant})
			return b.Because("A GRANT can arrive late or twice. Lock must wait for the GRANT that matches its own request number.")
		}
	}
	for _, got := range []*trace.Event{c.holder, e} {
		if cause, events := c.earlyRelease(history, got); cause != "" {
			because(b, cause, events)
			return b.Because(releaseKeepsNumber)
		}
	}
	cause, events := c.wrongRelease(b, history, e)
	because(b, cause, events)
	return b
}

// isFromSameCoordinator reports whether one incarnation of one process gave the lock both to the holder and to the
// process that got it at event e.
func (c *holderChecker) isFromSameCoordinator(all trace.Calls, e *trace.Event) bool {
	first, second := all.LedTo(c.holder, 1).First(), all.LedTo(e, 1).First()
	if first == nil || second == nil {
		return false
	}
	peerOf := func(p int, m *trace.Call) int { // a grant may be a request or a reply
		if m.From == p {
			return m.To
		}
		return m.From
	}
	coordinator := peerOf(c.holder.Node, first)
	restart := c.record.restart(coordinator)
	return peerOf(e.Node, second) == coordinator && (restart == nil || restart.ID < min(first.ID, second.ID))
}

// outdatedCheck returns an earlier holder's release of the lock, and a call to that process that was under way at the
// time and failed after the latest release. The call is nil unless its sender was also the last to contact both the
// holder and the process that got the lock at event e.
func (c *holderChecker) outdatedCheck(all trace.Calls, e *trace.Event) (release *trace.Event, check *trace.Call) {
	hasGranted := func(p int, got *trace.Event) bool {
		grant := all.LedTo(got, 1).First()
		return grant != nil && (grant.From == p || grant.To == p)
	}
	var latestRelease *trace.Event
	nextHolder := c.holder
	for _, earlier := range slices.Backward(c.record.Since(0)) {
		switch {
		case !isLock(earlier):
		case earlier.Value == lockHeld && earlier.ID < nextHolder.ID:
			nextHolder = earlier
		case earlier.Value == lockFree:
			latestRelease = cmp.Or(latestRelease, earlier)
			check = all.To(earlier.Node).Where(func(m *trace.Call) bool {
				failedSince := m.ID < nextHolder.ID && m.Expired != nil && m.Expired.ID > latestRelease.ID
				return failedSince && hasGranted(m.From, c.holder) && hasGranted(m.From, e)
			}).First()
			if check != nil {
				return earlier, check
			}
		}
	}
	return nil, nil
}

// earlyRelease returns the RELEASE that freed the lock, if it had the number of the request for which a process got the
// lock at an event. The process must still hold the lock.
func (c *holderChecker) earlyRelease(h *lockHistory, got *trace.Event) (string, trace.Calls) {
	r := h.latest(got.Node)
	grant := h.sent[lockMessage{"Client.Grant", r}].First()
	if grant == nil {
		return "", nil
	}
	isReused := slices.ContainsFunc(c.record.Since(grant.ID), func(e *trace.Event) bool {
		return isLock(e) && e.Value == lockHeld && e.Node == got.Node && e.ID < got.ID
	})
	releases := h.sent[lockMessage{"Coordinator.Release", r}].From(got.Node).Arrived()
	release := releases.Where(func(m *trace.Call) bool { return m.Arrived.ID > grant.ID }).First()
	if isReused || release == nil {
		return "", nil
	}
	return fmt.Sprintf("process %d sent a RELEASE with number %d at %s, before Unlock was called for that request",
		r.process, r.number, release.Time()), trace.Calls{grant, release}
}

// wrongRelease returns the RELEASE that reached the coordinator between the GRANTs for the holder and for the
// process that got the lock at event e, although it was not for the request that was granted first. There may be
// none. It also explains why the RELEASE was sent or arrived twice. If it arrived for the first time, the first
// GRANT was too early.
func (c *holderChecker) wrongRelease(b *trace.RuleError, h *lockHistory, e *trace.Event) (string, trace.Calls) {
	held, from := h.grantFor(c.holder)
	other, to := h.grantFor(e)
	if from == nil || to == nil {
		return "", nil
	}
	if to.ID < from.ID { // the first GRANT took longer than the second one
		held = other
		from, to = to, from
	}
	for _, key := range h.order {
		if key.method != "Coordinator.Release" || key.request == held {
			continue
		}
		sent := h.sent[key]
		for _, a := range c.record.Since(from.ID) {
			i := slices.IndexFunc(sent, func(m *trace.Call) bool { return a.Arrives(key.method) && a.Call == m.Call })
			if i < 0 || a.ID > to.ID {
				continue
			}
			b.Cite(a.ID)
			granted := h.sent[lockMessage{"Client.Grant", key.request}].First()
			firstArrival := i == 0 && sent[0].Arrived == a
			if firstArrival && granted != nil && granted.ID < from.ID {
				return fmt.Sprintf("the coordinator granted request %d from process %d at %s, but %s didn't arrive until %s",
					held.number, held.process, from.Time(), key, a.Time()), sent[:1]
			}
			text := fmt.Sprintf("%s arrived at %s, after the coordinator had first granted request %d from process %d at %s",
				key, a.Time(), held.number, held.process, from.Time())
			switch {
			case sent[i].Arrived != a:
				text += " (the network delivered the RELEASE twice)"
			case i > 0 && sent[i-1].Expired != nil && sent[i-1].Expired.ID < sent[i].ID:
				text += " (the RELEASE was resent after a Call returned false)"
			case i > 0:
				text += " (the RELEASE was sent again)"
			}
			b.Because("A RELEASE can arrive late or twice. It frees the lock only if its process and request number " +
				"match the most recent grant.")
			return text, sent[max(0, i-1) : i+1]
		}
	}
	return "", nil
}

// overtaken explains the GRANT e for the request this, which arrived after the request first.
func overtaken(e *trace.Event, this, first arrival) *trace.RuleError {
	b := Rules.Broken(FirstComeFirstServed, "the coordinator granted request %d from process %d, which arrived at "+
		"%s, before request %d from process %d, which arrived at %s",
		this.number, this.process, about.Value(this.process, "request arrived", trace.Seconds(this.at)), first.number,
		first.process, about.Value(first.process, "request arrived", trace.Seconds(first.at)))
	b.Nodes = []int{this.process, first.process}
	b.Evidence = []int64{first.event, this.event, e.ID}
	return b
}

// notThreeMessages explains why the number of messages of a method differs from the number of uses of the lock.
func notThreeMessages(all trace.Calls, method string, sent, entries int) *trace.RuleError {
	b := Rules.Broken(ThreeMessages, "%s messages: %d sent, %d expected, one for each use of the lock",
		names[method], sent, entries)
	cause, events := newLockHistory(all).odd()
	because(b, cause, events)
	showHabits(b, all)
	return b
}

// disagreement explains why member p does not consider want the coordinator.
func (g *Group) disagreement(p int, want labrpc.NodeID) *trace.RuleError {
	all := g.record.messages()
	text, _ := g.record.choice(p, g.members[p])
	b := Rules.Broken(Agreement, "after a wait of %s, %s; %s",
		trace.Seconds(patience), text, expectedHeaviest(g.Config, want, g.members[p]))
	if chosen, known := g.members[p].Chosen(); known {
		g.record.showUnnoticed(b, int(chosen))
	}
	g.record.showLatest(b, g.record.begin, int(want))
	g.record.showLatest(b, g.record.begin, p)
	showHabits(b, all)
	return b
}

// showUnnoticed adds that a process has crashed and nobody has started an election since, if this is the case.
func (r *record) showUnnoticed(b *trace.RuleError, p int) {
	all := r.Calls(0).Of("Bully.Election", "Ring.Election")
	if crash := r.crash(p); crash != nil && all.First() != nil && all.Last().ID < crash.ID {
		b.Show(crash, "no ELECTION has been sent since process %d crashed at %s", p, crash.Time())
	}
}

// lastUse describes the last use of the lock, from the state "lock" of the processes. It returns
// "" if there was none.
func (r *record) lastUse() string {
	var begin, end *trace.Event
	for _, e := range r.Since(0) {
		state := isLock(e)
		switch {
		case state && e.Value == lockHeld:
			begin, end = e, nil
		case begin != nil && end == nil && e.Node == begin.Node && (state || e.Kind == trace.Crash):
			end = e
		}
	}
	if begin == nil {
		return ""
	}
	text := fmt.Sprintf("process %d was the last to hold the lock, from %s", begin.Node, begin.Time())
	switch {
	case end == nil:
		return text
	case end.Kind == trace.Crash:
		text += " until it crashed at " + end.Time()
		if restart := r.restart(end.Node); restart != nil {
			text += "; it restarted at " + restart.Time()
		}
		return text
	}
	return text + " until it released it at " + end.Time()
}

// standstill explains why no process has got the lock while the test waited for what.
func (u *Users) standstill(what string) *trace.RuleError {
	lockers := make(map[labrpc.NodeID]Locker)
	u.mu.Lock()
	waiting := u.waiting()
	for p, x := range u.users {
		if x.waits() {
			lockers[p] = x.locker
		}
	}
	u.mu.Unlock()
	all := u.record.messages()
	history := newLockHistory(all)
	stuck, events := history.stuck()
	cause := stuck.Text
	for _, p := range slices.Sorted(maps.Keys(lockers)) {
		if text, requests := history.reused(int(p)); text != "" {
			cause, events = text, requests
			break
		}
	}
	b := Rules.Broken(NobodyWaitsForEver, "%s", waiting).Mark(stuck)
	if text, messages := history.misnumbered(); text != "" {
		cause, events = text, messages
		b.Because(releaseKeepsNumber)
	}
	because(b, cause, events)
	if use := u.record.lastUse(); use != "" {
		b.Show(nil, "%s", use)
	}
	for _, p := range slices.Sorted(maps.Keys(lockers)) {
		b.Nodes = append(b.Nodes, int(p))
		if m, ok := lockers[p].(LockMember); ok {
			if e := u.record.restart(int(p)); e != nil {
				b.Show(e, "process %d restarted at %s", p, e.Time())
			}
			if text, up := u.record.choice(int(p), m); up {
				b.Show(nil, "%s", text)
			} else {
				b.Add("; %s", text)
			}
			if chosen, known := m.Chosen(); known {
				u.record.showUnnoticed(b, int(chosen))
			}
			u.record.showLatest(b, u.record.begin, int(p))
		}
	}
	showHabits(b, all)
	b.Show(nil, "the test waited for %s, but no process got the lock for %s", what, trace.Seconds(patience))
	return b
}

// waiting describes which processes wait for the lock and which one holds it. u.mu must be
// held.
func (u *Users) waiting() string {
	var waiting []labrpc.NodeID
	holder := "no process holds it"
	for _, p := range slices.Sorted(maps.Keys(u.users)) {
		x := u.users[p]
		if x.dead {
			continue
		}
		switch x.state {
		case lockWants:
			waiting = append(waiting, p)
		case lockHeld:
			holder = fmt.Sprintf("process %d holds it", p)
		}
	}
	switch len(waiting) {
	case 0:
		return "no process is waiting for the lock, and " + holder
	case 1:
		return fmt.Sprintf("%s is waiting for the lock, and %s", namesOf(waiting), holder)
	}
	return fmt.Sprintf("%s are waiting for the lock, and %s", namesOf(waiting), holder)
}

// namesOf returns a text such as "process 1" or "processes 1, 2".
func namesOf(processes []labrpc.NodeID) string {
	if len(processes) == 1 {
		return fmt.Sprintf("process %d", processes[0])
	}
	return "processes " + strings.ReplaceAll(strings.Trim(fmt.Sprint(processes), "[]"), " ", ", ")
}
