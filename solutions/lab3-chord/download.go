package chord

import (
	"crypto/sha1"

	"distlabs/lab3-chord/chordapi"
)

// A downloadState describes this peer's downloads from one neighbour.
type downloadState struct {
	allowed  bool // the neighbour has unchoked us
	unchokes int  // how many Unchokes it has sent, so that we can recognise a stale refusal
	pending  bool // we are waiting for the reply to a Request

	thisPeriod int // correct chunks received in the current Choke period
	lastPeriod int // correct chunks received in the period before
}

// recentChunks measures how fast the neighbour uploads to us.
func (d *downloadState) recentChunks() int { return d.thisPeriod + d.lastPeriod }

// maybeRequest requests a chunk from a neighbour if the neighbour has unchoked us, isn't
// already sending us a chunk, and has one that we need. t.mu must be held.
func (t *Torrent) maybeRequest(n *neighbour) {
	if !n.download.allowed || n.download.pending || t.dead {
		return
	}
	if i := t.rarest(n); i >= 0 {
		n.download.pending, t.requested[i] = true, true
		go t.download(n, i, n.download.unchokes)
	}
}

// rarest returns the rarest chunk that a neighbour has and we still need to request, or -1 if
// there is none. It breaks ties at random, so that peers choose different chunks and can
// trade them. t.mu must be held.
func (t *Torrent) rarest(n *neighbour) int {
	best, fewest, ties := -1, 0, 0
	for i, has := range n.have {
		if !has || t.chunks[i] != nil || t.requested[i] {
			continue
		}
		switch copies := t.countCopies(i); {
		case best < 0 || copies < fewest:
			best, fewest, ties = i, copies, 1
		case copies == fewest:
			// Switching with probability 1/ties gives all tied chunks the same chance.
			ties++
			if t.env.Rand().IntN(ties) == 0 {
				best = i
			}
		}
	}
	return best
}

// countCopies returns how many neighbours have chunk i. t.mu must be held.
func (t *Torrent) countCopies(i int) (copies int) {
	for _, n := range t.neighbours {
		if n.have[i] {
			copies++
		}
	}
	return copies
}

// download requests chunk i from a neighbour that has sent unchokesBefore Unchokes so far. It
// then tries all neighbours again, because another one may have the chunk if this request failed.
func (t *Torrent) download(n *neighbour, i, unchokesBefore int) {
	var reply chordapi.RequestReply
	ok := n.end.Call("Torrent.Request", &chordapi.RequestArgs{From: t.env.ID(), Chunk: i}, &reply)
	t.mu.Lock()
	defer t.mu.Unlock()
	n.download.pending, t.requested[i] = false, false
	switch {
	case !ok:
		t.removeNeighbour(n)
	case len(reply.Data) == 0:
		// The neighbour has choked us, unless its next Unchoke overtook this reply.
		if n.download.unchokes == unchokesBefore {
			n.download.allowed = false
		}
	case sha1.Sum(reply.Data) != t.meta.Chunks[i]:
		n.recordCorruptChunk(i)
	default:
		n.download.thisPeriod++
		t.storeChunk(i, reply.Data)
	}
	for _, other := range t.neighbours {
		t.maybeRequest(other)
	}
}

// storeChunk adds a correct chunk, which may make neighbours interested. t.mu must be held.
func (t *Torrent) storeChunk(i int, data []byte) {
	t.chunks[i] = data
	t.got = append(t.got, i)
	t.assignSlots(midPeriod)
}
