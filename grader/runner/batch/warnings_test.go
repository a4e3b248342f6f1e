package batch

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
)

// sleepy gets a warning, because its duration has no unit.
const sleepy = "package toy\n\nimport \"time\"\n\nfunc nap() { time.Sleep(5) }\n"

// gradingWithStore returns a grading of the toy course's first lab that is ready to vet submissions.
func gradingWithStore(t *testing.T) *Grading {
	db, err := store.Open(t.Context(), filepath.Join(t.TempDir(), "grader.db"), store.Work)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, db.Close()) })
	course := runnertest.Toy(t)
	return &Grading{Course: course, Lab: &course.Labs[0], Store: db}
}

func submissionAt(path, text string) *intake.Submission {
	return &intake.Submission{
		Files: map[string][]byte{"nap.go": []byte(text)},
		Paths: map[string]string{"nap.go": path},
	}
}

func warningsOf(t *testing.T, g *Grading, sub *intake.Submission) []string {
	t.Helper()
	warnings, err := g.vet(t.Context(), sub, g.Lab)
	require.NoError(t, err)
	return warnings
}

// useLinter makes the grading take the file at path for its linter. The real linter still does the work.
func useLinter(t *testing.T, path, contents string) {
	require.NoError(t, os.WriteFile(path, []byte(contents), 0o644))
	before, read := linter, readExecutable(path)
	t.Cleanup(func() { linter = before })
	linter = func() executable { return read }
}

// plant stores a warning that no linter would give, so that a test can tell where the warnings came from.
func plant(t *testing.T, g *Grading, sub *intake.Submission) []string {
	planted := []string{"from the store"}
	key := g.warningsKey(sub, g.Lab)
	_, err := g.Store.Record(t.Context(), store.Result{Key: key, Suite: key, Outcome: toJSON(planted)})
	require.NoError(t, err)
	require.Equal(t, planted, warningsOf(t, g, sub))
	return planted
}

func isStored(t *testing.T, g *Grading, sub *intake.Submission) bool {
	known, err := g.Store.Outcomes(t.Context(), g.warningsKey(sub, g.Lab))
	require.NoError(t, err)
	return len(known) > 0
}

func TestWarningsFollowTheFilesAndTheirPaths(t *testing.T) {
	g := gradingWithStore(t)
	for range 2 {
		require.Regexp(t, "^ada/nap.go:5: ", warningsOf(t, g, submissionAt("ada/nap.go", sleepy))[0])
		require.Regexp(t, "^ben/nap.go:5: ", warningsOf(t, g, submissionAt("ben/nap.go", sleepy))[0])
		require.Regexp(t, "^ada/nap.go:6: ", warningsOf(t, g, submissionAt("ada/nap.go", "\n"+sleepy))[0])
		require.Empty(t, warningsOf(t, g, submissionAt("ada/nap.go", "package toy\n")))
	}
	require.True(t, isStored(t, g, submissionAt("ada/nap.go", sleepy)))
	require.True(t, isStored(t, g, submissionAt("ada/nap.go", "package toy\n")))
}

func TestAWithdrawnImportIsRejected(t *testing.T) {
	g := gradingWithStore(t)
	const text = "package toy\n\nimport _ \"encoding/xml\"\n"
	g.Lab.Imports = []string{"encoding/xml"}
	warningsOf(t, g, submissionAt("nap.go", text))
	g.Lab.Imports = nil
	for range 2 {
		_, err := g.vet(t.Context(), submissionAt("nap.go", text), g.Lab)
		var rejection *marks.Rejection
		require.ErrorAs(t, err, &rejection)
		require.Equal(t, marks.CauseLint, rejection.Cause)
	}
}

// If a stored warning stood in for the rejection, the second grading would run the forbidden code.
func TestARejectedFileIsRemovedEveryTime(t *testing.T) {
	skipInMakeTest(t)
	g := gradingWithStore(t)
	files, err := g.Course.Reference(g.Lab)
	require.NoError(t, err)
	files["forbidden.go"] = []byte("package toy\n\nimport _ \"unsafe\"\n")
	for range 2 {
		sub := intake.Of("ada", files)
		require.NotEmpty(t, warningsOf(t, g, sub))
		require.NotContains(t, sub.Files, "forbidden.go")
	}
}

func TestAnotherLinterGetsNoStoredWarnings(t *testing.T) {
	g := gradingWithStore(t)
	sub := submissionAt("nap.go", sleepy)
	dir := t.TempDir()
	useLinter(t, filepath.Join(dir, "old"), "version 1")
	planted := plant(t, g, sub)

	useLinter(t, filepath.Join(dir, "copy"), "version 1")
	require.Equal(t, planted, warningsOf(t, g, sub), "go run may put the same program in another folder")

	useLinter(t, filepath.Join(dir, "grader"), "version 2")
	require.NotEqual(t, planted, warningsOf(t, g, sub))

	// From now on, the running grader would start the old linter.
	require.NoError(t, os.Rename(filepath.Join(dir, "old"), filepath.Join(dir, "grader")))
	require.Empty(t, g.warningsKey(sub, g.Lab))
	require.Len(t, warningsOf(t, g, sub), 1)
	require.False(t, isStored(t, g, sub))
}

// A warning quotes the student's code and paths, so forget must delete it.
func TestEraseDeletesWarnings(t *testing.T) {
	g := gradingWithStore(t)
	sub := submissionAt("ada/nap.go", sleepy)
	plant(t, g, sub)
	_, err := g.Store.Erase(t.Context(), "ada")
	require.NoError(t, err)
	require.False(t, isStored(t, g, sub))
}
