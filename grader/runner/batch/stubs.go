package batch

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/stubs"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/store"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/result"
)

// A Solved error reports that hidden tests pass on the course's stubs, because the stubs contain a solution
// of a part. A stub replaces each file that is missing from a submission or does not compile, so such a
// submission would get the points for that part.
type Solved struct {
	Root  string   // the course's folder
	Files []string // the solved files or, if they are unknown, the labs' folders; relative to Root
	Tests []string // the hidden tests that pass

	commands []string // the git commands that restore the stubs; nil if they are unknown
}

func (s *Solved) Error() string {
	tests := format.List(s.Tests, 3)
	restore := "replace them with the files from a fresh copy of the course, or reinstall the course"
	if s.commands != nil {
		restore = "run the following in the course's folder. Your work will stay in git's history or stash.\n  " +
			strings.Join(s.commands, "\n  ")
	}
	return fmt.Sprintf("the course in %s is partly solved, so nothing was graded: "+
		"even an empty submission would earn the points for %s. To restore the stubs in %s, %s",
		s.Root, tests, strings.Join(s.Files, ", "), restore)
}

// checkStubs runs the hidden tests once on the stubs of the lab and of the labs that it builds on. It returns
// a *Solved if one passes. If a suite cannot be built, the results of the submissions show why.
func (g *Grading) checkStubs(ctx context.Context) error {
	if !g.Lab.HasTests() {
		return nil
	}
	var passed, in []string
	for _, lab := range g.Course.LabsOf(g.Lab) {
		whole, err := marks.FindLab(g.Course.Labs, lab.Dir) // also the parts that are not graded
		if err != nil {
			return err
		}
		some, err := g.passingStubs(ctx, whole.Plain())
		if err != nil {
			return fmt.Errorf("run the %s tests on the stubs: %w", lab.Dir, err)
		}
		if len(some) > 0 {
			passed = append(passed, some...)
			in = append(in, lab.Dir)
		}
	}
	if passed == nil {
		return nil
	}
	files, err := g.Course.Solved(g.Lab)
	if len(files) == 0 {
		files = in
	}
	commands := stubs.RestoreCommands(ctx, g.Course.Root, files)
	return errors.Join(err, &Solved{Root: g.Course.Root, Files: files, Tests: passed, commands: commands})
}

// passingStubs returns the hidden tests that pass on the stubs of a lab, and caches the list in the store.
// The labs that it builds on use their reference solutions.
func (g *Grading) passingStubs(ctx context.Context, lab *marks.Lab) (passed []string, err error) {
	with, err := g.sources()
	if lab.Dir != g.Lab.Dir {
		with, err = sourcesOf(ctx, g.Course, lab)
	}
	if err != nil {
		return nil, nil
	}
	empty, err := g.Course.OnReference(&intake.Submission{Student: "the stubs"}, lab)
	if err != nil {
		return nil, nil
	}
	suite := suiteKey(g.Course, with.sum, lab, marks.Reference, empty)
	key := keyOf(suite, "the tests that pass")
	known, err := g.Store.Outcomes(ctx, suite)
	if err != nil {
		return nil, err
	}
	if r, found := known[key]; found {
		return passed, json.Unmarshal(r.Outcome, &passed)
	}
	begin := time.Now()
	dir := filepath.Join(g.Scratch, "stubs-of-"+lab.Dir)
	defer os.RemoveAll(dir)
	built, err := g.Course.Build(lab, empty, lab.Hidden(), dir)
	if err != nil {
		return nil, nil
	}
	tests, err := g.withoutFailures(ctx, built, slices.Collect(lab.Tests()))
	if err != nil {
		return nil, nil
	}
	results, err := g.Course.RunTests(ctx, built, tests, marks.Plan{Runs: 1}, g.slots)
	if err != nil {
		return nil, err
	}
	certain := true
	for _, test := range tests {
		verdict := results[test.Name][0].Verdict
		certain = certain && verdict != marks.Broken
		if verdict == marks.Pass {
			passed = append(passed, test.Name)
		}
	}
	if !certain {
		return passed, nil // the next grading runs the tests again
	}
	_, err = g.Store.Record(ctx, store.Result{
		Key:     key,
		Suite:   suite,
		Verdict: marks.Pass.String(),
		Outcome: toJSON(passed),
		Sandbox: sandbox.InWords(g.Course.Sandbox),
		Took:    time.Since(begin),
		At:      begin,
	})
	return passed, err
}

// withoutFailures runs tests that are expected to fail in one process, which is much faster than a process
// for each. It returns the tests that did not fail there. They may not have run at all, so they have no
// verdict yet.
func (g *Grading) withoutFailures(ctx context.Context, suite *runner.Suite, tests []marks.Test) ([]marks.Test, error) {
	leave, err := g.slots.Enter(ctx)
	if err != nil {
		return nil, err
	}
	defer leave()
	bin, err := suite.Binary(ctx, false)
	if err != nil {
		return nil, err
	}
	var runs []marks.Run
	for _, test := range tests { // a process with lost tests does not end with the first failure
		config := marks.Plan{Runs: 1}.Config(suite.Lab, test, 0)
		runs = append(runs, marks.Run{Test: test, RunConfig: config, Lost: []marks.Failure{}})
	}
	p, err := g.Course.Execute(ctx, bin, runs, bin.Path+"-together", nil)
	if err != nil {
		return tests, nil
	}
	return slices.DeleteFunc(tests, func(test marks.Test) bool {
		return slices.ContainsFunc(p.Records, func(r *result.Result) bool {
			name, _, _ := strings.Cut(r.Test, "/")
			return name == test.Name && !r.Passed
		})
	}), nil
}
