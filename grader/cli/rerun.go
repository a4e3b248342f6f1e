package cli

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// A rerunCommand looks up a run in a report, and repeats it with a replayCommand.
type rerunCommand struct {
	Report  string `short:"r" placeholder:"DIR" help:"${report}"`
	Out     string `short:"o" default:"out/replay" placeholder:"DIR" help:"The folder for failure traces."`
	Student string `arg:"" help:"${student}"`
	Test    string `arg:"" help:"The test's name."`
	Seed    uint64 `arg:"" optional:"" help:"The seed (default: the first one that failed)."`

	sandboxOptions `embed:""`
}

// Run repeats the run. It fails if the test does, and also if a stored failure does not happen again.
func (r *rerunCommand) Run(ctx context.Context, course *runner.Course, scratch scratchFolder) error {
	query := reportQuery{named: r.Report, test: r.Test}
	var err error
	if r.Report, err = query.find(ctx, course); err != nil {
		return err
	}
	query.announce(r.Report)
	stored, err := grading.Open(course, r.Report)
	if err != nil {
		return err
	}
	grade, err := stored.Find(r.Student)
	if err != nil {
		return err
	}
	if !record.Submitted(grade) {
		return fmt.Errorf("%s has no submission to run", format.Plain(grade.Student))
	}
	replay, err := replayFor(grade, stored.Lab, r.Test, r.Seed, marks.Plan{Runs: stored.Runs, Salt: stored.Salt})
	if err != nil {
		return err
	}
	if !disk.Exists(grade.HandIn) {
		return submissionsGone(r.Report, grade.HandIn)
	}
	replay.Out = r.Out
	replay.storedFailure = describeEvidence(r.Report, grade, replay)
	replay.sandboxOptions = r.sandboxOptions
	fmt.Println(replay)
	return replay.Run(ctx, course, scratch)
}

// describeEvidence describes the failure that the report in dir stores for a run. It returns "" if the run did not
// fail.
func describeEvidence(dir string, g *marks.Grade, r *replayCommand) string {
	graded := g
	if g.Other != nil && g.Other.Base == r.On {
		graded = g.Other
	}
	score, err := graded.ScoreOf(r.Test)
	if err != nil {
		return ""
	}
	for _, e := range score.Evidence {
		if e.Cause.Ours() || e.Seed != r.Seed && !slices.Contains(e.Seeds, r.Seed) {
			continue
		}
		text := fmt.Sprintf("Failure during grading: %s: %s\n", format.Plain(e.Rule), format.Plain(e.Text))
		folder := filepath.Join(dir, "staff", g.Slug)
		switch {
		case e.Trace == "":
			text += "The recorded failure still stands as evidence: " + folder
		case e.Seed != r.Seed:
			text += fmt.Sprintf("The recorded trace for seed %d still stands as evidence: %s",
				e.Seed, filepath.Join(folder, e.Trace))
		default:
			text += "The recorded trace still stands as evidence: " + filepath.Join(folder, e.Trace)
		}
		return text + "\nThe failure may depend on goroutine scheduling, or the submission or the course may have changed."
	}
	return ""
}

// replayFor returns the command that repeats a run of a graded submission under the same conditions. Seed 0
// selects the first failed run.
func replayFor(g *marks.Grade, lab *marks.Lab, name string, seed uint64, plan marks.Plan) (*replayCommand, error) {
	test, err := lab.Test(name)
	if err != nil {
		return nil, err
	}
	if g.HandIn == "" {
		return nil, fmt.Errorf("the report does not record the path to %s's submission; use grader replay",
			format.Plain(g.Student))
	}
	score, err := g.ScoreOf(name)
	if err != nil {
		return nil, err
	}
	on := cmp.Or(g.Base, marks.Own)
	if seed == 0 && len(score.Evidence) == 0 && g.Other != nil {
		if other, err := g.Other.ScoreOf(name); err == nil && len(other.Evidence) > 0 {
			score = other
			on = g.Other.Base
		}
	}
	for _, e := range score.Evidence {
		if seed == 0 || seed == e.Seed {
			return replayOf(g, name, e.Config(), on), nil
		}
	}
	if seed == 0 {
		return nil, fmt.Errorf("no run of %s failed for %s: specify a seed", name, format.Plain(g.Student))
	}
	for _, e := range score.AllEvidence() {
		if slices.Contains(e.Seeds, seed) {
			config := e.Config()
			config.Seed = seed
			return replayOf(g, name, config, on), nil
		}
	}
	// The number of runs comes from the report, because today's table may give the test a different one.
	plan.Runs = score.Planned
	test.Cases = 0
	for run := range plan.Runs {
		if config := plan.Config(lab, test, run); config.Seed == seed {
			return replayOf(g, name, config.Plain(), on), nil // this run has decided about the test
		}
	}
	return nil, fmt.Errorf("%s was not run with seed %d; grader replay accepts any seed", name, seed)
}

func replayOf(g *marks.Grade, test string, config marks.RunConfig, on marks.Base) *replayCommand {
	r := g.Repeat(test, config, on)
	return &replayCommand{
		Lab:        r.Lab,
		Test:       r.Test,
		Seed:       r.Seed,
		Race:       r.Race,
		Processors: r.Processors,
		RealTime:   r.RealTime,
		On:         r.On,
		Path:       r.Path,
		Revision:   r.Revision,
		Student:    r.Student,
	}
}
