package searchtest

import "distlabs/labrpc/trace"

// The rules of searching and fetching (3A).
const (
	AnswerIsComplete  = "AnswerIsComplete"
	AnswersAreTrue    = "AnswersAreTrue"
	NoStaleEntry      = "NoStaleEntry"
	OneQuestion       = "OneQuestion"
	SilenceIsNoAnswer = "SilenceIsNoAnswer"
	StraightFromOwner = "StraightFromOwner"
	OncePerPeriod     = "OncePerPeriod"
)

// The rules of flooding, among Gnutella's servents and KaZaA's supernodes (3A).
const (
	Horizon               = "Horizon"
	OnceEach              = "OnceEach"
	NeverBack             = "NeverBack"
	FloodCost             = "FloodCost"
	ReversePath           = "ReversePath"
	NeighboursOfEachOther = "NeighboursOfEachOther"
	KeepsNeighbours       = "KeepsNeighbours"
)

// The rules of KaZaA's two tiers (3A).
const (
	SupernodesOnly = "SupernodesOnly"
	BelongsToOne   = "BelongsToOne"
)

// AllRules are the rules of this package. A comment on a rule states what a correct node
// cannot know, and what the checkers therefore allow.
var AllRules = []trace.Rule{
	{
		Name: AnswerIsComplete, Kind: trace.Safety,
		Statement: "A search finds every matching file of all peers that are up and that it reaches.",
		Explanation: "A search with an index reaches all registered peers, and a flood reaches those within its " +
			"TTL.",
		Source: "Saroiu et al. 2002",
	},
	{
		Name: AnswersAreTrue, Kind: trace.Safety,
		Statement: "Each hit matches the query and describes the file as its owner does. No hit occurs twice.",
	},
	{
		Name: NoStaleEntry, Kind: trace.Safety,
		Statement:   "A search finds no files of peers that have left or have been silent for longer than Expiry.",
		Explanation: "An index has only the files of the latest registration of each peer that is still there.",
	},
	{
		Name: OneQuestion, Kind: trace.Safety,
		Statement: "A search with an index takes one request and its reply.",
		Source:    "Saroiu et al. 2002",
	},
	{
		Name: SilenceIsNoAnswer, Kind: trace.Safety,
		Statement:   "If the index does not reply, the search returns false.",
		Explanation: "Only a reply can show that no peer has the file.",
	},
	{
		Name: StraightFromOwner, Kind: trace.Safety,
		Statement: "A file is fetched completely, and directly from the peer that has it.",
		Source:    "Saroiu et al. 2002",
	},
	{
		Name: OncePerPeriod, Kind: trace.Safety,
		Statement:   "A peer registers, publishes its files or sends a ping once in each Period, not more often.",
		Explanation: "These messages are sent all the time, even if nobody searches.",
	},
	{
		// The first copy of a query may arrive over a longer path, with a smaller TTL,
		// and later copies are ignored. So fewer servents may be reached than are
		// within TTL hops.
		Name: Horizon, Kind: trace.Safety,
		Statement: "A query with a TTL of t reaches the servents that are at most t hops away, and no others.",
	},
	{
		Name: OnceEach, Kind: trace.Safety,
		Statement:   "A servent processes each query once, however many copies of it arrive.",
		Explanation: "Otherwise a query would travel around each cycle until its TTL is used up.",
	},
	{
		Name: NeverBack, Kind: trace.Safety,
		Statement: "A query is not sent back to the neighbour that it came from.",
	},
	{
		Name: FloodCost, Kind: trace.Safety,
		Statement: "A query that every servent forwards takes 2E − N + 1 messages, for N servents and E links.",
		Explanation: "It crosses each link in both directions, " +
			"except the N − 1 links over which it reached a servent first.",
	},
	{
		Name: ReversePath, Kind: trace.Safety,
		Statement:   "An answer travels back along the path of its question.",
		Explanation: "Each servent sends it to the neighbour from which the question arrived first.",
		Source:      "Gnutella 0.6, section 2.2.7",
	},
	{
		Name: NeighboursOfEachOther, Kind: trace.Safety,
		Statement: "After one servent has connected to another, both are neighbours of each other.",
	},
	{
		Name: KeepsNeighbours, Kind: trace.Liveness,
		Statement: "A servent finds as many neighbours as its options require, replaces those that crash, " +
			"and connects to no more.",
		Source: "Gnutella 0.6, section 2.2.4",
	},
	{
		Name: SupernodesOnly, Kind: trace.Safety,
		Statement: "No query is sent to an ordinary node.",
		Source:    "Liang et al. 2004",
	},
	{
		Name: BelongsToOne, Kind: trace.Liveness,
		Statement: "An ordinary node publishes its files to one supernode only, " +
			"and to another one after that has crashed.",
		Explanation: "Its supernode answers queries for it.",
		Source:      "Liang et al. 2004",
	},
}

// Rules are the texts that a failure shows.
var Rules = trace.Explained(AllRules...)
