package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"distlabs/grader/internal/format"
	"distlabs/grader/runner"
	"distlabs/grader/runner/batch"
	"distlabs/grader/runner/store"
	"distlabs/grader/sandbox"
)

type workerCommand struct {
	DB    string `required:"" env:"GRADER_DB" placeholder:"ADDRESS" help:"${database}"`
	Jobs  int    `placeholder:"N" help:"${jobs}"`
	Name  string `placeholder:"NAME" help:"The worker's name in grader status (default: host name and process ID)."`
	Drain bool   `help:"Exit when the queue is empty and no batch command is running."`

	sandboxOptions `embed:""`
}

// Run runs queued tests until it is interrupted or, with -drain, until nothing is left.
func (w *workerCommand) Run(ctx context.Context, program *Program, scratch scratchFolder) (err error) {
	if !store.IsServer(w.DB) {
		fmt.Printf("%s is a file, so grader grade and grader batch run its tests without workers. If grading was "+
			"interrupted, rerun the original command to continue.\n", w.DB)
		return nil
	}
	box, err := w.find(ctx, sandbox.FindForRuns)
	if err != nil {
		return err
	}
	db, err := store.OpenPatiently(ctx, w.DB, os.Stderr)
	if err != nil {
		return err
	}
	defer db.Close()
	store.ForgetAddress()
	host, _ := os.Hostname() // the name is only displayed
	var made atomic.Int64
	runner := &batch.Runner{
		Store:    db,
		Sandbox:  box,
		Labs:     program.Labs,
		Name:     cmp.Or(w.Name, fmt.Sprintf("%s-%d", host, os.Getpid())),
		Jobs:     program.jobs(w.Jobs),
		Scratch:  filepath.Clean(scratch.path),
		Log:      os.Stderr,
		Slots:    runner.NewSlots(program.jobs(w.Jobs)),
		Recorded: func(string) { made.Add(1) },
	}
	fmt.Printf("worker %s: %s at a time; %s; version %.12s; database %s\n",
		runner.Name, format.Counted(runner.Jobs, "test"), sandbox.InWords(box), batch.Version(), store.Public(w.DB))
	begin := time.Now()
	inner, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	if w.Drain {
		go func() { stop(waitUntilDone(inner, db)) }()
	}
	if err := runner.Work(inner); err != nil {
		return err
	}
	if err := context.Cause(inner); ctx.Err() == nil && err != errDone {
		return err
	}
	fmt.Printf("worker %s: %d runs completed in %s\n", runner.Name, made.Load(), format.Round(time.Since(begin)))
	return nil
}

var errDone = errors.New("nothing left to do")

// waitUntilDone returns errDone when nothing has been left twice in a row.
func waitUntilDone(ctx context.Context, db *store.Store) error {
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for empty := 0; empty < 2; {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		none, err := nothingLeft(ctx, db)
		if err != nil {
			return err
		}
		if none {
			empty++
		} else {
			empty = 0
		}
	}
	return errDone
}

// nothingLeft reports whether the queue for this version of the grader is empty, and no grading may add to it. It
// returns false while the server is unreachable.
func nothingLeft(ctx context.Context, db *store.Store) (bool, error) {
	connected, connectedErr := db.Connected(ctx, batch.Version()) // first, because a grading fills the queue and then ends
	waiting, running, waitingErr := db.Waiting(ctx)
	err := cmp.Or(connectedErr, waitingErr)
	if store.Lost(err) {
		return false, nil
	}
	return connected.Gradings == 0 && waiting[batch.Version()]+running[batch.Version()] == 0, err
}
