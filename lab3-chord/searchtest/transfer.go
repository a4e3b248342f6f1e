package searchtest

import (
	"bytes"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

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
	t.w.Within(StraightFromOwner, "Get of "+t.w.NodeName(t.to), time.Minute, func() { <-t.done })
}

// content returns the file as its owner has it.
func (t *Transfer) content() []byte { return t.w.shares[t.hit.Owner].Items[t.w.item(t.hit)].Data }

// Succeeds fails the test unless the whole file arrives, directly from its owner.
func (t *Transfer) Succeeds() {
	t.wait()
	want := t.content()
	switch {
	case !t.ok:
		t.w.Failf(StraightFromOwner, "%s's Get for %q returned false, although %s has the file",
			t.w.NodeName(t.to), shared(t.hit), t.w.NodeName(t.hit.Owner))
	case !bytes.Equal(t.data, want):
		t.w.Fail(t.wrongContent(want))
	}
	t.w.straight()
}

// Fails fails the test if Get returns a part of the file as if it were complete, or a file that
// its owner does not have.
func (t *Transfer) Fails() {
	t.wait()
	if t.ok && t.w.item(t.hit) < 0 {
		t.w.Fail(Rules.Broken(StraightFromOwner,
			"%s's Get for %q returned true, although %s does not have the file",
			t.w.NodeName(t.to), t.hit.File.Name, t.w.NodeName(t.hit.Owner)).
			Because("Get must return false unless it has received the whole file."))
	}
	if t.ok && !bytes.Equal(t.data, t.content()) {
		t.w.Fail(Rules.Broken(StraightFromOwner, "%s's Get for %q returned %d bytes and true, although %s "+
			"crashed before sending the whole file",
			t.w.NodeName(t.to), t.hit.File.Name, len(t.data), t.w.NodeName(t.hit.Owner)).
			Because("Get must return false unless it has received the whole file."))
	}
	t.w.straight()
}

// straight fails the test if a node has fetched from a node that is not the owner in a hit.
func (w *SearchWorld) straight() {
	for _, c := range w.Past.Sent("Library.Fetch") {
		if !w.fetches[[2]labrpc.NodeID{labrpc.NodeID(c.From), labrpc.NodeID(c.To)}] {
			w.Fail(Rules.Broken(StraightFromOwner, "%s sent %v, but the receiver isn't the owner listed in the hit",
				w.NodeName(labrpc.NodeID(c.From)), w.Request(c)).
				HappenedAt(c.Event).
				Because("Fetch a file from its owner. The index would be too slow if files passed through it."))
		}
	}
}
