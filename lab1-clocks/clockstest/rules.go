package clockstest

import "distlabs/labrpc/trace"

// The rules of physical clocks (1A).
const (
	FreeRunning   = "FreeRunning"
	Synchronises  = "Synchronises"
	CristianBound = "CristianBound"
	ErrorBound    = "ErrorBound"
	SkewBound     = "SkewBound"
	ResyncWhenDue = "ResyncWhenDue"
	Monotonic     = "Monotonic"
	SlewLimit     = "SlewLimit"
	LateReply     = "LateReply"
	NowAtOnce     = "NowAtOnce"
)

// The rules of averaging (1B).
const (
	Average           = "Average"
	DelayCompensated  = "DelayCompensated"
	RelativeToPresent = "RelativeToPresent"
	OutlierLeftOut    = "OutlierLeftOut"
	LiveOnly          = "LiveOnly"
	AdjustOnce        = "AdjustOnce"
	RoundInTime       = "RoundInTime"
)

// The rules of Lamport clocks (1C).
const (
	LamportRules     = "LamportRules"
	ProcessOrder     = "ProcessOrder"
	MessageOrder     = "MessageOrder"
	TotalOrder       = "TotalOrder"
	EveryEventCounts = "EveryEventCounts"
)

// The rules of vector clocks (1D). EveryEventCounts applies too.
const (
	VectorRules    = "VectorRules"
	HappensBefore  = "HappensBefore"
	CompareExactly = "CompareExactly"
	FrozenStamps   = "FrozenStamps"
)

// AllRules are the rules of this lab. A comment on a rule states what a correct
// clock cannot know, and what the checkers therefore allow.
var AllRules = []trace.Rule{
	{
		Name: FreeRunning, Kind: trace.Safety,
		Statement: "Before its first correction, a clock shows the time of its hardware clock.",
	},
	{
		Name: Synchronises, Kind: trace.Liveness,
		Statement: "If a reply arrives within MaxRTT, Sync returns true, " +
			"and the clock is correct as soon as the correction is complete.",
		Explanation: "Only the error of the estimate and the drift since then may remain.",
	},
	{
		// A client cannot know how the delay was divided between request and reply, nor
		// how fast its own clock runs. It may therefore allow for twice the drift.
		Name: CristianBound, Kind: trace.Safety,
		Statement: "An estimate differs from the true time by at most its Error. " +
			"Error is at most RTT/2 − min plus the drift during the exchange.",
		Explanation: "The reply was on its way for at least min and at most RTT − min.",
		Source:      "Cristian 1989",
	},
	{
		// While the server does not reply, a client has nothing but the age of its estimate.
		Name: ErrorBound, Kind: trace.Safety,
		Statement: "A clock never differs from the true time by more than its Bound, " +
			"and Bound is not larger than necessary.",
		Explanation: "This also holds during a correction, and for as long as the server does not reply.",
	},
	{
		// This is not checked while the server does not reply, or if the test calls Sync too
		// seldom.
		Name: SkewBound, Kind: trace.Safety,
		Statement:   "After their first corrections, the clocks of two clients never differ by more than δ.",
		Explanation: "The errors of both estimates and the drift of both clocks must add up to δ at most.",
	},
	{
		// A client cannot know whether its clock is slow, nor how long the next exchange
		// will take. It must allow for both.
		Name: ResyncWhenDue, Kind: trace.Safety,
		Statement: "A client synchronises often enough that each correction starts within (δ − 2e)/(2r) of true time " +
			"after the last one, but not more often than necessary.",
	},
	{
		Name: Monotonic, Kind: trace.Safety,
		Statement: "A clock never goes backwards.",
		Explanation: "A clock that is fast must run slower until its time is correct, and a new correction must " +
			"start from the time that the clock shows.",
	},
	{
		Name: SlewLimit, Kind: trace.Safety,
		Statement:   "A clock never jumps. It always runs at a rate between 1 − s and 1 + s of its hardware clock.",
		Explanation: "A correction must be spread over time.",
	},
	{
		Name: LateReply, Kind: trace.Safety,
		Statement:   "A client ignores an exchange that took longer than MaxRTT.",
		Explanation: "The longer the round trip, the larger the error of the estimate.",
	},
	{
		Name: NowAtOnce, Kind: trace.Liveness,
		Statement: "Now and Bound return immediately, even while Sync waits for the network.",
		Source:    `handout "Locks and calls"`,
	},
	{
		Name: Average, Kind: trace.Safety,
		Statement: "After a round, every clock shows the average of the clocks that count, " +
			"including the averager's own.",
	},
	{
		// If a request and its reply take different times, the assumption is wrong, but the
		// averager cannot know it. The tests use equal delays or allow for the difference.
		Name: DelayCompensated, Kind: trace.Safety,
		Statement: "The averager assumes that a reading is RTT/2 old when it arrives.",
	},
	{
		Name: RelativeToPresent, Kind: trace.Safety,
		Statement:   "A machine adds the adjustment to the time that its clock shows when the message arrives.",
		Explanation: "A difference is still correct after a slow message, but a time is not.",
	},
	{
		Name: OutlierLeftOut, Kind: trace.Safety,
		Statement: "A clock that differs from the median by more than Outlier does not count in the average, " +
			"but it is adjusted like the others.",
		Explanation: "One broken clock must not change the time of all others.",
	},
	{
		// The averager cannot know whether such a machine is down or slow.
		Name: LiveOnly, Kind: trace.Safety,
		Statement: "A machine that does not reply does not count in the average.",
	},
	{
		// A machine cannot know which messages are still on their way to it, so the largest
		// round number counts.
		Name: AdjustOnce, Kind: trace.Safety,
		Statement:   "A machine is adjusted at most once in each round, and never by a message of an earlier round.",
		Explanation: "The network may deliver a message twice or late.",
	},
	{
		Name: RoundInTime, Kind: trace.Liveness,
		Statement:   "A round takes at most two call timeouts, even if several machines are down.",
		Explanation: "One timeout is for the readings of all machines, and one for their adjustments.",
	},
	{
		Name: LamportRules, Kind: trace.Safety,
		Statement: "A clock starts at 0. Each event adds 1. " +
			"Receiving a message first sets the clock to the maximum of its own time and the time in the message.",
		Source: "van Steen and Tanenbaum, §5.2.1",
	},
	{
		Name: ProcessOrder, Kind: trace.Safety,
		Statement: "Of two events of the same process, the later one has the larger time.",
		Source:    "Lamport 1978",
	},
	{
		Name: MessageOrder, Kind: trace.Safety,
		Statement: "Receiving a message has a larger time than sending it.",
		Source:    "Lamport 1978",
	},
	{
		Name: TotalOrder, Kind: trace.Safety,
		Statement:   "Less orders any two events by their times and, if these are equal, by their processes.",
		Explanation: "Every process must be able to sort the same events in the same way.",
	},
	{
		Name: EveryEventCounts, Kind: trace.Safety, Async: true,
		Statement: "Every event has a timestamp of its own, " +
			"even if several goroutines use the clock at the same time.",
		Explanation: "Reading and changing the clock must be one step.",
	},
	{
		Name: VectorRules, Kind: trace.Safety,
		Statement: "A clock starts with zeros. Each event adds 1 to the entry of its process. " +
			"Receiving a message first sets each entry to the maximum of the two vectors.",
		Source: "van Steen and Tanenbaum, §5.2.2",
	},
	{
		Name: HappensBefore, Kind: trace.Safety,
		Statement: "V(a) < V(b) if and only if a happened before b.",
	},
	{
		Name: CompareExactly, Kind: trace.Safety,
		Statement:   "Compare returns Before, After, Concurrent or Equal, as the two events are related.",
		Explanation: "V(a) < V(b) if no entry of V(a) is larger and at least one is smaller.",
	},
	{
		Name: FrozenStamps, Kind: trace.Safety,
		Statement:   "A timestamp never changes after the clock has returned it.",
		Explanation: "A slice that the clock changes later must be copied first.",
	},
}

// Rules are the texts that a failure shows.
var Rules = trace.Explained(AllRules...)
