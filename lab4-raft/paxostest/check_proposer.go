package paxostest

import (
	"slices"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A use describes how a number is used.
type use struct {
	proposer, life int
	event          int64            // the first event with this number
	promises       map[int]proposal // by acceptor: the accepted proposal in its promise
	events         []int64          // the arrivals of these promises
	value          *string          // of its Accepts
}

// proposes records a call of Propose.
func (j *checker) proposes(e *trace.Event) {
	if j.own[e.Node] == nil {
		j.own[e.Node] = make(map[string]bool)
	}
	j.own[e.Node][e.Value] = true
}

// checkNumber records the use of a number, and checks [UniqueNumbers]: it must be positive, and only one incarnation
// of one proposer may use it. A scripted proposer cannot know how the others divide the numbers among themselves, so
// they may use its numbers too.
func (j *checker) checkNumber(e *trace.Event, t *call) (*use, *trace.RuleError) {
	u := j.numbers[t.number]
	if u == nil || j.plays(u.proposer) && !j.plays(e.Node) {
		u = &use{proposer: e.Node, life: e.Life, event: e.ID, promises: make(map[int]proposal)}
		j.numbers[t.number] = u
	}
	unique := u.proposer == e.Node && u.life == e.Life
	if j.plays(e.Node) || t.number > 0 && unique {
		return u, nil
	}
	return u, numberNotUnique(e, t, u)
}

func (j *checker) plays(node int) bool {
	return slices.Contains(j.Played, labrpc.NodeID(node))
}

// promised records a promise that has arrived.
func (j *checker) promised(e *trace.Event, r reply) {
	u := j.numbers[r.number]
	if _, twice := u.promises[r.acceptor]; !twice {
		u.promises[r.acceptor] = proposal{r.accepted, r.value}
		u.events = append(u.events, e.ID)
	}
}

// checkAccept checks an Accept that is sent. Its number must have only one value ([UniqueNumbers]), a majority must
// have promised it ([MajorityOfDistinct]), and these promises must allow the value ([HighestAcceptedWins]). The
// proposer need not have used all promises that have arrived, but those of a majority.
func (j *checker) checkAccept(e *trace.Event, t *call) *trace.RuleError {
	u, b := j.checkNumber(e, t)
	switch {
	case b != nil || j.plays(e.Node):
		return b
	case u.value != nil && *u.value != t.value:
		return secondValue(e, t, u)
	case !j.majority(len(u.promises)):
		return j.tooFewPromises(e, t, u)
	case !j.allowed(e.Node, u, t.value):
		return j.valueNotAllowed(e, t, u)
	}
	u.value = &t.value
	return nil
}

// allowed reports whether a majority of the promises allows a value. Either one of
// these promises contains the value with the largest number, or none contains a
// proposal and the value is the proposer's own.
func (j *checker) allowed(proposer int, u *use, value string) bool {
	if j.own[proposer][value] && j.majority(upTo(u, 0)) {
		return true
	}
	for _, p := range u.promises {
		if p.number != 0 && p.value == value && j.majority(upTo(u, p.number)) {
			return true
		}
	}
	return false
}

// upTo returns the number of promises whose accepted proposal has at most number
// n.
func upTo(u *use, n paxosapi.Number) (count int) {
	for _, p := range u.promises {
		if p.number <= n {
			count++
		}
	}
	return count
}
