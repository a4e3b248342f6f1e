package cli

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"text/tabwriter"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/runner/batch"
	"distlabs/grader/runner/store"
)

type statusCommand struct {
	DB      string `required:"" env:"GRADER_DB" placeholder:"ADDRESS" help:"${database}"`
	Verbose bool   `short:"v" help:"Print a line for each student."`
}

// Run prints the progress of all batches.
func (s *statusCommand) Run(ctx context.Context) error {
	db, err := store.Open(ctx, s.DB, store.Look)
	if err != nil {
		return err
	}
	defer db.Close()
	return status(ctx, os.Stdout, db, s.Verbose, time.Now())
}

// status prints the progress of the batches, the workers, and the length of the queue.
func status(ctx context.Context, out io.Writer, db *store.Store, verbose bool, now time.Time) error {
	hasTables, err := db.HasTables(ctx)
	if err != nil {
		return err
	}
	if !hasTables {
		_, err := fmt.Fprintln(out, "no batch")
		return err
	}
	students, err := batch.ProgressOf(ctx, db)
	if err != nil {
		return err
	}
	workers, err := db.Workers(ctx)
	if err != nil {
		return err
	}
	waiting, running, err := db.Waiting(ctx)
	if err != nil {
		return err
	}
	lack, err := batch.LackOfWorkers(ctx, db)
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	if len(students) == 0 {
		fmt.Fprintln(w, "no batch")
	}
	for len(students) > 0 {
		n := slices.IndexFunc(students, func(s batch.Progress) bool { return s.Batch != students[0].Batch })
		if n < 0 {
			n = len(students)
		}
		printBatch(w, students[:n], verbose)
		students = students[n:]
	}
	for _, k := range workers {
		fmt.Fprintf(w, "worker %s\t%d runs\tthe last %s ago\n", format.Plain(k.Name), k.Made, format.Round(now.Sub(k.Last)))
	}
	versions := maps.Clone(waiting)
	maps.Copy(versions, running)
	for _, version := range slices.Sorted(maps.Keys(versions)) {
		other := ""
		if version != batch.Version() {
			other = fmt.Sprintf("for workers running a different grader version, %.12s", version)
		}
		fmt.Fprintf(w, "queue\t%d chunks waiting\t%d running\t%s\n", waiting[version], running[version], other)
	}
	if lack != "" {
		fmt.Fprintln(w, lack)
	}
	return w.Flush()
}

func printBatch(out io.Writer, all []batch.Progress, verbose bool) {
	students := make(map[string]bool)
	suites := make(map[string]bool)
	var sum batch.Progress
	for _, s := range all {
		if s.Student != grading.Reference {
			students[s.Student] = true
		}
		if suites[s.Suite] {
			continue
		}
		suites[s.Suite] = true
		sum.Planned += s.Planned
		sum.Made += s.Made
		sum.Failed += s.Failed
		sum.Broken += s.Broken
	}
	fmt.Fprintf(out, "batch %s\t%d students\t%d of at most %d runs\t%d failed\t%d broken\n",
		all[0].Batch, len(students), sum.Made, sum.Planned, sum.Failed, sum.Broken)
	if verbose {
		for _, s := range all {
			fmt.Fprintf(out, "  %s\t\t%d of at most %d runs\t%d failed\t%d broken\n",
				format.Plain(s.Student), s.Made, s.Planned, s.Failed, s.Broken)
		}
	}
}
