package rafttest

import (
	"fmt"

	"distlabs/lab4-raft/raftapi"
)

// Expect fails the test with a violation of rule unless got equals want. The
// message includes the last request of a scripted server, which got usually depends
// on.
func (c *Cluster) Expect(rule string, got, want any) {
	if !same(got, want) {
		c.failResult(rule, got, want)
	}
}

// ExpectReplyTerm is like Expect, for the term in the last reply to a scripted server.
func (c *Cluster) ExpectReplyTerm(rule string, got, want raftapi.Term) {
	if got != want {
		last, _ := c.lastAsked()
		c.failReply(rule, last, fmt.Sprintf("Term=%d", got), fmt.Sprintf("Term=%d%s", want, hint(got, want)))
	}
}

// ExpectVote fails the test with a violation of rule unless a server has granted
// its vote to a scripted candidate, or refused it if want is false. Call it
// directly after [Peer.RequestVote].
func (c *Cluster) ExpectVote(rule string, reply raftapi.RequestVoteReply, want bool) {
	if reply.VoteGranted != want {
		c.failVote(rule, reply, want)
	}
}

// ExpectSuccess is like ExpectVote, for the reply to [Peer.AppendEntries].
func (c *Cluster) ExpectSuccess(rule string, reply raftapi.AppendEntriesReply, want bool) {
	if reply.Success != want {
		c.failSuccess(rule, want)
	}
}
