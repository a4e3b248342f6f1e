package swarmtest

import "distlabs/labrpc/trace"

// The rules of the tracker (3B).
const (
	TrackerNames   = "TrackerNames"
	TrackerForgets = "TrackerForgets"
	EqualView      = "EqualView"
	PeersAnnounce  = "PeersAnnounce"
)

// The rules of chunks (3B).
const (
	SwarmFinishes    = "SwarmFinishes"
	SenderHasIt      = "SenderHasIt"
	ChunksAreChecked = "ChunksAreChecked"
	HaveIsTold       = "HaveIsTold"
	RarestFirst      = "RarestFirst"
	OneAtATime       = "OneAtATime"
	GoneIsGone       = "GoneIsGone"
)

// The rules of choking (3B).
const (
	UplinkIsALine     = "UplinkIsALine"
	UnchokeSlots      = "UnchokeSlots"
	ChokedGetNothing  = "ChokedGetNothing"
	TitForTat         = "TitForTat"
	OptimisticUnchoke = "OptimisticUnchoke"
	FreeRiderShare    = "FreeRiderShare"
	SeedsTakeTurns    = "SeedsTakeTurns"
)

// The rules of a swarm without a tracker (3E).
const (
	PeersAreFound    = "PeersAreFound"
	KeyIsTheInfoHash = "KeyIsTheInfoHash"
	SilentAreGone    = "SilentAreGone"
	AskedEachTime    = "AskedEachTime"
	SwarmGoesOn      = "SwarmGoesOn"
)

// AllRules are the rules of this package. A comment on a rule states what a correct node
// cannot know, and what the checkers therefore allow.
var AllRules = []trace.Rule{
	{
		Name: TrackerNames, Kind: trace.Safety,
		Statement: "The tracker replies to an announcement with other peers of the same swarm, each of them once.",
	},
	{
		Name: TrackerForgets, Kind: trace.Safety,
		Statement:   "The tracker names a peer until it has been silent for longer than Forget, and not after that.",
		Explanation: "Peers leave a swarm without a message.",
	},
	{
		Name: EqualView, Kind: trace.Safety,
		Statement:   "The tracker names at most View peers, which it chooses at random.",
		Explanation: "A peer with more neighbours than others receives more optimistic slots.",
	},
	{
		Name: PeersAnnounce, Kind: trace.Liveness,
		Statement: "A peer announces itself every Period, and looks for more neighbours " +
			"while it has fewer than View.",
		Explanation: "The tracker forgets silent peers. A neighbour counts only as long as it replies.",
	},
	{
		Name: SwarmFinishes, Kind: trace.Liveness,
		Statement: "A peer whose neighbours have all chunks between them gets the whole file in time.",
	},
	{
		Name: SenderHasIt, Kind: trace.Safety,
		Statement: "A peer sends and announces only chunks that it has.",
	},
	{
		Name: ChunksAreChecked, Kind: trace.Safety,
		Statement:   "A chunk with a wrong SHA-1 sum is discarded, and is not requested from the same neighbour again.",
		Explanation: "Neighbours are strangers. A peer trusts only the sums in the Metainfo.",
	},
	{
		Name: HaveIsTold, Kind: trace.Liveness,
		Statement: "A peer sends a Have for each new chunk to all its neighbours within Tell.",
		Explanation: "Neighbours request only chunks that have been announced: in a Have, or in the bitfield of a " +
			"Handshake or its reply.",
	},
	{
		Name: RarestFirst, Kind: trace.Safety,
		Statement: "Of the chunks that a peer neither has nor has requested, " +
			"it requests the one that the fewest of its neighbours have.",
		Explanation: "The rarest chunks are the first to be lost when peers leave.",
	},
	{
		Name: OneAtATime, Kind: trace.Safety,
		Statement:   "A peer has at most one request to each neighbour in flight.",
		Explanation: "Which chunk is the rarest may change with every Have.",
	},
	{
		Name: GoneIsGone, Kind: trace.Liveness,
		Statement:   "When a neighbour or the tracker crashes, a peer continues with its other neighbours.",
		Explanation: "It requests the missing chunks from them. Only new peers need the tracker.",
	},
	{
		Name: UplinkIsALine, Kind: trace.Safety,
		Statement: "The uplink of a peer carries one chunk at a time.",
	},
	{
		// The messages to the neighbours take time, so more may be unchoked for a moment.
		Name: UnchokeSlots, Kind: trace.Safety,
		Statement:   "A peer unchokes at most Slots + 1 neighbours.",
		Explanation: "An uplink that is shared by all neighbours is slow for each of them, and rewards none.",
	},
	{
		// A request or a chunk may already be on its way when the Choke is sent.
		Name: ChokedGetNothing, Kind: trace.Safety,
		Statement: "A choked peer sends no requests and is sent no chunks.",
	},
	{
		Name: TitForTat, Kind: trace.Liveness,
		Statement: "Of the interested neighbours, a peer unchokes the Slots from which it downloads most.",
		Source:    "Cohen, section 3.2",
	},
	{
		Name: OptimisticUnchoke, Kind: trace.Liveness,
		Statement:   "A peer unchokes one more interested neighbour at random, and another one every Optimistic.",
		Explanation: "Otherwise no peer would ever begin to upload.",
		Source:      "Cohen, section 3.3",
	},
	{
		Name: FreeRiderShare, Kind: trace.Safety,
		Statement:   "A peer that uploads nothing gets little more than optimistic slots give it.",
		Explanation: "This is the reason for peers to upload.",
		Source:      "Cohen, section 3",
	},
	{
		Name: SeedsTakeTurns, Kind: trace.Liveness,
		Statement: "A seed unchokes its interested neighbours in turn, " +
			"and leaves no slot free while one of them waits.",
		Explanation: "No neighbour uploads to a seed, so it cannot prefer the fastest.",
	},
	{
		Name: PeersAreFound, Kind: trace.Safety,
		Statement: "An announcement returns all other peers that have announced themselves for the same torrent.",
	},
	{
		Name: KeyIsTheInfoHash, Kind: trace.Safety,
		Statement:   "The tracker of a torrent is the owner of its info hash.",
		Explanation: "The info hash is the only thing that all peers of a torrent know.",
	},
	{
		Name: SilentAreGone, Kind: trace.Safety,
		Statement: "A peer that has been silent for longer than Forget is not named.",
	},
	{
		Name: AskedEachTime, Kind: trace.Safety,
		Statement:   "Each announcement looks up the owner again.",
		Explanation: "A new owner learns of all peers when each has announced itself once.",
	},
	{
		Name: SwarmGoesOn, Kind: trace.Liveness,
		Statement: "A swarm without a tracker accepts new peers, and all of them get the file.",
		Source:    "BEP 5",
	},
}

// Rules are the texts that a failure shows.
var Rules = trace.Explained(AllRules...)
