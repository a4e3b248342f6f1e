//go:build unix

package runner

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/fault"
	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
)

const threadRefused = "runtime: failed to create new OS thread (have 2 already; errno=11)\nfatal error: newosproc\n"

// unreliable replaces a program in the PATH. After a call of failAt, its runs from first to last execute a shell command
// instead. failAt returns the number of runs since the previous call.
func unreliable(t *testing.T, program string) (failAt func(first, last int, instead string) (runs int)) {
	original, err := exec.LookPath(program)
	require.NoError(t, err)
	pauses := fault.Pauses
	t.Cleanup(func() { fault.Pauses = pauses })
	fault.Pauses = make([]time.Duration, len(pauses))
	dir := t.TempDir()
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	counter := filepath.Join(dir, "runs")
	return func(first, last int, instead string) (runs int) {
		text, _ := os.ReadFile(counter)
		fmt.Sscan(string(text), &runs)
		const script = "#!/bin/sh\nread n <'%s'; n=$((n+1)); echo $n >'%[1]s'\n" +
			"if [ $n -ge %d ] && [ $n -le %d ]; then %s; fi\nexec '%s' \"$@\"\n"
		require.NoError(t, os.WriteFile(counter, []byte("0\n"), 0o644))
		text = fmt.Appendf(nil, script, counter, first, last, instead, original)
		require.NoError(t, os.WriteFile(filepath.Join(dir, program), text, 0o755))
		return runs
	}
}

// Whichever git command fails, a brief fault changes nothing, and a lasting one leaves the submission unread.
func TestAFaultOfGitIsNeverAnAnswer(t *testing.T) {
	course := toyCourse(t)
	w := intaketest.NewWork(t)
	w.Commit(1, map[string]string{"lab0-toy/counter.go": "package toy\n\nvar a = 1\n"})
	w.Commit(2, map[string]string{"lab0-toy/counter (1).go": "package toy\n\nvar a = 2\n"}) // git tells which is newer
	paths := []string{w.Dir, w.Bare()}
	faults := []string{"kill -9 $$", "echo 'fatal: unable to create thread: Try again' >&2; exit 128", "exit 1"}
	failAt := unreliable(t, "git")
	for _, path := range paths {
		read := func() intake.Source { return course.Inspect(intake.At(path), &course.Labs[0]) }
		failAt(0, 0, ":")
		want := read()
		require.Empty(t, want.Faulty)
		commands := failAt(0, 0, ":")
		require.Greater(t, commands, 5)
		for n := 1; n <= commands; n++ {
			failAt(n, n, faults[n%len(faults)])
			require.Equal(t, want, read(), "command %d", n)
			failAt(n, n+len(fault.Pauses), faults[n%len(faults)])
			got := read()
			require.True(t, got.Unread, "command %d: %s", n, got.Faulty)
			require.Nil(t, got.History)
			require.True(t, course.Inspect(got, &course.Labs[0]).Unread, "it stays unread although git works again")
		}
	}
}

// If one file has an error, a fault while compiling the other files must not cost their points.
func TestAFaultOfTheCompilerIsNotTheStudents(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	files, err := course.Reference(lab)
	require.NoError(t, err)
	files["greet.go"] = []byte("package toy\n\nfunc {")
	failAt := unreliable(t, "go")
	for _, output := range []string{
		threadRefused,
		"toy: compile: signal: terminated",
		"toy: compile: signal: segmentation fault",
		"lab0-toy/counter.go:3:8: could not import sync (open /cache/ab-d: too many open files)",
		"",
	} {
		failAt(1, 100, fmt.Sprintf("echo '%s' >&2; exit 1", output))
		_, err := course.VetParts(t.Context(), intake.Of("ada", files), lab)
		require.True(t, fault.Is(err), "%s: %v", output, err)
		require.Equal(t, 1+len(fault.Pauses), failAt(0, 0, ":"), "attempts")
	}
	require.Empty(t, computersFault("a.go:3:8: cannot use `\n"+threadRefused+"b.go:1:1: open /x` as int value\n"))
}

func TestWhoIsBlamedIfTheLinterFails(t *testing.T) {
	for p, isStudents := range map[sandbox.Process]bool{
		{Exit: exitSpent}: true,
		{Exit: -1, Signal: "killed", Killed: sandbox.Memory}:                true,
		{Exit: 2, Stderr: "fatal error: stack overflow\n"}:                  true,
		{Exit: 2, Stderr: "panic: unreachable\n"}:                           true,
		{Exit: 2, Stderr: threadRefused}:                                    false,
		{Exit: 2, Stderr: "fatal error: runtime: cannot allocate memory\n"}: false,
		{Exit: -1, Signal: "killed"}:                                        false,
		{Exit: 1, Stderr: "unexpected EOF\n"}:                               false,
		{Exit: 0}:                                                           false,
	} {
		_, err := findingsOf(&p)
		require.Equal(t, isStudents, errors.As(err, new(*marks.Rejection)), "%+v", p)
		require.Equal(t, !isStudents, fault.Is(err), "%+v", p)
	}
}
