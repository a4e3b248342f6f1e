package kvtest

import (
	"fmt"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
)

// Step returns a step of a move (5E).
func Step(op kvapi.Op, shard int, move kvapi.Version, contents string) kvapi.Command {
	return kvapi.Command{Op: op, Key: kvapi.PlaceKey(shard), Version: move, Value: contents}
}

// ExpectElsewhere commits everything that the server passes to its Raft, and waits until it replies
// Elsewhere to this request. It fails the run with rule if the server executes the command. because is
// the reason why it must not.
func (s *Stage) ExpectElsewhere(rule string, a *Asked, because string) {
	s.wait(rule, a.Server, a.is, func() string {
		if log := s.logs[a.Server]; log.due() < log.Last() {
			log.Commit()
		}
		switch status, result := a.status(); status {
		case kvapi.Elsewhere:
			return ""
		case kvapi.Done:
			a.failf(rule, "%v, which replied %s, although %s; expected %q", a, a.got(result), because, kvapi.Elsewhere)
		case kvapi.NotLeader:
			a = s.ask(a.Server, a.Command)
		}
		return fmt.Sprintf("%v, which has not replied %q, although %s", a, kvapi.Elsewhere, because)
	})
}

// ExpectIgnored sends a step to a server that must ignore it. It fails the run if this changes the value
// of a key, or whether the server executes commands on the key. has is whether its group has the shard.
func (s *Stage) ExpectIgnored(server labrpc.NodeID, step kvapi.Command, key string, has bool) {
	before := s.WaitForExecution(server).Data[key]
	s.Client().Do(server, 1, step)
	if now := s.WaitForExecution(server).Data[key]; now != before {
		s.Failf(StaleStepsAreIgnored,
			"server %d received a duplicate or stale %v, which changed key %s from %s to %s.",
			server, inLogs(server, step), keyOn(server, key), about.Value(server, "value before", held(before)),
			about.Value(server, "value after", held(now)))
	}
	get := s.Client().Ask(server, 1, Get(key))
	if has {
		s.result(get, StaleStepsAreIgnored, fmt.Sprintf(" after a stale %v", step))
	} else {
		because := fmt.Sprintf("its group has frozen the shard or given it away, and must ignore %v", step)
		s.ExpectElsewhere(StaleStepsAreIgnored, get, because)
	}
}
