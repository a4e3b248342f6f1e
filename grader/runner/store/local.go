package store

import (
	"context"
	"sync"

	"golang.org/x/sync/errgroup"
)

// A localQueue is the queue of a file, in memory. If the process is killed, the next grading adds the missing
// runs again.
type localQueue struct {
	mu      sync.Mutex     // protects the fields below
	waiting []Chunk        // in order
	known   map[Chunk]bool // the chunks that are waiting or running
	changed *sync.Cond     // a chunk waits, or a worker must stop
}

func newLocalQueue() *localQueue {
	q := &localQueue{known: make(map[Chunk]bool)}
	q.changed = sync.NewCond(&q.mu)
	return q
}

// Add implements [Queue].
func (q *localQueue) Add(_ context.Context, chunks []Chunk) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, c := range chunks {
		if !q.known[c] {
			q.known[c] = true
			q.waiting = append(q.waiting, c)
		}
	}
	q.changed.Broadcast()
	return nil
}

// work calls do with several chunks at the same time until ctx is done or one fails. It then empties the queue.
func (q *localQueue) work(ctx context.Context, places int, do Do) error {
	workers, ctx := errgroup.WithContext(ctx)
	defer context.AfterFunc(ctx, func() {
		q.mu.Lock()
		defer q.mu.Unlock()
		q.changed.Broadcast()
	})()
	for range places {
		workers.Go(func() error {
			for {
				c, found := q.take(ctx)
				if !found {
					return nil
				}
				more, err := do(ctx, c, 1)
				if ctx.Err() != nil {
					return nil
				}
				if err != nil {
					return err
				}
				q.leave(c, more)
			}
		})
	}
	err := workers.Wait()
	q.mu.Lock()
	defer q.mu.Unlock()
	q.waiting = nil
	clear(q.known)
	return err
}

// take waits for the next chunk until ctx is done.
func (q *localQueue) take(ctx context.Context) (c Chunk, found bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for len(q.waiting) == 0 && ctx.Err() == nil {
		q.changed.Wait()
	}
	if ctx.Err() != nil {
		return c, false
	}
	c, q.waiting = q.waiting[0], q.waiting[1:]
	return c, true
}

// leave ends the work on a chunk, or adds it again if there is more to do.
func (q *localQueue) leave(c Chunk, more bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !more {
		delete(q.known, c)
		return
	}
	q.waiting = append(q.waiting, c)
	q.changed.Signal()
}
