package raft

import (
	"bytes"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labgob"
	"distlabs/labrpc"
)

// A server must not promise anything that a crash could make it forget. So any code
// that changes the persistent state sets rf.unsaved, and saveIfChanged runs before the change
// can reach another server or the service. All changes up to that point share one disk write.
//
// Handlers defer saveIfChanged to cover every return. Deferred calls run in reverse order,
// so the state is saved before the mutex is unlocked. Only Start leaves its change for later.

// saved is the state on disk. It has the fields of raftapi.Saved.
type saved struct {
	CurrentTerm       raftapi.Term
	VotedFor          labrpc.NodeID
	Log               []Entry
	LastIncludedIndex raftapi.Index
	LastIncludedTerm  raftapi.Term
	Config            *raftapi.Config
}

// saveIfChanged saves the persistent state unless the disk already has it. The caller must
// hold rf.mu.
func (rf *Raft) saveIfChanged() {
	if rf.unsaved {
		rf.save()
	}
}

// save writes the state and the snapshot to the disk. The caller must hold rf.mu.
func (rf *Raft) save() {
	state := saved{
		CurrentTerm: rf.currentTerm,
		VotedFor:    rf.votedFor,
		Log:         rf.log.entries,

		// 4D, 4E
		LastIncludedIndex: rf.log.lastIncluded.Index,
		LastIncludedTerm:  rf.log.lastIncluded.Term,
		Config:            rf.log.lastIncluded.Config,
	}
	write(rf.env.Persister(), &state, rf.snapshot)
	rf.unsaved = false
}

// restore reads the state from the disk. If there is none, the server starts for
// the first time.
func (rf *Raft) restore() {
	var state saved
	if !read(rf.env.Persister(), &state) {
		return
	}
	rf.currentTerm = state.CurrentTerm
	rf.votedFor = state.VotedFor
	rf.restoreSnapshot(&state) // 4D
	for _, e := range state.Log {
		rf.log.append(e)
	}
	rf.honourEarlierLease() // 5C
}

// write saves a state and a snapshot. A crash leaves either both or neither of them
// on the disk.
func write(disk *labrpc.Persister, state any, snapshot []byte) {
	var b bytes.Buffer
	if err := labgob.NewEncoder(&b).Encode(state); err != nil {
		panic(err) // it names the field that cannot be encoded
	}
	disk.Save(b.Bytes(), snapshot)
}

// read decodes the saved state into the empty struct that state points to. It
// returns false if nothing has been saved yet.
func read(disk *labrpc.Persister, state any) bool {
	data := disk.ReadRaftState()
	if len(data) == 0 {
		return false
	}
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(state); err != nil {
		panic(err)
	}
	return true
}
