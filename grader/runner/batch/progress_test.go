package batch

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// A runCounter records the progress of a single submission.
type runCounter struct {
	format.Silent
	total, done int
	shown       []int // the total whenever runs finished
}

func (c *runCounter) Start(runs int) { c.total = runs }

func (c *runCounter) Had(runs int) { c.total -= runs }

func (c *runCounter) Done(runs int) {
	c.done += runs
	c.shown = append(c.shown, c.total)
}

func TestProgressCountsRunsOnTheReferenceOnlyIfNeeded(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.Toy(t)
	for name, earlierLab := range map[string]string{"solved": "solutions/lab0-toy", "stubs": "lab0-toy"} {
		t.Run(name, func(t *testing.T) {
			ada := intake.Source{Student: "ada", Path: t.TempDir()}
			for _, dir := range []string{earlierLab, "solutions/lab1-till"} {
				require.NoError(t, os.CopyFS(filepath.Join(ada.Path, filepath.Base(dir)), os.DirFS(course.Path(dir))))
			}
			counter := new(runCounter)
			g := &Grading{
				Course:   course,
				Lab:      &course.Labs[1],
				Plan:     marks.Plan{Runs: 1},
				Jobs:     1,
				Scratch:  t.TempDir(),
				Progress: counter,
			}
			grades, err := g.Grade(t.Context(), []intake.Source{ada}, func(*marks.Grade) error { return nil })
			require.NoError(t, err)
			require.Equal(t, name == "stubs", grades[0].Other != nil, "whether it ran on the reference")
			require.Equal(t, counter.done, slices.Max(counter.shown))
			require.Equal(t, counter.done, counter.total)
		})
	}
}
