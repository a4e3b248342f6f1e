package rafttest

import (
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// RequestVote sends a vote request to a server and waits for the reply. ok is
// false if no reply arrives before the timeout of the call.
func (p *Peer) RequestVote(to labrpc.NodeID, args raftapi.RequestVoteArgs) (reply raftapi.RequestVoteReply, ok bool) {
	ok = p.end(to).Call("Raft.RequestVote", &args, &reply)
	if ok && reply.VoteGranted {
		reply.Term = p.c.replyTerm(to, args.Term, reply.Term)
	}
	return reply, ok
}

// AppendEntries sends entries or a heartbeat to a server and waits for the reply.
func (p *Peer) AppendEntries(
	to labrpc.NodeID, args raftapi.AppendEntriesArgs,
) (reply raftapi.AppendEntriesReply, ok bool) {
	ok = p.end(to).Call("Raft.AppendEntries", &args, &reply)
	if ok {
		reply.Term = p.c.replyTerm(to, args.Term, reply.Term)
	}
	return reply, ok
}

// InstallSnapshot sends a snapshot to a server and waits for the reply.
func (p *Peer) InstallSnapshot(
	to labrpc.NodeID, args raftapi.InstallSnapshotArgs,
) (reply raftapi.InstallSnapshotReply, ok bool) {
	p.c.mu.Lock()
	p.c.included[args.LastIncludedIndex] = args.LastIncludedTerm
	p.c.mu.Unlock()
	ok = p.end(to).Call("Raft.InstallSnapshot", &args, &reply)
	if ok {
		reply.Term = p.c.replyTerm(to, args.Term, reply.Term)
	}
	return reply, ok
}

func (p *Peer) end(to labrpc.NodeID) *labrpc.ClientEnd {
	p.c.mu.Lock()
	defer p.c.mu.Unlock()
	return p.c.ends[p.id][to]
}

// Votes returns the vote requests that the peer has received.
func (p *Peer) Votes() []raftapi.RequestVoteArgs { return heard(p, &p.votes) }

// Appends returns the AppendEntries requests that the peer has received.
func (p *Peer) Appends() []raftapi.AppendEntriesArgs { return heard(p, &p.appends) }

func heard[A any](p *Peer, kept *[]A) []A {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(*kept)
}

// aside describes the last request for a method that the peer does not have, or
// returns "".
func (p *Peer) aside() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.other == "" {
		return ""
	}
	return fmt.Sprintf("; it received Raft.%s, which is not in package raftapi, and did not reply", p.other)
}

// Forget deletes the recorded requests.
func (p *Peer) Forget() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.votes, p.appends, p.images = nil, nil, nil
	p.other = ""
	p.forgotAt = p.c.Now()
}

// since returns " since 1.200s" for a sentence about the recorded requests, or "" if none have been deleted.
func (p *Peer) since() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.forgotAt == 0 {
		return ""
	}
	return " since " + trace.Seconds(p.forgotAt)
}

// WaitForVoteRequest waits until the peer receives a vote request with a term
// above the given one, and returns the request.
func (p *Peer) WaitForVoteRequest(above raftapi.Term) raftapi.RequestVoteArgs {
	return await(p, CandidateAsksAll, fmt.Sprintf("a RequestVote with a term above %d", above), &p.votes,
		func(a raftapi.RequestVoteArgs) bool { return a.Term > above })
}

// WaitForAppend waits until the peer receives an AppendEntries for which cond
// returns true, and returns the request. The text what describes it, for example
// "an entry of term 3".
func (p *Peer) WaitForAppend(what string, cond func(a raftapi.AppendEntriesArgs) bool) raftapi.AppendEntriesArgs {
	return await(p, LeaderReplicates, "an AppendEntries with "+what, &p.appends, cond)
}

// WaitForSnapshot waits until the peer receives a snapshot, and returns the
// request.
func (p *Peer) WaitForSnapshot() raftapi.InstallSnapshotArgs {
	return await(p, LeaderReplicates, "an InstallSnapshot", &p.images, func(raftapi.InstallSnapshotArgs) bool {
		return true
	})
}

// await waits for the first recorded request for which cond returns true. It returns as soon as the request has
// arrived, so that the test's next step comes before any later request.
func await[A any](p *Peer, rule, what string, kept *[]A, cond func(A) bool) (args A) {
	hasArrived := func() bool {
		all := heard(p, kept)
		i := slices.IndexFunc(all, cond)
		if i >= 0 {
			args = all[i]
		}
		return i >= 0
	}
	if !p.c.Await(p.c.patience(), hasArrived) {
		what := fmt.Sprintf("the scripted server %d has not received %s%s%s", p.id, what, p.since(), p.aside())
		p.c.failWait(lack{rule: rule, what: what, among: Group{p.id}})
	}
	return args
}

// firstVoteRequest returns when a candidate first sent a vote request that has just arrived. Earlier copies are lost if
// the candidate sends them before its peers have started.
func (c *Cluster) firstVoteRequest(arrived raftapi.RequestVoteArgs) time.Duration {
	for _, m := range c.recent.Calls(0).Of("Raft.RequestVote") {
		var sent raftapi.RequestVoteArgs
		if m.Payload.Unmarshal(&sent) == nil && sent == arrived {
			return m.At
		}
	}
	return c.Now()
}

// ExpectNoResend waits for d. The test fails with a violation of [MatchGoesForward] if the peer is sent entries or a
// snapshot that it has acknowledged. It fails at that instant, before the peer's reply can repair the leader's indexes.
// situation describes what the test has done with an earlier reply.
func (p *Peer) ExpectNoResend(acknowledged raftapi.Index, d time.Duration, situation string) {
	end := p.c.Now() + d
	seen := newView(CheckerOptions{Machines: len(p.c.up), Tolerate: MissingIndexes})
	p.c.Check(trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		if e.Kind != trace.Send || e.Reply || e.To != int(p.id) || e.At > end {
			return nil
		}
		seen.Observe(e) // decodes the message
		r := seen.sentRequest
		if r == nil || !r.repeats(acknowledged) {
			return nil
		}
		return resent(e, r, acknowledged, situation)
	}))
	p.c.Sleep(d)
}

// repeats reports whether a request has entries up to this index, or a snapshot that ends no later.
func (r *request) repeats(acknowledged raftapi.Index) bool {
	if r.kind == installRequest {
		return r.index <= acknowledged
	}
	return len(r.entries) > 0 && r.index < acknowledged
}

// WaitForElections waits until the peer has received vote requests of count
// different terms. It does not reply to them. It returns when each election began.
func (p *Peer) WaitForElections(count int) []time.Duration {
	var mu sync.Mutex
	var began []time.Duration // protected by mu, like term
	var term raftapi.Term
	p.Answers(Script{Vote: func(a raftapi.RequestVoteArgs) raftapi.RequestVoteReply {
		mu.Lock()
		if a.Term > term {
			term = a.Term
			began = append(began, p.c.Now())
			if len(began) == 1 {
				began[0] = p.c.firstVoteRequest(a)
			}
		}
		mu.Unlock()
		runtime.Goexit() // sends no reply
		return raftapi.RequestVoteReply{}
	}})
	seen := 0
	for seen < count {
		p.c.waitAny(func() lack {
			mu.Lock()
			defer mu.Unlock()
			if len(began) > seen {
				seen = len(began)
				return lack{}
			}
			what := fmt.Sprintf("the scripted server %d has not received a RequestVote with a term above %d%s",
				p.id, term, p.aside())
			return lack{rule: CandidateAsksAll, what: what, among: Group{p.id}}
		})
	}
	p.Answers(Silent)
	mu.Lock()
	defer mu.Unlock()
	return began[:count]
}
