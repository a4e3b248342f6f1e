package solotest

import (
	"hash/fnv"
	"math/rand/v2"
	"sync"
	"time"

	"distlabs/labrpc/explore"
)

// pauseLengths let a few further inputs, a heartbeat, or an election overtake a goroutine.
var pauseLengths = []time.Duration{2 * ms, 20 * ms, 20 * ms, 120 * ms, longestPause}

const longestPause = 500 * ms

// A pauser stops goroutines of the server during some steps. Its decisions depend only on the step and the place, so
// they stay the same when other steps are removed.
type pauser struct {
	now func() time.Duration

	mu      sync.Mutex              // protects the fields below
	seed    uint64                  // the seed of the current step
	visited map[*explore.Place]bool // the places visited in this step; nil if the step has no pauses
	until   time.Duration           // the end of the pauses of this step
}

// begin lets goroutines stop until end is called.
func (p *pauser) begin(seed uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.seed = seed
	p.until = 0
	p.visited = make(map[*explore.Place]bool)
}

// end returns when the last goroutine continues that has stopped since begin.
func (p *pauser) end() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.visited = nil
	return p.until
}

// placesPerPause is the number of places in a step for one with a pause. With more pauses, the server would seldom win
// an election.
const placesPerPause = 5

// length returns for how long a goroutine stops at a place. It stops only at the first visit in a step.
func (p *pauser) length(at *explore.Place) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.visited == nil || p.visited[at] {
		return 0
	}
	p.visited[at] = true
	place := fnv.New64a()
	place.Write([]byte(at.Name))
	r := rand.New(rand.NewPCG(p.seed, place.Sum64()))
	if !oneIn(r, placesPerPause) {
		return 0
	}
	length := pick(r, pauseLengths...)
	p.until = max(p.until, p.now()+length)
	return length
}

// allowPauses turns the run into one with pauses. It must be called before the server starts.
func (h *run) allowPauses() {
	h.async = newAsyncSpec(&h.spec)
	h.checker = h.async
	h.pauser = &pauser{now: h.world.Now}
	h.flights = make(map[int64]*flight)
	h.plot.AllowPauses(h.pauser.length)
}

// withoutPauses reports whether a step is useful that only tests how long the server takes.
func (h *run) withoutPauses() bool { return h.async == nil }

// A flight is a request to the server in a run with pauses.
type flight struct {
	*openRequest
	accepted func() // is called if the server accepts the request
}

// launch lets a request of a peer arrive. If the handler stops, the next inputs arrive before its reply.
func (h *run) launch(m request, accepted func()) {
	f := &flight{openRequest: h.async.onArrival(m), accepted: accepted}
	h.mu.Lock()
	h.lastFlight = f
	h.mu.Unlock()
	go h.ends[m.from].Call(string(m.method), m.args(), new(wireReply))
	h.pass(0)
}

// land passes the reply to a request of launch to the specification.
func (h *run) land(f *flight, r reply) {
	if len(h.async.open) == 1 && h.lastRequest != nil && *h.lastRequest == f.request {
		h.tell("your server replies %q", r)
	} else {
		h.tell("your server replies %q to: %v", r, f.request)
	}
	h.async.onReplyTo(f.openRequest, r)
	if r.yes {
		f.accepted()
	}
}

// finishPauses waits until all goroutines have continued, and the server has shown the consequences.
func (h *run) finishPauses() {
	h.setBusy(false)
	h.pass(longestPause + 2*h.Heartbeat)
}
