package chordtest

import "distlabs/labrpc/trace"

// The rules of a Kademlia tree (3K).
const (
	FoundFromAnywhere   = "FoundFromAnywhere"
	OwnerIsTheClosest   = "OwnerIsTheClosest"
	StoredAtTheK        = "StoredAtTheK"
	StoredAgain         = "StoredAgain"
	ClosestAreNamed     = "ClosestAreNamed"
	HolderAnswers       = "HolderAnswers"
	LatestCounts        = "LatestCounts"
	SendersAreKnown     = "SendersAreKnown"
	OldContactsStay     = "OldContactsStay"
	DeadGiveWay         = "DeadGiveWay"
	JoinersAreKnown     = "JoinersAreKnown"
	BucketsAreRefreshed = "BucketsAreRefreshed"
	AlphaAtATime        = "AlphaAtATime"
	DeadHoldUpNobody    = "DeadHoldUpNobody"
	FewAreAsked         = "FewAreAsked"
)

var tableRules = []trace.Rule{
	{
		Name: FoundFromAnywhere, Kind: trace.Safety,
		Statement: "Every node finds the latest value of every key.",
	},
	{
		Name: OwnerIsTheClosest, Kind: trace.Safety,
		Statement: "The owner of a key is the closest node that is up, and every node finds it.",
	},
	{
		Name: StoredAtTheK, Kind: trace.Safety,
		Statement:   "A value is stored on the K nodes that are closest to the hash of its key.",
		Explanation: "K is so large that they do not all fail between two refreshes.",
		Source:      "Maymounkov and Mazières, 2.3",
	},
	{
		Name: StoredAgain, Kind: trace.Liveness,
		Statement: "A value remains available while nodes come and go, " +
			"if one of its K nodes stays up until the next refresh.",
		Explanation: "The K closest nodes change, so the value must be stored again.",
		Source:      "Maymounkov and Mazières, 2.5",
	},
	{
		Name: ClosestAreNamed, Kind: trace.Safety,
		Statement:   "A node replies with the K contacts closest to the target, the closest first.",
		Explanation: "The distance is the XOR of two identifiers, and the contacts may be in any bucket.",
	},
	{
		Name: HolderAnswers, Kind: trace.Safety,
		Statement: "A node that stores the value replies with it, and the Get ends.",
	},
	{
		Name: LatestCounts, Kind: trace.Safety,
		Statement:   "Of two values of a key, a node keeps the one that was written later.",
		Explanation: "Messages can overtake each other, and old values are stored again.",
	},
	{
		Name: SendersAreKnown, Kind: trace.Safety,
		Statement:   "A node adds every node that sends it a message, or answers one, to its buckets if there is room.",
		Explanation: "Each message shows that its sender is up.",
	},
	{
		Name: OldContactsStay, Kind: trace.Safety,
		Statement:   "A full bucket accepts no new contact while the one that has been silent longest responds.",
		Explanation: "The longer a node has been up, the more likely it is to stay up for another hour.",
		Source:      "Maymounkov and Mazières, 2.2",
	},
	{
		Name: DeadGiveWay, Kind: trace.Liveness,
		Statement: "A contact that does not respond is removed. In a full bucket, the new one replaces it.",
	},
	{
		Name: JoinersAreKnown, Kind: trace.Safety,
		Statement: "After Join, a node and its closest neighbours know each other.",
	},
	{
		Name: BucketsAreRefreshed, Kind: trace.Liveness,
		Statement: "At each refresh, a node looks up an ID in every bucket from that of its closest neighbour on. " +
			"Join does this for the buckets beyond it.",
		Explanation: "Otherwise a bucket that is not used does not learn of new nodes.",
		Source:      "Maymounkov and Mazières, 2.3",
	},
	{
		Name: AlphaAtATime, Kind: trace.Safety,
		Statement: "A lookup starts with requests to the Alpha closest known nodes, " +
			"and sends the next one after a reply.",
		Explanation: "One request at a time is slow, and requests to all nodes at once are a flood.",
	},
	{
		Name: DeadHoldUpNobody, Kind: trace.Safety,
		Statement: "A lookup finds the K closest nodes that are up, even if others do not respond.",
	},
	{
		Name: FewAreAsked, Kind: trace.Safety,
		Statement:   "A lookup among N nodes calls about Alpha · log₂ N + K of them at most.",
		Explanation: "Each reply at least halves the distance.",
	},
}
