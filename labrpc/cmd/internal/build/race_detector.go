package build

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	"distlabs/labrpc/tool/computer"
)

// A noDetector explains why the race detector is not available, and what to do.
type noDetector string

// Error implements error.
func (e noDetector) Error() string { return string(e) }

// ErrNoDetector matches each error that explains why the race detector is not available.
var ErrNoDetector = noDetector("the race detector is not available")

// Is makes [errors.Is] find ErrNoDetector.
func (e noDetector) Is(err error) bool { return err == ErrNoDetector }

// whyNoDetector returns the reason. out is the output of go for an empty program.
func whyNoDetector(out string) error {
	if computer.Fault(out) != "" {
		return errors.New(out)
	}
	if strings.Contains(out, "-race is not supported") {
		return noDetector(fmt.Sprintf("Go has no race detector for %s/%s", runtime.GOOS, runtime.GOARCH))
	}
	release, _ := os.ReadFile("/etc/os-release") // only Linux has it
	install := "to install one, " + installCompiler(runtime.GOOS, string(release))
	chosen, installed := os.Getenv("CC"), installedCompiler()
	missing := missingCompiler.FindStringSubmatch(out)
	switch {
	case installed == "" && !isInstalled(chosen):
		return noDetector("the race detector needs a C compiler; " + install)
	case strings.Contains(out, "CGO_ENABLED=1"):
		return noDetector("the race detector needs cgo; set the environment variable CGO_ENABLED to 1")
	case missing != nil && installed != "": // conda's Go expects a compiler that it doesn't install
		return noDetector(fmt.Sprintf("Go can't find the C compiler %s; %s", missing[1], switchCompiler(installed)))
	}
	advice := install
	if chosen != "" && installed != "" && filepath.Base(chosen) != installed {
		advice = switchCompiler(installed)
	}
	return noDetector(fmt.Sprintf("the race detector needs a working C compiler, but yours failed (%s); %s",
		firstError(out), advice))
}

var missingCompiler = regexp.MustCompile(`C compiler "(.*?)" not found`)

// installedCompiler returns the name of a C compiler in the PATH, or "". It may not work.
func installedCompiler() string {
	for _, name := range []string{"gcc", "clang"} {
		if isInstalled(name) {
			return name
		}
	}
	return ""
}

func isInstalled(program string) bool {
	_, err := exec.LookPath(program)
	return err == nil
}

// switchCompiler returns the advice that makes Go use another C compiler.
func switchCompiler(name string) string {
	if os.Getenv("CC") != "" { // it overrides go env -w
		return fmt.Sprintf("to use %s instead, set the environment variable CC to %[1]s", name)
	}
	return fmt.Sprintf("to use %s instead, run: go env -w CC=%[1]s", name)
}

// firstError returns the first line of the output of go that is not a heading.
func firstError(out string) string {
	for line := range strings.Lines(out) {
		if !strings.HasPrefix(line, "# ") {
			return strings.TrimSpace(line)
		}
	}
	return out
}

var (
	distribution = regexp.MustCompile(`(?m)^ID(?:_LIKE)?=(.*)$`)

	// compilers lists the commands that install a C compiler on Linux, by the distribution's ID in
	// /etc/os-release. Derived distributions name one of these in ID_LIKE.
	compilers = map[string]string{
		"debian": "sudo apt install build-essential",
		"ubuntu": "sudo apt install build-essential",
		"fedora": "sudo dnf install gcc",
		"rhel":   "sudo dnf install gcc",
		"arch":   "sudo pacman -S gcc",
		"suse":   "sudo zypper install gcc",
		"alpine": "sudo apk add build-base",
		"nixos":  "nix-shell -p gcc",
	}
)

// installCompiler completes the sentence "To install a C compiler, …". release is the text of
// /etc/os-release.
func installCompiler(system, release string) string {
	switch system {
	case "windows":
		return "run this command and then open a new terminal: winget install BrechtSanders.WinLibs.POSIX.UCRT"
	case "darwin":
		return "run: xcode-select --install"
	}
	for _, m := range distribution.FindAllStringSubmatch(release, -1) {
		for id := range strings.FieldsSeq(strings.Trim(strings.TrimSpace(m[1]), `"'`)) {
			if command := compilers[id]; command != "" {
				return "run: " + command
			}
		}
	}
	return "use your package manager to get gcc"
}
