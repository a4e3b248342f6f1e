package labcheck

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

var untouchedRuns = flag.Int("untouched.runs", 2, "run each test of an untouched part with `N` seeds")

// Every run of every test in labs.go fails on programs that lack the test's part. A score of zero would prove less,
// because scores are rounded down and instructors can change the weights. Their own tests are not in labs.go.
//
// The subtests are named LAB/PART/PROGRAM.
func TestCostlyUntouchedParts(t *testing.T) {
	runnertest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	plan := marks.Plan{Runs: *untouchedRuns, Salt: "test", All: true}
	for i := range course.Labs {
		t.Run(course.Labs[i].Dir, func(t *testing.T) {
			check := checkOf(t, course, new(strings.Builder))
			check.Lab = course.Labs[i].Plain()
			check.slots = runner.NewSlots(check.Jobs)
			shared := unfinishedPrograms(t, course, &course.Labs[i]).suite
			suites := make(map[string]*runner.Suite) // by variant, because a variant may lack several parts
			suiteOf := func(t *testing.T, c Combination) *runner.Suite {
				name := format.Slug(c.Name())
				if suites[name] == nil {
					suite, _, err := check.build(t.Context(), name, c.Files, check.Lab.Hidden(), plan)
					require.NoError(t, err)
					suites[name] = suite
				}
				return suites[name]
			}
			testsFail := func(t *testing.T, suite *runner.Suite, tests []marks.Test) {
				results, err := check.runTests(t.Context(), suite, tests, plan, 1)
				require.NoError(t, err)
				allRunsFail(t, tests, results)
			}
			for _, part := range check.Lab.Parts {
				t.Run(part.Name, func(t *testing.T) {
					t.Run("prerequisites", func(t *testing.T) {
						testsFail(t, shared.Solution(part.Name, t.TempDir()), part.Tests)
					})
					for _, c := range variantsWithout(t, course, check.Lab, part) {
						t.Run(c.Name(), func(t *testing.T) { testsFail(t, suiteOf(t, c), part.Tests) })
					}
				})
			}
		})
	}
}

// prerequisitesOf returns the reference with only the parts that a part and its tests build on.
func prerequisitesOf(t *testing.T, course *runner.Course, lab *marks.Lab, part marks.Part) map[string][]byte {
	on := slices.Clone(part.On)
	for _, test := range part.Tests {
		on = append(on, test.On)
	}
	parts, err := buildsOn(course, lab, on...)
	require.NoError(t, err)
	parts = slices.DeleteFunc(parts, func(name string) bool { return name == part.Name }) // a test may use a later part
	files, err := withParts(course, lab, parts)
	require.NoError(t, err)
	return files
}

// variantsWithout returns the variants that are whole programs and don't implement a part. It leaves out those that
// share no code with the part, because its tests would run on nothing but the stubs.
func variantsWithout(t *testing.T, course *runner.Course, lab *marks.Lab, part marks.Part) (without []Combination) {
	variety, err := readVariants(course, lab)
	require.NoError(t, err)
	mayShareCode := func(other string) bool {
		return variety.separation.prefix[part.Name] == "" && variety.separation.prefix[other] == ""
	}
	for _, variant := range variety.all {
		if slices.ContainsFunc(variant.Parts, mayShareCode) && !slices.Contains(variant.Parts, part.Name) {
			c, err := variety.combination(variant)
			require.NoError(t, err)
			without = append(without, c)
		}
	}
	return without
}

// allRunsFail reports each test that has a run with another verdict.
func allRunsFail(t *testing.T, tests []marks.Test, results marks.Results) {
	for _, test := range tests {
		outcomes := results[test.Name]
		require.NotEmpty(t, outcomes, test.Name)
		switch i := slices.IndexFunc(outcomes, func(o marks.Outcome) bool { return o.Verdict != marks.Fail }); {
		case i < 0:
			if testing.Verbose() {
				t.Logf("%s (%s)", outcomes[0].Line(), format.Round(outcomes[0].Real))
			}
		case outcomes[i].Verdict == marks.Pass:
			t.Errorf("%s passes with seed %d; add a step that needs its part", test.Name, outcomes[i].Seed)
		default:
			t.Errorf("the run should fail, but has no verdict: %s", outcomes[i].Line())
		}
	}
}
