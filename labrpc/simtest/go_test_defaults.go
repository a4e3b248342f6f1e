package simtest

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"distlabs/labrpc"
	"distlabs/labrpc/course"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// The command lab and the grader select seeds and processors, and read the results from files. With a plain "go test",
// as an editor starts it, this file selects them, and the student reads the output of the process.

// plain reports whether no other program reads the results of this process.
func plain(o *order.Order) bool { return o.Mode == order.Single && o.Files == "" }

// limitProcessors gives a plain test of a lab or project as many processors as it has in grading. Nothing changes if the
// student has selected the number.
func limitProcessors(t *testing.T, o *order.Order) {
	if !plain(o) || o.Processors != 0 || o.RealTime || !testsOfLab() && testedProject() == "" {
		return
	}
	before := runtime.GOMAXPROCS(course.Processors(labrpc.RaceEnabled))
	t.Cleanup(func() { runtime.GOMAXPROCS(before) })
}

// testsOfLab reports whether the tests of this process are in the folder of a lab, and not in a folder below it.
func testsOfLab() bool {
	path := testedPackage()
	return labFolder.MatchString(path[strings.LastIndexByte(path, '/')+1:])
}

// testedPackage returns the import path of the package whose tests are running, or "." if it is unknown.
func testedPackage() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		if path, isTest := strings.CutSuffix(info.Path, ".test"); isTest {
			return path
		}
	}
	return "."
}

// printNotes prints the notes of a run. A plain test that passes prints only the first note for each rule.
func (p *process) printNotes(t *testing.T, r *result.Result) {
	t.Helper()
	for _, n := range r.Notes {
		if !plain(&p.order) || !r.Passed || !p.noted[n.Rule] {
			t.Logf("note: %s: %s", n.Rule, n.Text)
		}
		p.noted[n.Rule] = true
	}
}

// byGoTest reports whether a person or an editor has started this process. The student's files are then compiled
// unchanged, so Go makes the random choices that the seed makes in "lab replay".
func byGoTest(o *order.Order) bool { return o.By == order.GoTest && o.Mode == order.Single }

// goTestMessage returns what "go test" prints about a failed run. Its first line is the violation.
func goTestMessage(o *order.Order, r *result.Result) string {
	f := *r.Failure
	f.Detail = slices.Concat(f.Detail, f.Origin)
	f.Origin = nil
	text := f.Explain()
	if r.Lab != "" && f.Cause != result.Refused {
		test, _, _ := strings.Cut(r.Test, "/")
		text += fmt.Sprintf("\nexplain:    %s test %s -run %s %s", course.Command("."), r.Lab, test, labFlags(o, r))
	}
	return text + "\nreproduce:  " + f.Again
}

// goTestCommand returns the go command that repeats a run, in any folder. It repeats the run as often as "lab replay",
// because Go's choices differ between runs. Flags with a dot need two dashes, or PowerShell splits them.
func goTestCommand(o *order.Order, r *result.Result) string {
	command := fmt.Sprintf(`go test %s -run "^%s$" -count=20 -failfast -cpu=%d --sim.seed=%d`,
		testedPackage(), r.Test, max(1, r.Processors), r.Seed)
	if r.Race {
		command += " -race"
	}
	if r.RealTime {
		command += " --sim.realtime"
	}
	if o.Pauses {
		command += " --sim.pauses"
	}
	return command
}
