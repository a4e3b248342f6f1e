package runner

import (
	"context"
	"debug/elf"
	"io"
	"regexp"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/fault"
	"distlabs/labrpc/tool/computer"
)

// compilerAdvice tells the staff how to switch to the C compiler whose library the sandbox contains.
func compilerAdvice() string {
	for _, path := range []string{"/usr/bin/gcc", "/usr/bin/clang"} {
		if disk.Exists(path) {
			return "To use the system's C compiler, run export CC=" + path + " and grade again"
		}
	}
	return "Install the system's gcc package, run export CC=/usr/bin/gcc and grade again"
}

// cgoFailure matches the output of a build whose first error is in a standard package with C code.
var cgoFailure = regexp.MustCompile(`^# (?:runtime/cgo|runtime/race|net|os/user)\n(.*)`)

// cCompilersFault explains a failed build if the C compiler or the race detector caused it. Otherwise it returns "".
func (c *Course) cCompilersFault(ctx context.Context, output string, race bool) string {
	if m := cgoFailure.FindStringSubmatch(output); m != nil { // the compiler may fail only in the sandbox
		return "the C compiler does not work (" + m[1] + "). " + compilerAdvice()
	}
	if race {
		if err := computer.TryRaceDetector(ctx, c.Go); err != nil {
			return "the race detector or its C compiler does not work: " + err.Error()
		}
	}
	return ""
}

// notExecuted matches each sandbox's message when the kernel can't find a program or its loader.
var notExecuted = regexp.MustCompile(`^(bwrap: execvp .*: N|` + fault.NotCreated + `n)o such file or directory`)

// whyNotStarted explains the error of a sandbox that didn't start a test binary.
func whyNotStarted(p *Ending) string {
	if loader := loaderOf(p.binary); loader != "" && notExecuted.MatchString(p.Stderr) {
		return "the C compiler linked the tests against a C library that the sandbox can't see (" + loader + "). " +
			compilerAdvice()
	}
	return "the process did not start: " + p.Stderr
}

// loaderOf returns the path of a program's dynamic loader, which is part of the C library. It returns "" if the program
// has none or can't be read.
func loaderOf(program string) string {
	file, err := elf.Open(program)
	if err != nil {
		return ""
	}
	defer file.Close()
	for _, segment := range file.Progs {
		if segment.Type == elf.PT_INTERP {
			path, _ := io.ReadAll(segment.Open()) // it is only for a message
			return strings.TrimRight(string(path), "\x00")
		}
	}
	return ""
}
