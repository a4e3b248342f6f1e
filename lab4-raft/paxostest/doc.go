// Package paxostest runs the proposers and acceptors of part 4P on a simulated
// network and checks them.
//
// [Run] starts a [Synod] of proposers and acceptors and a test that acts on it.
// The name is from Lamport's first paper on Paxos. The network can lose, delay,
// duplicate and reorder messages, and nodes can crash and restart. The checker
// observes the messages and the acceptors' disks. The rules are in rules.go, and
// every failure names one of them.
//
// The files check*.go decide whether a safety rule is violated. The files cause_*.go only describe failures that have
// been decided.
package paxostest
