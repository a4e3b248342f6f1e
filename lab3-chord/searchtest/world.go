package searchtest

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// hop is the maximum delay of a message.
const hop = 10 * time.Millisecond

// A Library fetches files from other nodes; see chord.Library.
type Library interface {
	Get(hit chordapi.Hit) (data []byte, ok bool)
}

// A Wire describes the network conditions in the tests of 3A. Only messages to nodes
// that are down are lost.
type Wire struct {
	Random    bool    // whether the delay is random, from 1 to 10 ms; otherwise it is 10 ms
	Duplicate float64 // fraction of messages that arrive twice
}

func (w Wire) link() labrpc.Link {
	l := labrpc.Link{Delay: labrpc.Fixed(hop), Duplicate: w.Duplicate}
	if w.Random {
		l.Delay = labrpc.Uniform(hop/10, hop)
	}
	return l
}

// A SearchWorld is a set of nodes that share files. Hub, Overlay and Tiers extend it.
type SearchWorld struct {
	*peertest.World
	shares    []chordapi.Share          // by node
	libraries []Library                 // by node; nil for scripted nodes
	fetches   map[[2]labrpc.NodeID]bool // the receivers and owners of all transfers
	before    int64                     // the last request before the last Count
}

func newSearchWorld(w *peertest.World, shares []chordapi.Share, checkers ...trace.Checker) SearchWorld {
	w.Check(checkers...)
	for _, share := range shares {
		w.Uses("bandwidth", share.Bandwidth)
		w.Uses("number of files", simtest.Amount(len(share.Items)))
		for _, item := range share.Items {
			w.Uses("name of a file", item.File.Name)
			w.Uses("file", string(item.Data))
		}
	}
	return SearchWorld{World: w, shares: shares, libraries: make([]Library, len(shares)), fetches: make(map[[2]labrpc.NodeID]bool)}
}

// searchOptions returns the options that all tests of 3A have in common.
func searchOptions(names []string, wire Wire, limits simtest.Limits, realTime bool) simtest.Options {
	return simtest.Options{Rules: Rules, Names: names, Link: wire.link(), CallTimeout: 5 * hop, RealTime: realTime,
		Limits: limits}
}

// opens starts the library of a node.
func opens[L Library](w *SearchWorld, env *labrpc.Env, newLibrary func(*labrpc.Env, chordapi.Share) L) {
	l := newLibrary(env, w.shares[env.ID()])
	w.libraries[env.ID()] = l
	env.Serve(l)
}

// SetWire changes the network conditions.
func (w *SearchWorld) SetWire(wire Wire) { w.Net().SetLinks(wire.link()) }

// Count starts to count messages.
func (w *SearchWorld) Count() { w.before = w.Past.Requests.Latest() }

// Sent returns the number of requests with the given methods since the last Count.
func (w *SearchWorld) Sent(methods ...string) int {
	return len(w.Past.Requests.Calls(w.before).Of(methods...))
}

// ExpectSent fails the test with rule unless the number of requests since the last Count
// is want.
func (w *SearchWorld) ExpectSent(rule string, want int, method string) {
	w.ExpectCount(rule, w.Past.Requests.Calls(w.before).Of(method), method, want, want)
}

// ExpectOncePerPeriod waits for ten periods, and fails the test if a node sends the messages of a
// method to another one much more often or more rarely than once in each. No node may crash.
func (w *SearchWorld) ExpectOncePerPeriod(name string, period time.Duration) {
	const periods = 10
	before := w.Past.Requests.Latest()
	w.Sleep(periods * period)
	sent := make(map[[2]int]int) // by sender and receiver
	for _, c := range w.Past.Requests.Calls(before).Of(name) {
		link := [2]int{c.From, c.To}
		if sent[link]++; sent[link] > periods*3/2 {
			w.Failf(OncePerPeriod, "node %d sent %v more than %d times within %d periods; a period is %s",
				c.From, peertest.Sent(c), periods*3/2, periods, peertest.Seconds(period))
		}
	}
	for link, times := range sent {
		if times < periods*4/5 {
			w.Fail(Rules.Broken(OncePerPeriod, "node %d sent %s to node %d only %d times within %d periods; a period is %s",
				link[0], name, link[1], times, periods, peertest.Seconds(period)).
				Because("Other nodes conclude from these messages that it is up."))
		}
	}
}

// must returns the hits that a search must find: the matching files of all nodes for
// which of returns true.
func (w *SearchWorld) must(query string, of func(labrpc.NodeID) bool) (hits []chordapi.Hit) {
	for i, share := range w.shares {
		if m := labrpc.NodeID(i); of(m) {
			hits = append(hits, matching(share, m, query)...)
		}
	}
	return hits
}

// checkHits compares the hits of a search with those that it must find. The hits may
// include files of the asker. If a hit is missing, [AnswerIsComplete] is violated, and why
// returns the reason. For a hit that must not occur, tooMany returns the violation, or nil if the hit may occur.
func (w *SearchWorld) checkHits(asker labrpc.NodeID, query string, hits, must []chordapi.Hit,
	why func(owner labrpc.NodeID) peertest.Reason, tooMany func(hit chordapi.Hit) *trace.RuleError) {
	seen := make(map[string]bool)
	for _, hit := range hits {
		w.checkHit(hit, query)
		key := fmt.Sprint(hit.Owner, hit.File.Name)
		if seen[key] {
			w.Failf(AnswersAreTrue, "the search of node %d for %q returned %q of node %d twice", asker, query, hit.File.Name, hit.Owner)
		}
		seen[key] = true
		if hit.Owner != asker && !slices.Contains(must, hit) {
			if b := tooMany(hit); b != nil {
				w.Fail(b)
			}
		}
	}
	for _, hit := range must {
		if hit.Owner != asker && !slices.Contains(hits, hit) {
			w.Failf(AnswerIsComplete, "the search of node %d for %q found %s; %q of node %d is missing%s",
				asker, query, listHits(hits), hit.File.Name, hit.Owner, why(hit.Owner))
		}
	}
}

// checkHit checks that a hit describes the file as its owner does.
func (w *SearchWorld) checkHit(hit chordapi.Hit, query string) {
	if hit.Owner < 0 || int(hit.Owner) >= len(w.shares) {
		w.Failf(AnswersAreTrue, "the search found %q at node %d, which does not exist", hit.File.Name, hit.Owner)
	}
	if !matches(hit.File.Name, query) {
		why := "which does not match"
		if strings.TrimSpace(query) == "" {
			why = "but a query without words matches nothing"
		}
		w.Failf(AnswersAreTrue, "the search for %q found %q, %s", query, hit.File.Name, why)
	}
	i := w.item(hit)
	if i < 0 {
		return
	}
	own := w.shares[hit.Owner]
	if file := own.Items[i].File; hit.File != file || hit.Bandwidth != own.Bandwidth {
		w.Failf(AnswersAreTrue, "the search found %q of node %d with %d bytes, %d kbit/s and the bandwidth %d, but the node shares it with %d bytes, %d kbit/s and the bandwidth %d",
			hit.File.Name, hit.Owner, hit.File.Size, hit.File.Rate, hit.Bandwidth, file.Size, file.Rate, own.Bandwidth)
	}
}

// listHits describes the first few hits.
func listHits(hits []chordapi.Hit) string {
	var out []string
	for _, hit := range hits[:min(4, len(hits))] {
		out = append(out, fmt.Sprintf("%q of node %d", hit.File.Name, hit.Owner))
	}
	switch {
	case len(hits) == 0:
		return "nothing"
	case len(hits) > 4:
		out = append(out, fmt.Sprintf("%d more", len(hits)-4))
	}
	return strings.Join(out, ", ")
}

// A Transfer is a call of Library.Get.
type Transfer struct {
	w    *SearchWorld
	to   labrpc.NodeID
	hit  chordapi.Hit
	done chan struct{}

	data []byte // valid after done is closed
	ok   bool   // valid after done is closed
}

// Get starts to fetch a file.
func (w *SearchWorld) Get(to labrpc.NodeID, hit chordapi.Hit) *Transfer {
	t := &Transfer{w: w, to: to, hit: hit, done: make(chan struct{})}
	w.fetches[[2]labrpc.NodeID{to, hit.Owner}] = true
	go func() {
		defer close(t.done)
		t.data, t.ok = w.libraries[to].Get(hit)
	}()
	return t
}

// wait waits until Get has returned.
func (t *Transfer) wait() {
	t.w.Within(StraightFromOwner, fmt.Sprintf("Get of node %d", t.to), time.Minute, func() { <-t.done })
}

// content returns the file as its owner has it.
func (t *Transfer) content() []byte { return t.w.shares[t.hit.Owner].Items[t.w.item(t.hit)].Data }

// Succeeds fails the test unless the whole file arrives, directly from its owner.
func (t *Transfer) Succeeds() {
	t.wait()
	want := t.content()
	switch {
	case !t.ok:
		t.w.Failf(StraightFromOwner, "Get of node %d for %q returned false, although node %d has the file", t.to, t.hit.File.Name, t.hit.Owner)
	case !bytes.Equal(t.data, want):
		same := 0
		for same < min(len(t.data), len(want)) && t.data[same] == want[same] {
			same++
		}
		t.w.Failf(StraightFromOwner, "Get of node %d for %q returned %d bytes, but node %d has %d; they are equal up to offset %d, and a block has %d bytes",
			t.to, t.hit.File.Name, len(t.data), t.hit.Owner, len(want), same, chordapi.BlockSize)
	}
	t.w.straight()
}

// Fails fails the test if Get returns a part of the file as if it were complete, or a file that
// its owner does not have.
func (t *Transfer) Fails() {
	t.wait()
	if t.ok && t.w.item(t.hit) < 0 {
		t.w.Fail(Rules.Broken(StraightFromOwner, "Get of node %d for %q returned true, although node %d does not have the file", t.to, t.hit.File.Name, t.hit.Owner).
			Because("Get must return false unless it has received the whole file."))
	}
	if t.ok && !bytes.Equal(t.data, t.content()) {
		t.w.Fail(Rules.Broken(StraightFromOwner, "Get of node %d for %q returned %d bytes and true, although node %d crashed before it had sent the whole file", t.to, t.hit.File.Name, len(t.data), t.hit.Owner).
			Because("Get must return false unless it has received the whole file."))
	}
	t.w.straight()
}

// lastFrom describes the last requests of a node with these methods, and its crash.
func (w *SearchWorld) lastFrom(p labrpc.NodeID, methods ...string) (why peertest.Reason) {
	for _, method := range methods {
		if c := w.Past.Sent(method).From(int(p)).Last(); c != nil {
			why = peertest.Because("%v; it sent its last %v%s", why, peertest.Sent(c), w.Past.Unanswered(c))
		}
	}
	if crash := w.Past.Crash(p); crash.Event != 0 {
		why = peertest.Because("%v; it crashed at %v", why, crash)
	}
	return why
}

// item returns the index of a file in its owner's share, or -1.
func (w *SearchWorld) item(hit chordapi.Hit) int {
	return slices.IndexFunc(w.shares[hit.Owner].Items, func(i chordapi.SharedFile) bool { return i.File.Name == hit.File.Name })
}

// straight fails the test if a node has fetched from a node that is not the owner in a hit.
func (w *SearchWorld) straight() {
	for _, c := range w.Past.Sent("Library.Fetch") {
		if !w.fetches[[2]labrpc.NodeID{labrpc.NodeID(c.From), labrpc.NodeID(c.To)}] {
			w.Fail(Rules.Broken(StraightFromOwner, "node %d sent %v, which is not the owner in the hit", c.From, peertest.Sent(c)).
				Because("An index that also carried the files would be too slow."))
		}
	}
}
