package repotest

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
)

// parsers are the files outside package source that parse Go code, with the code that they parse. Whatever decides if
// a student's program is allowed, or rewrites it, uses package source, so that all commands give the same answers.
var parsers = map[string]string{
	"grader/runner/course_files.go":  "a student's copies of the course's files, for a warning",
	"labrpc/tool/attempt/outline.go": "the stubs and a student's files, to find the parts that are begun",

	"grader/runner/batch/imported.go":   "the imports of the course's packages, for the key of a run",
	"grader/ci/testscan/testscan.go":    "our own tests, for the flags that they depend on",
	"grader/labcheck/mutate/imports.go": "the packages that a reference imports",
	"grader/labcheck/mutate/program.go": "correct solutions, with the exact types of everything, to change them",
	"grader/labcheck/mutate/usual.go":   "tests, for the usual values of options",
	"grader/release/changes/code.go":    "the tests and the table of labs in two commits",
	"grader/labcheck/parts_stubs.go":    "stubs and references, to make a program with some parts",
	"grader/release/drift.go":           "stubs and references, to compare them",
	"grader/release/parts.go":           "public tests, to select those of some parts",
	"grader/release/verify.go":          "references, to find leaks",
	"grader/runner/build.go":            "the package clause of the tests",
	"grader/runner/shared.go":           "our own solutions that share a binary",
	"grader/internal/stubs/stubs.go":    "stubs, to find solved ones",
	"grader/runner/tests.go":            "tests, for their names and comments",
	"labrpc/trace/tracetest/rules.go":   "the rules of a lab, for its tests",

	"labrpc/cmd/lab-debug/save.go":          "a file with saved tests, for its imports",
	"labrpc/cmd/internal/failure/source.go": "public tests, for the place and the comment of a failed one",
}

func TestFilesThatParseGoAreListed(t *testing.T) {
	runnertest.Slow(t) // go list downloads the modules for PostgreSQL
	enterRepository(t)
	const sources = `{{range .GoFiles}}{{$.ImportPath}}/{{.}} {{end}}`
	var found []string
	for name := range strings.FieldsSeq(output(t, "go", "list", "-f", sources, "./...")) {
		name = strings.TrimPrefix(name, "distlabs/")
		importsParser := strings.Contains(runnertest.ReadText(t, filepath.FromSlash(name)), `"go/parser"`)
		if importsParser && !strings.HasPrefix(name, "labrpc/source/") {
			found = append(found, name)
		}
	}
	require.ElementsMatch(t, slices.Collect(maps.Keys(parsers)), found,
		"if a new file parses the programs of students, use labrpc/source there; "+
			"otherwise, add it to parsers with what it parses")
}
