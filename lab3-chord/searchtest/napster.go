package searchtest

import (
	"cmp"
	"slices"
	"strconv"
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A Sharer is a peer of Napster; see chord.Sharer.
type Sharer interface {
	Start()
	Leave()
	Search(query string) (hits []chordapi.Hit, ok bool)
}

// Napster contains the parameters of a Hub.
type Napster struct {
	Index    labrpc.NodeID    // default: node 0. Another one must have a larger number than the peers
	Period   time.Duration    // default: 1 s; Expiry is three times as long
	Peers    []chordapi.Share // the files of peers 1, 2 …
	Played   []labrpc.NodeID  // scripted peers
	Wire     Wire
	Limits   simtest.Limits
	RealTime bool // whether the test can also run in real time, for the race detector
}

// A Hub is an index and its peers.
type Hub struct {
	SearchWorld
	Options chordapi.NapsterOptions
	index   any      // as it was last started
	sharers []Sharer // by node; nil for scripted peers
	left    []bool   // by node
}

// RunNapster runs body with an index and peers that have registered.
func RunNapster[L Library, X any, S Sharer](t *testing.T, newLibrary func(*labrpc.Env, chordapi.Share) L,
	newIndex func(*labrpc.Env, chordapi.NapsterOptions) X,
	newSharer func(*labrpc.Env, chordapi.NapsterOptions, chordapi.Share) S, o Napster, body func(h *Hub)) {
	t.Helper()
	shares := append([]chordapi.Share{{}}, o.Peers...)
	for len(shares) <= int(o.Index) {
		shares = append(shares, chordapi.Share{})
	}
	period := cmp.Or(o.Period, time.Second)
	names := simtest.Numbered("peer", 0, len(shares))
	names[0] = "spare node"
	names[o.Index] = "index"
	start := func(w *peertest.World) *Hub {
		h := &Hub{
			SearchWorld: newSearchWorld(w, shares),
			Options:     chordapi.NapsterOptions{Index: o.Index, Period: period, Expiry: 3 * period},
			sharers:     make([]Sharer, len(shares)),
			left:        make([]bool, len(shares)),
		}
		w.Uses("NapsterOptions", h.Options)
		w.Show(h.states)
		w.Start(o.Index, func(env *labrpc.Env) {
			h.index = newIndex(env, h.Options)
			env.Serve(h.index)
		})
		for p := labrpc.NodeID(1); int(p) <= len(o.Peers); p++ {
			w.Start(p, func(env *labrpc.Env) {
				if slices.Contains(o.Played, p) {
					return
				}
				opens(&h.SearchWorld, env, newLibrary)
				s := newSharer(env, h.Options, cloneShare(shares[p]))
				h.sharers[p] = s
				h.left[p] = false
				env.Serve(s)
				s.Start()
			})
		}
		return h
	}
	follow := (*Hub).explore
	if len(o.Played) > 0 {
		follow = nil
	}
	options := searchOptions(names, o.Wire, o.Limits, o.RealTime)
	options.Played = o.Played
	peertest.Run(t, options, start, follow, func(h *Hub) {
		h.Sleep(3 * hop)
		body(h)
	})
}

// Leave calls Leave of a peer.
func (h *Hub) Leave(p labrpc.NodeID) {
	h.Acted(leaveAction, p, "")
	h.sharers[p].Leave()
	h.left[p] = true
}

// WaitForPeriod waits until every peer that is up has registered again.
func (h *Hub) WaitForPeriod() { h.Sleep(3*h.Options.Period/2 + h.Net().CallTimeout()) }

// WaitForExpiry waits until the index has removed silent peers. The index may check this
// only once in a Period.
func (h *Hub) WaitForExpiry() { h.Sleep(h.Options.Expiry + 3*h.Options.Period/2) }

// there reports whether a peer is up, has not left, and can reach the index, if that is up. After a fault, the peer
// must have had time to register.
func (h *Hub) there(p labrpc.NodeID) bool {
	if h.sharers[p] == nil || !h.Net().Up(p) || h.left[p] {
		return false
	}
	if h.Net().Up(h.Options.Index) && !h.reaches(p, h.Options.Index) {
		return false
	}
	began := max(h.Past.Restart(h.Options.Index).At, h.Past.Restart(p).At)
	fault := max(began, h.Past.Cut().At)
	if fault == 0 || h.Now() > fault+3*h.Options.Period/2+h.Net().CallTimeout()-hop {
		return true
	}
	last := h.Past.Latest.Calls(0).Of("Index.Register").From(int(p)).Arrived().Last()
	return last != nil && last.Arrived.At >= began && h.Now() < last.Arrived.At+h.Options.Expiry
}

// reaches reports whether the test has not cut two nodes off from each other.
func (h *Hub) reaches(p, q labrpc.NodeID) bool {
	hasBoth := func(group []labrpc.NodeID) bool { return slices.Contains(group, p) && slices.Contains(group, q) }
	return h.Past.Cut().Event == 0 || slices.ContainsFunc(h.Net().Groups(), hasBoth)
}

// mayBeListed reports whether the index may still list a peer, because it has registered recently. The files of a
// peer never change, but scripted peers can register others.
func (h *Hub) mayBeListed(p labrpc.NodeID) bool {
	last := h.Past.Sent("Index.Register").From(int(p)).Last()
	return h.sharers[p] != nil && last != nil && !h.left[p] && h.Now() <= last.At+h.Options.Expiry+3*h.Options.Period/2
}

// Search starts a search at a peer. It must find all matching files of the peers that
// are up and have not left, and no others.
func (h *Hub) Search(p labrpc.NodeID, query string) []chordapi.Hit {
	return h.search(p, query, h.must(query, h.there))
}

// SearchFor is like Search, but must also find the hits of scripted peers.
func (h *Hub) SearchFor(p labrpc.NodeID, query string, must ...chordapi.Hit) []chordapi.Hit {
	return h.search(p, query, append(must, h.must(query, h.there)...))
}

// search starts a search at a peer. It must take one Query ([OneQuestion]) and find the hits in must. It may find other
// files only of peers that the index may still list ([NoStaleEntry]).
func (h *Hub) search(p labrpc.NodeID, query string, must []chordapi.Hit) []chordapi.Hit {
	h.Acted(searchAction, p, strconv.Quote(query))
	before := h.Past.Requests.Latest()
	hits, ok := h.sharers[p].Search(query)
	if !ok && !h.reaches(p, h.Options.Index) {
		return nil
	}
	if !ok {
		h.FailOn("Index.Query", h.Options.Index, AnswerIsComplete,
			"peer %d's search for %q returned false, although the index is up", p, query)
	}
	h.ExpectCount(OneQuestion, h.Past.Requests.Calls(before).Of("Index.Query").From(int(p)), "Index.Query", 1, 1)
	h.checkHits(p, query, hits, must, h.lastNews, func(hit chordapi.Hit) *trace.RuleError {
		if h.mayBeListed(hit.Owner) {
			return nil
		}
		return Rules.Broken(NoStaleEntry,
			"peer %d's search for %q found %q at peer %d, which no longer shares it%s",
			p, query, found(p, hit), about.With(hit.Owner, about.Item(h.Options.Index, registeredState, hit.Owner)),
			h.lastNews(hit.Owner))
	})
	return hits
}

// SearchInVain starts a search while the index is down.
func (h *Hub) SearchInVain(p labrpc.NodeID, query string) {
	if hits, ok := h.sharers[p].Search(query); ok {
		h.Failf(SilenceIsNoAnswer,
			"peer %d's search for %q returned true with %d hits, although the index is down",
			p, query, len(hits))
	}
}

// SayRegister registers the files of a scripted peer and returns the hits for them.
func (h *Hub) SayRegister(p labrpc.NodeID, share chordapi.Share) (hits []chordapi.Hit) {
	h.shares[p] = share
	args := &chordapi.RegisterArgs{From: p, Bandwidth: share.Bandwidth, Files: share.Files()}
	h.Net().Ends(p)[h.Options.Index].Call("Index.Register", args, &chordapi.Ack{})
	for _, file := range share.Files() {
		hits = append(hits, chordapi.Hit{File: file, Owner: p, Bandwidth: share.Bandwidth})
	}
	return hits
}
