// Package testrun starts the compiled tests of a lab, and reports how they ended.
//
//	b := testrun.Binary{Path: "lab4-raft.test", Dir: "lab4-raft"}
//	r, err := b.Test(ctx, testrun.Tests{Tests: []string{"TestElection4A"}, Limit: time.Minute})
//	if d := r.Death(code); d != nil {
//		fmt.Println(d.Rule, d.Text) // for example a panic
//	}
//
// The student's program may do anything, so it runs in a process of its own: a panic ends only that process. A
// [Process] continues to run, and lets the nodes of a test follow schedules.
//
// The messages about processes that end early are in package stack, in endings.go.
package testrun
