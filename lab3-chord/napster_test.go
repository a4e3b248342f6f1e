package chord_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/searchtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

func runNapster(t *testing.T, o searchtest.Napster, body func(h *searchtest.Hub)) {
	t.Helper()
	searchtest.RunNapster(t, chord.NewLibrary, chord.NewIndex, chord.NewSharer, o, body)
}

// A peer searches the index for words of a name, and fetches the file from its owner.
func TestNapsterFindsByKeyword3A(t *testing.T) {
	peers := []chordapi.Share{
		searchtest.Songs("Hey Jude.mp3", "Love Me Do.mp3"),
		searchtest.Songs("All You Need Is Love.mp3", "Été.mp3"),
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
		h.Search(1, "éTÉ")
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

// The index must remove silent peers after Expiry, but no earlier, and live peers must stay registered. Peer 3 is
// scripted and registers only once, and peer 1 crashes. Peer 4 leaves just before its next registration is due, so
// its files must not be found until it has restarted.
func TestNapsterForgetsWhoIsSilent3A(t *testing.T) {
	peers := []chordapi.Share{
		searchtest.Songs("Help.mp3"), searchtest.Songs("Help.mp3", "Girl.mp3"), {}, searchtest.Songs("Help.mp3"), {},
	}
	runNapster(t, searchtest.Napster{Peers: peers, Played: nodes(3)}, func(h *searchtest.Hub) {
		h.Search(5, "help")
		said := h.SayRegister(3, searchtest.Songs("Help.mp3"))
		h.Sleep(h.Options.Expiry - 100*ms)
		h.SearchFor(5, "help", said...)
		h.Sleep(h.Options.Period + 200*ms)
		h.Search(5, "help")
		h.Sleep(h.Past.Sent("Index.Register").From(4).Last().At + h.Options.Period - 5*ms - h.Now())
		h.Leave(4)
		h.Search(5, "help")
		h.Crash(1, 4)
		h.WaitForExpiry()
		h.Search(5, "help")
		h.Restart(4)
		h.Sleep(50 * ms)
		h.Search(5, "help")
		h.WaitForExpiry()
		h.WaitForExpiry()
		h.Search(5, "help")
		h.Search(5, "girl")
	})
}

// A peer registers again with different files, and then with none. Searches must not find the old files. Depending on
// the seed, the options name another node as the index and set a longer Period.
func TestNapsterRegistrationReplaces3A(t *testing.T) {
	peers := []chordapi.Share{{}, searchtest.Songs("Girl.mp3")}
	o := searchtest.Napster{
		Index:  simtest.Vary[labrpc.NodeID](t, 3, 0),
		Period: simtest.Vary(t, 15*time.Second, time.Second),
		Peers:  peers,
		Played: nodes(1),
	}
	runNapster(t, o, func(h *searchtest.Hub) {
		h.SayRegister(1, searchtest.Songs("Help.mp3", "Girl.mp3"))
		said := h.SayRegister(1, searchtest.Songs("Michelle.mp3", "Girl.mp3"))
		h.SearchFor(2, "girl", said[1])
		h.SearchFor(2, "michelle", said[0])
		h.SearchFor(2, "help")
		h.SayRegister(1, chordapi.Share{})
		h.SearchFor(2, "girl")
		h.ExpectOncePerPeriod("Index.Register", h.Options.Period)
	})
}

// Files must arrive complete, even if their names are unusual or their listed sizes are wrong. Some are empty, one
// byte long or an exact number of blocks, and one takes almost a minute to fetch. Two owners have different files
// with the same name. Get must return false if the owner doesn't have the file or crashes during the transfer.
func TestFileIsAsItsOwnerHasIt3A(t *testing.T) {
	small, large := searchtest.Songs("Help.mp3"), searchtest.Songs("Girl.mp3", "Help.mp3")
	small.Items[0].File.Size = 100
	large.Items[0].File.Size = 1 << 40
	large.Items[1].Data = large.Items[0].Data
	var noise chordapi.Share
	for _, size := range []int{0, 1, chordapi.BlockSize, 2 * chordapi.BlockSize, 1400*chordapi.BlockSize + 1} {
		file := chordapi.File{Name: fmt.Sprintf("Noise %d.mp3", size), Size: int64(size)}
		noise.Items = append(noise.Items, chordapi.SharedFile{File: file, Data: bytes.Repeat([]byte{0xff}, size)})
	}
	noise.Items = append(noise.Items, searchtest.Songs(simtest.Texts()...).Items...)
	noise.Bandwidth = simtest.Vary(t, simtest.Numbers()...)
	runNapster(t, searchtest.Napster{Peers: []chordapi.Share{small, large, {}, noise}}, func(h *searchtest.Hub) {
		h.Search(3, "noise")
		h.Search(3, "x")
		h.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(20 * ms)})
		for _, file := range noise.Files() {
			h.Get(3, chordapi.Hit{File: file, Owner: 4, Bandwidth: noise.Bandwidth}).Succeeds()
		}
		h.SetWire(searchtest.Wire{})
		hits := h.Search(3, "help")
		for range 2 {
			first, second := h.Get(3, hits[0]), h.Get(3, hits[1])
			first.Succeeds()
			second.Succeeds()
		}
		h.Get(3, h.Search(3, "girl")[0]).Succeeds()
		missing := hits[0]
		missing.File.Name = "Yesterday.mp3"
		h.Get(3, missing).Fails()
		transfer := h.Get(3, hits[0])
		h.Sleep(25 * ms) // one block has come
		h.Crash(hits[0].Owner)
		transfer.Fails()
	})
}
