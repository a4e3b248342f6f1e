package chord_test

import (
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
)

var film, song = chordapi.InfoHash{0xf1}, chordapi.InfoHash{0x50}

func runMeeting(t *testing.T, o swarmtest.Meetings, body func(m *swarmtest.Meeting)) {
	t.Helper()
	swarmtest.RunMeeting(t, chord.NewTrackerless, o, body)
}

// Node 3 owns two torrents. Each peer that announces itself learns of the earlier ones,
// and so does node 3 itself.
func TestPeersFindEachOther3E(t *testing.T) {
	runMeeting(t, swarmtest.Meetings{Machines: 4}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 3)
		m.InCharge(song, 3)
		m.ExpectFound(swarmtest.PeersAreFound, film, 0)
		m.ExpectFound(swarmtest.PeersAreFound, film, 1, 0)
		m.ExpectFound(swarmtest.PeersAreFound, song, 2)
		m.ExpectFound(swarmtest.PeersAreFound, film, 3, 0, 1)
		m.ExpectFound(swarmtest.PeersAreFound, song, 0, 2)
		m.ExpectFound(swarmtest.PeersAreFound, film, 0, 1, 3)
	})
}

// Ten peers announce themselves at the same time, and none of them is lost.
func TestAllAtOnce3E(t *testing.T) {
	runMeeting(t, swarmtest.Meetings{Machines: 10, RealTime: true}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 0)
		m.AnnounceAtOnce(film, machines(0, 9)...)
		m.ExpectFound(swarmtest.PeersAreFound, film, 0, machines(1, 9)...)
		m.ExpectFound(swarmtest.PeersAreFound, film, 9, machines(0, 8)...)
	})
}

// Node 4, the owner, crashes. Until the table has a new owner, announcements fail. Then
// node 2 is the owner. It has all peers after each has announced itself once more.
func TestMachineInChargeDies3E(t *testing.T) {
	runMeeting(t, swarmtest.Meetings{Machines: 5}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 4)
		m.Announce(film, 0, 1, 2)
		m.ExpectFound(swarmtest.PeersAreFound, film, 3, 0, 1, 2)
		m.Net().Crash(4)
		m.ExpectNobody(film, 0)
		m.InCharge(film, 2)
		m.Announce(film, 0, 1, 2, 3)
		m.ExpectFound(swarmtest.AskedEachTime, film, 0, 1, 2, 3)
		m.ExpectFound(swarmtest.AskedEachTime, film, 3, 0, 1, 2)
	})
}

// Node 3 is silent for too long and is forgotten, although it announces itself for another torrent. Later, so are all
// except the peer that announces itself. The owner must not name peers that it has forgotten. Then another node is the
// owner, which knows no peers yet. Node 1 must not get those that it was told of long ago.
func TestSilentAreGone3E(t *testing.T) {
	unusual := chordapi.SwarmOptions{
		Tracker: 20, Period: 9 * time.Second, Forget: 30 * time.Second, View: 20,
		Slots: 1, Choke: 4 * time.Second, Optimistic: 12 * time.Second, Tell: 3 * time.Second, Uplink: 300 * ms,
	}
	runMeeting(t, swarmtest.Meetings{Machines: 4, Options: unusual}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 0)
		m.InCharge(song, 0)
		m.Announce(film, 1, 2, 3)
		m.Sleep(m.Options.Forget - time.Second)
		m.ExpectFound(swarmtest.SilentAreGone, film, 1, 2, 3)
		m.Announce(film, 2)
		m.Announce(song, 3)
		m.Sleep(m.Options.Period + 2*time.Second)
		m.ExpectFound(swarmtest.SilentAreGone, film, 1, 2)
		m.Sleep(m.Options.Forget + m.Options.Period + time.Second)
		m.ExpectFound(swarmtest.SilentAreGone, film, 2)
		m.Sleep(m.Options.Forget + m.Options.Period + time.Second)
		m.InCharge(film, 3)
		m.ExpectFound(swarmtest.SilentAreGone, film, 1)
	})
}

// Node 1 was the owner and is still up, but now node 2 is the owner. Peers must look for the owner at each
// announcement, and not return to the old one. Node 1 still owns another torrent, and must keep its list. In the second
// run there are twelve peers, and each reply must name only five. In the third run, the table finds no owner, so
// Announce must return false.
func TestAnotherComesToBeInCharge3E(t *testing.T) {
	runMeeting(t, swarmtest.Meetings{Machines: 4}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 1)
		m.InCharge(song, 1)
		m.Announce(film, 0, 1)
		m.Announce(song, 0, 2)
		m.InCharge(film, 2)
		m.Announce(film, 0, 1, 2)
		m.ExpectFound(swarmtest.AskedEachTime, film, 3, 0, 1, 2)
		m.ExpectFound(swarmtest.AskedEachTime, film, 0, 1, 2, 3)
		m.ExpectFound(swarmtest.PeersAreFound, song, 3, 0, 2)
	})
	o := chordapi.UsualSwarm()
	o.View = 5
	runMeeting(t, swarmtest.Meetings{Machines: 12, Options: o}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 11)
		m.Announce(film, machines(0, 11)...)
		m.ExpectSome(film, 0, 5)
	})
	runMeeting(t, swarmtest.Meetings{Machines: 2}, func(m *swarmtest.Meeting) { m.ExpectNobody(film, 1) })
}
