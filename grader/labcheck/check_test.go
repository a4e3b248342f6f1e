package labcheck

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

func checkOf(t *testing.T, c *runner.Course, out *strings.Builder) *Check {
	return &Check{
		Course:  c,
		Lab:     &c.Labs[0],
		Plan:    marks.Plan{Runs: 2, Salt: "test"},
		Jobs:    2,
		Scratch: t.TempDir(),
		Out:     out,
	}
}

func TestCheckOfAGoodLab(t *testing.T) {
	runnertest.Slow(t)
	var out strings.Builder
	course := runnertest.Toy(t)
	course.Labs[0].Mix = marks.Mix{} // only the race detector catches the mutant without a lock
	check := checkOf(t, course, &out)
	check.Verbose = true
	check.Plan.Runs = runsPerVariant
	require.NoError(t, check.Run(t.Context()), out.String())
	require.Contains(t, out.String(), "reference: 15 of 15 runs passed")
	require.Contains(t, out.String(), "parts: 2 of 2 earn all their points without the others")
	require.Contains(t, out.String(), "variants: 1 of 1 pass\n")
	require.Contains(t, out.String(), "stub: 0 of 10 points; 3 of 3 tests fail with a message")
	require.Contains(t, out.String(), "mutants: 2 of 2 caught")
	require.Contains(t, out.String(), "no-lock", "the matrix")

	// The same is kept for the report on a class.
	dir := t.TempDir()
	require.NoError(t, check.Found.Write(dir, check.Lab))
	reporttest.LinksLead(t, filepath.Join(dir, check.Lab.Dir))
	kept, err := report.ReadChecked(dir, check.Lab)
	require.NoError(t, err)
	require.Equal(t, report.Tally{Runs: runsPerVariant}, kept.Tally(check.Lab, "TestGreets0B"))
	require.Len(t, kept.Mutants, 2)
	for _, m := range kept.Mutants {
		require.True(t, m.Caught)
		require.Positive(t, m.Tests[m.CaughtBy[0]].Failed, m.Name)
		require.Len(t, m.Tests, 3, "all tests were run")
	}
}

// The check of a lab with an error fails, and describes the error.
func TestCheckOfSpoiltLabs(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.CopyOfToy(t)
	type step = func(*Check) error
	reference := func(k *Check) error { return k.reference(t.Context()) }
	stubs := func(k *Check) error { return k.stubs(t.Context()) }
	variants := func(k *Check) error {
		k.Plan.Runs = runsPerVariant
		return k.variants(t.Context())
	}
	mutants := func(k *Check) error {
		all, err := recipe.Mutants(k.Course, k.Lab)
		if err != nil {
			return err
		}
		return k.mutants(t.Context(), all[:1])
	}
	mutant := func(breaks, old string) string {
		return "A bug.\n\ncaught-by: TestCountsUp0A\nbreaks: " + breaks +
			"\n-- counter.go: old --\n" + old + "\n-- counter.go: new --\n\tc.sum++\n"
	}
	for _, tc := range []struct {
		name         string
		step         step
		file, text   string
		says, prints string
	}{
		{
			name:   "a wrong reference",
			step:   reference,
			file:   "solutions/lab0-toy/greet.go",
			text:   "package toy\n\nfunc Greet(name string) string { return name }\n",
			says:   "the reference passed 4 of 6 runs",
			prints: "Greets",
		},
		{
			name: "a reference that does not build",
			step: reference,
			file: "solutions/lab0-toy/greet.go",
			text: "package toy\n",
			says: "reference: the code does not compile",
		},
		{
			name: "a reference that breaks the lint",
			step: reference,
			file: "solutions/lab0-toy/greet.go",
			text: `package toy

var memo = map[string]string{}

func Greet(name string) string { memo[name] = Greeting; return Greeting + name }
`,
			says: "PackageState",
		},
		{
			name:   "a stub that gives it away",
			step:   stubs,
			file:   "lab0-toy/greet.go",
			text:   "package toy\n\nfunc Greet(name string) string { return Greeting + name }\n",
			says:   "TestGreets0B passes",
			prints: "stub: 2 of 10 points",
		},
		{
			name: "a stub that panics",
			step: stubs,
			file: "lab0-toy/counter.go",
			text: `package toy

type Counter struct{}

func NewCounter() *Counter { return nil }

func (c *Counter) Add(n int) { panic(n) }

func (c *Counter) Value() int { return 0 }
`,
			says:   "the stubs do not fail as they should",
			prints: "Panic (panic)",
		},
		{
			name:   "a suite that fails a right solution",
			step:   variants,
			file:   "solutions/lab0-toy/variants/unlocks-by-hand.variant",
			text:   "Wrong.\n\n-- counter.go: old --\n\tc.sum += n\n-- counter.go: new --\n\tc.sum++\n",
			says:   "fails 1 of 1 correct variants",
			prints: "unlocks-by-hand: TestCountsUp0A",
		},
		{
			name: "a mutant that is stale",
			step: mutants,
			file: "solutions/lab0-toy/mutants/adds-one.mutant",
			text: mutant("Counts", "gone"),
			says: "adds-one is stale",
		},
		{
			name: "a mutant that breaks another rule",
			step: mutants,
			file: "solutions/lab0-toy/mutants/adds-one.mutant",
			text: mutant("Other", "\tc.sum += n"),
			says: "1 of 1 mutants escaped",
			prints: "was expected to violate Other, but failed on a different rule: TestCountsUp0A failed by " +
				"Counts (after Add(2) and Add(3) the counter " +
				"shows 2) in 20 runs",
		},
		{
			name:   "a message without a fact",
			step:   mutants,
			file:   "solutions/lab0-toy/mutants/adds-one.mutant",
			text:   mutant("Counts\nshows: shows 2\nshows: Add(3)\nshows: Add(4)", "\tc.sum += n"),
			says:   "the messages for 1 of 1 mutants are missing an expected detail",
			prints: `adds-one was caught, but "Add(4)" is missing from the message for TestCountsUp0A`,
		},
		{
			name:   "a mutant that no test sees",
			step:   mutants,
			file:   "solutions/lab0-toy/mutants/adds-one.mutant",
			text:   strings.Replace(mutant("Counts", "\tc.sum += n"), "c.sum++", "c.sum += n + 0", 1),
			says:   "1 of 1 mutants escaped",
			prints: "adds-one escaped: TestCountsUp0A did not fail in 20 runs",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			file := filepath.Join(course.Root, tc.file)
			right := runnertest.ReadText(t, file)
			require.NoError(t, os.WriteFile(file, []byte(tc.text), 0o644))
			defer func() { require.NoError(t, os.WriteFile(file, []byte(right), 0o644)) }()
			var out strings.Builder
			check := checkOf(t, course, &out)
			check.Lab = check.Lab.Plain()
			check.slots = runner.NewSlots(check.Jobs)
			require.ErrorContains(t, tc.step(check), tc.says)
			require.Contains(t, out.String(), tc.prints)
		})
	}
}

// A grading ignores a violation under the race detector, but "lab test" fails a student for it. So does the check.
func TestCheckCountsAViolationUnderTheDetector(t *testing.T) {
	runnertest.Slow(t)
	var out strings.Builder
	check := checkOf(t, runnertest.Toy(t), &out)
	check.Lab.Mix = marks.Mix{}
	check.Lab.Parts = []marks.Part{{Name: "0A", Tests: []marks.Test{{Name: "TestFailsUnderTheDetector", Points: 1}}}}
	check.slots = runner.NewSlots(check.Jobs)
	require.ErrorContains(t, check.reference(t.Context()), "the reference passed 1 of 2 runs")
	require.Contains(t, out.String(), "under the race detector")
	check.Plan.Runs = runsPerVariant
	require.ErrorContains(t, check.variants(t.Context()), "fails 1 of 1 correct variants")

	reference, err := check.Course.Reference(check.Lab)
	require.NoError(t, err)
	err = passesUnderDetector(t.Context(), check, Combination{Files: reference})
	require.ErrorContains(t, err, "reference fails TestFailsUnderTheDetector")
}

// The check of a lab that builds on another uses the references of both. It also runs the stubs on the
// reference, and a mutant can change either lab.
func TestCheckOfASet(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.Toy(t)
	var out strings.Builder
	check := checkOf(t, course, &out)
	check.Lab = &course.Labs[1]
	require.NoError(t, check.Run(t.Context()), out.String())
	require.Contains(t, out.String(), "reference: 4 of 4 runs passed")
	require.Contains(t, out.String(), "stub: 0 of 8 points; 2 of 2 tests fail with a message")
	require.Contains(t, out.String(), "stub on the reference lab0-toy: 0 of 8 points; 2 of 2 tests fail with a message")
	require.Contains(t, out.String(), "mutants: 2 of 2 caught")
}

// A mutant is not caught by a run without a verdict.
func TestUndecidedIsNotCaught(t *testing.T) {
	o := marks.Outcome{
		Verdict:  marks.Broken,
		Failures: []marks.Failure{{Cause: marks.CauseUndecided, Rule: "Linearizable"}},
	}
	require.False(t, failsBy(o, "Linearizable"))
	o.Verdict = marks.Fail
	require.True(t, failsBy(o, "Linearizable"))
}
