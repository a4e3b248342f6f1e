package labcheck

import (
	"fmt"
	"go/format"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
)

// A hint is a row of the table "Beyond the public tests" in a handout: what the hidden tests also
// check, and how students can test it. Lab test prints these rows.
//
// The last column is a command, or it says how to change the example of the handout: `new` in place
// of `old`, `new` before or after `old`. Code with "(t, " is the whole body, and code without a place
// belongs after a line that the text above the table names.
//
// The file grader/hints/LAB.tsv has a line for each row: its first two columns, and a mutant with a
// mistake that the test must find.
type hint struct {
	part, also, how string
	mutant          string
	name            string // of the test that follows the hint; "" if the row is a command
}

var (
	hintRow     = regexp.MustCompile(`(?m)^\| *([0-9]+[A-Z]) *\| *(.+?) *\| *(.+?) *\|$`)
	hintExample = regexp.MustCompile("(?ms)^```go\n(.+?)^```$")
	hintEdit    = regexp.MustCompile("`([^`]+)`(?: (in place of|before|after) `([^`]+)`)?")
	usualPlace  = regexp.MustCompile("Other code belongs after `([^`]+)`")
	testName    = regexp.MustCompile(`func (TestOwn\w+)\(`)
	stressing   = regexp.MustCompile("^`go run ./labrpc/cmd/lab stress (\\S+) -part (\\S+) -runs \\d+`$")
)

// readHints returns the rows of a lab's handout, and the file of a student who follows all of them.
func readHints(t *testing.T, course *trial.Course, lab *marks.Lab) (hints []*hint, file string) {
	_, section, found := strings.Cut(trialtest.ReadText(t, course.Path("handouts/"+lab.Dir+".md")), "\n## Beyond the public tests\n")
	require.True(t, found)
	section, _, _ = strings.Cut(section, "\n## ")
	example := hintExample.FindStringSubmatch(section)
	require.NotNil(t, example, "%s has no example", lab.Dir)
	file = trialtest.ReadText(t, course.Path(lab.Dir), marks.OwnTests)
	require.Contains(t, file, example[1], "the example in the handout of %s is not that in %s", lab.Dir, marks.OwnTests)
	place := ""
	if m := usualPlace.FindStringSubmatch(section); m != nil {
		place = m[1]
	}
	finds := make(map[string]string)
	for line := range strings.Lines(trialtest.ReadText(t, course.Path("grader/hints"), lab.Dir+".tsv")) {
		row, mutant := line[:strings.LastIndexByte(line, '\t')], line[strings.LastIndexByte(line, '\t')+1:]
		finds[row] = strings.TrimSpace(mutant)
	}
	for i, m := range hintRow.FindAllStringSubmatch(section, -1) {
		h := &hint{part: m[1], also: m[2], how: m[3], mutant: finds[m[1]+"\t"+m[2]]}
		hints = append(hints, h)
		require.NotEmpty(t, h.mutant, "grader/hints/%s.tsv has no line for the row %s: %s", lab.Dir, h.part, h.also)
		delete(finds, m[1]+"\t"+m[2])
		if !stressing.MatchString(h.how) {
			h.name = fmt.Sprintf("TestOwnHint%d%s", i, h.part)
			test, err := follow(h.how, example[1], place)
			require.NoError(t, err, "%s: %s", h.part, h.also)
			file += "\n" + testName.ReplaceAllLiteralString(test, "func "+h.name+"(")
		}
	}
	require.Empty(t, finds, "the handout of %s has no such rows", lab.Dir)
	formatted, err := format.Source([]byte(file))
	require.NoError(t, err, file)
	return hints, string(formatted)
}

// follow changes the example as the last column of a row says.
func follow(how, example, place string) (string, error) {
	edits := hintEdit.FindAllStringSubmatch(how, -1)
	if edits == nil {
		return "", fmt.Errorf("there is no code in %q", how)
	}
	for _, edit := range edits {
		code, where, old := edit[1], edit[2], edit[3]
		if strings.Contains(code, "(t, ") {
			first, _, _ := strings.Cut(example, "\n")
			example = first + "\n" + code + "\n}\n"
			continue
		}
		if where == "" {
			where, old = "after", place
		}
		if old == "" || strings.Count(example, old) != 1 {
			return "", fmt.Errorf("the example must have %q once, as the place of %q", old, code)
		}
		before, after, _ := strings.Cut(example, old)
		switch where {
		case "in place of":
			example = before + code + after
		case "before":
			example = before + code + "\n" + old + after
		case "after":
			example = before + old + "\n" + code + after
			place = code // the next code without a place follows
		}
	}
	return example, nil
}

// The rows of a handout are followed literally.
func TestFollowHint(t *testing.T) {
	const example = "func TestOwn1A(t *testing.T) {\n\trun(t, 5, func() {\n\t\tone()\n\t\ttwo()\n\t})\n}\n"
	for how, want := range map[string]string{
		"`4` in place of `5`, and `three()` after `two()`": strings.NewReplacer("5", "4", "two()", "two()\nthree()").Replace(example),
		"`three()` before `two()`":                         strings.Replace(example, "two()", "three()\ntwo()", 1),
		"`three()`, then `four()`":                         strings.Replace(example, "one()", "one()\nthree()\nfour()", 1),
		"`run(t, 3, two)`":                                 "func TestOwn1A(t *testing.T) {\nrun(t, 3, two)\n}\n",
	} {
		got, err := follow(how, example, "one()")
		require.NoError(t, err)
		require.Equal(t, want, got, how)
	}
	for _, how := range []string{"run it often", "`4` in place of `6`", "`4` after `run`, or `4` before `(`"} {
		_, err := follow(how, example, "")
		require.Error(t, err, how)
	}
}

// Each row can be followed, and names a mutant.
func TestHintsFitTheirExamples(t *testing.T) {
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		mutants, err := recipe.Mutants(course, lab)
		require.NoError(t, err)
		hints, _ := readHints(t, course, lab)
		for _, h := range hints {
			require.True(t, slices.ContainsFunc(mutants, func(m recipe.Mutant) bool { return m.Name == h.mutant }), "there is no mutant %s", h.mutant)
		}
	}
}

// hintRuns is how often a student runs a test that follows a hint, at least.
const hintRuns = 20

// correctRuns is how often such a test runs on each correct solution. With hintRuns, that takes a quarter of an hour.
const correctRuns = 5

// The test that follows a row compiles, fails on the mutant, and passes on the reference and on
// three other solutions.
func TestCostlyHintsFindMistakes(t *testing.T) {
	trialtest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		t.Run(lab.Dir, func(t *testing.T) {
			t.Parallel()
			hints, file := readHints(t, course, lab)
			own := map[string]string{path.Join(lab.Hidden(), marks.OwnTests): file}
			variety, err := readVariants(course, lab)
			require.NoError(t, err)
			solutions, err := variety.few() // the first one is the reference
			require.NoError(t, err)
			for _, solution := range solutions[:min(4, len(solutions))] {
				t.Run(solution.Name(), func(t *testing.T) {
					bin := binaryWith(t, course, lab, solution.Files, own)
					for _, h := range hints {
						if h.name != "" { // the check of the lab runs the public tests
							require.Empty(t, violated(t, course, bin, []string{h.name}, correctRuns), "%s: %s", h.part, h.also)
						}
					}
				})
			}
			mutants, err := recipe.Mutants(course, lab)
			require.NoError(t, err)
			mutants = slices.DeleteFunc(mutants, func(m recipe.Mutant) bool {
				return !slices.ContainsFunc(hints, func(h *hint) bool { return h.mutant == m.Name })
			})
			binary := buildMutants(t, course, lab, mutants, own)
			for _, h := range hints {
				t.Run(h.part+" "+h.also, func(t *testing.T) {
					m := mutants[slices.IndexFunc(mutants, func(m recipe.Mutant) bool { return m.Name == h.mutant })]
					tests := []string{h.name}
					if h.name == "" {
						tests = publicTests(t, course, lab, h.part)
					}
					require.NotEmpty(t, violated(t, course, binary(m), tests, hintRuns), "%s is not found", h.mutant)
				})
			}
		})
	}
}

// publicTests returns the names of a part's public tests.
func publicTests(t *testing.T, course *trial.Course, lab *marks.Lab, part string) (tests []string) {
	public, err := course.PublicNames(lab)
	require.NoError(t, err)
	for test := range public {
		if strings.HasSuffix(test, part) {
			tests = append(tests, test)
		}
	}
	return tests
}

// violated runs each test with some seeds, until one run fails, and returns the rule that it violated, or "". A run
// that a busy machine has prevented does not count.
func violated(t *testing.T, course *trial.Course, bin *trial.Binary, tests []string, runs uint64) (rule string) {
	for _, test := range tests {
		for seed := range runs {
			o, err := course.RunOnce(t.Context(), bin, marks.Test{Name: test}, marks.Shot{Seed: seed + 1, Processors: 1})
			require.NoError(t, err)
			switch o.Verdict {
			case marks.Fail:
				return fmt.Sprintf("%s, seed %d: %s", o.Failures[0].Rule, seed+1, o.Failures[0].Text)
			case marks.Broken:
				t.Logf("%s, seed %d: %s", test, seed+1, o.Failures[0].Text)
			}
		}
	}
	return ""
}
