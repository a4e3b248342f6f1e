package simtest

import (
	"flag"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"distlabs/labrpc"
	"distlabs/labrpc/course"
	"distlabs/labrpc/result"
)

// The command lab and the grader select seeds and processors, and read the results from files. With a plain "go test",
// as an editor starts it, this file selects them, and the student reads the output of the process.

// plain reports whether no other program reads the results of this process.
func plain() bool { return *rowFlag == "" && !*serveFlag && !keepsArtifacts() }

// announced is the last repetition that [seedOfRepetition] has announced.
var announced int

// seedOfRepetition returns the seed of a run for which none is given. The first run of a test has a seed that depends
// on its name. With -count, the later runs use the seeds 1, 2, 3 and so on, as in "lab stress".
func seedOfRepetition(t *testing.T) uint64 {
	repetition := placeOf(t)
	if repetition == 0 {
		return seedOfName(t.Name())
	}
	if repetition > announced { // a panic in a goroutine ends the process before a test can print its seed
		announced = repetition
		fmt.Fprintf(os.Stderr, "run %d of each test uses --sim.seed=%d\n", repetition+1, repetition)
	}
	return uint64(repetition)
}

// limitProcessors gives a plain test of a lab or project as many processors as it has in grading. Nothing changes if the
// student has selected the number.
func limitProcessors(t *testing.T) {
	selected := testFlag("cpu") != "" || os.Getenv("GOMAXPROCS") != ""
	if !plain() || selected || *realFlag || !testsOfLab() && testedProject() == "" {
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

// testFlag returns the value of a flag of package testing.
func testFlag(name string) string {
	if f := flag.Lookup("test." + name); f != nil {
		return f.Value.String()
	}
	return ""
}

// noted holds the rules of the notes that this process has printed.
var noted = make(map[string]bool)

// printNotes prints the notes of a run. A plain test that passes prints only the first note for each rule.
func printNotes(t *testing.T, r *result.Result) {
	t.Helper()
	for _, n := range r.Notes {
		if !plain() || !r.Passed || !noted[n.Rule] {
			t.Logf("note: %s: %s", n.Rule, n.Text)
		}
		noted[n.Rule] = true
	}
}

// ByLab is the environment variable that the command lab and the grader set for their processes.
const ByLab = "DISTLABS_BY_LAB"

// byGoTest reports whether a person or an editor has started this process. The student's files are then compiled
// unchanged, so Go makes the random choices that the seed makes in "lab replay".
func byGoTest() bool { return *rowFlag == "" && !*serveFlag && os.Getenv(ByLab) == "" }

// goTestMessage returns what "go test" prints about a failed run. Its first line is the violation.
func goTestMessage(r *result.Result) string {
	f := *r.Failure
	f.Detail = slices.Concat(f.Detail, f.Origin)
	f.Origin = nil
	text := f.Explain()
	if r.Lab != "" && f.Cause != result.Refused {
		test, _, _ := strings.Cut(r.Test, "/")
		text += fmt.Sprintf("\nexplain:    %s test %s -run %s %s", course.Command("."), r.Lab, test, labFlags(r))
	}
	return text + "\nreproduce:  " + f.Again
}

// goTestCommand returns the go command that repeats a run, in any folder. It repeats the run as often as "lab replay",
// because Go's choices differ between runs. Flags with a dot need two dashes, or PowerShell splits them.
func goTestCommand(r *result.Result) string {
	command := fmt.Sprintf(`go test %s -run "^%s$" -count=20 -failfast -cpu=%d --sim.seed=%d`,
		testedPackage(), r.Test, max(1, r.Processors), r.Seed)
	if r.Race {
		command += " -race"
	}
	if r.RealTime {
		command += " --sim.realtime"
	}
	if *pausesFlag {
		command += " --sim.pauses"
	}
	return command
}
