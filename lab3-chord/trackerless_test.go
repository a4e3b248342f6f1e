package chord_test

import (
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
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
// node 2 is the owner. It has all peers after each has announced itself once more. Finally,
// node 4 restarts and becomes the owner again, so node 0 must not have given up on it.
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
		m.Restart(4)
		m.InCharge(film, 4)
		m.Sleep(m.Options.Period)
		m.Announce(film, 0, 1, 2, 3)
		m.ExpectFound(swarmtest.AskedEachTime, film, 3, 0, 1, 2)
	})
}

// Node 3 stops announcing itself for one torrent, but continues for another. The owner must drop it from the first
// torrent after Forget, and later drop the other silent peers too. Finally, the torrent gets a new owner that doesn't
// know any peers yet, so Announce must not return peers from earlier replies.
func TestSilentAreGone3E(t *testing.T) {
	unusual := chordapi.SwarmOptions{
		Period: 9 * time.Second, Forget: 30 * time.Second, View: 20,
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

// A torrent's owner changes from node 1 to node 2, although node 1 is still up. Peers must look up the owner for each
// announcement instead of returning to node 1. Node 1 still owns another torrent and must keep that torrent's list.
//
// In the second run, there are twelve peers and View is 5, so a reply must list only five. In the third run, the
// table can't find an owner, so Announce must return false.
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

// Your Torrent uses your Trackerless as its Finder, and the tracker is down. Peer 1 has the file, and peer 5 arrives
// after the others have become neighbours. The node that owns the info hash crashes before peer 6 arrives. All peers
// must find each other and download the file.
func TestSwarmWhoseTrackerDied3E(t *testing.T) {
	oracle := swarmtest.NewOracle()
	finder := func(env *labrpc.Env) chordapi.Finder {
		trackerless := chord.NewTrackerless(env, oracle.At(env), chordapi.UsualSwarm())
		env.Serve(trackerless)
		return trackerless
	}
	crowd := swarmtest.Crowd{Peers: 6, Chunks: 8, Seeds: peers(1), Late: peers(5, 6), Finder: finder}
	runSwarm(t, tolerantSwarm(crowd), func(s *swarmtest.Swarm) {
		s.CrashTracker()
		oracle.InCharge(s.Meta.InfoHash.Key(), 2)
		s.WaitForFile(swarmtest.SwarmGoesOn, time.Minute, 2, 3, 4)
		s.Join(5)
		s.WaitForFile(swarmtest.SwarmGoesOn, time.Minute, 5)
		s.Sleep(s.Options.Period)
		s.Crash(2)
		oracle.InCharge(s.Meta.InfoHash.Key(), 3)
		s.Sleep(s.Options.Period)
		s.Join(6)
		s.WaitForFile(swarmtest.SwarmGoesOn, time.Minute, 6)
	})
}
