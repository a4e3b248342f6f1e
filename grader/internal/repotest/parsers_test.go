package repotest

import (
	"maps"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// parsers are the packages that parse Go files, with the files that they parse. Only package source parses those of
// students, so that all commands give the same answers about a program.
var parsers = map[string]string{
	"distlabs/labrpc/source":           "the students' programs",
	"distlabs/labrpc/trace/tracetest":  "the rules of a lab, for its tests",
	"distlabs/grader/batch":            "the imports of the course's packages, for the key of a run",
	"distlabs/grader/change":           "correct solutions, with the exact types of everything, to change them",
	"distlabs/grader/internal/changes": "the tests and the table of labs in two commits",
	"distlabs/grader/labcheck":         "stubs and references, to make a program with some parts",
	"distlabs/grader/release":          "public tests, stubs and references",
	"distlabs/grader/trial":            "tests, stubs, and our own solutions that share a binary",
}

func TestOnlyOnePackageParsesPrograms(t *testing.T) {
	enterRepository(t)
	cmd := exec.Command("go", "list", "-f", `{{.ImportPath}} {{join .Imports " "}}`, "./...")
	out, err := cmd.Output()
	require.NoError(t, err)
	var found []string
	for line := range strings.Lines(string(out)) {
		if fields := strings.Fields(line); slices.Contains(fields[1:], "go/parser") {
			found = append(found, fields[0])
		}
	}
	require.ElementsMatch(t, slices.Collect(maps.Keys(parsers)), found,
		"if a new package parses the files of students, use labrpc/source there; "+
			"otherwise, add it to parsers with what it parses")
}
