package cli

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/release"
	"distlabs/grader/runner"
	"distlabs/grader/runner/machine"
	"distlabs/grader/sandbox"
	"distlabs/grader/term"
)

// checkUnsolved returns an error if a release's stubs pass a public test that earns points, because they then contain
// somebody's solution. parts lists any parts that count although the course doesn't use them. isVerified reports whether
// the caller will run a test on the stubs anyway.
func checkUnsolved(
	ctx context.Context, course *runner.Course, made *release.Release, parts []string, isVerified func(lab, test string) bool,
) error {
	for _, released := range made.Labs() {
		lab, err := marks.FindLab(course.Settings.Apply(course.Labs, parts), released.Dir)
		if err != nil {
			return err
		}
		public, err := course.PublicNames(lab)
		if err != nil {
			return err
		}
		var tests []marks.Test
		for _, part := range lab.Parts {
			for _, test := range part.Tests {
				// On the stubs of the labs that it builds on, even a solved lab fails.
				isKnown := lab.On == nil && isVerified(lab.Dir, test.Name)
				if public[test.Name] && part.Points() > 0 && test.Points > 0 && !isKnown {
					tests = append(tests, test)
				}
			}
		}
		passed, err := passingTests(ctx, course, lab.Plain(), made.Stubs(released), tests)
		if err != nil {
			return fmt.Errorf("run the public tests of %s on its stubs: %w", lab.Dir, err)
		}
		if passed != nil {
			return fmt.Errorf("the stubs in %s pass %s, so students would get a solution. Switch to a branch without "+
				"your own work, or restore the stubs", lab.Dir, strings.Join(passed, ", "))
		}
	}
	return nil
}

// passingTests runs tests once on a lab's files, with the reference solutions to the labs that it builds on.
func passingTests(
	ctx context.Context, course *runner.Course, lab *marks.Lab, files map[string][]byte, tests []marks.Test,
) (passed []string, err error) {
	if tests == nil {
		return nil, nil
	}
	dir, err := sandbox.Scratch()
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	sub, err := course.OnReference(intake.Of("the stubs", files), lab)
	if err != nil {
		return nil, err
	}
	suite, err := course.Build(lab, sub, lab.Hidden(), dir)
	if err == nil {
		_, err = suite.Binary(ctx, false)
	}
	if err != nil {
		return nil, err
	}
	results, err := course.RunTests(ctx, suite, tests, marks.Plan{Runs: 1}, runner.NewSlots(machine.Here().Jobs(lab.Limits.Memory)))
	if err != nil {
		return nil, err
	}
	for _, test := range tests {
		switch results[test.Name][0].Verdict {
		case marks.Pass:
			passed = append(passed, test.Name)
		case marks.Broken:
			return nil, fmt.Errorf("%s ended without a verdict, perhaps because the machine is busy: try again", test.Name)
		}
	}
	return passed, nil
}

// checkClosed returns an error if course.yaml or a report shows that a lab still accepts work. If students already have
// the lab's solution, it only objects to a deadline in the future, which means that a new term has begun.
func checkClosed(ctx context.Context, course *runner.Course, dir string, isOnBranch bool, now time.Time) error {
	deadline := course.Settings.Lab(dir).LastDeadline()
	if isOnBranch {
		if now.Before(deadline) {
			return fmt.Errorf("the branch already has our solution to %s, but the lab is due on %s. To start a new term, "+
				`follow "Colleagues and later terms" in grader/docs/releases.md`, dir, format.Time(deadline))
		}
		return nil
	}
	lab, err := grading.Lab(course, dir, nil, false)
	if err != nil {
		return err
	}
	refusal := fmt.Sprintf("our solution to %s can't be handed out, because", dir)
	neverCloses := fmt.Errorf("%s late work counts forever: in %s, give every part a deadline, and add a closing time "+
		"such as late: {until: 7 days}", refusal, settings.File)
	switch end := lastClosing(course.Settings, lab); {
	case !deadline.IsZero() && end.IsZero():
		return neverCloses
	case now.Before(end):
		return fmt.Errorf("%s students can submit until %s", refusal, format.Time(end))
	}
	reports, err := term.OnLab(ctx, dir)
	if err != nil {
		return err
	}
	for _, state := range reports {
		rec, err := grading.ReadRecord(course, state.Out)
		if err != nil {
			return err
		}
		closings, err := term.Closings(state, rec, lab.Late)
		if err != nil {
			return fmt.Errorf("%s an extension may still be running: %w", refusal, err)
		}
		if who := closings.OpenAt(now); who != "" {
			return fmt.Errorf("%s %s shows that %s", refusal, state.Out, who)
		}
		if closings != nil && lab.Late.PerDay > 0 && lab.Late.Until == 0 { // without a late rule, the platform decides
			return neverCloses
		}
	}
	return nil
}
