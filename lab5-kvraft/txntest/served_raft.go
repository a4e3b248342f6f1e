package txntest

import (
	"bytes"
	"fmt"
	"sync"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labgob"
	"distlabs/labrpc"
)

// A servedRaft is the Raft that a server of part 5R gets. It has only the methods of parts 4A to 4D. While the test
// keeps a leader apart from its group, it goes on claiming to lead, as in the Raft paper. Otherwise a Raft that steps
// down by itself would hide its service's mistakes.
type servedRaft struct {
	raftapi.Raft
	groups  *Groups
	id      labrpc.NodeID
	applyCh <-chan raftapi.ApplyMsg // the one from which the server receives

	mu     sync.Mutex    // protects the fields below
	index  raftapi.Index // of the last command that Start has accepted
	term   raftapi.Term  // of this command
	claims bool          // it claims to lead this term, whatever Raft says
}

func (r *servedRaft) Kill() { r.groups.Net().KillService(r.id, r.Raft) }

func (r *servedRaft) GetState() (raftapi.Term, bool) {
	term, isLeader := r.Raft.GetState()
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.claims {
		return r.term, true
	}
	return term, isLeader
}

func (r *servedRaft) Start(command any) (raftapi.Index, raftapi.Term, bool) {
	if r.groups.SeeksOrigin() {
		command = copyOf(command) // so that a service which changes its commands can't make Raft look wrong
	}
	index, term, isLeader := r.Raft.Start(command)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.claims && !isLeader {
		index, term, isLeader = r.index+1, r.term, true
	}
	if isLeader {
		r.index, r.term = index, term
		r.groups.entries.Add(1)
		r.groups.proposals.count()
	}
	return index, term, isLeader
}

func (r *servedRaft) Snapshot(index raftapi.Index, snapshot []byte) {
	r.groups.snapshotAt[r.id].Store(int64(r.groups.Net().Now()))
	r.Raft.Snapshot(index, snapshot)
}

// hasStartedIn reports whether Start has accepted a command in a term.
func (r *servedRaft) hasStartedIn(term raftapi.Term) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.term == term
}

// isUndelivered reports whether Raft is waiting for the server to receive a message. The message is then lost.
func (r *servedRaft) isUndelivered() bool {
	select {
	case _, isOpen := <-r.applyCh:
		return isOpen
	default:
		return false
	}
}

// keepLeading makes the leader of a term go on claiming to lead. It has no effect if Start hasn't been called in this
// term, because the test then doesn't know where the log ends. Term 0 ends the claim.
func (r *servedRaft) keepLeading(term raftapi.Term) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.claims = term > 0 && r.term == term
}

// describeCommand prepares a command for comparison with those of other servers. The service gets its own copy.
func describeCommand(m *raftapi.ApplyMsg) (contents any, text string) {
	contents = copyOf(m.Command)
	m.Command = copyOf(m.Command)
	return contents, fmt.Sprintf("%.70s", fmt.Sprint(contents))
}

// copyOf returns a command as a follower would receive it, or the command itself if it can't be encoded.
func copyOf(command any) any {
	type entry struct{ Command any }
	var data bytes.Buffer
	var copied entry
	if labgob.NewEncoder(&data).Encode(entry{command}) != nil || labgob.NewDecoder(&data).Decode(&copied) != nil {
		return command
	}
	return copied.Command
}
