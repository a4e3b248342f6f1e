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
		Explanation: "The caller acts on the result and cannot take it back.",
	},
	{
		Name: PromiseKept, Kind: trace.Safety,
		Statement: "An acceptor that has promised or accepted a number never promises or accepts a smaller one, " +
			"not even after a crash.",
		Explanation: "The proposer with the larger number relies on it: it may already have chosen a value.",
		Source:      "Lamport, Paxos Made Simple, §2.2",
	},
	{
		Name: PromiseOnDisk, Kind: trace.Safety,
		Statement:   "A promise or an acceptance is on disk before the reply leaves the acceptor.",
		Explanation: "A crash must not undo what the reply confirms.",
		Source:      "Lamport, Paxos Made Simple, §2.5",
	},
	{
		Name: PromiseTells, Kind: trace.Safety,
		Statement: "A promise contains the proposal with the largest number that the acceptor has accepted, " +
			"if there is one.",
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
		Statement: "Each number is used by only one proposer and for one value, and not again after a restart. " +
			"Numbers start at 1.",
		Explanation: "Otherwise two different proposals could not be distinguished.",
		Source:      "Lamport, Paxos Made Simple, §2.5",
	},
	{
		Name: MajorityOfDistinct, Kind: trace.Safety,
		Statement: "A proposer sends Accept only after a majority of the acceptors has promised its number. " +
			"Each acceptor counts once.",
		Explanation: "Two majorities have an acceptor in common.",
		Source:      "Lamport, Paxos Made Simple, §2.2",
	},
	{
		Name: HighestAcceptedWins, Kind: trace.Safety,
		Statement: "A proposer proposes the value with the largest number in the promises of its majority. " +
			"Only if they contain no value may it propose its own.",
		Explanation: "The value with the largest number may have been chosen.",
		Source:      "Lamport, Paxos Made Simple, §2.2",
	},
	{
		Name: Termination, Kind: trace.Liveness,
		Statement:   "After the last fault, every Propose returns if a majority of the acceptors can be reached.",
		Explanation: "Lost messages and refusals may delay a decision, but must not prevent it.",
		Source:      "Lamport, Paxos Made Simple, §2.4",
	},
	{
		Name: BacksOff, Kind: trace.Safety,
		Statement:   "A proposer that is refused waits for a random time before it tries again.",
		Explanation: "Two proposers that retry at a fixed pace can refuse each other for ever.",
		Source:      "Lamport, Paxos Made Simple, §2.4",
	},
	{
		Name: KilledIsSilent, Kind: trace.Safety,
		Statement: "After Kill, a proposer sends no more requests and its Propose returns false.",
	},
}

// Rules are the texts that a failure shows.
var Rules = trace.Explained(AllRules...)
