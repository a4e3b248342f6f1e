package electiontest

import (
	"fmt"
	"slices"

	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// lockMethods receive the messages of one use of the lock (2A), in the order of the messages.
var lockMethods = []string{"Coordinator.Request", "Client.Grant", "Coordinator.Release"}

// A lockMessage identifies a message of 2A. Each is sent once, unless the network loses it.
type lockMessage struct {
	method string
	request
}

func (m lockMessage) String() string {
	return fmt.Sprintf("the %s for request %d from process %d", names[m.method], m.number, m.process)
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
			text = fmt.Sprintf("%s was resent at %s", key, again.Time())
			events = sent[:2]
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

// grantFor returns the request whose GRANT a process had received last when it got the lock, and the first sending
// of this GRANT.
func (h *lockHistory) grantFor(got *trace.Event) (of request, grant *trace.Call) {
	var last *trace.Event
	for _, key := range h.order {
		if key.method != "Client.Grant" || key.process != got.Node {
			continue
		}
		for _, m := range h.sent[key] {
			if m.Arrived != nil && m.Arrived.ID < got.ID && (last == nil || m.Arrived.ID > last.ID) {
				of = key.request
				grant = h.sent[key][0]
				last = m.Arrived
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
	asked := h.sent[lockMessage{"Coordinator.Request", key}].Last()
	released := h.sent[lockMessage{"Coordinator.Release", key}].First()
	if asked == nil || released == nil || asked.ID < released.ID {
		return "", nil
	}
	if granted := h.firstArrival(lockMessage{"Client.Grant", key}); granted == nil || granted.ID > released.ID {
		return "", nil // the RELEASE didn't end an earlier use of this number
	}
	return fmt.Sprintf("process %d sent REQUEST number %d at %s, but had already used this number; it sent the "+
		"matching RELEASE at %s",
		process, key.number, asked.Time(), released.Time()), trace.Calls{released, asked}
}

// firstArrival returns the event at which any copy of a message first arrived, or nil.
func (h *lockHistory) firstArrival(key lockMessage) (first *trace.Event) {
	for _, m := range h.sent[key].Arrived() {
		if first == nil || m.Arrived.ID < first.ID {
			first = m.Arrived
		}
	}
	return first
}

// misnumbered returns the RELEASE that the last holder sent in place of the one that the coordinator is waiting for.
func (h *lockHistory) misnumbered() (text string, events trace.Calls) {
	held, _, _ := h.lastGranted()
	grant, granted := h.sent[held].First(), h.firstArrival(held)
	isRequested := h.sent[lockMessage{"Coordinator.Request", held.request}] != nil
	expected := lockMessage{"Coordinator.Release", held.request}
	if granted == nil || !isRequested {
		return "", nil
	}
	releases := h.sent[expected]
	isFreed := slices.ContainsFunc(releases.Arrived(), func(m *trace.Call) bool { return m.Arrived.ID > grant.ID })
	isReleasedTooEarly := releases != nil && releases.Last().ID < granted.ID // see mistaken and stuck
	if isFreed || isReleasedTooEarly {
		return "", nil
	}
	for _, key := range h.order {
		if key.method != expected.method || key == expected {
			continue
		}
		sent := h.sent[key].From(held.process)
		for i, m := range sent {
			isRetry := i > 0 && (sent[i-1].Returned == nil || releases != nil)
			if m.ID < granted.ID || isRetry {
				continue
			}
			wrong := fmt.Sprintf("number %d", key.number)
			if key.process != held.process {
				wrong = fmt.Sprintf("process %d and %s", key.process, wrong)
			}
			return fmt.Sprintf("the coordinator granted request %d from process %d, but this process then sent a RELEASE "+
				"with %s at %s", held.number, held.process, wrong, m.Time()), trace.Calls{grant, m}
		}
	}
	return "", nil
}

// stuck returns the event after which no process could get the lock.
func (h *lockHistory) stuck() (text about.Phrase, events trace.Calls) {
	for _, key := range h.order {
		sent := h.sent[key]
		first, end := sent[0], sent[len(sent)-1]
		if key.method == "Coordinator.Release" {
			if number, grant := h.mistaken(key.request, first.ID); grant != nil {
				return about.Say("process %d released the lock for request %d at %s, but it had only received "+
					"GRANTs up to request %d",
					key.process, key.number, first.Time(), number), trace.Calls{grant, first}
			}
		}
		arrived := slices.ContainsFunc(sent, func(m *trace.Call) bool { return m.Arrived != nil })
		switch {
		case arrived, first.Lost == nil && first.Expired == nil:
		case len(sent) == 1:
			return about.Say("%s was lost and wasn't resent after %s", key, end.Time()), sent
		default:
			return about.Say("%s was sent %d times from %s to %s, but never arrived",
				key, about.Times(len(sent)), first.Time(), end.Time()), trace.Calls{first, end}
		}
	}
	if len(h.order) == 0 {
		return about.Phrase{}, nil
	}
	key, granted, again := h.lastGranted()
	released := h.sent[lockMessage{"Coordinator.Release", key.request}]
	switch {
	case granted == nil:
		return about.Say("the coordinator has not sent any GRANTs"), h.sent[h.order[0]][:1]
	case released == nil:
		return about.Say("there was no RELEASE after %s", key), trace.Calls{granted}
	case again && released[0].ID < granted.ID:
		return about.Say("%s was resent at %s, after its RELEASE (check that you ignore duplicate REQUESTs)",
			key, granted.Time()), trace.Calls{released[0], granted}
	default:
		return about.Say("the coordinator has not granted another request since the RELEASE for request %d from process %d",
			key.number, key.process), trace.Calls{granted, released[0]}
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
				of, granted = key, m
				again = i > 0
			}
		}
	}
	return of, granted, again
}
