package cli

import (
	"context"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/runner"
	"distlabs/grader/runner/batch"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
	"distlabs/grader/runner/store/storetest"
)

// Workers make all queued runs without a waiting grading, including those on the reference.
func TestWorkersGoOnAlone(t *testing.T) {
	course := runnertest.Toy(t)
	lab := till(course)
	h := sourceFor(t, course, lab, "testdata/sets/counts-by-one.txtar")
	want := gradeAll(t, gradingFor(t, course, lab, 2), h)

	db, err := store.Open(t.Context(), filepath.Join(t.TempDir(), "grader.db"), store.Work)
	require.NoError(t, err)
	defer db.Close()
	grading := func() *batch.Grading {
		g := gradingFor(t, course, lab, 2)
		g.Store = db
		g.Batch = "b"
		g.Elsewhere = true
		return g
	}
	queued, err := grading().Enqueue(t.Context(), []intake.Source{h})
	require.NoError(t, err)
	require.Equal(t, &batch.Queued{Left: 4}, queued, "only the runs on the student's own lab; the others wait for them")

	// A second grading of the same batch leaves its tasks to the workers, also if it is interrupted.
	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	_, _ = grading().Enqueue(interrupted, []intake.Source{h}) // it reports the interruption

	r := &batch.Runner{
		Store:   db,
		Labs:    course.Labs,
		Name:    "w",
		Jobs:    2,
		Scratch: t.TempDir(),
		Log:     t.Output(),
		Slots:   runner.NewSlots(2),
	}
	ctx, stop := context.WithTimeout(t.Context(), 5*time.Minute)
	defer stop()
	var rows []batch.Progress
	r.Recorded = func(string) {
		var err error
		rows, err = batch.ProgressOf(t.Context(), db)
		if err != nil || rows[0].Made+rows[1].Made == 7 { // of the test that fails one run is enough
			stop()
		}
	}
	require.NoError(t, r.Work(ctx))
	require.Len(t, rows, 2)
	require.Equal(t, 8, rows[0].Planned+rows[1].Planned)
	require.Equal(t, 7, rows[0].Made+rows[1].Made)
	other := grading()
	other.Batch = "other"
	other.Plan.Salt = "other"
	_, err = other.Enqueue(t.Context(), []intake.Source{h})
	require.NoError(t, err)
	rows, err = batch.ProgressOf(t.Context(), db)
	require.NoError(t, err)
	require.Len(t, rows, 4)
	require.Zero(t, rows[2].Made+rows[3].Made, "these are runs with other seeds")
	last := grading()
	grades := gradeAll(t, last, h)
	require.EqualValues(t, 7, last.AlreadyMade())
	texts := make([]strings.Builder, 2)
	for i, c := range []*marks.Grade{want[0], grades[0]} {
		c.Real = "" // how long it took
		c.Other.Real = ""
		require.NoError(t, report.WriteText(&texts[i], c))
	}
	require.Equal(t, texts[0].String(), texts[1].String())
}

// A worker with -drain does not end while a grading may add runs, or while the database is restarted.
func TestDrainWaitsForTheServer(t *testing.T) {
	server := storetest.Postgres(t)
	db, err := store.Open(t.Context(), server.Address, store.Work)
	require.NoError(t, err)
	defer db.Close()
	grading, end := context.WithCancel(t.Context())
	defer end()
	require.NoError(t, db.Attend(grading, batch.Version()))
	none, err := nothingLeft(t.Context(), db)
	require.NoError(t, err)
	require.False(t, none)
	end()
	require.Eventually(t, func() bool {
		none, err := nothingLeft(t.Context(), db)
		return err == nil && none
	}, time.Minute, 10*time.Millisecond)
	server.Die()
	none, err = nothingLeft(t.Context(), db)
	require.NoError(t, err)
	require.False(t, none)
}

// A watchingChooser calls a function before each submission is graded.
type watchingChooser func()

func (watchingChooser) Versions(h intake.Source) []intake.Source { return []intake.Source{h} }

func (before watchingChooser) Choose(h intake.Source, grade func(intake.Source) *marks.Grade) *marks.Grade {
	before()
	return grade(h)
}

// With one job and no workers, each submission begins once the previous one is queued and its binaries are deleted.
func TestWaitingSubmissionsTakeNoJob(t *testing.T) {
	db, err := store.Open(t.Context(), storetest.Postgres(t).Address, store.Work)
	require.NoError(t, err)
	defer db.Close()
	course := runnertest.Toy(t)
	class := make([]intake.Source, 5)
	for i := range class {
		class[i] = intake.Source{Student: fmt.Sprint("s", i), Path: course.Path("solutions/lab0-toy")}
	}
	ctx, stop := context.WithTimeout(t.Context(), 5*time.Minute)
	defer stop()
	g := gradingFor(t, course, &course.Labs[0], 1)
	g.Store = db
	g.Jobs = 1
	g.Elsewhere = true
	var begun atomic.Int64
	g.Chooser = watchingChooser(func() {
		earlier := int(begun.Add(1)) - 1
		queued, err := db.Needs(ctx)
		assert.NoError(t, err)
		assert.Len(t, queued, earlier)
		assert.NoError(t, filepath.WalkDir(g.Scratch, func(path string, _ fs.DirEntry, err error) error {
			assert.NotEqual(t, ".test", filepath.Ext(path))
			return err
		}))
		if earlier == len(class)-1 {
			stop()
		}
	})
	_, err = g.Grade(ctx, class, func(*marks.Grade) error { return nil })
	require.NoError(t, err)
	require.EqualValues(t, len(class), begun.Load())
}
