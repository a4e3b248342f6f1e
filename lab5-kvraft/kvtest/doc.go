// Package kvtest provides the tests of lab 5 with a simulated key-value service, its
// clients and the checkers.
//
// There are three kinds of tests:
//
//   - [Run] runs the whole service with its Raft and real clerks. At the end the history of
//     all calls must be linearizable.
//   - [OnLogs] runs servers whose Raft is scripted by the test, see [Log].
//   - [OnServers] runs clerks whose servers are scripted by the test, see [Play].
//
// The files check_*.go and the methods Expect… decide whether a rule is violated. The files cause*.go only describe
// failures that have been decided.
package kvtest
