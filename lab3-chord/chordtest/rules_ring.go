package chordtest

import "distlabs/labrpc/trace"

// The rules of a ring that does not change (3C).
const (
	HashIsSHA1          = "HashIsSHA1"
	IntervalsWrap       = "IntervalsWrap"
	FingerTable         = "FingerTable"
	Neighbours          = "Neighbours"
	OwnerIsTheSuccessor = "OwnerIsTheSuccessor"
	ClosestPreceding    = "ClosestPreceding"
	Iterative           = "Iterative"
	LogarithmicPath     = "LogarithmicPath"
	GetFindsWhatWasPut  = "GetFindsWhatWasPut"
	EachKeyAtItsOwner   = "EachKeyAtItsOwner"
	JoinSucceeds        = "JoinSucceeds"
	PredecessorIsTold   = "PredecessorIsTold"
	OneNodeAnIdentifier = "OneNodeAnIdentifier"
)

// The rules of a ring whose nodes join, leave and crash (3D).
const (
	LeaverHandsOver            = "LeaverHandsOver"
	NotifyMovesForward         = "NotifyMovesForward"
	StabiliseMovesNearer       = "StabiliseMovesNearer"
	ListFollowsSuccessor       = "ListFollowsSuccessor"
	DeadAreSkipped             = "DeadAreSkipped"
	DeadPredecessorIsForgotten = "DeadPredecessorIsForgotten"
	RingHeals                  = "RingHeals"
	AtLeastOneRing             = "AtLeastOneRing"
	AtMostOneRing              = "AtMostOneRing"
	OrderedRing                = "OrderedRing"
	ConnectedAppendages        = "ConnectedAppendages"
	KilledNodesAreSilent       = "KilledNodesAreSilent"
)

var ringRules = []trace.Rule{
	{
		Name: HashIsSHA1, Kind: trace.Safety,
		Statement: "An identifier consists of the lowest m bits of the SHA-1 sum of a name.",
		Source:    "Stoica et al., section 4.2",
	},
	{
		Name: IntervalsWrap, Kind: trace.Safety,
		Statement:   "An interval may continue past the largest identifier to 0.",
		Explanation: "With m = 3, the interval (5, 1] contains 6, 7, 0 and 1.",
	},
	{
		Name: FingerTable, Kind: trace.Safety,
		Statement: "Row i of the finger table of node n holds the first node whose identifier is " +
			"n + 2^(i−1) or follows it.",
		Explanation: "Row 1 is the successor.",
		Source:      "Stoica et al., Table 1",
	},
	{
		Name: Neighbours, Kind: trace.Safety,
		Statement: "A node knows its predecessor and its successor. " +
			"Until a node joins or leaves, its successor list contains the next nodes in order, as many as it holds.",
		Source: "Stoica et al., section 5.2",
	},
	{
		Name: OwnerIsTheSuccessor, Kind: trace.Safety,
		Statement: "A node owns the identifiers in (predecessor, self].",
		Source:    "Stoica et al., section 4.2",
	},
	{
		Name: ClosestPreceding, Kind: trace.Safety,
		Statement: "A node replies to Next with the owner if that is its successor, " +
			"and otherwise with the closest known node before the identifier.",
		Explanation: "A lookup that goes past the identifier has to go around the ring again, and one with shorter " +
			"steps takes more of them.",
	},
	{
		Name: Iterative, Kind: trace.Safety,
		Statement:   "The node that looks up an identifier calls each node on the path itself, and the owner last.",
		Explanation: "So it learns which nodes do not respond, and can avoid them.",
	},
	{
		Name: LogarithmicPath, Kind: trace.Safety,
		Statement:   "A lookup among N nodes passes about ½ log₂ N of them.",
		Explanation: "Each finger at least halves the remaining distance.",
		Source:      "Stoica et al., Theorem 2",
	},
	{
		Name: GetFindsWhatWasPut, Kind: trace.Safety,
		Statement: "Get returns the value that was put last, from every node.",
	},
	{
		Name: EachKeyAtItsOwner, Kind: trace.Safety,
		Statement:   "Each key is stored at its owner and nowhere else.",
		Explanation: "When a node joins or leaves, owners change and keys must move.",
		Source:      "Stoica et al., section 4.4",
	},
	{
		Name: JoinSucceeds, Kind: trace.Safety,
		Statement: "A node can join through any node of the ring, and is part of the ring when Join returns nil.",
		Source:    "Stoica et al., section 4.4",
	},
	{
		Name: PredecessorIsTold, Kind: trace.Safety,
		Statement: "A node that has joined informs its predecessor.",
	},
	{
		Name: OneNodeAnIdentifier, Kind: trace.Safety,
		Statement:   "A node cannot join if another node has its identifier.",
		Explanation: "Two nodes with the same identifier have no order on the ring.",
	},
	{
		Name: LeaverHandsOver, Kind: trace.Safety,
		Statement: "A node that leaves first gives its keys to its successor.",
	},
	{
		Name: NotifyMovesForward, Kind: trace.Safety,
		Statement:   "A node replaces its predecessor only by a closer node, or after the predecessor is gone.",
		Explanation: "The predecessor determines which keys the node owns.",
	},
	{
		Name: StabiliseMovesNearer, Kind: trace.Safety,
		Statement: "A node replaces its successor only by a closer node that responds, or after the successor is gone.",
		Source:    "Stoica et al., Figure 7",
	},
	{
		// A list may also contain nodes that follow the node itself.
		Name: ListFollowsSuccessor, Kind: trace.Safety,
		Statement: "A successor list consists of the successor and the successor's own list, " +
			"until it is full or reaches the node itself.",
		Explanation: "When the successor crashes, the next node of the list takes its place.",
		Source:      "Stoica et al., section 5.2",
	},
	{
		Name: DeadAreSkipped, Kind: trace.Safety,
		Statement: "A lookup avoids nodes that do not respond.",
	},
	{
		Name: DeadPredecessorIsForgotten, Kind: trace.Safety,
		Statement:   "A node forgets a predecessor that does not respond.",
		Explanation: "Otherwise it would refuse every new predecessor that is farther away.",
	},
	{
		Name: RingHeals, Kind: trace.Liveness,
		Statement: "A few rounds after the last change, the tables of all nodes are correct again.",
		Source:    "Stoica et al., Theorem 5",
	},
	// The next four hold at any moment, provided that no node ever loses all of its
	// successor list at once and that enough nodes stay.
	{
		Name: AtLeastOneRing, Kind: trace.Safety,
		Statement:   "The nodes always form a ring: from some node, the first successors that are up lead back to it.",
		Explanation: "Without a ring, stabilising cannot repair it.",
		Source:      "Zave",
	},
	{
		Name: AtMostOneRing, Kind: trace.Safety,
		Statement:   "The nodes never form two separate rings.",
		Explanation: "Two rings can never find each other again.",
		Source:      "Zave",
	},
	{
		Name: OrderedRing, Kind: trace.Safety,
		Statement:   "The nodes of the ring are in the order of their identifiers.",
		Explanation: "Otherwise some keys have no owner.",
		Source:      "Zave",
	},
	{
		Name: ConnectedAppendages, Kind: trace.Safety,
		Statement:   "Nodes outside the ring, which are just joining, lead to it through successors that are up.",
		Explanation: "A node without such a successor cannot find the ring again.",
		Source:      "Zave",
	},
	{
		Name: KilledNodesAreSilent, Kind: trace.Safety,
		Statement: "A node sends nothing after Kill.",
	},
}
