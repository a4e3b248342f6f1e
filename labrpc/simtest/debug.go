package simtest

import (
	"os"
	"regexp"
)

// A debugger stops the process for as long as its user reads. This must not end the run,
// so the watchdog and the limits of real time are off from then on. Virtual time stands
// still meanwhile, and its limits remain.

// processStatus is the file in which Linux describes this process. Other systems have none.
const processStatus = "/proc/self/status"

var tracer = regexp.MustCompile(`(?m)^TracerPid:\s*[1-9]`)

// debugged reports whether the run has no limits of real time: because of -sim.debug, or because a debugger is attached
// to the process that status describes. The grader's runs always have a budget, which stays in force.
func debugged(status string) bool {
	if *debugFlag || *budgetFlag != "" {
		return *debugFlag
	}
	text, err := os.ReadFile(status)
	return err == nil && tracer.Match(text)
}
