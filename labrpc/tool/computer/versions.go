package computer

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
)

// Tested is the version of Go that the course is written for and tested with. CI reads it from this line.
const Tested = "go1.27.5"

// IsTested reports whether a version, as go env prints it, differs from [Tested] at most in its patch number. A release
// candidate is untested, and so is a Go with experiments ("go1.27.1-X:simd").
func IsTested(version string) bool {
	return !strings.Contains(version, "X:") && strings.HasPrefix(version, Tested[:strings.LastIndexByte(Tested, '.')+1])
}

// Untested returns the version of the go command in the PATH if the course has not been tested with it. It returns ""
// if the version is tested or unknown. env holds additional environment variables for the command.
func Untested(env ...string) string {
	cmd := exec.Command("go", "env", "GOVERSION")
	cmd.Env = append(cmd.Environ(), env...)
	out, err := cmd.Output()
	if version := strings.TrimSpace(string(out)); err == nil && !IsTested(version) {
		return version
	}
	return ""
}

// HowToSwitch returns the instructions for switching to the tested version, and back.
func HowToSwitch() string {
	first := ""
	if os.Getenv("GOTOOLCHAIN") != "" { // conda sets it, and it overrides go env -w
		first = "unset the environment variable GOTOOLCHAIN, and then "
	}
	return "To switch to a tested version, " + first + "run:\n    go env -w GOTOOLCHAIN=" + Tested +
		"\nTo undo this after the course, or if the download fails, run:\n    go env -w GOTOOLCHAIN=auto"
}

// ExplainUntested adds advice to the error of a build or a tool if the version of Go is untested. Otherwise it returns err.
func ExplainUntested(err error) error {
	version := Untested()
	if version == "" {
		return err
	}
	return fmt.Errorf("%w\nThis course has not been tested with %s, which may be the cause. %s",
		err, version, HowToSwitch())
}
