package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/format"
	"distlabs/grader/runner/runnertest"
)

// remembering stands in for a program. Its verbs are the real program, the toy course, and a pattern for the arguments
// whose answers it remembers.
const remembering = `#!/bin/sh
real=%s
[ . -ef %s ] || exec "$real" "$@"
case $* in
%s) answer="$0.$(echo "$*" | cksum)" ;;
*) exec "$real" "$@" ;;
esac
[ -e "$answer" ] || { "$real" "$@" >"$answer.$$" && mv "$answer.$$" "$answer"; } || exit
exec cat "$answer"
`

// rememberAnswers puts a stand-in for a program into bin, which asks the real one each question about the toy course only
// once. Every grading asks the same questions, and they take longer than the toy's tests. A copy of the course may change,
// so it always gets fresh answers.
func rememberAnswers(t *testing.T, bin, program, questions string) {
	path, err := exec.LookPath(program)
	if err != nil {
		return // the test should see that it is missing
	}
	script := fmt.Appendf(nil, remembering, format.Quote(path), format.Quote(runnertest.Toy(t).Root), questions)
	require.NoError(t, os.WriteFile(filepath.Join(bin, program), script, 0o755))
}

// goQuestions matches the arguments with which the go command only describes the course.
const goQuestions = "list* | env*"
