package electiontest

import (
	"fmt"
	"slices"
	"time"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// The values of the state "lock" of a process in the trace. Programs may record a state with
// this name too, for example that of the coordinator. Only the test's has the text byTheTest.
const (
	lockKey   = "lock"
	byTheTest = "seen by the test"
	lockFree  = "free"
	lockWants = "wants"
	lockHeld  = "held"
)

func isLock(e *trace.Event) bool {
	return e.Kind == trace.State && e.Key == lockKey && e.Text == byTheTest
}

// NewHolderChecker returns a checker of [AtMostOneHolder]. It uses the state "lock" of the
// processes. A process that crashes no longer holds the lock.
func NewHolderChecker() trace.Checker { return &holderChecker{} }

type holderChecker struct {
	record record
	holder *trace.Event // nil if the lock is free
}

func (c *holderChecker) Observe(e *trace.Event) error {
	c.record.Observe(e)
	mine := c.holder != nil && c.holder.Node == e.Node
	switch {
	case e.Kind == trace.Crash && mine:
		c.holder = nil
	case !isLock(e):
	case e.Value != lockHeld && mine:
		c.holder = nil
	case e.Value == lockHeld && c.holder == nil:
		c.holder = e
	case e.Value == lockHeld && !mine:
		b := Rules.Broken(AtMostOneHolder, "process %d got the lock while process %d held it, since %s", e.Node, c.holder.Node, trace.Seconds(c.holder.At))
		b.Nodes, b.Evidence = []int{c.holder.Node, e.Node}, []int64{c.holder.ID, e.ID}
		// The GRANT, and the message that led to it.
		all := c.record.messages()
		for _, m := range all.LedTo(e, 2) {
			show(b, m)
		}
		history := newLockHistory(all)
		if len(history.order) == 0 { // the messages are the student's own (2D)
			return b.Because("A coordinator, also a new one, grants it only after the holder has released it or crashed, " +
				"however long that takes. A GRANT of a coordinator that has been replaced must not count.")
		}
		for _, got := range []*trace.Event{c.holder, e} {
			r := history.latest(got.Node)
			if number, grant := history.mistaken(r, got.ID); grant != nil {
				because(b, fmt.Sprintf("process %d had sent request %d, but had received GRANTs only up to request %d when it got the lock", got.Node, r.number, number), trace.Calls{grant})
				return b.Because("A GRANT can arrive late or twice. " +
					"Lock must wait for the GRANT with the number of its own request.")
			}
		}
		because(c.wrongRelease(b, history, e))
		return b
	}
	return nil
}

// wrongRelease returns the RELEASE that reached the coordinator between the GRANTs for the holder and for the process that got
// the lock at event e, although it was not for the request that was granted first. There may be none. It also explains why the
// RELEASE was sent or arrived twice. If it arrived for the first time, the first GRANT was too early.
func (c *holderChecker) wrongRelease(b *trace.RuleError, h *lockHistory, e *trace.Event) (*trace.RuleError, string, trace.Calls) {
	held, from := h.grantFor(c.holder)
	other, to := h.grantFor(e)
	if from == nil || to == nil {
		return b, "", nil
	}
	if to.ID < from.ID { // the first GRANT took longer than the second one
		held, from, to = other, to, from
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
			if granted := h.sent[lockMessage{"Client.Grant", key.request}].First(); i == 0 && sent[0].Arrived == a && granted != nil && granted.ID < from.ID {
				return b, fmt.Sprintf("the coordinator granted request %d of process %d at %s, but %s arrived only at %s", held.number, held.process, from.Time(), key, a.Time()), sent[:1]
			}
			text := fmt.Sprintf("%s arrived at %s, after the coordinator had granted request %d of process %d", key, a.Time(), held.number, held.process)
			switch {
			case sent[i].Arrived != a:
				text += " (the network delivered it twice)"
			case i > 0 && sent[i-1].Expired != nil && sent[i-1].Expired.ID < sent[i].ID:
				text += fmt.Sprintf(" (it was sent again at %s, because the Call before had returned false)", sent[i].Time())
			case i > 0:
				text += fmt.Sprintf(" (it was sent again at %s)", sent[i].Time())
			}
			b.Because("A RELEASE can arrive late or twice. It frees the lock only if it has the process and the number " +
				"of the request that was granted last.")
			return b, text, sent[max(0, i-1) : i+1]
		}
	}
	return b, "", nil
}

// NewQueueChecker returns a checker of [FirstComeFirstServed] and [GrantAnswersRequest] for
// the coordinator of 2A. A GRANT may be sent several times, and only the first time counts.
// Requests that arrive at the same instant may be granted in any order.
func NewQueueChecker() trace.Checker {
	c := &queueChecker{granted: make(map[request]bool)}
	return trace.CheckerFunc(c.observe)
}

type request struct {
	process int
	number  int64
}

type arrival struct {
	request
	at    time.Duration
	event int64
}

type queueChecker struct {
	record  record
	waiting []arrival // in the order of arrival
	granted map[request]bool
}

func (c *queueChecker) observe(e *trace.Event) (b *trace.RuleError) {
	c.record.Observe(e)
	switch {
	case e.Arrives("Coordinator.Request"):
		var args electionapi.RequestArgs
		if b = c.record.read(e, &args); b == nil {
			c.arrived(arrival{request{int(args.Process), args.Number}, e.At, e.ID})
		}
	case e.Sends("Client.Grant"):
		var args electionapi.GrantArgs
		if b = c.record.read(e, &args); b == nil {
			b = c.grant(e, request{e.To, args.Number})
		}
	}
	return b
}

func (c *queueChecker) arrived(a arrival) {
	same := func(o arrival) bool { return o.request == a.request }
	if !c.granted[a.request] && !slices.ContainsFunc(c.waiting, same) {
		c.waiting = append(c.waiting, a)
	}
}

func (c *queueChecker) grant(e *trace.Event, w request) *trace.RuleError {
	if c.granted[w] {
		return nil
	}
	i := slices.IndexFunc(c.waiting, func(a arrival) bool { return a.request == w })
	if i < 0 {
		return Rules.BrokenAt(GrantAnswersRequest, e, "the coordinator granted request %d of process %d, which had not arrived", w.number, w.process)
	}
	if first, this := c.waiting[0], c.waiting[i]; first.at < this.at {
		b := Rules.Broken(FirstComeFirstServed, "the coordinator granted request %d of process %d, which arrived at %s, before request %d of process %d, which arrived at %s",
			this.number, this.process, trace.Seconds(this.at), first.number, first.process, trace.Seconds(first.at))
		b.Nodes, b.Evidence = []int{this.process, first.process}, []int64{first.event, this.event, e.ID}
		return b
	}
	c.granted[w] = true
	c.waiting = slices.Delete(c.waiting, i, i+1)
	return nil
}

// lockMethods receive the messages of one use of the lock (2A), in the order of the messages.
var lockMethods = []string{"Coordinator.Request", "Client.Grant", "Coordinator.Release"}

// A lockMessage identifies a message of 2A. Each is sent once, unless the network loses it.
type lockMessage struct {
	method string
	request
}

func (m lockMessage) String() string {
	return fmt.Sprintf("the %s for request %d of process %d", names[m.method], m.number, m.process)
}

// A lockHistory contains the messages of 2A. It is empty if the processes use other messages.
type lockHistory struct {
	order []lockMessage               // by the time of the first sending
	sent  map[lockMessage]trace.Calls // each time
}

func newLockHistory(all trace.Calls) *lockHistory {
	h := &lockHistory{sent: make(map[lockMessage]trace.Calls)}
	for _, m := range all {
		var args struct { // the fields of all three messages
			Process labrpc.NodeID
			Number  int64
		}
		if !slices.Contains(lockMethods, m.Method) || m.Payload.Unmarshal(&args) != nil {
			continue
		}
		key := lockMessage{m.Method, request{int(args.Process), args.Number}}
		if m.Method == "Client.Grant" {
			key.process = m.To
		}
		if h.sent[key] == nil {
			h.order = append(h.order, key)
		}
		h.sent[key] = append(h.sent[key], m)
	}
	return h
}

// odd returns the first message that was sent twice, or else the first one that is missing.
func (h *lockHistory) odd() (text string, events trace.Calls) {
	var again *trace.Call
	for _, key := range h.order {
		if sent := h.sent[key]; len(sent) > 1 && (again == nil || sent[1].ID < again.ID) {
			again = sent[1]
			text, events = fmt.Sprintf("%s was sent again at %s", key, again.Time()), sent[:2]
		}
	}
	if again != nil {
		return text, events
	}
	for _, key := range h.order {
		for _, method := range lockMethods {
			if part := (lockMessage{method, key.request}); h.sent[part] == nil {
				return fmt.Sprintf("%s was not sent", part), h.sent[key]
			}
		}
	}
	return "", nil
}

// mistaken returns a GRANT that process r.process must have taken for that of request r: before an
// event, it had received GRANTs only for earlier requests. number is that of the latest of them.
// The result is nil if request r had been granted, or no request at all.
func (h *lockHistory) mistaken(r request, before int64) (number int64, grant *trace.Call) {
	for _, key := range h.order {
		if key.method != "Client.Grant" || key.process != r.process {
			continue
		}
		for _, m := range h.sent[key] {
			switch {
			case m.Arrived == nil || m.Arrived.ID > before:
			case key.number == r.number:
				return 0, nil
			case key.number < r.number && key.number >= number:
				number, grant = key.number, m
			}
		}
	}
	return number, grant
}

// grantFor returns the request whose GRANT a process had received last when it got the lock, and the first sending of this
// GRANT.
func (h *lockHistory) grantFor(got *trace.Event) (of request, grant *trace.Call) {
	var last *trace.Event
	for _, key := range h.order {
		if key.method != "Client.Grant" || key.process != got.Node {
			continue
		}
		for _, m := range h.sent[key] {
			if m.Arrived != nil && m.Arrived.ID < got.ID && (last == nil || m.Arrived.ID > last.ID) {
				of, grant, last = key.request, h.sent[key][0], m.Arrived
			}
		}
	}
	return of, grant
}

// latest returns the last request of a process.
func (h *lockHistory) latest(process int) (r request) {
	for _, key := range h.order {
		if key.method == "Coordinator.Request" && key.process == process {
			r = key.request
		}
	}
	return r
}

// reused returns the REQUEST of a process that waits for the lock, if it has the number of an earlier request.
func (h *lockHistory) reused(process int) (text string, events trace.Calls) {
	key := h.latest(process)
	asked, released := h.sent[lockMessage{"Coordinator.Request", key}].Last(), h.sent[lockMessage{"Coordinator.Release", key}].First()
	if asked == nil || released == nil || asked.ID < released.ID {
		return "", nil
	}
	return fmt.Sprintf("process %d sent a REQUEST with the number %d at %s, but had already used this number; it had sent the RELEASE for it at %s",
		process, key.number, asked.Time(), released.Time()), trace.Calls{released, asked}
}

// stuck returns the event after which no process could get the lock.
func (h *lockHistory) stuck() (text string, events trace.Calls) {
	for _, key := range h.order {
		sent := h.sent[key]
		first, end := sent[0], sent[len(sent)-1]
		if key.method == "Coordinator.Release" {
			if number, grant := h.mistaken(key.request, first.ID); grant != nil {
				return fmt.Sprintf("process %d released the lock for request %d at %s, but had received GRANTs only up to request %d",
					key.process, key.number, first.Time(), number), trace.Calls{grant, first}
			}
		}
		arrived := slices.ContainsFunc(sent, func(m *trace.Call) bool { return m.Arrived != nil })
		switch {
		case arrived, first.Lost == nil && first.Expired == nil:
		case len(sent) == 1:
			return fmt.Sprintf("%s was lost and not sent again after %s", key, end.Time()), sent
		default:
			return fmt.Sprintf("%s was sent %d times from %s to %s, but never arrived", key, len(sent), first.Time(), end.Time()), trace.Calls{first, end}
		}
	}
	if len(h.order) == 0 {
		return "", nil
	}
	key, granted, again := h.lastGranted()
	released := h.sent[lockMessage{"Coordinator.Release", key.request}]
	switch {
	case granted == nil:
		return "the coordinator has sent no GRANT", h.sent[h.order[0]][:1]
	case released == nil:
		return fmt.Sprintf("there was no RELEASE after %s", key), trace.Calls{granted}
	case again && released[0].ID < granted.ID:
		return fmt.Sprintf("%s was sent again at %s, after its RELEASE", key, granted.Time()), trace.Calls{released[0], granted}
	default:
		return fmt.Sprintf("the coordinator has granted no other request after the RELEASE for request %d of process %d", key.number, key.process), trace.Calls{granted, released[0]}
	}
}

// lastGranted returns the last GRANT, and whether the same request had been granted before. A GRANT
// that is sent because the Call before it has timed out does not count.
func (h *lockHistory) lastGranted() (of lockMessage, granted *trace.Call, again bool) {
	for _, key := range h.order {
		if key.method != "Client.Grant" {
			continue
		}
		for i, m := range h.sent[key] {
			if i > 0 {
				timeout := h.sent[key][i-1].Expired
				if timeout != nil && timeout.ID < m.ID && m.At-timeout.At <= bound {
					continue
				}
			}
			if granted == nil || m.ID > granted.ID {
				of, granted, again = key, m, i > 0
			}
		}
	}
	return of, granted, again
}

// because puts the cause of a violation in front of its text.
func because(b *trace.RuleError, cause string, events trace.Calls) {
	if cause == "" {
		return
	}
	b.Text = cause + "; " + b.Text
	for _, m := range events {
		show(b, m)
	}
}
