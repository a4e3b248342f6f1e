package store

import (
	"context"
	"io"
	"time"
)

// A Chunk is a unit of work in the queue: a range of runs for a range of tests, which one worker executes one
// after the other.
type Chunk struct {
	Task  string `json:"task"`  // the key of the task
	Part  string `json:"part"`  // the name of the tests' part if it needs other parts, else ""
	Test  int    `json:"test"`  // the index of the first test among the lab's tests
	Tests int    `json:"tests"` // the number of tests
	Run   int    `json:"run"`   // the index of each test's first run
	Runs  int    `json:"runs"`  // the number of runs of each test
}

// Kind returns the job kind under which a server's queue stores chunks.
func (Chunk) Kind() string { return "runs" }

// Attempts is how often a chunk is started before a server discards it; see Do.
const Attempts = 25

// A Do function executes the missing runs of a chunk. If it stops before the end, it returns more == true,
// and the queue hands out the chunk again. attempt starts at 1 and grows each time that a worker crashes or
// fails on the chunk; the function must succeed before attempt reaches [Attempts]. With an SQLite file, an
// error ends [Store.Work].
type Do func(ctx context.Context, c Chunk, attempt int) (more bool, err error)

// A Queue hands out chunks. All workers of one version of the grader share the queue of a server
// (package postgres); another version could give other verdicts. The queue of a file (local.go) is in the memory of
// the process.
type Queue interface {
	// Add adds chunks that are not in the queue yet. They are handed out in this order.
	Add(ctx context.Context, chunks []Chunk) error
}

// A Desk holds the settings with which a process works on a queue.
type Desk struct {
	Name    string        // the worker's name
	Places  int           // the number of chunks that it works on at the same time
	Longest time.Duration // the time limit of a chunk, after which it is stopped and handed out again
	Log     io.Writer     // for errors
}

// Queue returns the queue for one version of the grader, so that the caller can add chunks.
func (s *Store) Queue(version string) (Queue, error) {
	if s.server == nil {
		return s.local, nil
	}
	return s.server.Queue(version)
}

// Work calls do with the chunks of a version until ctx is done.
func (s *Store) Work(ctx context.Context, version string, desk Desk, do Do) error {
	if s.server == nil {
		return s.local.work(ctx, desk.Places, do)
	}
	return s.server.Work(ctx, version, desk, do)
}

// Waiting returns the numbers of waiting and running chunks by version. For a file there are none, because its
// queue is in the memory of another process.
func (s *Store) Waiting(ctx context.Context) (waiting, running map[string]int, err error) {
	if s.server == nil {
		return nil, nil, nil
	}
	return s.server.Waiting(ctx)
}
