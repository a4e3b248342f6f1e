package chord_test

import (
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/searchtest"
)

func runNapster(t *testing.T, o searchtest.Napster, body func(h *searchtest.Hub)) {
	t.Helper()
	searchtest.RunNapster(t, chord.NewLibrary, chord.NewIndex, chord.NewSharer, o, body)
}

// A peer searches the index for words of a name, and fetches the file from its owner.
func TestNapsterFindsByKeyword3A(t *testing.T) {
	peers := []chordapi.Share{
		searchtest.Songs("Hey Jude.mp3", "Love Me Do.mp3"),
		searchtest.Songs("All You Need Is Love.mp3"),
		searchtest.Songs("Yesterday [live].mp3", "Love Me Do.mp3"),
	}
	runNapster(t, searchtest.Napster{Peers: peers}, func(h *searchtest.Hub) {
		hits := h.Search(2, "jude HEY")
		h.Get(2, hits[0]).Succeeds()
		h.Search(2, "Love Me Do")
		h.Search(2, "love")
		h.Search(2, "o.mp3 ov")
		h.Search(2, "Hey Yesterday")
		h.Search(2, "[live]") // words are plain text, not patterns
		h.Search(2, "l.ve")
		h.Search(2, "l*e")
	})
}

// Peer 1 leaves. After that, searches find the file only at peer 2.
func TestNapsterForgetsWhoLeaves3A(t *testing.T) {
	peers := []chordapi.Share{searchtest.Songs("Help.mp3", "Girl.mp3"), searchtest.Songs("Help.mp3"), {}}
	runNapster(t, searchtest.Napster{Peers: peers}, func(h *searchtest.Hub) {
		h.Search(3, "help")
		h.Leave(1)
		h.Search(3, "help")
		h.Search(3, "girl")
		h.WaitForPeriod()
		h.Search(3, "help")
	})
}

// The index is down for a minute. A transfer that has started continues, but searches fail. After the index has
// restarted, the peers register again.
func TestNapsterIndexDies3A(t *testing.T) {
	peers := []chordapi.Share{searchtest.Songs("Michelle.mp3"), searchtest.Songs("Girl.mp3"), {}}
	runNapster(t, searchtest.Napster{Peers: peers}, func(h *searchtest.Hub) {
		hits := h.Search(3, "michelle")
		transfer := h.Get(3, hits[0])
		h.Crash(0)
		transfer.Succeeds()
		h.SearchInVain(3, "michelle")
		h.Sleep(time.Minute)
		h.Restart(0)
		h.WaitForPeriod()
		h.Search(3, "michelle")
		h.Search(1, "girl")
	})
}
