package rafttest

import "distlabs/labrpc/trace"

// The five properties of the paper's Figure 3.
const (
	ElectionSafety     = "ElectionSafety"
	LeaderAppendOnly   = "LeaderAppendOnly"
	LogMatching        = "LogMatching"
	LeaderCompleteness = "LeaderCompleteness"
	StateMachineSafety = "StateMachineSafety"
)

// The rules of terms and votes.
const (
	TermsNeverDecrease   = "TermsNeverDecrease"
	FollowersArePassive  = "FollowersArePassive"
	StaleTermRefused     = "StaleTermRefused"
	OneVotePerTerm       = "OneVotePerTerm"
	VoteUpToDate         = "VoteUpToDate"
	ElectionQuorum       = "ElectionQuorum"
	StepsDown            = "StepsDown"
	PersistBeforePromise = "PersistBeforePromise"
	NewerTermTakenUp     = "NewerTermTakenUp"
	OnlyVotesDelay       = "OnlyVotesDelay"
	ElectionTimeouts     = "ElectionTimeouts"
	KilledIsSilent       = "KilledIsSilent"
)

// The rules of logs.
const (
	AcceptsWhatFits      = "AcceptsWhatFits"
	ConsistencyCheck     = "ConsistencyCheck"
	AppendKeepsWhatFits  = "AppendKeepsWhatFits"
	ConflictRemoved      = "ConflictRemoved"
	CommitRule           = "CommitRule"
	CommitWithinReach    = "CommitWithinReach"
	CommitNeverDecreases = "CommitNeverDecreases"
	AppliesInOrder       = "AppliesInOrder"
	ChannelStaysOpen     = "ChannelStaysOpen"
)

// The rules of snapshots.
const (
	SnapshotNeverGoesBack    = "SnapshotNeverGoesBack"
	SnapshotKeepsWhatFollows = "SnapshotKeepsWhatFollows"
	SnapshotOfApplied        = "SnapshotOfApplied"
	SnapshotAndLogTogether   = "SnapshotAndLogTogether"
	SnapshotKeepsConfig      = "SnapshotKeepsConfig"
	SnapshotIsWhole          = "SnapshotIsWhole"
)

// The rules of membership.
const (
	QuorumOfBoth           = "QuorumOfBoth"
	OneChangeAtATime       = "OneChangeAtATime"
	ConfigOnReceipt        = "ConfigOnReceipt"
	NewServersCatchUp      = "NewServersCatchUp"
	NewServersWait         = "NewServersWait"
	AnyoneMayVote          = "AnyoneMayVote"
	RemovedLeaderStepsDown = "RemovedLeaderStepsDown"
	RemovedDoNotDisrupt    = "RemovedDoNotDisrupt"
	ChangesEnd             = "ChangesEnd"
)

// The rules of the format of messages and saved states.
const (
	MessageIsReadable = "MessageIsReadable"
	SavedIsReadable   = "SavedIsReadable"
)

// The rules of progress and cost.
const (
	LeaderElected       = "LeaderElected"
	FewElections        = "FewElections"
	CandidateAsksAll    = "CandidateAsksAll"
	LeaderReplicates    = "LeaderReplicates"
	Progress            = "Progress"
	RPCBudget           = "RPCBudget"
	ByteBudget          = "ByteBudget"
	HeartbeatRate       = "HeartbeatRate"
	BackUpIsFast        = "BackUpIsFast"
	MatchGoesForward    = "MatchGoesForward"
	LogIsTrimmed        = "LogIsTrimmed"
	LeaderTakesCommands = "LeaderTakesCommands"
	Agreement           = "Agreement"
)

// AllRules are the rules of this lab.
var AllRules = []trace.Rule{
	{
		Name: ElectionSafety, Kind: trace.Safety, Async: true,
		Statement: "A term has at most one leader.",
		Explanation: "A leader needs the votes of a majority, two majorities have a server in common, " +
			"and this server votes only once in a term.",
		Source: "Raft, Figure 3, §5.2",
	},
	{
		Name: LeaderAppendOnly, Kind: trace.Safety, Async: true,
		Statement: "A leader only appends entries to its log. It never overwrites or deletes one.",
		Source:    "Raft, Figure 3, §5.3",
	},
	{
		Name: LogMatching, Kind: trace.Safety, Async: true,
		Statement: "If two logs have an entry with the same index and term, " +
			"this entry and all entries before it are identical in both logs.",
		Explanation: "Only the leader of a term creates entries of this term, " +
			"and a follower appends entries only if its log has the entry before them.",
		Source: "Raft, Figure 3, §5.3",
	},
	{
		Name: LeaderCompleteness, Kind: trace.Safety, Async: true,
		Statement:   "An entry that was committed in a term is in the log of every leader of a later term.",
		Explanation: "Otherwise the new leader would overwrite it.",
		Source:      "Raft, Figure 3, §5.4",
	},
	{
		Name: StateMachineSafety, Kind: trace.Safety, Async: true,
		Statement: "If a server has applied an entry at an index, " +
			"no other server applies a different entry at this index.",
		Explanation: "A server may apply only entries that have been committed, each with its own index.",
		Source:      "Raft, Figure 3, §5.4.3",
	},
	{
		Name: TermsNeverDecrease, Kind: trace.Safety, Async: true,
		Statement:   "The term of a server never decreases, not even in a crash.",
		Explanation: "A server that returned to an old term could vote in it a second time.",
		Source:      "Raft §5.1",
	},
	{
		Name: FollowersArePassive, Kind: trace.Safety, Async: true,
		Statement: "Only a candidate sends RequestVote, and only a server that was a candidate in a term sends " +
			"AppendEntries and InstallSnapshot in it. Each sends them in its own name.",
		Explanation: "A follower only replies to requests.",
		Source:      "Raft §5.1",
	},
	{
		Name: StaleTermRefused, Kind: trace.Safety, Async: true,
		Statement:   "A server refuses every request whose term is smaller than its own.",
		Explanation: "The sender was deposed or lost its election. The term in the reply informs it.",
		Source:      "Raft §5.1, Figure 2",
	},
	{
		Name: OneVotePerTerm, Kind: trace.Safety, Async: true,
		Statement: "A server votes for at most one candidate in a term, even if it crashes in between. " +
			"If this candidate repeats its request, it receives the vote again.",
		Explanation: "Two votes in one term could elect two leaders. " +
			"A candidate repeats its request if the first reply was lost.",
		Source: "Raft §5.2, Figure 2",
	},
	{
		Name: VoteUpToDate, Kind: trace.Safety, Async: true,
		Statement: "A server votes only for a candidate whose log is at least as up to date as its own, " +
			"and a candidate reports its last entry correctly.",
		Explanation: "The log whose last entry has the larger term is more up to date. " +
			"If the terms are equal, it is the longer log. This rule prevents a leader that lacks committed entries.",
		Source: "Raft §5.4.1",
	},
	{
		Name: ElectionQuorum, Kind: trace.Safety, Async: true,
		Statement: "A leader has received votes for its term from a majority of its configuration.",
		Explanation: "Each server counts once, and only with a vote for this term that has arrived. Half of the " +
			"servers are not a majority.",
		Source: "Raft §5.2",
	},
	{
		Name: StepsDown, Kind: trace.Safety,
		Statement: "A candidate or leader that learns of a larger term becomes a follower. " +
			"So does a candidate that hears from the leader of its own term.",
		Source: "Raft §5.1, §5.2",
	},
	{
		Name: PersistBeforePromise, Kind: trace.Safety, Async: true,
		Statement:   "A term, a vote or an entry is on disk before a message that depends on it leaves the server.",
		Explanation: "Other servers rely on the message, so a crash must not undo what it confirms.",
		Source:      "Raft, Figure 2",
	},
	{
		Name: NewerTermTakenUp, Kind: trace.Safety,
		Statement: "A server that receives a request with a larger term adopts this term and then handles " +
			"the request as usual.",
		Explanation: "It has not voted in the new term yet.",
		Source:      "Raft §5.1, Figure 2",
	},
	{
		Name: OnlyVotesDelay, Kind: trace.Liveness,
		Statement:   "A server that refuses its vote does not restart its election timer.",
		Explanation: "Otherwise a candidate that cannot win keeps the others from starting an election.",
		Source:      "Raft §5.2, Figure 2",
	},
	{
		Name: ElectionTimeouts, Kind: trace.Safety,
		Statement: "An election starts after an election timeout, " +
			"which is drawn at random from the given range for each election.",
		Source: "Raft §5.2",
	},
	{
		Name: KilledIsSilent, Kind: trace.Safety,
		Statement: "After Kill, a server sends no more requests, and its methods still return. " +
			"It may still send its service the commands that it has already taken from its log, but no others.",
		Explanation: "Another server may have been started in its place.",
	},
	{
		Name: AcceptsWhatFits, Kind: trace.Safety,
		Statement: "A server accepts an AppendEntries of the current leader if its log has the entry at PrevLogIndex " +
			"with the term PrevLogTerm.",
		Explanation: "The leader takes a refusal as a sign that the logs differ.",
		Source:      "Raft §5.3",
	},
	{
		Name: ConsistencyCheck, Kind: trace.Safety,
		Statement: "A server refuses an AppendEntries if its log has no entry at PrevLogIndex with " +
			"the term PrevLogTerm.",
		Explanation: "This check is what makes Log Matching hold.",
		Source:      "Raft §5.3, Figure 2",
	},
	{
		Name: AppendKeepsWhatFits, Kind: trace.Safety, Async: true,
		Statement:   "An AppendEntries removes an entry only if this entry or one before it conflicts with a new one.",
		Explanation: "A delayed message must not remove entries that the server has acknowledged since.",
		Source:      "Raft, Figure 2",
	},
	{
		Name: ConflictRemoved, Kind: trace.Safety, Async: true,
		Statement: "An entry that has the same index as a new entry but another term is removed, " +
			"together with all entries after it.",
		Explanation: "It comes from a deposed leader.",
		Source:      "Raft §5.3, Figure 2",
	},
	{
		Name: CommitRule, Kind: trace.Safety, Async: true,
		Statement: "A leader commits an entry of its own term when a majority of its configuration has stored it. " +
			"Entries of earlier terms are committed only together with such an entry.",
		Source: "Raft §5.4.2, Figure 8",
	},
	{
		Name: CommitWithinReach, Kind: trace.Safety, Async: true,
		Statement: "A follower commits only entries that its leader has committed, and none after the last entry " +
			"that the message confirms: the smaller one of LeaderCommit and PrevLogIndex + len(Entries).",
		Explanation: "Later entries in its log may come from a deposed leader.",
		Source:      "Raft, Figure 2",
	},
	{
		Name: CommitNeverDecreases, Kind: trace.Safety,
		Statement: "The commitIndex that a leader sends never decreases.",
		Source:    "Raft, Figure 2",
	},
	{
		Name: AppliesInOrder, Kind: trace.Safety, Async: true,
		Statement: "A server sends the commands to its service in the order of their indexes, " +
			"each once after each start. Each message contains either a command or a snapshot.",
		Explanation: "State machines that execute the same commands in the same order have the same state.",
		Source:      "Raft §2",
	},
	{
		Name: ChannelStaysOpen, Kind: trace.Safety, Async: true,
		Statement:   "A server never closes the channel to its service.",
		Explanation: "A send to a closed channel panics. It is enough that all goroutines of a killed server return.",
	},
	{
		Name: SnapshotNeverGoesBack, Kind: trace.Safety, Async: true,
		Statement: "A snapshot never replaces a newer snapshot or the state of a service that has " +
			"already executed more.",
		Explanation: "An InstallSnapshot can arrive late, and the service can call Snapshot after a newer snapshot " +
			"has arrived.",
		Source: "Raft §7",
	},
	{
		Name: SnapshotKeepsWhatFollows, Kind: trace.Safety, Async: true,
		Statement:   "If the log has the last entry of a new snapshot, the entries after it stay in the log.",
		Explanation: "The server may have acknowledged them.",
		Source:      "Raft §7, Figure 13",
	},
	{
		Name: SnapshotOfApplied, Kind: trace.Safety, Async: true,
		Statement: "A server saves only snapshots of entries that its service has executed, " +
			"and snapshots that it has received from a leader.",
		Explanation: "A snapshot replaces the entries for good, so they must be committed.",
		Source:      "Raft §7",
	},
	{
		Name: SnapshotAndLogTogether, Kind: trace.Safety, Async: true,
		Statement:   "A snapshot and the log that follows it are written with the same Save.",
		Explanation: "After a crash between two writes, the log would not continue the snapshot.",
		Source:      "Raft §7",
	},
	{
		Name: SnapshotKeepsConfig, Kind: trace.Safety, Async: true,
		Statement:   "A snapshot is saved and sent with the newest configuration up to its last entry.",
		Explanation: "The entry that contained the configuration is no longer in the log.",
		Source:      "Raft §7",
	},
	{
		Name: SnapshotIsWhole, Kind: trace.Safety, Async: true,
		Statement: "A leader sends snapshots, and a service receives them, exactly as a service has made them, " +
			"with the index and the term of their last entry.",
		Source: "Raft §7",
	},
	{
		Name: QuorumOfBoth, Kind: trace.Safety, Async: true,
		Statement: "A change from one configuration to another goes through the joint configuration C_old,new.",
		Explanation: "In it, each decision needs a majority of the old servers and a majority of the new ones. " +
			"Otherwise both could decide on their own.",
		Source: "Raft §6",
	},
	{
		Name: OneChangeAtATime, Kind: trace.Safety, Async: true,
		Statement: "A leader appends a configuration only after the one before it has been committed.",
		Source:    "Raft §6",
	},
	{
		Name: ConfigOnReceipt, Kind: trace.Safety,
		Statement: "A server uses the newest configuration in its log, whether it is committed or not. " +
			"If this entry is removed, it uses the one before.",
		Source: "Raft §6",
	},
	{
		Name: NewServersCatchUp, Kind: trace.Safety,
		Statement:   "New servers receive the log before C_old,new is appended.",
		Explanation: "With empty logs they could not confirm new entries, and nothing could be committed for a while.",
		Source:      "Raft §6",
	},
	{
		Name: NewServersWait, Kind: trace.Safety,
		Statement:   "A server without a configuration does not start an election.",
		Explanation: "It does not know which servers form a majority.",
	},
	{
		Name: AnyoneMayVote, Kind: trace.Safety,
		Statement:   "A server votes no matter whether the candidate or the server itself is in its configuration.",
		Explanation: "Its configuration may be out of date, and its vote may be needed for a majority.",
		Source:      "Ongaro's dissertation, §4.1",
	},
	{
		Name: RemovedLeaderStepsDown, Kind: trace.Liveness,
		Statement: "A leader that is not in C_new continues to lead until C_new is committed, and then steps down.",
		Explanation: "Before that, perhaps only a server of C_old can be elected. Afterwards, the new servers can " +
			"elect one of their own.",
		Source: "Raft §6",
	},
	{
		Name: RemovedDoNotDisrupt, Kind: trace.Safety,
		Statement: "A server that leads, or has heard from a leader within the smallest election timeout, " +
			"ignores RequestVote, including its term.",
		Explanation: "Removed servers receive no heartbeats and start elections. They must not depose the leader.",
		Source:      "Raft §6",
	},
	{
		Name: ChangesEnd, Kind: trace.Liveness,
		Statement: "After the last fault, every change of the configuration is completed, " +
			"even if the leader has changed.",
		Explanation: "No other change can begin before it is complete.",
		Source:      "Raft §6",
	},
	{
		Name: MessageIsReadable, Kind: trace.Safety, Async: true,
		Statement:   "Messages have at least the fields that package raftapi defines.",
		Explanation: "The tests read the messages.",
	},
	{
		Name: SavedIsReadable, Kind: trace.Safety, Async: true,
		Statement:   "The saved state has at least the fields of raftapi.Saved.",
		Explanation: "The tests read the disks.",
	},
	{
		Name: LeaderElected, Kind: trace.Liveness,
		Statement:   "After the last fault, a majority that is up and connected elects a leader.",
		Explanation: "Without a leader, no command can be committed.",
		Source:      "Raft §5.2",
	},
	{
		Name: FewElections, Kind: trace.Safety,
		Statement:   "The leader does not change while nothing fails.",
		Explanation: "Its heartbeats must arrive and restart the election timer before the timeout expires.",
		Source:      "Raft §5.2",
	},
	{
		Name: CandidateAsksAll, Kind: trace.Liveness,
		Statement: "A server that does not hear from a leader starts an election in a new term and sends RequestVote " +
			"to all other servers. It repeats the request to those that have not replied.",
		Source: "Raft §5.2",
	},
	{
		Name: LeaderReplicates, Kind: trace.Liveness,
		Statement: "A leader sends each follower the entries or the snapshot that it lacks, " +
			"and repeats this until they have arrived.",
		Source: "Raft §5.3, §7",
	},
	{
		Name: Progress, Kind: trace.Liveness,
		Statement: "A majority that is up and connected commits commands without waiting for the other servers.",
		Source:    "Raft §2",
	},
	{
		Name: RPCBudget, Kind: trace.Safety,
		Statement:   "A command takes at most two requests to each follower, in addition to the heartbeats.",
		Explanation: "One round of requests is enough to commit a command.",
		Source:      "Raft §9.3",
	},
	{
		Name: ByteBudget, Kind: trace.Safety,
		Statement: "If commands are proposed one after the other and the network neither loses nor reorders " +
			"anything, a leader sends each command only once to each follower.",
		Explanation: "Until a follower has replied, the leader may send a command again together with later ones.",
		Source:      "Raft §5.3, Figure 2",
	},
	{
		Name: HeartbeatRate, Kind: trace.Safety,
		Statement: "A leader without new commands sends each follower one request per heartbeat interval.",
	},
	{
		Name: BackUpIsFast, Kind: trace.Safety,
		Statement: "A leader finds the point where the log of a follower differs with one request per conflicting " +
			"term, not one per entry.",
		Explanation: "For this, a refusal can describe the conflict, and the leader must use this description.",
		Source:      "Raft §5.3",
	},
	{
		Name: MatchGoesForward, Kind: trace.Safety,
		Statement: "A leader does not send entries again that a follower has acknowledged, " +
			"even if an old reply arrives late.",
		Explanation: "A refusal or a success may be the reply to an old request. It must not move nextIndex below " +
			"matchIndex + 1, and must not decrease matchIndex.",
		Source: "Raft, Figure 2",
	},
	{
		Name: LogIsTrimmed, Kind: trace.Safety,
		Statement:   "The saved log does not contain the entries that the snapshot replaces.",
		Explanation: "A log that only grows fills the disk.",
		Source:      "Raft §7",
	},
	{
		Name: LeaderTakesCommands, Kind: trace.Safety,
		Statement: "A server that reports itself as the leader accepts commands. " +
			"Each of them gets an entry of its own, even if it equals an earlier one.",
		Source: "Raft §5.3",
	},
	{
		Name: Agreement, Kind: trace.Liveness,
		Statement: "A command that a leader has accepted is executed by all servers that are up and connected with " +
			"it, if it stays the leader.",
		Source: "Raft §5.3",
	},
}

// Rules are the texts that a failure shows.
var Rules = trace.Explained(AllRules...)
