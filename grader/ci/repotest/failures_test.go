package repotest

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
)

// namesOfFailures lists the files that name the failures of all labs, each with a pattern for these names.
var namesOfFailures = map[string]string{
	"grader/marks/*.go":        `Rule(?::| =) +"(\w+)"`,
	"grader/runner/*.go":       `Rule(?::| =) +"(\w+)"`,
	"labrpc/*.go":              `Rule: +"(\w+)"`,
	"labrpc/result/failure.go": `(?m)^\t\w+ += "([A-Z]\w+)"`,
	"labrpc/simtest/bubble.go": `(?m)^const \w+ = "([A-Z]\w+)"`,
	"labrpc/stack/endings.go":  `(?m)^\t\w+ += "([A-Z]\w+)"`,
	"labgob/internal/*/*.go":   `(?m)^\t\w+ += "([A-Z]\w+)"`,
}

// A student can look up each name that a report or the command lab gives to a failure.
func TestEveryFailureIsExplained(t *testing.T) {
	enterRepository(t)
	page := runnertest.ReadText(t, "handouts/testing.md")
	for pattern, name := range namesOfFailures {
		files, err := filepath.Glob(pattern)
		require.NoError(t, err)
		var code string
		for _, file := range files {
			if !strings.HasSuffix(file, "_test.go") {
				code += runnertest.ReadText(t, file)
			}
		}
		matches := regexp.MustCompile(name).FindAllStringSubmatch(code, -1)
		require.NotEmpty(t, matches, pattern)
		for _, m := range matches {
			if !strings.Contains(page, "`"+m[1]+"`") {
				t.Errorf("testing.md does not explain %s, which is a name in %s", m[1], pattern)
			}
		}
	}
}
