// Package journal stores the state of a node in files, so that it survives the end of
// the process and a power failure.
//
//	j, err := journal.Open("out/cluster/S1", func(number int64) { … write number is durable … })
//	state, snapshot := j.Contents()
//	j.Write(1, state, snapshot)
//	err = <-j.Failed() // the node must end: nothing is saved any more
//
// After a crash, the journal holds the contents of one write. This is never an earlier write
// than the last one that was reported as durable.
//
// If a file was damaged in another way, [Open] returns an error, with one exception: damage
// at the end of the data looks like a write that a crash has interrupted.
//
// Only one process at a time can open a journal.
package journal

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"sync"
	"time"

	"distlabs/labrpc/files"
)

// A Journal is the disk of one node. Its methods may be called at the same time.
type Journal struct {
	written func(number int64)
	lock    io.Closer
	wake    chan struct{} // has an element when there is something to do
	ended   chan struct{} // closed when nothing is written any more
	failed  chan error

	mu      sync.Mutex // protects the fields below
	latency time.Duration
	log     *log    // run changes its image, and needs no lock to read it
	waiting []int64 // the numbers of the writes that have not begun
	latest  image   // what the last of them writes
	closing bool
	err     error
}

// Open opens the journal in a folder, or creates it. The function written is called with the number of each write once
// it is durable, in the order of the writes. It must not call Close.
func Open(dir string, written func(number int64)) (*Journal, error) {
	j, err := open(dir, written)
	if err != nil {
		return nil, fmt.Errorf("cannot open the journal %s: %w", dir, err)
	}
	return j, nil
}

func open(dir string, written func(number int64)) (*Journal, error) {
	if err := makeDir(dir); err != nil {
		return nil, err
	}
	lock, err := files.Lock(filepath.Join(dir, "lock"))
	if err != nil {
		return nil, err
	}
	both, err := openFiles(dir)
	if err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	log, err := openLog(both, room)
	if err != nil {
		return nil, errors.Join(err, both[0].Close(), both[1].Close(), lock.Close())
	}
	return start(log, lock, written), nil
}

func start(log *log, lock io.Closer, written func(number int64)) *Journal {
	j := &Journal{
		written: written,
		lock:    lock,
		log:     log,
		wake:    make(chan struct{}, 1),
		ended:   make(chan struct{}),
		failed:  make(chan error, 1),
	}
	go j.run()
	return j
}

// Contents returns copies of the state and the snapshot of the last durable write.
func (j *Journal) Contents() (state, snapshot []byte) {
	j.mu.Lock()
	defer j.mu.Unlock()
	return bytes.Clone(j.log.state), bytes.Clone(j.log.snapshot)
}

// Starts returns how often the journal has been opened, including this time. The number
// is durable.
func (j *Journal) Starts() int { return int(j.log.starts) }

// Write replaces the contents. It returns immediately. The slices must never change. Writing
// the same slice again costs little time.
//
// Writes that arrive during a sync of the disk share the next sync.
func (j *Journal) Write(number int64, state, snapshot []byte) {
	j.mu.Lock()
	j.waiting = append(j.waiting, number)
	j.latest = image{state, snapshot}
	j.mu.Unlock()
	j.signal()
}

func (j *Journal) signal() {
	select {
	case j.wake <- struct{}{}:
	default:
	}
}

// Slow makes each write take at least this time. The write is lost if the process is killed meanwhile,
// as in a power failure. Otherwise the operating system would save most of it.
func (j *Journal) Slow(latency time.Duration) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.latency = latency
}

// Failed returns a channel that receives the error if a write has failed, for example
// because the disk is full. From then on no write is durable, so the node must end.
func (j *Journal) Failed() <-chan error { return j.failed }

// Close waits until all writes are durable, and closes the journal. If a write has
// failed, it returns the error.
func (j *Journal) Close() error {
	j.mu.Lock()
	again := j.closing
	j.closing = true
	j.mu.Unlock()
	if again {
		<-j.ended
		return j.err
	}
	j.signal()
	<-j.ended
	return errors.Join(j.err, j.log.files[0].Close(), j.log.files[1].Close(), j.lock.Close())
}

// run makes all writes.
func (j *Journal) run() {
	defer close(j.ended)
	var numbers []int64
	for range j.wake {
		j.mu.Lock()
		numbers, j.waiting = j.waiting, numbers[:0]
		next := j.latest
		closing := j.closing
		latency := j.latency
		j.latest = image{}
		j.mu.Unlock()
		if len(numbers) > 0 {
			time.Sleep(latency)
			if err := j.log.write(next); err != nil {
				j.err = fmt.Errorf("cannot save the node's state: %w", err)
				j.failed <- j.err
				return
			}
			j.mu.Lock()
			j.log.image = next
			j.mu.Unlock()
			for _, number := range numbers {
				j.written(number)
			}
		}
		if closing {
			return
		}
	}
}
