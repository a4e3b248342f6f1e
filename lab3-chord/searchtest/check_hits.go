package searchtest

import (
	"fmt"
	"slices"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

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
	w.noteResult(asker, query, hits)
	fail := func(b *trace.RuleError, owner labrpc.NodeID) {
		b.Nodes = slices.Compact([]int{int(asker), int(owner)})
		w.Fail(b)
	}
	seen := make(map[string]bool)
	for _, hit := range hits {
		w.checkHit(hit, query)
		key := fmt.Sprint(hit.Owner, hit.File.Name)
		if seen[key] {
			fail(Rules.Broken(AnswersAreTrue, "%s's search for %q returned %q at %s twice",
				w.NodeName(asker), query, found(asker, hit), w.NodeName(hit.Owner)).
				Because("A search can learn of the same file more than once. In KaZaA, for example, a node's old "+
					"supernode lists its files until they expire."), hit.Owner)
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
			fail(Rules.Broken(AnswerIsComplete, "%s's search for %q found %s; %q at %s is missing%s",
				w.NodeName(asker), query, w.listHits(hits), notFound(asker, hit), w.NodeName(hit.Owner),
				why(hit.Owner)),
				hit.Owner)
		}
	}
}

// checkHit checks [AnswersAreTrue] for one hit: it must match the query, and describe the file as its owner does.
func (w *SearchWorld) checkHit(hit chordapi.Hit, query string) {
	if hit.Owner < 0 || int(hit.Owner) >= len(w.shares) {
		w.Failf(AnswersAreTrue, "the search found %q at node %d, which does not exist", hit.File.Name, hit.Owner)
	}
	if !matches(hit.File.Name, query) {
		w.Fail(noMatch(hit, query))
	}
	i := w.item(hit)
	if i < 0 {
		return
	}
	own := w.shares[hit.Owner]
	if file := own.Items[i].File; hit.File != file || hit.Bandwidth != own.Bandwidth {
		w.Failf(AnswersAreTrue, "the search found %q at %s with %d bytes, %d kbit/s and bandwidth %d, but the "+
			"node shares it with %d bytes, %d kbit/s and bandwidth %d",
			found(about.EveryNode, hit), w.NodeName(hit.Owner), hit.File.Size, hit.File.Rate, hit.Bandwidth, file.Size,
			file.Rate, own.Bandwidth)
	}
}

// item returns the index of a file in its owner's share, or -1.
func (w *SearchWorld) item(hit chordapi.Hit) int {
	return slices.IndexFunc(w.shares[hit.Owner].Items, func(i chordapi.SharedFile) bool {
		return i.File.Name == hit.File.Name
	})
}
