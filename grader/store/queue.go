package store

import (
	"context"
	"io"
	"time"
)

// A Chunk has some runs of some tests, which one worker makes one after the other.
type Chunk struct {
	Task  string `json:"task"`
	Part  string `json:"part"`  // the part, if it needs other parts, and else ""
	Test  int    `json:"test"`  // the first of the lab's tests
	Tests int    `json:"tests"` // how many
	Run   int    `json:"run"`   // the first run of each
	Runs  int    `json:"runs"`  // how many of each test
}

// Kind is the kind of chunks among the jobs of a server.
func (Chunk) Kind() string { return "runs" }

// Attempts is how often a chunk is started before a server discards it; see Do.
const Attempts = 25

// A Do executes the missing runs of a chunk. If it returns more, it stopped before the end, and the queue
// hands out the chunk again. attempt is how often the chunk was started without coming to its end; Do must
// succeed before this reaches Attempts. With a file, an error ends Work.
type Do func(ctx context.Context, c Chunk, attempt int) (more bool, err error)

// A Queue hands out chunks. All workers of one version of the grader share the queue of a server
// (package server); another version could give other verdicts. The queue of a file (local.go) is in the memory of
// the process.
type Queue interface {
	// Add adds chunks that are not in the queue yet. They are handed out in this order.
	Add(ctx context.Context, chunks []Chunk) error
}

// A Desk defines how a process works on a queue.
type Desk struct {
	Name    string        // of the worker
	Places  int           // chunks at the same time
	Longest time.Duration // the time limit of a chunk, after which it is stopped and handed out again
	Log     io.Writer     // for errors
}

// Queue returns the queue of a version, to add chunks.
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
