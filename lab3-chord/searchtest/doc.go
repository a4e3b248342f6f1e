// Package searchtest runs the student's nodes that search for files (3A) in simulated worlds, and checks their
// messages and results. Each system has its own world:
//
//	Hub      napster.go   Napster: an index and its peers
//	Overlay  gnutella.go  Gnutella: servents
//	Tiers    kazaa.go     KaZaA: supernodes and ordinary nodes
//
// For example, servents 0 to 3 form a line, and a query must reach those that are at most two hops away:
//
//	line := searchtest.Gnutella{Graph: searchtest.Line(4), TTL: 2}
//	searchtest.RunGnutella(t, chord.NewLibrary, chord.NewServent, line, func(o *searchtest.Overlay) {
//		o.ExpectBall(o.Search(0, "help"))
//	})
//
// The steps that all worlds have, such as Crash and WaitFor, are in package peertest. The files check_*.go decide
// whether a rule is violated, and the files cause*.go explain a violation after that.
package searchtest
