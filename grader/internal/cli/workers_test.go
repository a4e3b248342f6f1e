package cli

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/batch"
	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/store"
	"distlabs/grader/store/storetest"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
)

// Workers make all queued runs without a waiting grading, including those on the reference.
func TestWorkersGoOnAlone(t *testing.T) {
	course := trialtest.Toy(t)
	lab := till(course)
	h := handInFor(t, course, lab, "testdata/sets/counts-by-one.txtar")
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
	queued, err := grading().Enqueue(t.Context(), []handin.HandIn{h})
	require.NoError(t, err)
	require.Equal(t, &batch.Queued{Left: 4}, queued, "only the runs on the student's own lab; the others wait for them")

	// A second grading of the same batch leaves its tasks to the workers, also if it is interrupted.
	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	_, _ = grading().Enqueue(interrupted, []handin.HandIn{h}) // it reports the interruption

	r := &batch.Runner{
		Store:   db,
		Labs:    course.Labs,
		Name:    "w",
		Jobs:    2,
		Scratch: t.TempDir(),
		Log:     t.Output(),
		Slots:   trial.NewSlots(2),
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
	_, err = other.Enqueue(t.Context(), []handin.HandIn{h})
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
