package blackbox

import (
	"time"

	"distlabs/labrpc"
)

// SavedBytes returns the size of all disks together.
func (w *World) SavedBytes() (bytes int) {
	for id := range labrpc.NodeID(w.Net().Nodes()) {
		bytes += SizeOf(w.Net().Disk(id))
	}
	return bytes
}

// SizeOf returns the number of bytes on a disk.
func SizeOf(disk *labrpc.Persister) int { return disk.RaftStateSize() + disk.SnapshotSize() }

// Work is what all nodes have done in some time.
type Work struct {
	Duration time.Duration
	Requests float64
	Bytes    float64 // of requests and replies
	Saves    float64
}

// WorkOf measures the work that is done while f runs.
func (w *World) WorkOf(f func()) Work {
	before := w.workSoFar()
	f()
	after := w.workSoFar()
	return Work{
		Duration: after.Duration - before.Duration,
		Requests: after.Requests - before.Requests,
		Bytes:    after.Bytes - before.Bytes,
		Saves:    after.Saves - before.Saves,
	}
}

func (w *World) workSoFar() Work {
	now, sent := w.Now(), w.Net().Counts().Total
	w.mu.Lock()
	defer w.mu.Unlock()
	return Work{Duration: now, Requests: float64(sent.Requests), Bytes: float64(sent.Bytes), Saves: float64(w.saves)}
}

// Beyond leaves out what idle nodes would have done in the same time, such as sending heartbeats.
func (w Work) Beyond(idle Work) Work {
	share := w.Duration.Seconds() / idle.Duration.Seconds()
	return Work{
		Duration: w.Duration,
		Requests: max(0, w.Requests-share*idle.Requests),
		Bytes:    max(0, w.Bytes-share*idle.Bytes),
		Saves:    max(0, w.Saves-share*idle.Saves),
	}
}
