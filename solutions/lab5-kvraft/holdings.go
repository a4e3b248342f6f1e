package kvraft

import (
	"maps"

	"distlabs/lab5-kvraft/kvapi"
)

// A holding is what a group knows about a shard.
type holding struct {
	Move  kvapi.Version // the latest one that the group has taken part in
	State holdingState
}

type holdingState int

const (
	absent holdingState = iota
	served
	frozen
)

// serves reports whether this group executes commands on a key.
func (s *store) serves(key string) bool {
	return s.holdings == nil || s.holdings[kvapi.ShardOf(key)].State == served
}

// isStep reports whether a command is a step of a move.
func isStep(c kvapi.Command) bool {
	return c.Op == kvapi.Freeze || c.Op == kvapi.Take || c.Op == kvapi.Forget
}

// checkDuplicateStep is checkDuplicate for a step of a move. It consults the holding instead of
// a session, because any client may repeat a step.
func (s *store) checkDuplicateStep(c kvapi.Command) (out outcome, isDuplicate bool) {
	if s.isNewStep(c) {
		return outcome{}, false
	}
	return s.stepOutcome(c), true
}

// executeStep takes a step of a move, unless the group has already taken it. The step's serial
// makes the client's earlier commands old. Its result stays out of the session, which would
// otherwise keep the shard's contents after Forget.
func (s *store) executeStep(c kvapi.Command) outcome {
	if s.isNewStep(c) {
		s.take(c)
		s.sessions[c.Client] = session{Serial: c.Serial}
	}
	return s.stepOutcome(c)
}

// isNewStep reports whether a step belongs to a later move, or is the Forget that a frozen shard
// is waiting for.
func (s *store) isNewStep(c kvapi.Command) bool {
	h := s.holdings[kvapi.ShardOf(c.Key)]
	return c.Version > h.Move || c.Version == h.Move && h.State == frozen && c.Op == kvapi.Forget
}

// stepOutcome returns the outcome of a step that the group has taken. A Freeze returns the shard's
// contents for as long as the shard is frozen for that move.
func (s *store) stepOutcome(c kvapi.Command) outcome {
	shard := kvapi.ShardOf(c.Key)
	if h := s.holdings[shard]; c.Version == h.Move && h.State == frozen && c.Op == kvapi.Freeze {
		return outcome{status: kvapi.Done, result: kvapi.Result{OK: true, Value: s.contents(shard)}}
	}
	return outcome{status: kvapi.Done}
}

// take takes a new step of a move.
func (s *store) take(c kvapi.Command) {
	shard, state := kvapi.ShardOf(c.Key), absent
	switch c.Op {
	case kvapi.Freeze:
		state = frozen
	case kvapi.Take:
		state = served
		s.add(c.Value)
	case kvapi.Forget:
		maps.DeleteFunc(s.data, func(key string, _ kvapi.Value) bool { return kvapi.ShardOf(key) == shard })
	}
	s.holdings[shard] = holding{c.Version, state}
}

// contents returns the keys of a shard and all sessions, because a client may send a command that was
// executed here to the new group again. The form is that of a snapshot.
func (s *store) contents(shard int) string {
	part := &store{data: maps.Clone(s.data), sessions: s.sessions}
	maps.DeleteFunc(part.data, func(key string, _ kvapi.Value) bool { return kvapi.ShardOf(key) != shard })
	return string(part.encode())
}

// add adds the contents of a shard. If both groups have a session of a client, the one with the larger
// serial is newer, because a client sends one command at a time.
func (s *store) add(contents string) {
	if contents == "" {
		return
	}
	part := decodeStore([]byte(contents))
	maps.Copy(s.data, part.data)
	for client, theirs := range part.sessions {
		if theirs.Serial > s.sessions[client].Serial {
			s.sessions[client] = theirs
		}
	}
}

// maybeRedirect replaces NotLeader by Elsewhere if the command belongs to another group, so that
// the client doesn't search for this group's leader.
//
// Don't be tempted to check this before proposing the command. A new leader may need that log
// entry to commit the earlier ones, which may include this shard's Take. (Raft §5.4.2)
func (kv *KV) maybeRedirect(c kvapi.Command, out outcome) outcome {
	if out.status == kvapi.NotLeader && kv.belongsElsewhere(c) {
		return outcome{status: kvapi.Elsewhere}
	}
	return out
}

// belongsElsewhere reports whether c is a new command on a key that this group doesn't serve.
func (kv *KV) belongsElsewhere(c kvapi.Command) bool {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	_, isDuplicate := kv.store.checkDuplicate(c)
	return !isStep(c) && !isDuplicate && !kv.store.serves(c.Key)
}
