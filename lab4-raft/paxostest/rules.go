package paxostest

import "distlabs/labrpc/trace"

// The rules of what is chosen.
const (
	OneValueChosen   = "OneValueChosen"
	ReturnedIsChosen = "ReturnedIsChosen"
)

// The rules of acceptors.
const (
	PromiseKept       = "PromiseKept"
	PromiseOnDisk     = "PromiseOnDisk"
	PromiseTells      = "PromiseTells"
	RefusedForAHigher = "RefusedForAHigher"
	RefusalTells      = "RefusalTells"
)

// The rules of proposers.
const (
	UniqueNumbers       = "UniqueNumbers"
	MajorityOfDistinct  = "MajorityOfDistinct"
	HighestAcceptedWins = "HighestAcceptedWins"
	Termination         = "Termination"
	BacksOff            = "BacksOff"
	KilledIsSilent      = "KilledIsSilent"
)

// AllRules are the rules of this lab.
var AllRules = []trace.Rule{
	{
		Name: OneValueChosen, Kind: trace.Safety,
		Statement: "At most one value is chosen. A value is chosen when a majority of the acceptors has " +
			"accepted the same proposal.",
		Source: "Lamport, Paxos Made Simple, §2.1",
	},
	{
		Name: ReturnedIsChosen, Kind: trace.Safety,
		Statement:   "Propose returns only a value that has been chosen.",
		Explanation: "The caller will act on the result, and that can't be undone.",
	},
	{
		Name: PromiseKept, Kind: trace.Safety,
		Statement: "An acceptor that has promised or accepted a number never promises or accepts a smaller one, " +
			"not even after a crash.",
		Explanation: "The proposer with the larger number relies on this promise and may already have picked a value " +
			"based on it.",
		Source: "Lamport, Paxos Made Simple, §2.2",
	},
	{
		Name: PromiseOnDisk, Kind: trace.Safety,
		Statement:   "An acceptor writes each promise or accepted proposal to disk before replying.",
		Explanation: "A crash must not make the acceptor go back on its reply.",
		Source:      "Lamport, Paxos Made Simple, §2.5",
	},
	{
		Name: PromiseTells, Kind: trace.Safety,
		Statement:   "A promise includes the highest-numbered proposal that the acceptor has accepted, if any.",
		Explanation: "This is how a proposer finds a value that may have been chosen.",
		Source:      "Lamport, Paxos Made Simple, §2.2",
	},
	{
		Name: RefusedForAHigher, Kind: trace.Safety,
		Statement: "An acceptor refuses a request only if it has received a larger number. " +
			"It may also refuse a Prepare whose number it has already promised.",
		Explanation: "Unnecessary refusals can prevent a decision.",
		Source:      "Lamport, Paxos Made Simple, §2.2",
	},
	{
		Name: RefusalTells, Kind: trace.Safety,
		Statement:   "A refusal contains the largest number that the acceptor has promised or accepted.",
		Explanation: "The proposer can then choose a larger number immediately.",
	},
	{
		Name: UniqueNumbers, Kind: trace.Safety,
		Statement: "Each proposal number is used by only one proposer for only one value, and it is never reused " +
			"after a restart. Numbers start at 1.",
		Explanation: "Otherwise there would be no way to tell two proposals apart.",
		Source:      "Lamport, Paxos Made Simple, §2.5",
	},
	{
		Name: MajorityOfDistinct, Kind: trace.Safety,
		Statement: "A proposer sends Accept only after receiving promises for its proposal from a majority of the " +
			"acceptors. Each acceptor counts once.",
		Explanation: "Any two majorities have an acceptor in common.",
		Source:      "Lamport, Paxos Made Simple, §2.2",
	},
	{
		Name: HighestAcceptedWins, Kind: trace.Safety,
		Statement: "A proposer must adopt the value of the highest-numbered proposal reported by its majority. It " +
			"may propose its own value only if none was reported.",
		Explanation: "The highest-numbered proposal's value may already have been chosen.",
		Source:      "Lamport, Paxos Made Simple, §2.2",
	},
	{
		Name: Termination, Kind: trace.Liveness,
		Statement: "Once faults stop, every call to Propose returns, provided that a majority of the acceptors is " +
			"reachable.",
		Explanation: "Lost messages and refusals may delay a decision, but they must not prevent it.",
		Source:      "Lamport, Paxos Made Simple, §2.4",
	},
	{
		Name: BacksOff, Kind: trace.Safety,
		Statement:   "After a refusal, a proposer backs off for a random time before retrying.",
		Explanation: "Two proposers that retry at a fixed interval can keep outbidding each other forever.",
		Source:      "Lamport, Paxos Made Simple, §2.4",
	},
	{
		Name: KilledIsSilent, Kind: trace.Safety,
		Statement: "After Kill, a proposer stops sending requests, and Propose returns false.",
	},
}

// Rules are the texts that a failure shows.
var Rules = trace.Explained(AllRules...)
