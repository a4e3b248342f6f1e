package postgres

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"
	"github.com/riverqueue/river/rivertype"

	"distlabs/grader/runner/store"
)

// River provides the queue of a server, in the same database. Only this file uses it.
//
// River may hand out a finished job again, because workers execute only the runs without a result.

// unique prevents a second job for the same chunk, unless the first has ended.
var unique = river.UniqueOpts{
	ByArgs:  true,
	ByQueue: true,
	ByState: []rivertype.JobState{
		rivertype.JobStateAvailable, rivertype.JobStatePending, rivertype.JobStateRunning,
		rivertype.JobStateRetryable, rivertype.JobStateScheduled,
	},
}

// A riverQueue is the queue of a server.
type riverQueue struct {
	client  *river.Client[pgx.Tx]
	version string
}

// Queue implements [store.Server].
func (s *server) Queue(version string) (store.Queue, error) { return s.queue(version, nil) }

// queue returns the queue of a version. Without a config it can only add chunks.
func (s *server) queue(version string, config *river.Config) (*riverQueue, error) {
	if config == nil {
		config = &river.Config{Logger: slog.New(slog.DiscardHandler)}
	}
	client, err := river.NewClient(riverpgxv5.New(s.pool), config)
	if err != nil {
		return nil, fmt.Errorf("the queue: %w", err)
	}
	return &riverQueue{client, version}, nil
}

// Add implements [store.Queue].
func (q *riverQueue) Add(ctx context.Context, chunks []store.Chunk) error {
	const atOnce = 1000
	for len(chunks) > 0 {
		some := chunks[:min(atOnce, len(chunks))]
		chunks = chunks[len(some):]
		jobs := make([]river.InsertManyParams, len(some))
		for i, c := range some {
			jobs[i] = river.InsertManyParams{
				Args:       c,
				InsertOpts: &river.InsertOpts{Queue: q.version, MaxAttempts: store.Attempts, UniqueOpts: unique},
			}
		}
		if _, err := q.client.InsertMany(ctx, jobs); err != nil {
			return fmt.Errorf("the queue: %w", err)
		}
	}
	return nil
}

// Work implements [store.Server]. If the server is lost, it waits for it and continues.
func (s *server) Work(ctx context.Context, version string, desk store.Desk, do store.Do) error {
	for {
		err := s.workUntilLost(ctx, version, desk, do)
		if err != nil && lost(err) {
			err = store.Await(ctx, desk.Log, err, func() error { return s.db.PingContext(ctx) })
		}
		if ctx.Err() != nil {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

func (s *server) workUntilLost(ctx context.Context, version string, desk store.Desk, do store.Do) error {
	workers := river.NewWorkers()
	river.AddWorker(workers, &worker{do: do})
	// A restarted worker with the same name needs another id, so that others take over its old chunks.
	id := desk.Name + "-" + rand.Text()[:8]
	level := new(slog.LevelVar)
	level.Set(slog.LevelWarn)
	q, err := s.queue(version, &river.Config{
		ID: id, Workers: workers,
		Queues:      map[string]river.QueueConfig{version: {MaxWorkers: desk.Places}},
		MaxAttempts: store.Attempts, RetryPolicy: soon{},
		JobTimeout: desk.Longest, RescueStuckJobsAfter: desk.Longest + time.Minute,
		FetchCooldown: 5 * time.Millisecond, FetchPollInterval: 200 * time.Millisecond,
		CompletedJobRetentionPeriod: time.Minute,
		Logger:                      slog.New(slog.NewTextHandler(desk.Log, &slog.HandlerOptions{Level: level})),
	})
	if err != nil {
		return err
	}
	outer := ctx
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	// Without the server, River reports an error every second.
	context.AfterFunc(ctx, func() { level.Set(slog.LevelError + 1) })
	if err := s.vouch(ctx, id, version, stop); err != nil {
		return fmt.Errorf("the queue: %w", err)
	}
	if err := q.client.Start(ctx); err != nil && outer.Err() == nil {
		return fmt.Errorf("the queue: %w", err)
	} else if err == nil {
		<-q.client.Stopped()
	}
	if outer.Err() == nil {
		return fmt.Errorf("the queue: %w", context.Cause(ctx))
	}
	return nil
}

// vouch shows that a worker is alive until ctx is done. It also returns the chunks of dead workers to the queue; River
// itself would wait until their time limit. It calls stop if the connection is lost, because other workers then treat
// this one as dead.
func (s *server) vouch(ctx context.Context, id, version string, stop context.CancelCauseFunc) error {
	conn, err := s.hold(ctx, lock{alive, id}, lock{working, version})
	if err != nil {
		return err
	}
	go func() {
		err := keepAlive(ctx, conn, `UPDATE river_job SET state = 'available'
			WHERE state = 'running' AND NOT EXISTS (SELECT 1 FROM `+heldLocks+` AND classid = $1
				AND objid::bigint = hashtext(attempted_by[cardinality(attempted_by)])::bigint & 4294967295)`, alive)
		if err != nil {
			stop(fmt.Errorf("the connection was lost: %w", err))
		}
	}()
	return nil
}

// A worker calls do with the jobs of River.
type worker struct {
	river.WorkerDefaults[store.Chunk]
	do store.Do
}

func (w *worker) Work(ctx context.Context, job *river.Job[store.Chunk]) error {
	more, err := w.do(ctx, job.Args, job.Attempt)
	if more || err != nil && ctx.Err() != nil {
		return river.JobSnooze(0) // hands it out again, and does not count the attempt
	}
	return err
}

// soon is a retry policy with a short delay.
type soon struct{}

func (soon) NextRetry(*rivertype.JobRow) time.Time { return time.Now().Add(2 * time.Second) }

// migrateQueue creates River's tables.
func (s *server) migrateQueue(ctx context.Context) error {
	m, err := rivermigrate.New(riverpgxv5.New(s.pool), &rivermigrate.Config{Logger: slog.New(slog.DiscardHandler)})
	if err == nil {
		_, err = m.Migrate(ctx, rivermigrate.DirectionUp, nil)
	}
	if err != nil {
		return fmt.Errorf("the queue's tables: %w", err)
	}
	return nil
}

// Waiting implements [store.Server].
func (s *server) Waiting(ctx context.Context) (waiting, running map[string]int, err error) {
	waiting, running = make(map[string]int), make(map[string]int)
	rows, err := s.db.QueryContext(ctx, `SELECT queue, state, count(*) FROM river_job GROUP BY queue, state`)
	if err != nil {
		return nil, nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var version, state string
		var n int
		if err := rows.Scan(&version, &state, &n); err != nil {
			return nil, nil, err
		}
		switch rivertype.JobState(state) {
		case rivertype.JobStateRunning:
			running[version] += n
		case rivertype.JobStateAvailable, rivertype.JobStateRetryable,
			rivertype.JobStateScheduled, rivertype.JobStatePending:
			waiting[version] += n
		}
	}
	return waiting, running, rows.Err()
}
