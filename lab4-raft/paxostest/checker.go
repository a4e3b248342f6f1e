package paxostest

import (
	"bytes"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/labgob"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

const (
	prepareMethod = "Acceptor.Prepare"
	acceptMethod  = "Acceptor.Accept"
)

// States that the test writes into the trace: the argument and the result of Propose.
// They have a Text, so that they cannot be confused with states that the
// proposer writes itself.
const (
	proposesKey = "proposes"
	returnsKey  = "returns"
	byTheTest   = "called by the test"
)

// A Bench describes the nodes that a checker observes.
type Bench struct {
	Acceptors []labrpc.NodeID
	Played    []labrpc.NodeID                   // scripted proposers, whose messages are not checked
	Past      map[labrpc.NodeID]*paxosapi.Saved // what was on the acceptors' disks before the run
}

// majority reports whether n acceptors are a majority.
func (b *Bench) majority(n int) bool { return 2*n > len(b.Acceptors) }

// A checker observes the messages, the acceptors' disks, and the arguments and results of
// Propose.
type checker struct {
	Bench
	tolerate Slips // set before the first event

	calls   map[int64]*call // by the number of the call
	replies map[int64]reply // by the event in which they were sent

	acceptors map[int]*acceptor
	values    map[paxosapi.Number]map[string]bool // the values proposed with each number

	votes       map[proposal]map[int]int64 // by acceptor: the event that shows its acceptance
	first       *proposal                  // the first chosen proposal
	firstEvents []int64                    // the events that show it

	own     map[int]map[string]bool // by proposer: the values passed to Propose
	numbers map[paxosapi.Number]*use
}

// newChecker returns a checker of all safety rules.
func newChecker(b Bench) *checker {
	j := &checker{
		Bench:     b,
		calls:     make(map[int64]*call),
		replies:   make(map[int64]reply),
		acceptors: make(map[int]*acceptor),
		values:    make(map[paxosapi.Number]map[string]bool),
		votes:     make(map[proposal]map[int]int64),
		own:       make(map[int]map[string]bool),
		numbers:   make(map[paxosapi.Number]*use),
	}
	for _, a := range b.Acceptors {
		known := &acceptor{times: make(map[paxosapi.Number]int)}
		j.acceptors[int(a)] = known
		if s := b.Past[a]; s != nil {
			known.disk = *s
			known.confirmed = confirmed{promised: max(s.Promised, s.AcceptedNumber), accepted: s.AcceptedNumber}
			known.highest = known.confirmed.promised
			j.value(s.AcceptedNumber, s.AcceptedValue)
			if s.AcceptedNumber != 0 {
				j.vote(proposal{s.AcceptedNumber, s.AcceptedValue}, int(a), 0)
			}
		}
	}
	for p, by := range j.votes {
		if j.majority(len(by)) && (j.first == nil || p.number < j.first.number) {
			j.first = &p
		}
	}
	return j
}

// A call is a request.
type call struct {
	acceptor int
	prepare  bool // false for an Accept
	number   paxosapi.Number
	value    string // of an Accept

	arrived bool
	before  confirmed // what the acceptor had confirmed when the request first arrived
}

// A reply is the reply to a call.
type reply struct {
	*call
	yes      bool
	highest  paxosapi.Number
	accepted paxosapi.Number // the accepted proposal in a promise
	value    string          // of that
}

func (j *checker) observe(e *trace.Event) *trace.RuleError {
	switch {
	case e.Kind == trace.Save && e.Value != trace.Cached, e.Kind == trace.Durable:
		return j.saved(e)
	case e.Kind == trace.State && e.Key == proposesKey && e.Text == byTheTest:
		j.proposes(e)
	case e.Kind == trace.State && e.Key == returnsKey && e.Text == byTheTest:
		return j.checkResult(e)
	case e.Method != prepareMethod && e.Method != acceptMethod:
	case e.Kind == trace.Send && !e.Reply:
		return j.requestSent(e)
	case (e.Kind == trace.Deliver || e.Kind == trace.Duplicate) && !e.Reply:
		j.arrives(e, j.calls[e.Call])
	case e.Kind == trace.Send:
		return j.replySent(e)
	case e.Kind == trace.Deliver:
		if r := j.replies[e.Cause]; r.call != nil && r.prepare && r.yes {
			j.promised(e, r)
		}
	}
	return nil
}

// requestSent decodes and checks a request.
func (j *checker) requestSent(e *trace.Event) *trace.RuleError {
	t := &call{acceptor: e.To, prepare: e.Method == prepareMethod}
	j.calls[e.Call] = t
	if t.prepare {
		var args paxosapi.PrepareArgs
		if err := e.Payload.Unmarshal(&args); err != nil {
			return simtest.Unreadable(e, err)
		}
		t.number = args.Number
		_, b := j.checkNumber(e, t)
		return b
	}
	var args paxosapi.AcceptArgs
	if err := e.Payload.Unmarshal(&args); err != nil {
		return simtest.Unreadable(e, err)
	}
	t.number, t.value = args.Number, args.Value
	j.value(t.number, t.value)
	return j.checkAccept(e, t)
}

// replySent decodes and checks a reply.
func (j *checker) replySent(e *trace.Event) *trace.RuleError {
	r := reply{call: j.calls[e.Call]}
	if r.prepare {
		var said paxosapi.PrepareReply
		if err := e.Payload.Unmarshal(&said); err != nil {
			return simtest.Unreadable(e, err)
		}
		r.yes, r.highest = said.Promised, said.Highest
		r.accepted, r.value = said.AcceptedNumber, said.AcceptedValue
	} else {
		var said paxosapi.AcceptReply
		if err := e.Payload.Unmarshal(&said); err != nil {
			return simtest.Unreadable(e, err)
		}
		r.yes, r.highest = said.Accepted, said.Highest
	}
	j.replies[e.ID] = r
	if b := j.checkReply(e, r); b != nil || r.prepare || !r.yes {
		return b
	}
	return j.checkChosen(e, r.number, r.call.value)
}

// saved records the state on the disk of an acceptor.
func (j *checker) saved(e *trace.Event) *trace.RuleError {
	image, ok := e.Payload.(interface{ State() []byte }) // a *labrpc.Image
	if !ok || j.acceptors[e.Node] == nil {
		return nil
	}
	var s paxosapi.Saved
	if err := labgob.NewDecoder(bytes.NewReader(image.State())).Decode(&s); err != nil {
		return Rules.BrokenAt(PromiseOnDisk, e,
			"the state that acceptor %d saved cannot be decoded with labgob as a paxosapi.Saved: %v", e.Node, err).
			Because("The tests read the disks, so use labgob to save a struct with the fields of paxosapi.Saved.")
	}
	j.acceptors[e.Node].disk = s
	if s.AcceptedNumber == 0 {
		return nil
	}
	return j.checkChosen(e, s.AcceptedNumber, s.AcceptedValue)
}

// A proposal is a number and a value. If all proposers are correct, each number
// has only one value.
type proposal struct {
	number paxosapi.Number
	value  string
}
