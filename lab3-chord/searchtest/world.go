package searchtest

import (
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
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

	results []atomic.Pointer[result] // by node: its last search, for the picture
	isBrief bool                     // nobody sees the states, so they leave out the files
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
	return SearchWorld{
		World:     w,
		shares:    shares,
		libraries: make([]Library, len(shares)),
		fetches:   make(map[[2]labrpc.NodeID]bool),
		results:   make([]atomic.Pointer[result], len(shares)),
	}
}

// searchOptions returns the options that all tests of 3A have in common.
func searchOptions(names []string, wire Wire, limits simtest.Limits, realTime bool) simtest.Options {
	return simtest.Options{
		Rules:       Rules,
		Names:       names,
		Link:        wire.link(),
		CallTimeout: 5 * hop,
		RealTime:    realTime,
		Limits:      limits,
	}
}

// opens starts the library of a node.
func opens[L Library](w *SearchWorld, env *labrpc.Env, newLibrary func(*labrpc.Env, chordapi.Share) L) {
	l := newLibrary(env, cloneShare(w.shares[env.ID()]))
	w.libraries[env.ID()] = l
	env.Serve(l)
}

// cloneShare returns a copy of share that the student's code may modify.
func cloneShare(share chordapi.Share) chordapi.Share {
	share.Items = slices.Clone(share.Items)
	for i, item := range share.Items {
		share.Items[i].Data = slices.Clone(item.Data)
	}
	return share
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
		sent[link]++
		if sent[link] > periods*3/2 {
			w.Failf(OncePerPeriod, "%s sent %v more than %d times in %d periods (Period is %s)",
				w.NodeName(labrpc.NodeID(c.From)), w.Request(c), periods*3/2, periods, peertest.Seconds(period))
		}
	}
	inOrder := func(a, b [2]int) int { return slices.Compare(a[:], b[:]) }
	for _, link := range slices.SortedFunc(maps.Keys(sent), inOrder) {
		if times := sent[link]; times < periods*4/5 {
			w.Fail(Rules.Broken(OncePerPeriod,
				"%s sent %s to %s only %d times in %d periods (Period is %s)",
				w.NodeName(labrpc.NodeID(link[0])), name, w.NodeName(labrpc.NodeID(link[1])),
				about.Value(link[0], "times sent", times), periods, peertest.Seconds(period)).
				Because("A peer must send this message once per Period, because other nodes rely on it to tell that " +
					"the peer is up."))
		}
	}
}
