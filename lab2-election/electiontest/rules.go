package electiontest

import "distlabs/labrpc/trace"

// The rules of the lock (2A, 2D).
const (
	AtMostOneHolder      = "AtMostOneHolder"
	FirstComeFirstServed = "FirstComeFirstServed"
	GrantAnswersRequest  = "GrantAnswersRequest"
	ThreeMessages        = "ThreeMessages"
	NobodyWaitsForEver   = "NobodyWaitsForEver"
	HoldersAreLeftAlone  = "HoldersAreLeftAlone"
)

// The rules of every election (2B, 2C).
const (
	Agreement       = "Agreement"
	ElectionsEnd    = "ElectionsEnd"
	RecoveredElects = "RecoveredElects"
)

// The rules of the bully election (2B).
const (
	HeavierOnly     = "HeavierOnly"
	TakeOverAnswers = "TakeOverAnswers"
	HeaviestWins    = "HeaviestWins"
	OutOfTheRace    = "OutOfTheRace"
	SecondTimeout   = "SecondTimeout"
	VictoryToAll    = "VictoryToAll"
	LighterYields   = "LighterYields"
	BullyCount      = "BullyCount"
)

// The rules of the ring election (2C).
const (
	NextThatIsUp      = "NextThatIsUp"
	ListIsTheLiving   = "ListIsTheLiving"
	OneTurn           = "OneTurn"
	EveryElectionEnds = "EveryElectionEnds"
	RingCount         = "RingCount"
)

// AllRules are the rules of this lab. A comment on a rule states what a correct
// process cannot know, and what the checkers therefore allow.
var AllRules = []trace.Rule{
	{
		// In 2A this does not depend on time: only the RELEASE of the holder frees the lock. All other rules of
		// this lab rely on replies within a bound.
		Name: AtMostOneHolder, Kind: trace.Safety, Async: true,
		Statement: "At most one process holds the lock at any time.",
		Explanation: "The coordinator grants it to the next process only after the holder has released it or " +
			"crashed, however long that takes.",
	},
	{
		// The coordinator cannot know which REQUEST was sent first.
		Name: FirstComeFirstServed, Kind: trace.Safety,
		Statement:   "The coordinator grants requests in the order in which the REQUESTs arrive.",
		Explanation: "This order is fair and lets no process wait for ever.",
	},
	{
		Name: GrantAnswersRequest, Kind: trace.Safety,
		Statement: "The coordinator sends a GRANT only for a REQUEST that has arrived.",
	},
	{
		Name: ThreeMessages, Kind: trace.Safety,
		Statement: "If the network loses nothing, one use of the lock takes one REQUEST, one GRANT and one RELEASE.",
	},
	{
		// A process that has crashed does not wait any more, even if its Lock never returns.
		Name: NobodyWaitsForEver, Kind: trace.Liveness,
		Statement: "A process that requests the lock gets it after those before it have released it or crashed.",
	},
	{
		Name: HoldersAreLeftAlone, Kind: trace.Safety,
		Statement:   "A process holds the lock until it releases it or crashes, even if the coordinator changes.",
		Explanation: "A new coordinator must find out whether the lock is held.",
	},
	{
		// Until then each process may believe the last message that reached it.
		Name: Agreement, Kind: trace.Liveness,
		Statement: "After the last fault and one more election, " +
			"all processes that are up consider the heaviest of them the coordinator.",
	},
	{
		Name: ElectionsEnd, Kind: trace.Liveness,
		Statement: "After the last fault, every election ends and no more messages are sent.",
	},
	{
		Name: RecoveredElects, Kind: trace.Liveness,
		Statement:   "A process that has restarted after a crash starts an election.",
		Explanation: "It does not know the coordinator, and the others do not know that it is up again.",
	},
	{
		Name: HeavierOnly, Kind: trace.Safety,
		Statement: "ELECTION is sent to all heavier processes and to no others.",
		Source:    "van Steen and Tanenbaum, §5.4.1",
	},
	{
		Name: TakeOverAnswers, Kind: trace.Safety,
		Statement: "A TAKE-OVER is sent to a lighter process, once for each ELECTION received from it.",
	},
	{
		// A process cannot know about one that restarted after the ELECTION to it was
		// lost. So only processes count that have been up for T1.
		Name: HeaviestWins, Kind: trace.Safety,
		Statement: "A process must not send VICTORY while a heavier process is up and has been up for at least T1.",
		Source:    "van Steen and Tanenbaum, §5.4.1",
	},
	{
		Name: OutOfTheRace, Kind: trace.Safety,
		Statement:   "A process that has received a TAKE-OVER must not send VICTORY in the same election.",
		Explanation: "The TAKE-OVER shows that a heavier process is up.",
	},
	{
		Name: SecondTimeout, Kind: trace.Liveness,
		Statement:   "A process that has received a TAKE-OVER but no VICTORY within T2 starts its election again.",
		Explanation: "The process that took over may have crashed before it won.",
	},
	{
		Name: VictoryToAll, Kind: trace.Safety,
		Statement: "The winner sends VICTORY to every other process that may be up, " +
			"including heavier ones that sent no TAKE-OVER.",
		Explanation: "A process that receives no VICTORY keeps its old coordinator or has none.",
	},
	{
		Name: LighterYields, Kind: trace.Safety,
		Statement: "A coordinator accepts the VICTORY of a heavier process. A process that receives the VICTORY " +
			"of a lighter one does not accept it, and starts an election.",
		Source: "van Steen and Tanenbaum, §5.4.1",
	},
	{
		Name: BullyCount, Kind: trace.Safety,
		Statement: "If only the heaviest of processes 0 to n−1 is down and only process i starts an election, " +
			"the election takes (n−1−i)² + n−2 messages.",
		Explanation: "This is one ELECTION to each heavier process, one TAKE-OVER for each ELECTION received, " +
			"and one VICTORY to each other process that is not known to be down. " +
			"Each process runs one election at a time.",
	},
	{
		// A successor that has ever been down may have been down when it was tried.
		Name: NextThatIsUp, Kind: trace.Safety,
		Statement: "A message is sent to the nearest successor that is up.",
		Source:    "van Steen and Tanenbaum, §5.4.2",
	},
	{
		Name: ListIsTheLiving, Kind: trace.Safety,
		Statement: "The list in an ELECTION names exactly the processes that have sent it, in this order. " +
			"The COORDINATOR carries the list that returned to the initiator.",
		Explanation: "Each process appends only itself.",
		Source:      "van Steen and Tanenbaum, §5.4.2",
	},
	{
		// A process cannot know whether its successor sent the message on before it
		// crashed. So a round in which a process crashed is not checked.
		Name: OneTurn, Kind: trace.Safety,
		Statement:   "A message reaches each process once, and its initiator does not send it on.",
		Explanation: "Otherwise it would travel around the ring for ever.",
	},
	{
		Name: EveryElectionEnds, Kind: trace.Liveness,
		Statement: "The messages of each initiator return to it, even if other elections run at the same time.",
	},
	{
		Name: RingCount, Kind: trace.Safety,
		Statement: "An election takes two messages for each process that is up, " +
			"and one more for each attempt to reach a process that is down.",
		Explanation: "The ELECTION and the COORDINATOR each travel around the ring once.",
	},
}

// Rules are the texts that a failure shows.
var Rules = trace.Explained(AllRules...)
