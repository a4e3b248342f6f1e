package lint

// Submissions import packages labrpc and labgob, which the harness uses too. The tables in this file allow or refuse
// each of their exported names. A key is the path of a package, or a path and a type, whose methods and fields follow.
// Lint refuses every name that is not in allowed, and TestEachExportedNameIsDecided fails if a name is in neither
// table.

// harnessOnly are the names that change or show how a run is made.
var harnessOnly = map[string][]string{
	"distlabs/labgob": {"Listen", "ListenForErrors"},
	"distlabs/labrpc": {
		"MakeNetwork", "Network", "New", "SetHost", "WithoutSave", // the network
		"Held", "Inspected", "MayPause", "Received", "SetPauser", // the pauses
		"Wrote", "WroteAbove", // the history of fields
		"CountLocks", "IsAnyLocked", "Unobserved", // reading the nodes
		"RaceEnabled", "SetPrinter",
	},
	"distlabs/labrpc.Env": {"Apply"}, // the checkers would mistake its events for a service's
}

// harnessSignatures are the types of the methods in harnessOnly. An interface with such a method can call it.
var harnessSignatures = map[string]string{
	"Apply": "func(int64, any, string)",
}

// allowed are the names that a submission may use. Many are of use only to tests, but have no effect without a Network.
var allowed = map[string][]string{
	"distlabs/labgob": {
		"Complaint", "DecodeIntoNonZero", "LabDecoder", "LabEncoder", "LowerCaseField", "NewDecoder",
		"NewEncoder", "Register", "RegisterConflict", "RegisterName",
	},
	"distlabs/labgob.Complaint":  {"Field", "Rule", "Text", "Type", "Where"},
	"distlabs/labgob.LabDecoder": {"Decode", "DecodeValue"},
	"distlabs/labgob.LabEncoder": {"Encode", "EncodeValue"},
	"distlabs/labrpc": {
		"Act", "AfterGo", "AfterReceive", "AfterReply", "AfterRequest", "AfterSave", "BeforeReply",
		"BeforeRequest", "BeforeSave", "ByTime", "Choice", "Classic", "ClassicCallTimeout", "ClientEnd",
		"Clock", "Command", "Config", "Counts", "Crash", "CrashPoint", "Decision", "DefaultCallTimeout",
		"Delay", "Deliver", "Disk", "Drop", "Duplicate", "Durable", "Env", "Expire", "Exponential", "Faults",
		"Fixed", "Image", "Link", "Links", "MakePersister", "MakeServer", "MakeService", "NodeID", "NodeLabel",
		"Normal", "Pending", "Persister", "Printf", "Problem", "Program", "Replay", "Restart", "Scheduler",
		"Server", "Service", "Step", "Tally", "Uniform",
	},
	"distlabs/labrpc.Act":    {"String"},
	"distlabs/labrpc.ByTime": {"Next"},
	"distlabs/labrpc.Choice": {
		"Act", "At", "Awaited", "Call", "From", "ID", "Method", "Number", "Payload", "Reply", "To", "Void",
	},
	"distlabs/labrpc.Classic":   {"LongDelays", "LongReordering", "Message", "Unreachable", "Unreliable"},
	"distlabs/labrpc.ClientEnd": {"Call"},
	"distlabs/labrpc.Clock":     {"Now", "Sleep"},
	"distlabs/labrpc.Config": {
		"CallTimeout", "Faults", "Log", "Nodes", "OnBreach", "OnCall", "OnProblem", "PrintLogs", "Record",
		"Scheduler", "Seed", "Settle",
	},
	"distlabs/labrpc.Counts":     {"Links", "Methods", "Nodes", "Total"},
	"distlabs/labrpc.CrashPoint": {"OfAnyMethod", "String"},
	"distlabs/labrpc.Decision":   {"Act", "Take", "Until"},
	"distlabs/labrpc.Delay":      {"Max", "Min", "String"},
	"distlabs/labrpc.Disk":       {"Latency"},
	"distlabs/labrpc.Env": {
		"Among", "Clock", "ID", "Life", "Logf", "Peer", "Peers", "Persister", "Rand", "Section", "Serve",
		"Sleep", "State",
	},
	"distlabs/labrpc.Faults":  {"Message", "Unreachable"},
	"distlabs/labrpc.Image":   {"Hash", "Snapshot", "State", "Text", "Unmarshal"},
	"distlabs/labrpc.Link":    {"Delay", "Duplicate", "Loss", "Reorder", "ReorderBy", "RepliesOnly"},
	"distlabs/labrpc.Links":   {"Default", "Message", "Unreachable"},
	"distlabs/labrpc.Pending": {"All", "Earliest", "Find", "Len"},
	"distlabs/labrpc.Persister": {
		"Copy", "RaftStateSize", "ReadRaftState", "ReadSnapshot", "Save", "Saves", "SnapshotSize",
	},
	"distlabs/labrpc.Problem":   {"Detail", "Node", "Rule", "String", "Text", "Why"},
	"distlabs/labrpc.Replay":    {"Diverged", "Next", "Steps"},
	"distlabs/labrpc.Scheduler": {"Next"},
	"distlabs/labrpc.Server":    {"AddService", "GetCount"},
	"distlabs/labrpc.Step":      {"Act", "At", "ID"},
	"distlabs/labrpc.Tally":     {"Bytes", "Duplicates", "Lost", "Replies", "Requests", "String"},
}
