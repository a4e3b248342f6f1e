// Package testprocess starts the compiled tests of a lab, and reports how they ended.
//
//	b := testprocess.Binary{Path: "lab4-raft.test", Dir: "lab4-raft"}
//	r, err := b.Test(ctx, testprocess.Tests{Tests: []string{"TestElection4A"}, Limit: time.Minute})
//	if d := r.Death(code); d != nil {
//		fmt.Println(d.Rule, d.Text) // for example a panic
//	}
//
// The student's program may do anything, so it runs in its own process: a panic ends only that process. [Binary.Test]
// runs tests once. A [Process] keeps running and serves requests, each of which runs schedules on a test's nodes.
//
// This package prints nothing. Package screen lays out a failure, and package stack words the messages about processes
// that end early.
package testprocess
