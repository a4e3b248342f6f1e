package paxostest

import (
	"distlabs/lab4-raft/paxosapi"
	"distlabs/labrpc/trace"
)

// An acceptor is the state of one acceptor as far as it is known.
type acceptor struct {
	confirmed confirmed               // by its replies
	disk      paxosapi.Saved          // the durable state
	highest   paxosapi.Number         // of all requests that it has received
	times     map[paxosapi.Number]int // how often it has received each number
}

// confirmed describes what an acceptor has confirmed in its replies.
type confirmed struct {
	promised paxosapi.Number // the largest number that it has promised or accepted
	accepted paxosapi.Number // the largest number that it has accepted
	event    int64           // the reply that confirms promised; 0 if it was on the disk before the run
}

func (j *checker) value(n paxosapi.Number, value string) {
	if j.values[n] == nil {
		j.values[n] = make(map[string]bool)
	}
	j.values[n][value] = true
}

// arrives records a request that arrives at its acceptor, possibly a duplicate.
func (j *checker) arrives(e *trace.Event, t *call) {
	a := j.acceptors[e.Node]
	if !t.arrived {
		t.arrived, t.before = true, a.confirmed
	}
	a.times[t.number]++
	a.highest = max(a.highest, t.number)
}

// checkReply checks the reply of an acceptor. It must not promise or accept a smaller number than before
// ([PromiseKept]), and the number must be on its disk ([PromiseOnDisk]).
//
// Handlers run concurrently, so two replies may leave in another order than they
// were made. A reply is therefore compared with what the acceptor had confirmed
// when the request arrived. The acceptor must know this.
func (j *checker) checkReply(e *trace.Event, r reply) *trace.RuleError {
	a := j.acceptors[e.Node]
	if !r.yes {
		return j.checkRefusal(e, a, r)
	}
	if r.number < r.before.promised {
		return promiseBroken(e, r)
	}
	if onDisk := max(a.disk.Promised, a.disk.AcceptedNumber); onDisk < r.number {
		return numberNotOnDisk(e, r, onDisk)
	}
	if r.number > a.confirmed.promised {
		a.confirmed.promised, a.confirmed.event = r.number, e.ID
	}
	if r.prepare {
		return j.checkPromise(e, r)
	}
	return checkAcceptance(e, a, r)
}

// checkAcceptance checks [PromiseOnDisk] for an accepted proposal: the disk must have it, or a later one.
func checkAcceptance(e *trace.Event, a *acceptor, r reply) *trace.RuleError {
	older := a.disk.AcceptedNumber < r.number
	otherValue := a.disk.AcceptedNumber == r.number && a.disk.AcceptedValue != r.call.value
	if older || otherValue {
		return proposalNotOnDisk(e, r, a.disk)
	}
	a.confirmed.accepted = max(a.confirmed.accepted, r.number)
	return nil
}

// checkPromise checks [PromiseTells]: a promise must report the last proposal that the acceptor has accepted, and
// only one that was proposed.
func (j *checker) checkPromise(e *trace.Event, r reply) *trace.RuleError {
	switch {
	case r.accepted < r.before.accepted:
		return promiseOmitsProposal(e, r)
	case r.accepted != 0 && !j.values[r.accepted][r.value]:
		return promiseInventsProposal(e, r)
	}
	return nil
}

// checkRefusal checks a refusal. The acceptor must have received a larger number, or the same Prepare before
// ([RefusedForAHigher]). The refusal must report a number that the acceptor has received, and no smaller one than it
// has promised ([RefusalTells]).
func (j *checker) checkRefusal(e *trace.Event, a *acceptor, r reply) *trace.RuleError {
	twice := r.prepare && (a.times[r.number] > 1 || r.before.promised == r.number)
	switch {
	case a.highest <= r.number && !twice:
		return refusedWithoutReason(e, r)
	case r.highest < r.before.promised && !j.tolerate.has(VagueRefusals), r.highest > a.highest:
		return refusedWithWrongNumber(e, r)
	}
	return nil
}
