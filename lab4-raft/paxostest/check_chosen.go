package paxostest

import (
	"distlabs/lab4-raft/paxosapi"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

func (j *checker) vote(p proposal, acceptor int, event int64) {
	if j.votes[p] == nil {
		j.votes[p] = make(map[int]int64)
	}
	if _, again := j.votes[p][acceptor]; !again {
		j.votes[p][acceptor] = event
	}
}

// checkChosen records an acceptance, and checks [OneValueChosen]: each proposal that a majority has accepted must
// have the value of the first one. An acceptor has accepted a proposal if it has replied so, or if the proposal is on
// its disk. So a value can be chosen before a proposer has received the acceptances.
func (j *checker) checkChosen(e *trace.Event, n paxosapi.Number, value string) *trace.RuleError {
	p := proposal{n, value}
	j.vote(p, e.Node, e.ID)
	if !j.majority(len(j.votes[p])) {
		return nil
	}
	nodes, events := j.acceptances(p)
	if j.first == nil {
		j.first, j.firstEvents = &p, events
	}
	if j.first.value != value {
		return j.secondValueChosen(p, nodes, events)
	}
	return nil
}

// acceptances returns the acceptors that have accepted a proposal, and the events that show it.
func (j *checker) acceptances(p proposal) (nodes []int, events []int64) {
	for _, a := range j.Acceptors {
		event, ok := j.votes[p][int(a)]
		if ok {
			nodes = append(nodes, int(a))
		}
		if event != 0 { // 0 if it was on the disk before the run
			events = append(events, event)
		}
	}
	return nodes, events
}

// checkResult checks [ReturnedIsChosen]: Propose must return the chosen value. A proposer may return it as soon as
// it has found it in the promises of a majority.
func (j *checker) checkResult(e *trace.Event) *trace.RuleError {
	switch {
	case j.first == nil:
		return Rules.BrokenAt(ReturnedIsChosen, e,
			"Propose on proposer %d returned %q, but no proposal has been accepted by a majority",
			e.Node, about.Value(e.Node, "result", e.Value))
	case j.first.value != e.Value:
		return Rules.BrokenAt(ReturnedIsChosen, e,
			"Propose on proposer %d returned %q, but %q was chosen with number %d",
			e.Node, about.Value(e.Node, "result", e.Value), about.Value(e.Node, "chosen", j.first.value),
			j.first.number)
	}
	return nil
}
