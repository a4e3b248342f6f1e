package computer

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
)

// Errors of the computer are not errors of the code, and code cannot imitate them.
func TestFault(t *testing.T) {
	for advice, lines := range map[string][]string{
		"go clean -cache": {
			"compile: writing output: write $WORK/b001/_pkg_.a: no space left on device",
			"go: creating work dir: mkdir /tmp/go-build1: no space left on device",
			"go: failed to trim cache: write /home/ada/.cache/go-build/trim.txt: disk quota exceeded",
			"/usr/bin/ld: final link failed: No space left on device",
			"lab0-toy/a_test.go:2:8: could not import distlabs/lab0-toy (can't find export data (bufio: buffer full))",
			`C:\my labs\a.go:2:8: could not import sync (expected $$ marker, but found "\x00" (recompile package))`,
			"corrupt index",
			"distlabs/lab0-toy: corrupt index",
			"lab0-toy/a_test.go:2:8: corrupt index",
		},
		"Close other programs": {
			"fork/exec /usr/local/go/pkg/tool/linux_amd64/link: cannot allocate memory",
			"/usr/local/go/pkg/tool/linux_amd64/link: signal: killed",
		},
		"GOTMPDIR": {"go: creating work dir: mkdir /tmp/go-build1: read-only file system"},
		"GOCACHE": {
			"open /home/ada/.cache/go-build/00/00-d: permission denied",
			"build cache is required, but could not be located: GOCACHE is not defined and $HOME is not defined",
		},
		"not allowed to run": {"fork/exec /tmp/go-build1/b001/exe/lab: permission denied"},
		"Try again":          {"link: mapping output file failed: input/output error"},
	} {
		for _, line := range lines {
			output := "# distlabs/lab0-toy\n" + line + "\nlab0-toy/counter.go:3:15: undefined: x\n"
			require.Equal(t, line, Fault(output))
			explained := Explain(errors.New("lab0-toy does not compile:\n" + output))
			require.ErrorContains(t, explained, line)
			require.ErrorContains(t, explained, advice)
			require.NotContains(t, explained.Error(), "does not compile")
		}
	}
	for _, line := range []string{
		"lab0-toy/counter.go:3:15: cannot use \"no space left on device\" (untyped string constant) " +
			"as int value in variable declaration",
		"lab0-toy/counter.go:3:15: cannot use \"signal: killed",
		"lab0-toy/counter.go:3:15: cannot use `a\nno space left on device\nb`",
		"/home/ada/my course/lab0-toy/counter.go:3:15: cannot use `a\npermission denied\nb`",
		`lab0-toy/counter.go:3:8: could not import x (invalid package name: "")`,
		`lab0-toy/counter.go:3:15: cannot use "a.go:1:1: could not import x (EOF)" as int value`,
		"lab0-toy/counter.go:3:15: cannot use `\na.go:1:1: could not import x (EOF)\n` as int value",
		"panic: corrupt index",
		"lab0-toy/counter.go:3:15: cannot use `a/b: corrupt index\n` as int value",
		"listen tcp 127.0.0.1:80: bind: permission denied",
		"runtime.main_main·f: function main is undeclared in the main package",
	} {
		require.Empty(t, Fault("# distlabs/lab0-toy\n"+line+"\n"))
		mistake := errors.New(line)
		require.Equal(t, mistake, Explain(mistake))
	}
}

func TestBuildErrorBlamesOnlyCodeThatItNames(t *testing.T) {
	require.EqualError(t, BuildError("lab1", "", "lab1/a.go:3:1: undefined: x"),
		"lab1 does not compile:\nlab1/a.go:3:1: undefined: x")
	const blocked = "open lab1.test.exe: the file contains a virus"
	require.ErrorContains(t, BuildError("lab1", "", blocked), blocked)
	require.NotContains(t, BuildError("lab1", "", blocked).Error(), "does not compile")
}

func TestBuildErrorDoesNotBlameCodeForACrashOfGo(t *testing.T) {
	for _, crash := range []string{
		"panic: runtime error\n\ngoroutine 1 [running]:\nmain.main()\n\tcmd/link/main.go:72 +0x131e",
		"lab1/a.go:3:1: internal compiler error: unexpected decoding error: EOF",
	} {
		err := BuildError("lab1", "", crash)
		require.ErrorContains(t, err, "go clean -cache")
		require.NotContains(t, err.Error(), "does not compile")
		require.NotContains(t, err.Error(), "that line")
	}
}

func TestACrashAtAStudentsLineIsNotBlamedOnTheCache(t *testing.T) {
	const crash = "# distlabs/lab1\nlab1/a.go:7:50: internal compiler error: func[T any](T) is not assignable to func(int)"
	err := BuildError("lab1", "", crash)
	require.ErrorContains(t, err, "crashed at lab1/a.go:7:50")
	require.NotContains(t, err.Error(), "damaged")
}

func TestNoAdviceToAddAForbiddenModule(t *testing.T) {
	for _, problem := range []string{
		":3:8: no required module provides package example.org/m; to add it:\n\tgo get example.org/m",
		":3:8: missing go.sum entry for module providing package example.org/m; to add:\n\tgo get distlabs/lab1",
	} {
		err := BuildError("lab1", "", "lab1/a.go"+problem)
		require.ErrorContains(t, err, "package example.org/m")
		require.NotContains(t, err.Error(), "go get")
		require.ErrorContains(t, BuildError("lab1", "", "lab1/own_test.go"+problem), problem)
		require.ErrorContains(t, BuildError("project", "", "project/a.go"+problem), problem)
	}
}
