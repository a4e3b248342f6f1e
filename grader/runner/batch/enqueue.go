package batch

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"sync"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
)

// A Queued counts what Enqueue has added to the queue.
type Queued struct {
	Left, Made int      // the numbers of missing runs and of runs whose outcomes are already stored
	Nothing    int      // the number of submissions that cannot be run
	Faults     []string // the errors that are not the students' fault, each after a student's name
}

// Enqueue builds the submissions and adds their runs to the queue, without waiting for the runs. If a
// submission can also run on the reference solutions of the labs that the lab builds on, the worker that
// executes the last run on the student's own files decides whether those runs are needed.
func (g *Grading) Enqueue(ctx context.Context, from []intake.Source) (*Queued, error) {
	all := new(Queued)
	if !g.Lab.HasTests() {
		return all, errors.New("these parts have no tests, so use the command grade")
	}
	ctx, end, err := g.begin(ctx, from)
	if err != nil {
		return all, err
	}
	var mu sync.Mutex // protects all
	var workers errgroup.Group
	workers.SetLimit(g.Jobs)
	g.Progress.Start(len(from))
	for i, h := range from {
		workers.Go(func() error {
			q, err := g.enqueueOne(ctx, h, filepath.Join(g.Scratch, fmt.Sprint(i)))
			g.Progress.Done(1)
			mu.Lock()
			defer mu.Unlock()
			all.Left += q.Left
			all.Made += q.Made
			all.Nothing += q.Nothing
			all.Faults = append(all.Faults, q.Faults...)
			return err
		})
	}
	err = workers.Wait()
	g.Progress.End()
	return all, errors.Join(err, end())
}

// enqueueOne queues every version of a submission, because it isn't known yet which one will count.
func (g *Grading) enqueueOne(ctx context.Context, h intake.Source, scratch string) (q Queued, err error) {
	q.Nothing = 1
	for i, version := range g.versionsOf(h) {
		if err := g.enqueueVersion(ctx, version, filepath.Join(scratch, fmt.Sprint(i)), &q); err != nil {
			return q, err
		}
	}
	if q.Nothing > 0 {
		err = g.Store.Replace(ctx, g.Batch, h.Student, "")
	}
	return q, err
}

// enqueueVersion queues one version of a submission, and adds it to the submission's counts in q.
func (g *Grading) enqueueVersion(ctx context.Context, h intake.Source, scratch string, q *Queued) error {
	sub, readErr := g.Course.Read(h, g.Lab)
	all := []*prepared{g.prepare(ctx, nil, sub, readErr, scratch)}
	if g.usesReference(sub) {
		all = append(all, g.prepare(ctx, all[0], sub, nil, scratch))
	}
	var runnable []*prepared
	for _, p := range all {
		if p.err == nil {
			runnable = append(runnable, p)
		} else if rejection := new(marks.Rejection); !errors.As(p.err, &rejection) && ctx.Err() == nil {
			q.Faults = append(q.Faults, sub.Student+": "+g.Course.Shorten(p.err.Error()))
		}
	}
	if len(runnable) > 0 && q.Nothing > 0 { // the student's first task
		q.Nothing = 0
		if err := g.Store.Replace(ctx, g.Batch, sub.Student, runnable[0].task.Key); err != nil {
			return err
		}
	}
	if len(runnable) == 2 {
		runnable[0].task.Then = runnable[1].task.Key
	}
	for _, p := range runnable {
		if err := g.Store.PutTask(ctx, g.Batch, sub.Student, p.task.stored(), p.task.planned()); err != nil {
			return err
		}
	}
	for _, p := range runnable {
		t := p.task
		now, err := p.standing(ctx, g.Store)
		if err != nil {
			return err
		}
		if g.isUncounted(t) {
			q.Left += now.Left
			q.Made += now.made
		}
		if err := g.queue.Add(ctx, now.Chunks); err != nil || !now.continues(t) {
			return err
		}
	}
	return nil
}
