// Package solotest tests one Raft server (parts 4A to 4D) in a generated environment. The test plays the other
// servers and the service, draws inputs that a correct cluster could produce, and compares everything that the
// server does with a specification. Tests use it through package rafttest:
//
//	rafttest.Run(t, raft.MakeWith, rafttest.Options{Generated: 1000}, nil)
//
// Start reading at spec.go.
//
//	spec.go       the limits and the state of the specification
//	spec_*.go     what one server may do, part by part
//	async.go      what it may do if its goroutines stop between critical sections
//	knowledge.go  the bookkeeping of the specification
//	blame.go      which rule an observation violates, if several are possible
//	names.go      the names of the rules
//	log.go        the logs of a run, as one tree
//	message.go    requests and replies
//	peers.go      the other servers
//	generator.go  draws the setup and the steps of a run
//	steps.go      the steps with at most one input
//	sequences.go  the steps with several inputs
//	run.go        lets time pass, and passes observations to the specification
//	wire.go       sends and receives messages
//	service.go    calls the server's methods, and receives its commands
//	pauses.go     stops goroutines, and lets requests overlap
//	overtaking.go the inputs that arrive while a goroutine is stopped
//
// Inputs are legal by construction: the other servers win elections and commit entries by the rules of Figure 2. The
// network may delay a message without limit, so each request that a leader could have sent may arrive at any
// later time.
//
// Without [Config.Pauses], the server receives one input at a time. With it, a goroutine may stop while further inputs
// arrive, and only the weaker demands of async.go count. The test leaves sizes, long durations, the distribution of
// timeouts, and a program's own fields and methods to the tests of clusters.
package solotest
