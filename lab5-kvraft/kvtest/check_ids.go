package kvtest

import (
	"strings"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// An id identifies a command.
type id struct{ client, serial int64 }

// A request is the first one with an id.
type request struct {
	command kvapi.Command
	sent    *trace.Event
}

// NewIDs returns a checker of the ids of all clerks of a run. Different commands must have different ids
// ([NewIDForNew]), and all requests for one call must have the same id ([SameIDAgain]). name must return the name of
// a node.
//
// Without this checker, a wrong id would look like a fault of the servers: they return the result of the earlier
// command, or execute one command twice.
func NewIDs(name func(labrpc.NodeID) string) trace.Checker {
	used := make(map[id]request)
	calls := make(map[kvapi.Command]request) // by command without id; only those with unique values
	return trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		var args kvapi.DoArgs
		if e.Kind != trace.Send || e.Reply || e.Method != "KV.Do" || e.Payload.Unmarshal(&args) != nil {
			return nil
		}
		c := args.Command
		now := request{command: c, sent: e}
		if first, known := used[id{c.Client, c.Serial}]; !known {
			used[id{c.Client, c.Serial}] = now
		} else if first.command != c {
			return idUsedAgain(first, now, name)
		}
		if !strings.HasSuffix(c.Value, tokenEnd) || isStep(c) { // several clients may take the same step
			return nil
		}
		if first, known := calls[unidentified(c)]; !known {
			calls[unidentified(c)] = now
		} else if first.command != c {
			return idChanged(first, now, name)
		}
		return nil
	})
}
