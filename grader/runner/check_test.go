package runner

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/attest"
	"distlabs/labrpc/result"
)

var testX = marks.Run{Test: marks.Test{Name: "TestX"}}

// reporting returns the ending of a process whose statement agrees with what it printed.
func reporting(p sandbox.Process, records []*result.Result) *Ending {
	said := attest.Statement{Started: true}
	if strings.HasSuffix(p.Stdout, "PASS\n") || strings.HasSuffix(p.Stdout, "FAIL\n") {
		said.Ended, said.Status = true, min(p.Exit, exitFail)
	}
	p.Used = time.Minute
	return &Ending{Process: p, Statement: said, Records: records}
}

// raceBorder precedes and follows a report of the race detector.
const raceBorder = "==================\n"

// raceFrame returns one frame of a stack in a report of the race detector.
func raceFrame(function, file string, line int) string {
	return fmt.Sprintf("  %s()\n      %s:%d +0x84\n", function, file, line)
}

// raceReport returns the report of a race between a read and a write with these stacks.
func raceReport(read, write string) string {
	return raceBorder + "WARNING: DATA RACE\n" +
		"Read at 0x00c0 by goroutine 8:\n" + read +
		"\nPrevious write at 0x00c0 by main goroutine:\n" + write +
		raceBorder
}

// Every way in which a process can end has one verdict and one cause.
func TestCheck(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	student := course.Path("lab0-toy/counter.go")
	given := course.Path("lab0-toy/given.go")
	framework := course.Path("sim/sim.go")
	const (
		passed = "=== RUN   TestX\n--- PASS: TestX (0.00s)\nPASS\n"
		failed = "=== RUN   TestX\n    x_test.go:7: no\n--- FAIL: TestX (0.00s)\nFAIL\n"
	)
	record := func(cause marks.Cause, rule string) []*result.Result {
		return []*result.Result{{Failure: &marks.Failure{Cause: cause, Rule: rule, Text: "a sentence"}}}
	}
	good := []*result.Result{{Passed: true}}

	// Reports of the race detector.
	race := func(file string) string {
		return raceReport(raceFrame("m/lab.(*Counter).Add", file, 31), raceFrame("m/lab.New", file, 12))
	}
	add := raceFrame("m/lab.(*Counter).Add", student, 31)
	create := raceFrame("m/lab.New", student, 12)
	mapAssign := raceFrame("runtime.mapassign", "/go/src/map.go", 1)
	called := raceBorder + "WARNING: DATA RACE\n" +
		"Write at 0x00c0 by goroutine 8:\n" + mapAssign + raceFrame("m/sim.(*World).Call", framework, 3) + create +
		"\nPrevious read at 0x00c0 by goroutine 9:\n" + raceFrame("m/sim.run", framework, 9) +
		"\nGoroutine 8 (running) created at:\n" + raceFrame("m/lab.New", student, 4) +
		raceBorder
	library := raceReport(add, mapAssign+create)
	sending := raceFrame("m/sim.encode", framework, 5) +
		raceFrame("m/sim.(*ClientEnd).Call", framework, 4) +
		raceFrame("m/lab.(*Counter).Send", student, 31)
	sends := raceReport(sending, create)
	saves := strings.ReplaceAll(sends, "ClientEnd).Call", "Persister).Save")
	encoder := course.Path("labgob/labgob.go")
	inEncoder := raceFrame("m/lab.(*Counter).Add", encoder, 31)
	snapshot := raceFrame("m/lab.(*Counter).Snapshot", student, 7)
	encodes := raceReport(inEncoder, raceFrame("m/lab.New", encoder, 12)+snapshot)
	copying := raceFrame("runtime.slicecopy", "/go/src/slice.go", 1) + raceFrame("m/labgob.Encode", encoder, 12)
	encodesLibrary := raceReport(inEncoder, copying+snapshot)

	// Output of the runtime.
	panics := func(file string) string {
		return "panic: at sea\n\n" +
			"goroutine 7 [running]:\nm/lab.(*Counter).Add(...)\n\t" + file + ":31 +0x1\n\n" +
			"goroutine 1 [select]:\nx.y()\n\t" + student + ":9\n"
	}
	fatal := func(text string) string {
		return strings.Replace(panics(student), "panic: at sea", "fatal error: "+text, 1)
	}
	noThread := func(have string) string {
		return "runtime: failed to create new OS thread (have " + have + " already; errno=11)\n" + fatal("newosproc")
	}
	noMemory := func(bytes string) string {
		return "runtime: out of memory: cannot allocate " + bytes + "-byte block (46137344 in use)\n" +
			fatal("out of memory")
	}
	const noThreadForC = "runtime/cgo: pthread_create failed: Resource temporarily unavailable\n"
	printedPanics := strings.Repeat("panic: \n", 50_000) +
		"goroutine 1 [running]:\n" + strings.Repeat("\t/a.go:1\n", 50_000) + "\n"
	quit := "SIGQUIT: quit\n\ngoroutine 9 [runnable]:\nm.(*Counter).Add(...)\n\t" + student + ":31 +0x1\n"

	for _, tc := range []struct {
		name    string
		p       sandbox.Process
		records []*result.Result
		want    marks.Verdict
		cause   marks.Cause
		says    string
	}{
		{
			name:    "pass",
			p:       sandbox.Process{Stdout: passed},
			records: good,
			want:    marks.Pass,
		},
		{
			name:    "violation",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: record(marks.CauseViolation, "Counts"),
			want:    marks.Fail, cause: marks.CauseViolation, says: "a sentence",
		},
		{
			name:    "stalled",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: record(marks.CauseStalled, "StoppedClock"),
			want:    marks.Fail, cause: marks.CauseStalled,
		},
		{
			name:    "budget",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: record(marks.CauseBudget, "EventBudget"),
			want:    marks.Fail, cause: marks.CauseBudget,
		},
		{
			name:    "leak",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: record(marks.CauseLeak, "LeakedGoroutines"),
			want:    marks.Fail, cause: marks.CauseLeak,
		},
		{
			name:    "misuse",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: record(marks.CauseMisuse, "UnknownService"),
			want:    marks.Fail, cause: marks.CauseMisuse,
		},
		{
			name:    "panic in a handler",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: record(marks.CausePanic, "HandlerPanic"),
			want:    marks.Fail, cause: marks.CausePanic,
		},
		{
			name:    "assertion without a record's word",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: good,
			want:    marks.Fail, cause: marks.CauseAssert, says: "the test failed",
		},
		{
			name:    "race",
			p:       sandbox.Process{Stdout: failed, Stderr: race(student), Exit: 66},
			records: good,
			want:    marks.Fail, cause: marks.CauseRace,
			says: "read at counter.go:31 in (*Counter).Add, write at counter.go:12 in New",
		},
		{
			name:    "race in the record",
			p:       sandbox.Process{Stdout: failed, Stderr: race(student), Exit: 66},
			records: record(marks.CauseRace, "DataRace"),
			want:    marks.Fail, cause: marks.CauseRace, says: "read at counter.go:31",
		},
		{
			name:    "race whose report is lost",
			p:       sandbox.Process{Stdout: failed, Exit: 66},
			records: record(marks.CauseRace, "DataRace"),
			want:    marks.Fail, cause: marks.CauseRace, says: "a sentence",
		},
		{
			name:    "race whose report has another format",
			p:       sandbox.Process{Stdout: failed, Stderr: "RACE: counter.go:31\n", Exit: 66},
			records: record(marks.CauseRace, "DataRace"),
			want:    marks.Broken, cause: marks.CauseGrader, says: "cannot read the race detector's reports",
		},
		{
			name: "panic whose stack has another format",
			p:    sandbox.Process{Stderr: strings.ReplaceAll(panics(student), "goroutine", "task"), Exit: 2},
			want: marks.Broken, cause: marks.CauseGrader, says: "cannot read stacks",
		},
		{
			name:    "race of the framework in the record",
			p:       sandbox.Process{Stdout: failed, Stderr: race(framework), Exit: 66},
			records: record(marks.CauseRace, "DataRace"),
			want:    marks.Broken, cause: marks.CauseGrader,
		},
		{
			name:    "race in a library that the student calls",
			p:       sandbox.Process{Stdout: failed, Stderr: library, Exit: 66},
			records: good,
			want:    marks.Fail, cause: marks.CauseRace, says: "write at counter.go:12 in New",
		},
		{
			name:    "race on what a Call sends",
			p:       sandbox.Process{Stdout: failed, Stderr: sends, Exit: 66},
			records: good,
			want:    marks.Fail, cause: marks.CauseRace,
			says: "read at counter.go:31 in (*Counter).Send, write at counter.go:12 in New",
		},
		{
			name:    "race on what is saved",
			p:       sandbox.Process{Stdout: failed, Stderr: saves, Exit: 66},
			records: good,
			want:    marks.Fail, cause: marks.CauseRace,
			says: "read at counter.go:31 in (*Counter).Send, write at counter.go:12 in New",
		},
		{
			name:    "race on what is encoded",
			p:       sandbox.Process{Stdout: failed, Stderr: encodesLibrary, Exit: 66},
			records: good,
			want:    marks.Fail, cause: marks.CauseRace, says: "write at counter.go:7 in (*Counter).Snapshot",
		},
		{
			name:    "race of the encoder",
			p:       sandbox.Process{Stdout: failed, Stderr: encodes, Exit: 66},
			records: good,
			want:    marks.Broken, cause: marks.CauseGrader, says: "outside the student's code",
		},
		{
			name:    "race of the framework that the student calls",
			p:       sandbox.Process{Stdout: failed, Stderr: called, Exit: 66},
			records: good,
			want:    marks.Broken, cause: marks.CauseGrader, says: "outside the student's code",
		},
		{
			name:    "race of the framework",
			p:       sandbox.Process{Stdout: failed, Stderr: race(framework), Exit: 66},
			records: good,
			want:    marks.Broken, cause: marks.CauseGrader, says: "outside the student's code",
		},
		{
			name:    "race in a given file",
			p:       sandbox.Process{Stdout: failed, Stderr: race(given), Exit: 66},
			records: good,
			want:    marks.Broken, cause: marks.CauseGrader, says: "outside the student's code",
		},
		{
			name:    "race with a broken rule",
			p:       sandbox.Process{Stdout: failed, Stderr: race(student), Exit: 66},
			records: record(marks.CauseViolation, "Counts"),
			want:    marks.Fail, cause: marks.CauseViolation,
		},
		{
			name:    "race of the framework with a broken rule",
			p:       sandbox.Process{Stderr: race(framework), Exit: 66},
			records: record(marks.CauseViolation, "Counts"),
			want:    marks.Fail, cause: marks.CauseViolation,
		},
		{
			name:    "66 without a report",
			p:       sandbox.Process{Stdout: failed, Exit: 66},
			records: good,
			want:    marks.Broken, cause: marks.CauseGrader, says: "exit status",
		},
		{
			name: "panic",
			p:    sandbox.Process{Stderr: panics(student), Exit: 2},
			want: marks.Fail, cause: marks.CausePanic, says: "at sea",
		},
		{
			name: "panic in the suite",
			p:    sandbox.Process{Stderr: panics(course.Path("grader/hidden/lab0-toy/toy_test.go")), Exit: 2},
			want: marks.Fail, cause: marks.CausePanic,
		},
		{
			name: "panic of the framework",
			p:    sandbox.Process{Stderr: panics(framework), Exit: 2},
			want: marks.Broken, cause: marks.CauseGrader, says: "panicked outside the student",
		},
		{
			name: "panic after one that was printed",
			p:    sandbox.Process{Stderr: "panic: me\ngoroutine 1 [running]:\n\n" + panics(student), Exit: 2},
			want: marks.Fail, cause: marks.CausePanic, says: "at sea",
		},
		{
			name: "panic before one that was printed",
			p:    sandbox.Process{Stderr: panics(student) + "panic: me\ngoroutine 1 [running]:\n\n", Exit: 2},
			want: marks.Fail, cause: marks.CausePanic, says: "at sea",
		},
		{
			name:    "a printed panic is none",
			p:       sandbox.Process{Stdout: passed, Stderr: panics(student)},
			records: good,
			want:    marks.Pass,
		},
		{
			name: "fatal error",
			p:    sandbox.Process{Stderr: fatal("concurrent map writes"), Exit: 2},
			want: marks.Fail, cause: marks.CausePanic, says: "concurrent map writes",
		},
		{
			name: "no thread to have",
			p:    sandbox.Process{Stderr: noThread("5"), Exit: 2},
			want: marks.Broken, cause: marks.CauseGrader, says: "have 5 already",
		},
		{
			name: "too many threads",
			p:    sandbox.Process{Stderr: noThread("120"), Exit: 2},
			want: marks.Fail, cause: marks.CausePanic, says: "newosproc",
		},
		{
			name: "no memory to have",
			p:    sandbox.Process{Stderr: noMemory("8388608"), Exit: 2},
			want: marks.Broken, cause: marks.CauseGrader, says: "8388608-byte",
		},
		{
			name: "too much memory",
			p:    sandbox.Process{Stderr: noMemory("99999999999999999999"), Exit: 2},
			want: marks.Fail, cause: marks.CausePanic, says: "out of memory",
		},
		{
			name: "no thread for C",
			p:    sandbox.Process{Stderr: noThreadForC, Exit: -1, Signal: "aborted"},
			want: marks.Broken, cause: marks.CauseGrader, says: "pthread_create",
		},
		{
			name: "a printed lack of threads",
			p:    sandbox.Process{Stderr: noThread("5") + noThreadForC + panics(student), Exit: 2},
			want: marks.Fail, cause: marks.CausePanic, says: "at sea",
		},
		{
			name: "a printed lack of memory",
			p:    sandbox.Process{Stderr: noMemory("8388608") + fatal("concurrent map writes"), Exit: 2},
			want: marks.Fail, cause: marks.CausePanic, says: "concurrent map writes",
		},
		{
			name: "a printed race is none",
			p:    sandbox.Process{Stdout: "=== RUN   TestX\n", Stderr: "WARNING: DATA RACE\n", Exit: 1},
			want: marks.Fail, cause: marks.CauseExit, says: "status 1",
		},
		{
			name: "thousands of printed panics",
			p:    sandbox.Process{Stderr: printedPanics + panics(student), Exit: 2},
			want: marks.Fail, cause: marks.CausePanic, says: "at sea",
		},
		{
			name: "timeout",
			p:    sandbox.Process{Killed: sandbox.Timeout, Exit: 2, Stderr: quit},
			want: marks.Fail, cause: marks.CauseTimeout, says: "did not finish within 3s",
		},
		{
			name: "memory",
			p:    sandbox.Process{Killed: sandbox.Memory, Exit: -1, Signal: "killed"},
			want: marks.Fail, cause: marks.CauseMemory, says: "more than 256 MB",
		},
		{
			name: "own exit",
			p:    sandbox.Process{Stdout: "=== RUN   TestX\n", Exit: 3},
			want: marks.Fail, cause: marks.CauseExit, says: "status 3",
		},
		{
			name: "exit 0 before the end",
			p:    sandbox.Process{Stdout: "=== RUN   TestX\n"},
			want: marks.Fail, cause: marks.CauseExit, says: "status 0",
		},
		{
			name:    "exit 0 after the record",
			p:       sandbox.Process{Stdout: "=== RUN   TestX\n"},
			records: good,
			want:    marks.Fail, cause: marks.CauseExit, says: "status 0",
		},
		{
			name: "own signal",
			p:    sandbox.Process{Exit: -1, Signal: "segmentation fault"},
			want: marks.Fail, cause: marks.CauseExit, says: "segmentation fault",
		},
		{
			name: "pass without a record",
			p:    sandbox.Process{Stdout: passed},
			want: marks.Broken, cause: marks.CauseGrader, says: "did not record a result",
		},
		{
			name: "no such test",
			p:    sandbox.Process{Stderr: "testing: warning: no tests to run\n", Stdout: "PASS\n"},
			want: marks.Broken, cause: marks.CauseGrader, says: "no test with this name",
		},
		{
			name: "no such flag",
			p:    sandbox.Process{Stderr: "flag provided but not defined: -sim.seed\n", Exit: 2},
			want: marks.Broken, cause: marks.CauseGrader, says: "flags",
		},
		{
			name: "skip",
			p:    sandbox.Process{Stdout: "=== RUN   TestX\n--- SKIP: TestX (0.00s)\nPASS\n"},
			want: marks.Broken, cause: marks.CauseGrader, says: "skipped itself",
		},
		{
			name:    "undecided",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: record(marks.CauseUndecided, "Linearizable"),
			want:    marks.Broken, cause: marks.CauseUndecided, says: "a sentence",
		},
		{
			name:    "undecided with a race",
			p:       sandbox.Process{Stdout: failed, Stderr: race(student), Exit: 66},
			records: record(marks.CauseUndecided, "Linearizable"),
			want:    marks.Fail, cause: marks.CauseRace,
		},
		{
			name:    "undecided with a race of the framework",
			p:       sandbox.Process{Stdout: failed, Stderr: race(framework), Exit: 66},
			records: record(marks.CauseUndecided, "Linearizable"),
			want:    marks.Broken, cause: marks.CauseGrader,
		},
		{
			name:    "undecided with a broken rule",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: append(record(marks.CauseUndecided, "Linearizable"), record(marks.CauseViolation, "Counts")...),
			want:    marks.Fail, cause: marks.CauseViolation,
		},
		{
			name:    "a record that says nothing",
			p:       sandbox.Process{Stdout: failed, Exit: 1},
			records: []*result.Result{{}},
			want:    marks.Broken, cause: marks.CauseGrader, says: "without recording a reason",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			o := course.Check(testX, lab, reporting(tc.p, tc.records))
			require.Equal(t, tc.want, o.Verdict, "%+v", o.Failures)
			if tc.want == marks.Pass {
				require.Empty(t, o.Failures)
				return
			}
			require.Equal(t, tc.cause, o.Failures[0].Cause)
			require.Contains(t, o.Failures[0].Text, tc.says)
		})
	}
	dump := "SIGQUIT: quit\n\n" +
		"goroutine 9 [runnable, locked to thread]:\nm/lab.(*Counter).Add(...)\n\t" + student + ":31 +0x1\n\n" +
		"goroutine 1 [chan receive]:\nx.y()\n\t" + framework + ":9\n"
	require.Equal(t, []string{"a goroutine (running) was at counter.go:31 in (*Counter).Add"}, course.busy(lab, dump))

	plainRun := marks.Run{Test: marks.Test{Name: "TestX", Plain: true}}
	plain := course.Check(plainRun, lab, reporting(sandbox.Process{Stdout: passed}, nil))
	require.Equal(t, marks.Pass, plain.Verdict, "a test outside the simulated world leaves no record")
}

// A process that exceeded its time is to blame only if it had enough processor time, or if all of
// its goroutines wait.
func TestABusyMachineIsOurFault(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	const runs = "SIGQUIT: quit\n\ngoroutine 0 gp=0x1 m=0 mp=0x2 [idle]:\n\n" +
		"goroutine 9 gp=0x3 m=nil [runnable]:\nx.y()\n\t/x.go:9\n"
	const initializes = runs + "m/lab.init.0()\n\t/x.go:3\n"
	for _, tc := range []struct {
		name   string
		config marks.RunConfig
		p      Ending
		want   marks.Verdict
	}{
		{
			name:   "it had its time",
			config: marks.RunConfig{Processors: 1},
			p:      Ending{Process: sandbox.Process{Used: lab.Limits.Real, Stderr: runs}},
			want:   marks.Fail,
		},
		{
			name:   "it had a tenth",
			config: marks.RunConfig{Processors: 1},
			p:      Ending{Process: sandbox.Process{Used: lab.Limits.Real / 10, Stderr: runs}},
			want:   marks.Broken,
		},
		{
			name:   "it had one of two processors",
			config: marks.RunConfig{Processors: 2},
			p:      Ending{Process: sandbox.Process{Used: lab.Limits.Real, Stderr: runs}},
			want:   marks.Broken,
		},
		{
			name:   "it never begins",
			config: marks.RunConfig{Processors: 2},
			p:      Ending{Process: sandbox.Process{Used: lab.Limits.Real / 10, Stderr: initializes}},
			want:   marks.Fail,
		},
		{
			name:   "it waits",
			config: marks.RunConfig{Processors: 1},
			p:      Ending{Process: sandbox.Process{Stderr: strings.ReplaceAll(runs, "runnable", "select")}},
			want:   marks.Fail,
		},
		{
			name:   "in real time",
			config: marks.RunConfig{Processors: 1, RealTime: true},
			p:      Ending{Process: sandbox.Process{Used: lab.Limits.Real, Stderr: runs}},
			want:   marks.Broken,
		},
	} {
		tc.p.Killed, tc.p.Exit = sandbox.Timeout, exitPanic
		o := course.Check(marks.Run{Test: testX.Test, RunConfig: tc.config}, lab, &tc.p)
		require.Equal(t, tc.want, o.Verdict, "%s: %+v", tc.name, o.Failures)
	}
}

// A process that cannot be started is not the student's fault.
func TestNoSuchProgram(t *testing.T) {
	course := toyCourse(t)
	bin := &Binary{Path: t.TempDir() + "/none", Lab: &course.Labs[0], Dir: course.Root}
	o, err := course.RunOnce(t.Context(), bin, marks.Test{Name: "TestX"}, marks.RunConfig{Seed: 1, Processors: 1})
	require.NoError(t, err)
	require.Equal(t, marks.Broken, o.Verdict)
	require.Contains(t, o.Failures[0].Text, "could not run the test")
}
