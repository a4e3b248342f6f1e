package solotest

import (
	"runtime"
	"slices"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// The lines of the story for the messages that the server receives.
const (
	tellRequest = "server %d sends: %v"
	tellAnswer  = "server %d replies %q to: %v, sent at %s"
)

// A call is a request of the server. The peer's handler waits until a step lets the reply arrive.
type call struct {
	request // only the receiver is set until the specification has seen the call
	args    any
	sent    time.Duration
	reply   *reply     // nil until the peer has handled the request
	handler chan reply // closed if the reply is lost
}

// A Raft implements the handlers of a peer. Its type name is the service name in calls such as "Raft.RequestVote".
type Raft struct {
	run *run
	id  labrpc.NodeID
}

// RequestVote handles a request of the server.
func (p *Raft) RequestVote(args *raftapi.RequestVoteArgs, out *raftapi.RequestVoteReply) {
	r := p.await(args)
	out.Term, out.VoteGranted = r.term, r.yes
}

// AppendEntries handles a request of the server.
func (p *Raft) AppendEntries(args *raftapi.AppendEntriesArgs, out *raftapi.AppendEntriesReply) {
	r := p.await(args)
	out.Term, out.Success = r.term, r.yes
}

// InstallSnapshot handles a request of the server.
func (p *Raft) InstallSnapshot(args *raftapi.InstallSnapshotArgs, out *raftapi.InstallSnapshotReply) {
	out.Term = p.await(args).term
}

// Ignores records a request for a method of the server's own, which gets no reply.
func (p *Raft) Ignores(string) bool {
	p.run.report(output{own: true})
	return true
}

// await reports a request and waits for its reply. If the reply is lost, await ends the goroutine.
func (p *Raft) await(args any) reply {
	c := &call{to: p.id, args: args, sent: p.run.world.Now(), handler: make(chan reply, 1)}
	if !p.run.report(output{call: c}) {
		runtime.Goexit()
	}
	r, ok := <-c.handler
	if !ok {
		runtime.Goexit()
	}
	return r
}

func (h *run) startPeers() {
	net := h.world.Net()
	h.ends = make([]*labrpc.ClientEnd, h.servers)
	for _, id := range h.Servers {
		if id != h.id {
			h.ends[id] = net.Ends(id)[h.id]
			net.Start(id, func(env *labrpc.Env) { env.Serve(&Raft{h, id}) })
		}
	}
}

// Observe implements [trace.Checker]. It reports the replies and the durable writes of the server.
func (h *run) Observe(e *trace.Event) error {
	ofServer := e.Node == int(h.id)
	durable := e.Kind == trace.Durable || e.Kind == trace.Save && e.Value != trace.Cached
	switch {
	case ofServer && durable && h.part >= partC:
		h.report(output{event: e.ID, image: e.Payload.(*labrpc.Image)})
	case ofServer && e.Kind == trace.Send && e.Reply && e.To != e.From:
		h.mu.Lock()
		to := h.flights[e.Call]
		delete(h.flights, e.Call)
		h.mu.Unlock()
		h.report(output{event: e.ID, reply: e.Payload, to: to})
	case !ofServer && e.Kind == trace.Send && !e.Reply && h.async != nil:
		h.mu.Lock()
		h.flights[e.Call] = h.lastFlight
		h.mu.Unlock()
	case !ofServer && e.Kind == trace.Deliver && !e.Reply:
		h.mu.Lock()
		h.lastSent = e.Cause
		h.mu.Unlock()
	}
	return nil
}

// readRequest passes a request of the server to the specification.
func (h *run) readRequest(c *call) {
	m := &c.request
	m.prev = empty
	switch a := c.args.(type) {
	case *raftapi.RequestVoteArgs:
		m.method, m.from, m.term = requestVote, a.CandidateId, a.Term
		if m.last = h.tree[place{a.LastLogIndex, a.LastLogTerm}]; m.last == nil {
			h.violates(voteUpToDate, "your server sent RequestVote with LastLogIndex %d and LastLogTerm %d, but "+
				"no leader has created such an entry", a.LastLogIndex, a.LastLogTerm)
		}
	case *raftapi.AppendEntriesArgs:
		m.method, m.from, m.term = appendEntries, a.LeaderId, a.Term
		m.last = h.find("an AppendEntries", a.PrevLogIndex, a.PrevLogTerm, a.Entries)
		m.prev = m.last.upTo(a.PrevLogIndex)
		m.commit = a.LeaderCommit
	case *raftapi.InstallSnapshotArgs:
		m.method, m.from, m.term = installSnapshot, a.LeaderId, a.Term
		m.last = h.find("an InstallSnapshot", a.LastIncludedIndex, a.LastIncludedTerm, nil)
		m.commit = a.LastIncludedIndex
		h.onSendSnapshot(m.last, a.Data)
	}
	h.checker.onSend(*m, c.sent)
	contents := *m
	contents.to = raftapi.Nobody
	if !h.inStory[contents] && m.method != requestVote {
		h.inStory[contents] = true
		h.tell("your server sends server %d: %v", m.to, contents)
	}
	if h.eager[m.to] {
		h.handle(c)
	}
}

// handle lets a peer handle a request of the server, unless it has done so. The reply stays in the network.
func (h *run) handle(c *call) {
	if c.reply == nil {
		c.reply = new(h.peers[c.to].handle(c.request))
	}
}

// answer lets the reply to a request of the server arrive.
func (h *run) answer(c *call) {
	h.handle(c)
	r := *c.reply
	routine := c.method == appendEntries && r.yes && c.term == h.term && c.prev == c.last &&
		c.last.index <= h.links[c.to].match && h.now-c.sent < sendLag
	if !routine {
		h.tell(tellAnswer, c.to, r, c.request, instant(c.sent))
	}
	h.checker.onAnswer(c.request, c.sent, r)
	c.handler <- r
	h.calls = slices.DeleteFunc(h.calls, func(other *call) bool { return other == c })
	h.until(lag+ms, func() bool { return h.term >= h.mustAdopt.term })
}

// An instant is a time of the run in the story.
type instant time.Duration

func (at instant) String() string { return trace.Seconds(time.Duration(at)) }

// loseOldCalls loses the replies to calls that are about to time out.
func (h *run) loseOldCalls() {
	for len(h.calls) > 0 && h.now-h.calls[0].sent > labrpc.DefaultCallTimeout-lag {
		close(h.calls[0].handler)
		h.calls = h.calls[1:]
	}
}

// loseCalls loses the replies to all calls.
func (h *run) loseCalls() {
	for _, o := range h.takeOutputs() {
		if o.call != nil {
			h.calls = append(h.calls, o.call)
		}
	}
	for _, c := range h.calls {
		close(c.handler)
	}
	h.calls = nil
}

// A wireReply combines the fields of all reply types, so that any reply can be decoded into it.
type wireReply struct {
	Term        int
	Success     bool
	VoteGranted bool
}

// handlerLimit is how long a handler may take while the service receives.
const handlerLimit = applyLag

// deliver lets a request of a peer arrive. It calls accepted if the server grants its vote or confirms the log.
func (h *run) deliver(m request, accepted func()) {
	h.tell(tellRequest, m.from, m)
	h.lastRequest = &m
	if h.async != nil {
		h.launch(m, accepted)
		return
	}
	h.onRequest(m)
	go h.ends[m.from].Call(string(m.method), m.args(), new(wireReply))
	h.awaitReply()
	if h.lastReplySent.yes {
		accepted()
	}
}

// awaitReply waits for the server's reply. If it takes long, the service receives again, because the handler may wait
// for it.
func (h *run) awaitReply() {
	replied := func() bool { return h.pendingRequest == nil }
	if h.until(sendLag, replied) {
		return
	}
	h.setBusy(false)
	before := h.applied
	if h.until(h.ElectionMin-tickLength-sendLag-ms, replied) {
		return
	}
	if h.applied != before {
		// The handler waits for many messages to the service. The server may start elections meanwhile, and then the
		// reply does not show what it has done with the request.
		panic(undecidable{})
	}
	if !h.until(handlerLimit, replied) {
		h.isReplyOverdue = true
		h.onNoReply()
	}
}

// readReply passes a reply of the server to the specification. to is nil in a run without pauses.
func (h *run) readReply(payload trace.Payload, to *flight) {
	if to != nil {
		h.land(to, h.decodeReply(payload, to.request))
		return
	}
	h.lastReplySent = h.decodeReply(payload, h.pendingRequest.request)
	h.tell("your server replies %q", h.lastReplySent)
	h.onReply(h.lastReplySent)
}

// decodeReply returns the server's reply to m.
func (h *run) decodeReply(payload trace.Payload, m request) reply {
	var w wireReply
	if err := payload.Unmarshal(&w); err != nil {
		h.violates(messageIsReadable, "the reply to %s cannot be decoded: %v", m.method, err)
	}
	r := reply{method: m.method, term: w.Term}
	switch m.method {
	case requestVote:
		r.yes = w.VoteGranted
	case appendEntries:
		r.yes = w.Success
	case installSnapshot:
		r.yes = w.Term == m.term
	}
	return r
}
