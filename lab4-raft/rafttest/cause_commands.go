package rafttest

import (
	"fmt"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// The functions in this file describe failures of commands that a test has proposed.

func skippedCommand(p labrpc.NodeID, command any) *trace.RuleError {
	return Rules.Broken(StateMachineSafety,
		"the server that accepted command %s has executed it, but server %d has not, "+
			"although it has executed later commands",
		bareText(command), p).
		Because("A server must apply every committed command without skipping any.")
}

// A slowCommand describes a command that took longer than its share of a limit.
type slowCommand struct {
	text  string // for the end of a sentence
	cause cause
}

// describeSlow describes the command at an index. It must be called when the command has just been executed, because
// later confirmations are no cause of its delay.
func (c *Cluster) describeSlow(index raftapi.Index, proposed, took time.Duration) slowCommand {
	text := fmt.Sprintf("; the first slow one was proposed at %s for index %d and took %s",
		trace.Seconds(proposed), index, trace.Seconds(took))
	return slowCommand{text: text, cause: c.confirmations(index)}
}

// activeAfterKill describes a request or a command that a killed server has sent.
func activeAfterKill(e *trace.Event) *trace.RuleError {
	var b *trace.RuleError
	if e.Kind == trace.Send {
		b = Rules.BrokenAt(KilledIsSilent, e, "server %d sent %s to server %d, although it was killed",
			e.Node, e.Method, e.To)
	} else {
		b = Rules.BrokenAt(KilledIsSilent, e,
			"server %d sent its service the command at index %d, although it was killed", e.Node, e.N)
	}
	return b.Because("Every goroutine must check whether the server was killed, and Kill must wake any that are blocked.")
}

func executedText(command any, ok bool) string {
	if !ok {
		return "nothing"
	}
	return "command " + bareText(command)
}
