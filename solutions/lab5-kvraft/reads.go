package kvraft

import (
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
)

// A reader is a read that waits until the server has executed an index.
type reader struct {
	index raftapi.Index
	done  chan struct{}
}

// read reads a key without a log entry. It gets an index from the Raft and waits until the
// server has executed the log up to there. (Ongaro's dissertation, §6.4)
func (kv *KV) read(key string) outcome {
	index, ok := kv.rf.ReadIndex()
	if !ok {
		return outcome{status: kvapi.NotLeader}
	}
	select {
	case <-kv.reached(index):
	case <-kv.done:
		return outcome{status: kvapi.NotLeader}
	}
	kv.mu.Lock()
	defer kv.mu.Unlock()
	return outcome{status: kvapi.Done, result: kv.store.get(key)}
}

// reached returns a channel that is closed when the server has executed index.
func (kv *KV) reached(index raftapi.Index) <-chan struct{} {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	r := reader{index, make(chan struct{})}
	kv.readers = append(kv.readers, r)
	kv.notifyReaders()
	return r.done
}

// notifyReaders releases the reads whose index has been executed. kv.mu must be held.
func (kv *KV) notifyReaders() {
	kv.readers = slices.DeleteFunc(kv.readers, func(r reader) bool {
		if r.index > kv.store.executed {
			return false
		}
		close(r.done)
		return true
	})
}
