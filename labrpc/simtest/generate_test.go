package simtest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/work"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// failsAfter returns a generator of runs with 40 steps. A run calls fail when it has taken all of the given steps.
func failsAfter(fail func(*World), needed ...int) Generator {
	return func(uint64) Generated {
		return Generated{Steps: 40, Play: func(w *World, p *Plot) {
			p.Tell("The steps:")
			missing := len(needed)
			for step := range 40 {
				if !p.Take(step) {
					continue
				}
				p.Tell("step %d", step)
				if slices.Contains(needed, step) {
					if missing--; missing == 0 {
						fail(w)
					}
				}
			}
		}}
	}
}

func violate(w *World) { w.Failf("Order", "the steps are out of order") }

func newGeneration(t *testing.T, g Generator, j *journal) *generation {
	return &generation{test: newProcess(order.Order{}).newTest(t, Options{}, nil), generator: g, journal: j}
}

func TestGeneratedRunsUseTheirSteps(t *testing.T) {
	g := newGeneration(t, failsAfter(nil), new(journal))
	require.False(t, g.search(100))
	require.Equal(t, 120, g.steps, "the last run is complete")
}

func TestGeneratedFailureIsShortened(t *testing.T) {
	for rule, fail := range map[string]func(*World){
		"Order":          violate,
		result.BodyPanic: func(*World) { panic("no entry") },
	} {
		g := newGeneration(t, failsAfter(fail, 7, 31), new(journal))
		require.True(t, g.search(100))
		require.Equal(t, 32, g.steps)
		g.shorten()
		short, err := g.show()
		require.NoError(t, err)
		require.Equal(t, rule, short.verdict.failure.Rule)
		require.Equal(t, []string{"The steps:", "     0.000s  step 7", "     0.000s  step 31"}, short.verdict.failure.Short)
	}
}

// A program that polls gets fewer runs for shortening, but it still fails.
func TestShorteningPaysForPolls(t *testing.T) {
	runs := 0
	g := newGeneration(t, func(seed uint64) Generated {
		generated := failsAfter(violate, 7, 31)(seed)
		play := generated.Play
		generated.Play = func(w *World, p *Plot) {
			runs++
			work.Add(shortenBudget * workPerCost / 4)
			play(w, p)
		}
		return generated
	}, new(journal))
	require.True(t, g.search(100))
	g.shorten()
	require.Equal(t, 1+4, runs)
	short, err := g.show()
	require.NoError(t, err)
	require.Equal(t, "Order", short.verdict.failure.Rule)
}

// If the story of a failure stays long, another run may have a shorter one.
func TestShortestGeneratedFailureIsShown(t *testing.T) {
	var many []int
	for step := range shortEnough {
		many = append(many, step)
	}
	first := derived(newProcess(order.Order{}).seedFor(t), "generated")
	g := newGeneration(t, func(seed uint64) Generated {
		if seed == first+3 {
			return failsAfter(violate, 5)(seed)
		}
		return failsAfter(violate, many...)(seed)
	}, new(journal))
	require.True(t, g.search(1))
	g.shorten()
	require.Equal(t, []int{5}, g.Taken)
}

// A failure that the repetition does not show is reported with the run that had it.
func TestGeneratedFailureThatDoesNotRepeat(t *testing.T) {
	first := true
	once := func(w *World) {
		if first {
			first = false
			violate(w)
		}
	}
	g := newGeneration(t, failsAfter(once, 2), new(journal))
	require.True(t, g.search(1))
	g.shorten()
	a, err := g.show()
	require.NoError(t, err)
	require.Equal(t, "Order", a.verdict.failure.Rule)
	require.Len(t, a.verdict.failure.Short, 4)
	require.Len(t, a.verdict.failure.Detail, 1)
}

// Each process continues where the one before has ended. Here a process ends by a copy of the journal as it is then.
func TestJournalContinuesAfterPanics(t *testing.T) {
	path := filepath.Join(t.TempDir(), "journal")
	for processes := 1; ; processes++ {
		require.Less(t, processes, 40)
		var left []byte
		var ends sync.Once
		die := func(*World) {
			ends.Do(func() { left, _ = os.ReadFile(path) })
			panic("no entry")
		}
		j, err := openJournal(path)
		require.NoError(t, err)
		g := newGeneration(t, failsAfter(die, 3, 20), j)
		require.True(t, g.search(100))
		g.shorten()
		_, err = g.show()
		require.NoError(t, err)
		j.close()

		require.NoError(t, os.WriteFile(path, left, 0o666))
		story, unfinished, err := ReadStory(path)
		require.NoError(t, err)
		if !unfinished {
			require.Greater(t, processes, 2)
			require.Equal(t, []string{"The steps:", "     0.000s  step 3", "     0.000s  step 20"}, story)
			return
		}
	}
}

func TestFailureNamesTheFurtherTest(t *testing.T) {
	g := newGeneration(t, failsAfter(violate, 9), new(journal))
	g.order.By = order.Lab
	g.result.Lab = "lab4-raft"
	require.True(t, g.search(100))
	a, err := g.show()
	require.NoError(t, err)
	a.addCommand(t.Name())
	require.Empty(t, a.verdict.failure.Detail)
	a.addCommand("TestFurther4A")
	require.Len(t, a.verdict.failure.Detail, 1)
	require.Contains(t, a.verdict.failure.Detail[0], fmt.Sprint(" TestFurther4A -seed ", g.result.Seed))
}

func TestLongStoryKeepsItsIntroduction(t *testing.T) {
	lines := append([]string{"introduction"}, slices.Repeat([]string{"step"}, 100)...)
	story := storyOf(append(lines, "last"))
	require.Len(t, story, 2+mostStoryLines)
	require.Equal(t, "introduction", story[0])
	require.Contains(t, story[1], "71 earlier")
	require.Equal(t, "last", story[len(story)-1])
}
