package testprocess_test

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/testprocess"
)

// leak leaves so many goroutines that a process makes only three runs. A run fails with seed 4.
func leak(t *testing.T) {
	if os.Getenv(child) != "leaks" {
		return
	}
	simtest.Run(t, simtest.Options{Nodes: 1}, func(w *simtest.World) {
		for range 400 {
			go func() { <-make(chan bool) }()
		}
		if w.Seed() == 4 {
			w.Failf("Agreement", "the seed is 4")
		}
	})
}

func TestChildLeaksA(t *testing.T) { leak(t) }

func TestChildLeaksB(t *testing.T) { leak(t) }

func TestSkippedRunsAreMade(t *testing.T) {
	t.Setenv(child, "leaks")
	for _, c := range []struct {
		seeds []uint64
		first bool
		want  []string
		exit  int
	}{
		{seeds: []uint64{1, 2, 3}, want: []string{"A1", "A2", "A3", "B1", "B2", "B3"}},
		{seeds: []uint64{4, 2, 3}, want: []string{"A4", "A2", "A3", "B4", "B2", "B3"}, exit: 1},
		{seeds: []uint64{1, 2, 4, 5}, first: true, want: []string{"A1", "A2", "A4", "B1"}, exit: 1},
	} {
		tests := []string{"TestChildLeaksA", "TestChildLeaksB"}
		r, err := here(t).Test(t.Context(), testprocess.Tests{Tests: tests, Seeds: c.seeds, First: c.first, Limit: time.Minute})
		require.NoError(t, err)
		var runs []string
		for _, result := range r.Results {
			runs = append(runs, fmt.Sprint(result.Test[len("TestChildLeaks"):], result.Seed))
		}
		require.ElementsMatch(t, c.want, runs)
		require.Equal(t, c.exit, r.Exit)
		require.NotContains(t, r.Output, "--- SKIP")
	}
}
