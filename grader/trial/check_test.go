package trial

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/attest"
	"distlabs/labrpc/simtest"
)

var testX = marks.Run{Test: marks.Test{Name: "TestX"}}

// reporting returns the ending of a process whose statement agrees with what it printed.
func reporting(p sandbox.Process, records []*simtest.Result) *Ending {
	said := attest.Statement{Started: true}
	if strings.HasSuffix(p.Stdout, "PASS\n") || strings.HasSuffix(p.Stdout, "FAIL\n") {
		said.Ended, said.Status = true, min(p.Exit, exitFail)
	}
	p.Used = time.Minute
	return &Ending{Process: p, Statement: said, Records: records}
}

// Every way in which a process can end has one verdict and one cause.
func TestCheck(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	student := course.Path("lab0-toy/counter.go")
	given := course.Path("lab0-toy/given.go")
	framework := course.Path("sim/sim.go")
	const passed, failed = "=== RUN   TestX\n--- PASS: TestX (0.00s)\nPASS\n", "=== RUN   TestX\n    x_test.go:7: no\n--- FAIL: TestX (0.00s)\nFAIL\n"
	record := func(cause marks.Cause, rule string) []*simtest.Result {
		return []*simtest.Result{{Failure: &marks.Failure{Cause: cause, Rule: rule, Text: "a sentence"}}}
	}
	good := []*simtest.Result{{Passed: true}}
	race := func(file string) string {
		return "==================\nWARNING: DATA RACE\nRead at 0x00c0 by goroutine 8:\n  m/lab.(*Counter).Add()\n      " + file +
			":31 +0x84\n\nPrevious write at 0x00c0 by main goroutine:\n  m/lab.New()\n      " + file + ":12 +0x84\n==================\n"
	}
	called := "==================\nWARNING: DATA RACE\nWrite at 0x00c0 by goroutine 8:\n  runtime.mapassign()\n      /go/src/map.go:1 +0x1\n  m/sim.(*World).Call()\n      " + framework +
		":3 +0x84\n  m/lab.New()\n      " + student + ":12 +0x84\n\nPrevious read at 0x00c0 by goroutine 9:\n  m/sim.run()\n      " + framework + ":9 +0x84\n\nGoroutine 8 (running) created at:\n  m/lab.New()\n      " + student + ":4 +0x1\n==================\n"
	library := strings.ReplaceAll(race(student), "  m/lab.New()", "  runtime.mapassign()\n      /go/src/map.go:1 +0x1\n  m/lab.New()")
	sends := strings.Replace(race(student), "  m/lab.(*Counter).Add()", "  m/sim.encode()\n      "+framework+":5 +0x1\n  m/sim.(*ClientEnd).Call()\n      "+framework+":4 +0x1\n  m/lab.(*Counter).Send()", 1)
	saves := strings.ReplaceAll(sends, "ClientEnd).Call", "Persister).Save")
	encoder := course.Path("labgob/labgob.go")
	encodes := strings.ReplaceAll(race(encoder), ":12 +0x84\n", ":12 +0x84\n  m/lab.(*Counter).Snapshot()\n      "+student+":7 +0x1\n")
	encodesLibrary := strings.ReplaceAll(encodes, "  m/lab.New()", "  runtime.slicecopy()\n      /go/src/slice.go:1 +0x1\n  m/labgob.Encode()")
	panics := func(file string) string {
		return "panic: at sea\n\ngoroutine 7 [running]:\nm/lab.(*Counter).Add(...)\n\t" + file + ":31 +0x1\n\ngoroutine 1 [select]:\nx.y()\n\t" + student + ":9\n"
	}
	for _, tc := range []struct {
		name    string
		p       sandbox.Process
		records []*simtest.Result
		want    marks.Verdict
		cause   marks.Cause
		says    string
	}{
		{"pass", sandbox.Process{Stdout: passed}, good, marks.Pass, "", ""},
		{"violation", sandbox.Process{Stdout: failed, Exit: 1}, record(marks.CauseViolation, "Counts"), marks.Fail, marks.CauseViolation, "a sentence"},
		{"stalled", sandbox.Process{Stdout: failed, Exit: 1}, record(marks.CauseStalled, "StoppedClock"), marks.Fail, marks.CauseStalled, ""},
		{"budget", sandbox.Process{Stdout: failed, Exit: 1}, record(marks.CauseBudget, "EventBudget"), marks.Fail, marks.CauseBudget, ""},
		{"leak", sandbox.Process{Stdout: failed, Exit: 1}, record(marks.CauseLeak, "LeakedGoroutines"), marks.Fail, marks.CauseLeak, ""},
		{"misuse", sandbox.Process{Stdout: failed, Exit: 1}, record(marks.CauseMisuse, "UnknownService"), marks.Fail, marks.CauseMisuse, ""},
		{"panic in a handler", sandbox.Process{Stdout: failed, Exit: 1}, record(marks.CausePanic, "HandlerPanic"), marks.Fail, marks.CausePanic, ""},
		{"assertion without a record's word", sandbox.Process{Stdout: failed, Exit: 1}, good, marks.Fail, marks.CauseAssert, "the test failed"},
		{"race", sandbox.Process{Stdout: failed, Stderr: race(student), Exit: 66}, good, marks.Fail, marks.CauseRace, "read at counter.go:31 in (*Counter).Add, write at counter.go:12 in New"},
		{"race in the record", sandbox.Process{Stdout: failed, Stderr: race(student), Exit: 66}, record(marks.CauseRace, "DataRace"), marks.Fail, marks.CauseRace, "read at counter.go:31"},
		{"race whose report is lost", sandbox.Process{Stdout: failed, Exit: 66}, record(marks.CauseRace, "DataRace"), marks.Fail, marks.CauseRace, "a sentence"},
		{"race whose report has another format", sandbox.Process{Stdout: failed, Stderr: "RACE: counter.go:31\n", Exit: 66}, record(marks.CauseRace, "DataRace"), marks.Broken, marks.CauseGrader, "cannot read the reports"},
		{"panic whose stack has another format", sandbox.Process{Stderr: strings.ReplaceAll(panics(student), "goroutine", "task"), Exit: 2}, nil, marks.Broken, marks.CauseGrader, "cannot read stacks"},
		{"race of the framework in the record", sandbox.Process{Stdout: failed, Stderr: race(framework), Exit: 66}, record(marks.CauseRace, "DataRace"), marks.Broken, marks.CauseGrader, ""},
		{"race in a library that the student calls", sandbox.Process{Stdout: failed, Stderr: library, Exit: 66}, good, marks.Fail, marks.CauseRace, "write at counter.go:12 in New"},
		{"race on what a Call sends", sandbox.Process{Stdout: failed, Stderr: sends, Exit: 66}, good, marks.Fail, marks.CauseRace, "read at counter.go:31 in (*Counter).Send, write at counter.go:12 in New"},
		{"race on what is saved", sandbox.Process{Stdout: failed, Stderr: saves, Exit: 66}, good, marks.Fail, marks.CauseRace, "read at counter.go:31 in (*Counter).Send, write at counter.go:12 in New"},
		{"race on what is encoded", sandbox.Process{Stdout: failed, Stderr: encodesLibrary, Exit: 66}, good, marks.Fail, marks.CauseRace, "write at counter.go:7 in (*Counter).Snapshot"},
		{"race of the encoder", sandbox.Process{Stdout: failed, Stderr: encodes, Exit: 66}, good, marks.Broken, marks.CauseGrader, "without a line of the student's"},
		{"race of the framework that the student calls", sandbox.Process{Stdout: failed, Stderr: called, Exit: 66}, good, marks.Broken, marks.CauseGrader, "without a line of the student's"},
		{"race of the framework", sandbox.Process{Stdout: failed, Stderr: race(framework), Exit: 66}, good, marks.Broken, marks.CauseGrader, "without a line of the student's"},
		{"race in a given file", sandbox.Process{Stdout: failed, Stderr: race(given), Exit: 66}, good, marks.Broken, marks.CauseGrader, "without a line of the student's"},
		{"race with a broken rule", sandbox.Process{Stdout: failed, Stderr: race(student), Exit: 66}, record(marks.CauseViolation, "Counts"), marks.Fail, marks.CauseViolation, ""},
		{"race of the framework with a broken rule", sandbox.Process{Stderr: race(framework), Exit: 66}, record(marks.CauseViolation, "Counts"), marks.Fail, marks.CauseViolation, ""},
		{"66 without a report", sandbox.Process{Stdout: failed, Exit: 66}, good, marks.Broken, marks.CauseGrader, "exit status"},
		{"panic", sandbox.Process{Stderr: panics(student), Exit: 2}, nil, marks.Fail, marks.CausePanic, "at sea"},
		{"panic in the suite", sandbox.Process{Stderr: panics(course.Path("grader/hidden/lab0-toy/toy_test.go")), Exit: 2}, nil, marks.Fail, marks.CausePanic, ""},
		{"panic of the framework", sandbox.Process{Stderr: panics(framework), Exit: 2}, nil, marks.Broken, marks.CauseGrader, "panicked without a line"},
		{"panic after one that was printed", sandbox.Process{Stderr: "panic: me\ngoroutine 1 [running]:\n\n" + panics(student), Exit: 2}, nil, marks.Fail, marks.CausePanic, "at sea"},
		{"panic before one that was printed", sandbox.Process{Stderr: panics(student) + "panic: me\ngoroutine 1 [running]:\n\n", Exit: 2}, nil, marks.Fail, marks.CausePanic, "at sea"},
		{"a printed panic is none", sandbox.Process{Stdout: passed, Stderr: panics(student)}, good, marks.Pass, "", ""},
		{"fatal error", sandbox.Process{Stderr: strings.Replace(panics(student), "panic: at sea", "fatal error: concurrent map writes", 1), Exit: 2}, nil, marks.Fail, marks.CausePanic, "concurrent map writes"},
		{"no thread to have", sandbox.Process{Stderr: "runtime: failed to create new OS thread (have 5 already; errno=11)\n" + strings.Replace(panics(student), "panic: at sea", "fatal error: newosproc", 1), Exit: 2}, nil, marks.Broken, marks.CauseGrader, "have 5 already"},
		{"too many threads", sandbox.Process{Stderr: "runtime: failed to create new OS thread (have 120 already; errno=11)\n" + strings.Replace(panics(student), "panic: at sea", "fatal error: newosproc", 1), Exit: 2}, nil, marks.Fail, marks.CausePanic, "newosproc"},
		{"no memory to have", sandbox.Process{Stderr: "runtime: out of memory: cannot allocate 8388608-byte block (46137344 in use)\n" + strings.Replace(panics(student), "panic: at sea", "fatal error: out of memory", 1), Exit: 2}, nil, marks.Broken, marks.CauseGrader, "8388608-byte"},
		{"too much memory", sandbox.Process{Stderr: "runtime: out of memory: cannot allocate 99999999999999999999-byte block (46137344 in use)\n" + strings.Replace(panics(student), "panic: at sea", "fatal error: out of memory", 1), Exit: 2}, nil, marks.Fail, marks.CausePanic, "out of memory"},
		{"no thread for C", sandbox.Process{Stderr: "runtime/cgo: pthread_create failed: Resource temporarily unavailable\n", Exit: -1, Signal: "aborted"}, nil, marks.Broken, marks.CauseGrader, "pthread_create"},
		{"a printed race is none", sandbox.Process{Stdout: "=== RUN   TestX\n", Stderr: "WARNING: DATA RACE\n", Exit: 1}, nil, marks.Fail, marks.CauseExit, "status 1"},
		{"thousands of printed panics", sandbox.Process{Stderr: strings.Repeat("panic: \n", 50_000) + "goroutine 1 [running]:\n" + strings.Repeat("\t/a.go:1\n", 50_000) + "\n" + panics(student), Exit: 2}, nil, marks.Fail, marks.CausePanic, "at sea"},
		{"timeout", sandbox.Process{Killed: sandbox.Timeout, Exit: 2, Stderr: "SIGQUIT: quit\n\ngoroutine 9 [runnable]:\nm.(*Counter).Add(...)\n\t" + student + ":31 +0x1\n"}, nil, marks.Fail, marks.CauseTimeout, "did not end within 3s"},
		{"memory", sandbox.Process{Killed: sandbox.Memory, Exit: -1, Signal: "killed"}, nil, marks.Fail, marks.CauseMemory, "more than 256 MB"},
		{"own exit", sandbox.Process{Stdout: "=== RUN   TestX\n", Exit: 3}, nil, marks.Fail, marks.CauseExit, "status 3"},
		{"exit 0 before the end", sandbox.Process{Stdout: "=== RUN   TestX\n"}, nil, marks.Fail, marks.CauseExit, "status 0"},
		{"exit 0 after the record", sandbox.Process{Stdout: "=== RUN   TestX\n"}, good, marks.Fail, marks.CauseExit, "status 0"},
		{"own signal", sandbox.Process{Exit: -1, Signal: "segmentation fault"}, nil, marks.Fail, marks.CauseExit, "segmentation fault"},
		{"pass without a record", sandbox.Process{Stdout: passed}, nil, marks.Broken, marks.CauseGrader, "left no record"},
		{"no such test", sandbox.Process{Stderr: "testing: warning: no tests to run\n", Stdout: "PASS\n"}, nil, marks.Broken, marks.CauseGrader, "no test of this name"},
		{"no such flag", sandbox.Process{Stderr: "flag provided but not defined: -sim.seed\n", Exit: 2}, nil, marks.Broken, marks.CauseGrader, "flags"},
		{"skip", sandbox.Process{Stdout: "=== RUN   TestX\n--- SKIP: TestX (0.00s)\nPASS\n"}, nil, marks.Broken, marks.CauseGrader, "skipped itself"},
		{"undecided", sandbox.Process{Stdout: failed, Exit: 1}, record(marks.CauseUndecided, "Linearizable"), marks.Broken, marks.CauseUndecided, "a sentence"},
		{"undecided with a race", sandbox.Process{Stdout: failed, Stderr: race(student), Exit: 66}, record(marks.CauseUndecided, "Linearizable"), marks.Fail, marks.CauseRace, ""},
		{"undecided with a race of the framework", sandbox.Process{Stdout: failed, Stderr: race(framework), Exit: 66}, record(marks.CauseUndecided, "Linearizable"), marks.Broken, marks.CauseGrader, ""},
		{"undecided with a broken rule", sandbox.Process{Stdout: failed, Exit: 1}, append(record(marks.CauseUndecided, "Linearizable"), record(marks.CauseViolation, "Counts")...), marks.Fail, marks.CauseViolation, ""},
		{"a record that says nothing", sandbox.Process{Stdout: failed, Exit: 1}, []*simtest.Result{{}}, marks.Broken, marks.CauseGrader, "no reason"},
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
	dump := "SIGQUIT: quit\n\ngoroutine 9 [runnable, locked to thread]:\nm/lab.(*Counter).Add(...)\n\t" + student + ":31 +0x1\n\ngoroutine 1 [chan receive]:\nx.y()\n\t" + framework + ":9\n"
	require.Equal(t, []string{"a goroutine (running) was at counter.go:31 in (*Counter).Add"}, course.busy(lab, dump))

	plain := course.Check(marks.Run{Test: marks.Test{Name: "TestX", Plain: true}}, lab, reporting(sandbox.Process{Stdout: passed}, nil))
	require.Equal(t, marks.Pass, plain.Verdict, "a test outside the simulated world leaves no record")
}

// A process that exceeded its time is to blame only if it had enough processor time, or if all of
// its goroutines wait.
func TestABusyMachineIsOurFault(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	const runs = "SIGQUIT: quit\n\ngoroutine 0 gp=0x1 m=0 mp=0x2 [idle]:\n\ngoroutine 9 gp=0x3 m=nil [runnable]:\nx.y()\n\t/x.go:9\n"
	for _, tc := range []struct {
		name string
		shot marks.Shot
		p    Ending
		want marks.Verdict
	}{
		{"it had its time", marks.Shot{Processors: 1}, Ending{Process: sandbox.Process{Used: lab.Limits.Real, Stderr: runs}}, marks.Fail},
		{"it had a tenth", marks.Shot{Processors: 1}, Ending{Process: sandbox.Process{Used: lab.Limits.Real / 10, Stderr: runs}}, marks.Broken},
		{"it had one of two processors", marks.Shot{Processors: 2}, Ending{Process: sandbox.Process{Used: lab.Limits.Real, Stderr: runs}}, marks.Broken},
		{"it never begins", marks.Shot{Processors: 2}, Ending{Process: sandbox.Process{Used: lab.Limits.Real / 10, Stderr: runs + "m/lab.init.0()\n\t/x.go:3\n"}}, marks.Fail},
		{"it waits", marks.Shot{Processors: 1}, Ending{Process: sandbox.Process{Stderr: strings.ReplaceAll(runs, "runnable", "select")}}, marks.Fail},
		{"in real time", marks.Shot{Processors: 1, RealTime: true}, Ending{Process: sandbox.Process{Used: lab.Limits.Real, Stderr: runs}}, marks.Broken},
	} {
		tc.p.Killed, tc.p.Exit = sandbox.Timeout, exitPanic
		o := course.Check(marks.Run{Test: testX.Test, Shot: tc.shot}, lab, &tc.p)
		require.Equal(t, tc.want, o.Verdict, "%s: %+v", tc.name, o.Failures)
	}
}

// A process that cannot be started is not the student's fault.
func TestNoSuchProgram(t *testing.T) {
	course := toyCourse(t)
	bin := &Binary{Path: t.TempDir() + "/none", Lab: &course.Labs[0], Dir: course.Root}
	o, err := course.RunOnce(t.Context(), bin, marks.Test{Name: "TestX"}, marks.Shot{Seed: 1, Processors: 1})
	require.NoError(t, err)
	require.Equal(t, marks.Broken, o.Verdict)
	require.Contains(t, o.Failures[0].Text, "could not be made")
}
