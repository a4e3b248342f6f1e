package labcheck

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/runner"
	"distlabs/labrpc/result"
)

// A Soak runs a lab's hidden suite on a correct solution with thousands of seeds. It stores its
// progress, and the next soak of the same test binary resumes it.
type Soak struct {
	Course   *runner.Course
	Lab      *marks.Lab
	Files    map[string][]byte // the solution; nil means the reference
	Where    string            // the folder of the solution, for messages; "" for the reference
	Runs     int               // the number of seeds for each test; see [marks.Test.Cases] for slow tests
	After    int               // how many seeds to skip, because another soak runs them
	Race     bool              // use the race detector
	Pauses   bool              // pause goroutines between critical sections, and ignore rules that depend on time
	Tests    *regexp.Regexp    // selects the tests; nil means all
	Jobs     int               // how many processes run concurrently
	Dir      string            // the absolute path of the folder for the progress, the binary and failed runs
	Out      io.Writer
	Progress format.Progress

	bin *runner.Binary // set by build

	mu    sync.Mutex // protects state
	state report.Soaked
}

// groupSeeds is how many seeds of a test are run before the next test has its turn. The soak then
// stores its progress.
const groupSeeds = 50

// Run executes the missing runs and prints how many passed.
func (s *Soak) Run(ctx context.Context) error {
	if err := s.build(ctx); err != nil {
		return err
	}
	if err := s.load(); err != nil {
		return err
	}
	done, _, all := s.count()
	if done > 0 {
		s.printf("%d of %d runs are done\n", done, all)
	}
	s.Progress.Start(all - done)
	slots := runner.NewSlots(s.Jobs)
	tests, inner := errgroup.WithContext(ctx)
	for test := range s.tests() {
		tests.Go(func() error { return s.soakTest(inner, test, slots) })
	}
	err := tests.Wait()
	s.Progress.End()
	done, failed, all := s.count()
	defer printSteps(s.Out, s.Lab, s.steps())
	if err != nil {
		s.printf("%s, %s: %d of %d runs are done and %d failed; rerun the same command to continue\n",
			s.Lab.Dir, s.kind(), done, all, failed)
		return err
	}
	s.printf("%s, %s: %d of %d runs passed (%s)\n", s.Lab.Dir, s.kind(), all-failed, all, s.describeRuns())
	if failed > 0 {
		return fmt.Errorf("%s: %d of %d runs of %s failed; their files are in %s",
			s.Lab.Dir, failed, all, cmp.Or(s.Where, "the reference"), s.Course.Shorten(s.scratch()))
	}
	return nil
}

// soakTest runs groups of seeds until none is left. A run that fails after others in the same
// process, and not alone, counts as failed, because a correct solution leaves nothing behind.
func (s *Soak) soakTest(ctx context.Context, test marks.Test, slots runner.Slots) error {
	var open []marks.Run // the runs of the current group that have no outcome yet
	var failed []report.SoakFail
	var steps int64
	seeds := 0
	return s.Course.RunAll(ctx, runner.Schedule{
		Slots:    slots,
		Unpaired: true, // a correct solution must pass every run
		Binary:   func(context.Context, bool) (*runner.Binary, error) { return s.bin, nil },
		Next: func() ([]marks.Run, error) {
			if len(open) == 0 {
				if err := s.store(test, seeds, steps, failed); err != nil {
					return nil, err
				}
				open = s.group(test)
				seeds = len(open)
				steps = 0
				failed = nil
			}
			return slices.Clone(open), nil
		},
		Record: func(run marks.Run, o, together *marks.Outcome) error {
			open = slices.DeleteFunc(open, func(r marks.Run) bool { return r.Seed == run.Seed })
			text := ""
			if o.Verdict != marks.Pass {
				text = o.Failures[0].Rule + ": " + o.Failures[0].Text
			} else if together != nil && !together.Failures[0].Cause.Ours() {
				f := together.Failures[0]
				text = f.Rule + ": " + f.Text + " (after other runs in the same process; it passes on its own)"
			}
			steps += o.Counts[result.GeneratedSteps]
			if text != "" {
				failed = append(failed, report.SoakFail{
					Test:       run.Test.Name,
					Seed:       run.Seed,
					Processors: run.Processors,
					Text:       text,
				})
			}
			return nil
		},
	})
}

// group returns the next runs of a test, or none at the end.
func (s *Soak) group(test marks.Test) (runs []marks.Run) {
	s.mu.Lock()
	defer s.mu.Unlock()
	done := s.state.Done[test.Name]
	processors := 1
	if done/groupSeeds%4 == 3 {
		processors = 2 // in every fourth group
	}
	first := marks.Plan{Runs: s.After}.RunsOf(test) + 1
	for i := done; i < min(done+groupSeeds, s.seeds(test)); i++ {
		config := marks.RunConfig{Seed: uint64(first + i), Race: s.Race, Processors: processors}
		runs = append(runs, marks.Run{Test: test, RunConfig: config})
	}
	return runs
}

// store stores the results of a group.
func (s *Soak) store(test marks.Test, seeds int, steps int64, failed []report.SoakFail) error {
	if seeds == 0 {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.Progress.Done(seeds)
	for _, f := range failed {
		s.Progress.Say("%s", s.describe(f))
	}
	s.state.Done[test.Name] += seeds
	if steps > 0 {
		s.state.Steps[test.Name] += steps
	}
	s.state.Failed = append(s.state.Failed, failed...)
	return disk.WriteJSON(s.stateFile(), &s.state)
}

func (s *Soak) printf(format string, args ...any) { fmt.Fprintf(s.Out, format, args...) }

func (s *Soak) kind() string { return kindOf(s.Race, s.Pauses) }

func kindOf(race, pauses bool) string {
	switch {
	case pauses:
		return "pauses"
	case race:
		return "race"
	}
	return "plain"
}

// scratch returns the folder of the binary and of the files of failed runs.
func (s *Soak) scratch() string { return filepath.Join(s.Dir, "_"+s.kind()) }

func (s *Soak) stateFile() string { return filepath.Join(s.Dir, s.kind()+".json") }

// describeRuns describes how often the tests were run.
func (s *Soak) describeRuns() string {
	tests := make(map[int]int) // by the number of seeds
	for t := range s.tests() {
		tests[s.seeds(t)]++
	}
	var parts []string
	for _, seeds := range slices.Backward(slices.Sorted(maps.Keys(tests))) {
		parts = append(parts, fmt.Sprintf("%d for each of %d tests", seeds, tests[seeds]))
	}
	if s.After > 0 {
		parts = append(parts, fmt.Sprintf("after the first %d", s.After))
	}
	return strings.Join(parts, ", ")
}

// build builds the suite. It uses the same folder each time, so that the same code gives the same
// binary.
func (s *Soak) build(ctx context.Context) error {
	dir := filepath.Join(s.scratch(), "build")
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	files := s.Files
	if files == nil {
		var err error
		if files, err = s.Course.Reference(s.Lab); err != nil {
			return err
		}
	}
	sub, err := s.Course.Complete("a correct solution", files, s.Lab)
	if err != nil {
		return err
	}
	suite, err := s.Course.Build(s.Lab, sub, s.Lab.Hidden(), dir)
	if err == nil {
		s.bin, err = suite.Binary(ctx, s.Race)
	}
	if err == nil {
		s.bin.Order.Pauses = s.Pauses
	}
	return explained(cmp.Or(s.Where, "the reference"), err)
}

// load reads the progress of the last soak, if it used the same binary.
func (s *Soak) load() error {
	binary, err := os.ReadFile(s.bin.Path)
	if err != nil {
		return err
	}
	sum := fmt.Sprintf("%x", sha256.Sum256(binary))
	err = disk.ReadJSON(s.stateFile(), &s.state)
	if err != nil && !disk.Missing(err) {
		return fmt.Errorf("cannot read the last soak's progress: %w; remove the file to start over", err)
	}
	if err == nil && s.state.Binary != sum {
		s.printf("the code has changed since the last soak, so this soak starts from the beginning\n")
	}
	if s.state.Binary != sum || s.state.After != s.After {
		s.state = report.Soaked{Binary: sum, After: s.After, Done: make(map[string]int)}
	}
	if s.state.Steps == nil {
		s.state.Steps = make(map[string]int64)
	}
	return nil
}

// describe describes a failed run, with the command that repeats it.
func (s *Soak) describe(f report.SoakFail) string {
	if s.Pauses {
		return fmt.Sprintf("%s, seed %d: %s\n    reproduce:  go tool lab replay %s %s -seed %d -pauses "+
			"-package %s -overlay $(go run ./grader overlay -lab %s %s)",
			f.Test, f.Seed, f.Text, s.Lab.Dir, f.Test, f.Seed, s.Lab.Hidden(), s.Lab.Dir, s.Where)
	}
	again := marks.Repeat{
		Lab:       s.Lab.Dir,
		Test:      f.Test,
		RunConfig: marks.RunConfig{Seed: f.Seed, Race: s.Race, Processors: f.Processors},
		Path:      s.Where,
	}
	return fmt.Sprintf("%s, seed %d: %s\n    reproduce:  %s", f.Test, f.Seed, f.Text, again)
}

// seeds returns the number of seeds with which a test is run.
func (s *Soak) seeds(t marks.Test) int { return marks.Plan{Runs: s.Runs}.RunsOf(t) }

// tests yields the selected tests.
func (s *Soak) tests() func(yield func(marks.Test) bool) {
	return func(yield func(marks.Test) bool) {
		for t := range s.Lab.Tests() {
			if (s.Tests == nil || s.Tests.MatchString(t.Name)) && !yield(t) {
				return
			}
		}
	}
}

// steps returns the number of steps that the generated runs of the selected tests have taken.
func (s *Soak) steps() (sum int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for t := range s.tests() {
		sum += s.state.Steps[t.Name]
	}
	return sum
}

// printSteps prints the number of generated steps, if there are any.
func printSteps(w io.Writer, lab *marks.Lab, steps int64) {
	if steps > 0 {
		fmt.Fprintf(w, "%s: these runs include %d generated steps\n", lab.Dir, steps)
	}
}

// count returns how many runs are done, how many of these failed, and how many there are.
func (s *Soak) count() (done, failed, all int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for t := range s.tests() {
		all += s.seeds(t)
		done += min(s.seeds(t), s.state.Done[t.Name])
		for _, f := range s.state.Failed {
			if f.Test == t.Name {
				failed++
			}
		}
	}
	return done, failed, all
}
