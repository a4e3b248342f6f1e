package labcheck

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/testsupport/browsertest"
)

var update = flag.Bool("update", false, "write the pictures of the lessons and the diagram in the page about tests anew")

var exampleOfAFailure = regexp.MustCompile("(?s)```\n(FAIL  TestSecondClientWaits2A .*?)```")

// The README shows how a mutant of lab 2 fails, and the page about tests shows the diagram of this run.
// With -update, a browser draws the diagram anew.
func TestExampleOfAFailure(t *testing.T) {
	ci.Editorial(t)
	runnertest.Slow(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab2-election")
	require.NoError(t, err)
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	mutants, err := recipe.Mutants(course, lab)
	require.NoError(t, err)
	isExample := func(m recipe.Mutant) bool { return m.Name == "E01-grants-while-held" }
	mutant := mutants[slices.IndexFunc(mutants, isExample)]
	files, err := mutant.Apply(reference)
	require.NoError(t, err)
	dir := t.TempDir()
	overlay, err := course.Overlay(lab, files, nil, nil, filepath.Join(dir, "mutant"))
	require.NoError(t, err)

	run := exec.Command(programOf(t, "lab-main"), "test", lab.Dir, "-run", "TestSecondClientWaits2A",
		"-course", course.Root, "-overlay", overlay.File, "-v") // without -v, these long flags would leave fewer rows
	run.Dir = dir // for the diagram
	// With CI set, the test would run under the race detector, where no variables are recorded.
	run.Env = append(run.Environ(), "CI=")
	out, err := run.CombinedOutput()
	require.Error(t, err)
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	example := exampleOfAFailure.FindStringSubmatch(runnertest.ReadText(t, "../../README.md"))
	require.NotNil(t, example)
	for line := range strings.Lines(example[1]) {
		line = strings.TrimSpace(line)
		// The duration and the folder differ.
		if !strings.HasPrefix(line, "FAIL") && !strings.HasPrefix(line, "Page:") {
			require.Contains(t, words(string(out)), words(line))
		}
	}
	if *update {
		// Like the page, the picture names no lab, because a release may not have this one.
		diagram := filepath.Join(dir, "out/test/lab2-election/TestSecondClientWaits2A/trace.html")
		placeholders := strings.NewReplacer(lab.Dir, "LAB", "TestSecondClientWaits2A", "TEST")
		require.NoError(t, os.WriteFile(diagram, []byte(placeholders.Replace(runnertest.ReadText(t, diagram))), 0o644))
		page := browsertest.Open(t).Open(t, browsertest.FileURL(diagram, ""), 1000, 560)
		picture := []byte(page.Keep("trace.png"))
		require.NoError(t, os.WriteFile(course.Path("handouts/figures/trace.png"), picture, 0o644))
	}
}
