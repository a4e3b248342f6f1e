package batch

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
)

// A lossyQueue loses the first chunks that are added to it.
type lossyQueue struct {
	store.Queue
	lost int
}

func (q *lossyQueue) Add(ctx context.Context, chunks []store.Chunk) error {
	if q.lost == 0 {
		q.lost = len(chunks)
		return nil
	}
	return q.Queue.Add(ctx, chunks)
}

// beforeQueueing calls a function just before a submission's first chunks are queued.
type beforeQueueing struct {
	format.Silent
	call func()
}

func (p beforeQueueing) Had(int) { p.call() }

func TestLostChunksAreRequeuedDespiteSoFar(t *testing.T) {
	skipInMakeTest(t)
	defer func(every, after time.Duration) { soFarEvery, requeueAfter = every, after }(soFarEvery, requeueAfter)
	soFarEvery, requeueAfter = 10*time.Millisecond, 200*time.Millisecond
	course := runnertest.Toy(t)
	g := &Grading{
		Course:  course,
		Lab:     &course.Labs[0],
		Plan:    marks.Plan{Runs: 1},
		Jobs:    1,
		Scratch: t.TempDir(),
		SoFar:   func(*marks.Grade) {},
	}
	queue := new(lossyQueue)
	g.Progress = beforeQueueing{call: sync.OnceFunc(func() { queue.Queue, g.queue = g.queue, queue })}
	ada := intake.Source{Student: "ada", Path: course.Path("solutions/lab0-toy")}
	grades, err := g.Grade(t.Context(), []intake.Source{ada}, func(*marks.Grade) error { return nil })
	require.NoError(t, err)
	require.Positive(t, queue.lost)
	require.Equal(t, 10.0, grades[0].Points)
}
