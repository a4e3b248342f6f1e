package batch

import (
	"context"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner/store"
)

// A Progress counts the runs of a student's task in a batch.
type Progress struct {
	Batch, Student string
	Suite          string // identical submissions have the same one, and share their runs
	Planned, Made  int    // the numbers of planned and of executed runs
	Failed, Broken int    // the numbers of executed runs with these verdicts
}

// ProgressOf returns the progress of all tasks, by batch and student. Batches with the same submissions share
// their results, so it counts only the runs with the task's seeds. If another version of the grader has
// chosen these seeds, it counts all runs.
func ProgressOf(ctx context.Context, db *store.Store) (all []Progress, err error) {
	needs, err := db.Needs(ctx)
	if err != nil {
		return nil, err
	}
	for _, need := range needs {
		t, err := readTask(need.Task)
		if err != nil {
			return nil, err
		}
		known, err := db.Results(ctx, t.Suite)
		if err != nil {
			return nil, err
		}
		keys := make(map[string]bool)
		for test := range t.lab().Tests() {
			for run := range t.plan().RunsOf(test) {
				keys[t.runKey(test, run)] = true
			}
		}
		p := Progress{Batch: need.Batch, Student: need.Student, Suite: t.Suite, Planned: need.Planned}
		for key, r := range known {
			if keys[t.First] && !keys[key] {
				continue
			}
			p.Made = min(p.Made+1, p.Planned)
			switch r.Verdict {
			case marks.Fail.String():
				p.Failed++
			case marks.Broken.String():
				p.Broken++
			}
		}
		all = append(all, p)
	}
	return all, nil
}

// LackOfWorkers returns a sentence if the queue of a server holds runs that no connected worker can take, or else "".
func LackOfWorkers(ctx context.Context, db *store.Store) (string, error) {
	waiting, running, err := db.Waiting(ctx)
	if err != nil || waiting[Version()]+running[Version()] == 0 {
		return "", err
	}
	connected, err := db.Connected(ctx, Version())
	switch {
	case err != nil || connected.Workers > 0:
		return "", err
	case connected.OtherWorkers > 0:
		return "all connected workers are running a different version of the grader; rebuild and restart them", nil
	}
	return "no worker is connected, so nothing is running. " +
		"Start a worker on the same database: " + format.Grader() + " worker", nil
}
