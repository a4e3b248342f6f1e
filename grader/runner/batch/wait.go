package batch

import (
	"context"
	"sync"
	"time"

	"distlabs/grader/marks"
	"distlabs/grader/runner/store"
)

// soFarEvery is the time between two calls of SoFar.
var soFarEvery = 4 * time.Second

// requeueAfter is how long a grading can go without any result before its chunks are queued again.
var requeueAfter = time.Minute

// results queues a task's missing runs, waits for them, and returns the results of all runs. If ctx is done
// first, it returns the results so far.
//
// Runners also queue the runs that become possible (Runner.continueTask), so that a batch finishes without a
// waiting Grading. The queue ignores chunks that it already holds.
func (s *submission) results(ctx context.Context, p *prepared) (marks.Results, error) {
	t := p.task
	keep := context.WithoutCancel(ctx)
	if !s.hasTask {
		s.hasTask = true
		if err := s.Store.Replace(keep, s.Batch, p.sub.Student, t.Key); err != nil {
			return nil, err
		}
	}
	if err := s.Store.PutTask(keep, s.Batch, p.sub.Student, t.stored(), t.planned()); err != nil {
		return nil, err
	}
	var report <-chan time.Time
	if s.SoFar != nil {
		ticker := time.NewTicker(soFarEvery)
		defer ticker.Stop()
		report = ticker.C
	}
	stalled := time.NewTicker(requeueAfter)
	defer stalled.Stop()
	queued := make(map[store.Chunk]bool)
	made := -1
	reported, failed := 0, 0
	for {
		recorded := s.signals.next(t.Suite)
		begin := time.Now()
		now, err := p.standing(keep, s.Store)
		if err != nil {
			return nil, err
		}
		took := time.Since(begin)
		all := t.planned() - now.Left
		if made < 0 {
			if s.isUncounted(t) {
				s.reusedRuns.Add(int64(now.made))
			}
			s.Progress.Had(all)
			s.reportedRuns += all
		} else {
			s.Progress.Done(all - made)
			s.reportedRuns += all - made
		}
		failing := now.failed()
		s.Progress.Failed(failing - failed)
		made, failed = all, failing
		if p.finished != nil {
			return p.finished.Results, nil
		}
		if now.Left == 0 || ctx.Err() != nil {
			break
		}
		s.waits.Store(true)
		var more []store.Chunk
		for _, c := range now.Chunks {
			if !queued[c] {
				more = append(more, c)
				queued[c] = true
			}
		}
		if err := s.queue.Add(ctx, more); err != nil && ctx.Err() == nil {
			return nil, err
		}
		isStalled, isReportDue := false, false
		s.whileIdle(func() {
			for !isStalled {
				select {
				case <-recorded:
					time.Sleep(min(100*took, time.Second)) // more outcomes may follow
				case <-stalled.C:
					// In a large class, a task can wait for hours behind the others.
					isStalled = s.signals.sinceLast() >= requeueAfter
					continue
				case <-report:
					isReportDue = made > reported
				case <-ctx.Done():
				}
				return
			}
		})
		switch {
		case isStalled:
			// The queue may have lost a chunk, and a new batch with this name may have removed the task.
			clear(queued)
			if err := s.Store.PutTask(keep, s.Batch, p.sub.Student, t.stored(), t.planned()); err != nil {
				return nil, err
			}
		case isReportDue:
			results, err := t.results(keep, s.Store)
			if err != nil {
				return nil, err
			}
			s.reportSoFar(p, results)
			reported = made
		}
	}
	return t.results(keep, s.Store)
}

// whileIdle calls wait. With a shared database, another submission takes the caller's place meanwhile, because the workers
// may have room for the whole class. Otherwise the caller keeps its place, because its binaries are still on the disk.
func (g *Grading) whileIdle(wait func()) {
	if g.Store.Shared() {
		<-g.places
		defer func() { g.places <- struct{}{} }()
	}
	wait()
}

// signals report that a run of a suite was recorded.
type signals struct {
	mu      sync.Mutex // protects the fields below
	waiting map[string]chan struct{}
	lastAt  time.Time
}

// next returns a channel that is closed when the next run of a suite is recorded.
func (s *signals) next(suite string) <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.waiting == nil {
		s.waiting = make(map[string]chan struct{})
	}
	if s.waiting[suite] == nil {
		s.waiting[suite] = make(chan struct{})
	}
	return s.waiting[suite]
}

func (s *signals) send(suite string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lastAt = time.Now()
	if waiting := s.waiting[suite]; waiting != nil {
		close(waiting)
		delete(s.waiting, suite)
	}
}

// sinceLast returns the time since a run of any suite was recorded.
func (s *signals) sinceLast() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return time.Since(s.lastAt)
}

// watch sends a signal for each suite of which workers have recorded runs. It prints a line whenever the grading is left
// without workers.
func (g *Grading) watch(ctx context.Context) error {
	last := make(map[string]int)
	lastLack := ""
	for {
		begin := time.Now()
		made, err := g.Store.Made(ctx, g.Batch)
		// A large class has a million runs, and counting them every second would keep the server busy.
		pause := min(max(time.Second, 20*time.Since(begin)), 20*time.Second)
		lack := ""
		if err == nil && g.Elsewhere && g.waits.Load() {
			lack, err = LackOfWorkers(ctx, g.Store)
		}
		if ctx.Err() != nil {
			return nil
		}
		if err != nil {
			return err
		}
		for suite, n := range made {
			if n != last[suite] {
				g.signals.send(suite)
			}
		}
		last = made
		if lack != "" && lack != lastLack {
			g.Progress.Say("%s", lack)
		}
		lastLack = lack
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return nil
		}
	}
}
