package rafttest

import (
	"fmt"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe failures of commands that a test has proposed.

func skippedCommand(p labrpc.NodeID, command any) *trace.RuleError {
	return Rules.Broken(StateMachineSafety,
		"the server that accepted command %s has executed it, but server %d has not, "+
			"although it has executed later commands",
		logged(p, command), p).
		Because("A server must apply every committed command without skipping any.")
}

// twoClaims describes two servers that have reported themselves as the leader of a term. If only Start has said so,
// its result is wrong, and the election may have been right.
func twoClaims(first, second leadClaim, term raftapi.Term) (b *trace.RuleError) {
	if second.denied {
		first, second = second, first
	}
	switch {
	case first.denied:
		b = Rules.Broken(LeaderTakesCommands,
			"Start on server %d returned isLeader = true with term %d, but GetState on the same server then reported "+
				"that it wasn't the leader of that term; server %d also claims to lead it",
			first.server, term, second.server)
	case first.method == second.method:
		b = Rules.Broken(ElectionSafety, "servers %d and %d both report in %s that they are the leader of term %d",
			about.Node(first.server), about.Node(second.server), first.method, term)
	default:
		b = Rules.Broken(ElectionSafety,
			"%s on server %d and %s on server %d both report that their server is the leader of term %d",
			first.method, first.server, second.method, second.server, term)
	}
	b.Nodes = []int{int(first.server), int(second.server)}
	return b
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
			"server %d sent its service the command at index %d, although it was killed",
			e.Node, about.Entry(e.Node, e.N))
	}
	return b.Because("Every goroutine must check whether the server was killed, and Kill must wake any that are blocked.")
}

func executedText(command any, ok bool) string {
	if !ok {
		return "nothing"
	}
	return "command " + bareText(command)
}
