// Package chordtest runs the student's distributed hash tables, and checks their messages, results and tables. Each
// system has its own world:
//
//	Ring      ring*.go      Chord (3C, 3D)
//	Grove     kademlia*.go  Kademlia (3K)
//	Machines  machines.go   any distributed hash table (3E, 3K)
//
// The files check_*.go decide whether a rule is violated. The files cause*.go explain a violation after that.
//
// For example, node 8 joins, and its successor, the scripted node 12, has no keys for it:
//
//	chordtest.RunRing(t, chord.NewChord, circle, func(c *chordtest.Ring) {
//		c.While(func() { c.Join(8, 4) }, func() {
//			c.Play(12).WaitFor(chordtest.JoinSucceeds, "Notify")
//			c.Play(12).Send(8, "Chord.Take", &chordapi.TakeArgs{From: c.Contact(12)}, &chordapi.TakeReply{})
//		})
//		c.ExpectPredecessor(chordtest.Neighbours, 8, 4)
//	})
//
// The methods of a world, such as [Ring.ExpectPredecessor], are steps that several tests have in common. What only one
// test needs is written in this test. The steps that all worlds have, such as While and WaitFor, are in package
// peertest. The other parts of the lab have packages of their own: searchtest (3A) and swarmtest (3B, 3E).
package chordtest
