package trial

import (
	"encoding/json"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/attest"
	"distlabs/labrpc/simtest"
)

// The outcome of a run depends on the statement of its process and on the exit status, not on its
// output.
func TestCheckByStatement(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	const passed = "=== RUN   TestX\n--- PASS: TestX (0.00s)\nPASS\n"
	good := []*simtest.Result{{Passed: true}}
	begun, over := attest.Statement{Started: true}, func(status int) attest.Statement {
		return attest.Statement{Started: true, Records: [][]byte{nil}, Ended: true, Status: status}
	}
	for _, tc := range []struct {
		name    string
		p       Ending
		records []*simtest.Result
		plain   bool
		want    marks.Verdict
		cause   marks.Cause
		says    string
	}{
		{"pass, and nothing printed", Ending{Statement: over(0)}, good, false, marks.Pass, "", ""},
		{"pass of a test without a world", Ending{Statement: over(0)}, nil, true, marks.Pass, "", ""},
		{"a printed pass", Ending{Statement: begun, Process: sandbox.Process{Stdout: passed}}, nil, false, marks.Fail, marks.CauseExit, "status 0"},
		{"a printed pass with a record", Ending{Statement: begun, Process: sandbox.Process{Stdout: passed}}, good, false, marks.Fail, marks.CauseExit, "status 0"},
		{"a printed pass of a test without a world", Ending{Statement: begun, Process: sandbox.Process{Stdout: passed}}, nil, true, marks.Fail, marks.CauseExit, "status 0"},
		{"nothing said", Ending{Statement: attest.Statement{}, Process: sandbox.Process{Stdout: passed}}, nil, false, marks.Fail, marks.CauseExit, "status 0"},
		{"another status than said", Ending{Statement: over(1), Process: sandbox.Process{Stdout: passed}}, good, false, marks.Fail, marks.CauseTamper, "ended with status 1, and the process with 0"},
		{"a failure said to be a pass", Ending{Statement: over(0), Process: sandbox.Process{Exit: 1}}, good, false, marks.Fail, marks.CauseTamper, "with status 0, and the process with 1"},
		{"forged", Ending{Statement: over(0), Forged: "message 1 has a wrong code"}, good, false, marks.Fail, marks.CauseTamper, "wrong code"},
		{"a failed assertion", Ending{Statement: over(1), Process: sandbox.Process{Exit: 1, Stdout: "    x_test.go:7: no\n"}}, nil, true, marks.Fail, marks.CauseAssert, "the test failed"},
		{"killed for its files", Ending{Statement: begun, Process: sandbox.Process{Killed: sandbox.Disk, Exit: -1}}, nil, false, marks.Fail, marks.CauseDisk, "MB of files"},
		{"a signal", Ending{Statement: begun, Process: sandbox.Process{Exit: 139, Signal: "segmentation fault"}}, nil, false, marks.Fail, marks.CauseExit, "signal (segmentation fault)"},
		{"a system without memory", Ending{Statement: begun, Process: sandbox.Process{Exit: 137, Signal: "killed"}}, nil, false, marks.Broken, marks.CauseGrader, "ended from outside (killed)"},
		{"a service that is stopped", Ending{Statement: begun, Process: sandbox.Process{Exit: -1, Signal: "terminated"}}, nil, false, marks.Broken, marks.CauseGrader, "ended from outside (terminated)"},
		{"no record", Ending{Statement: over(0)}, nil, false, marks.Broken, marks.CauseGrader, "left no record"},
		{"no such test", Ending{Statement: over(0), Process: sandbox.Process{Stderr: "testing: warning: no tests to run\n"}}, nil, true, marks.Broken, marks.CauseGrader, "no test of this name"},
		{"the sandbox did not start", Ending{Statement: attest.Statement{}, Process: sandbox.Process{Exit: 1, Stderr: "bwrap: no\n"}}, nil, false, marks.Broken, marks.CauseGrader, "did not start"},
		{"an older C library", Ending{Statement: attest.Statement{}, Process: sandbox.Process{Exit: 1, Stderr: "/x/a.test: /lib/libc.so.6: version `GLIBC_2.38' not found (required by /x/a.test)\n"}}, nil, false, marks.Broken, marks.CauseGrader, "C library"},
		{"no C library", Ending{Statement: attest.Statement{}, Process: sandbox.Process{Exit: 127, Stderr: "/x/a.test: error while loading shared libraries: libc.so.6: cannot open shared object file\n"}}, nil, false, marks.Broken, marks.CauseGrader, "C library"},
		{"what a sandbox prints, printed", Ending{Statement: begun, Process: sandbox.Process{Exit: 1, Stderr: "bwrap: no\n"}}, nil, false, marks.Fail, marks.CauseExit, "status 1"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			tc.p.Records = tc.records
			o := course.Check(marks.Run{Test: marks.Test{Name: "TestX", Plain: tc.plain}}, lab, &tc.p)
			require.Equal(t, tc.want, o.Verdict, "%+v", o.Failures)
			if tc.want == marks.Pass {
				require.Empty(t, o.Failures)
				return
			}
			require.Equal(t, tc.cause, o.Failures[0].Cause)
			require.Contains(t, o.Failures[0].Text, tc.says)
		})
	}
}

// Output to the grader's pipe without the key is not a statement.
func TestListen(t *testing.T) {
	said := func(script string) (said attest.Statement, forged string) {
		cmd := exec.Command("sh", "-c", script)
		l, err := listen(cmd)
		require.NoError(t, err)
		_, err = sandbox.Run(t.Context(), cmd, sandbox.Limits{Real: time.Minute, Output: 1000})
		require.NoError(t, err)
		return l.end()
	}
	s, forged := said("exit 0")
	require.Equal(t, attest.Statement{}, s)
	require.Empty(t, forged)
	s, forged = said("echo 'PASS: this is longer than a message that has nothing to say' >&3")
	require.False(t, s.Started)
	require.Contains(t, forged, attest.ErrForged.Error())
}

// statementOf returns the statement of a process that reported one result.
func statementOf(t *testing.T, dir string, result any) attest.Statement {
	t.Helper()
	text, err := json.Marshal(result)
	require.NoError(t, err)
	text, err = json.Marshal(simtest.Attested{Dir: dir, Result: text})
	require.NoError(t, err)
	return attest.Statement{Records: [][]byte{text}}
}

// A failure is kept as it was reported, and its files get absolute paths.
func TestRecords(t *testing.T) {
	records, _, err := recordsOf(statementOf(t, "/left/_artifacts/1", simtest.Result{
		Schema: simtest.ResultSchema, Test: "TestX1A/b", Seed: 1 << 63,
		Failure: &simtest.Failure{Cause: simtest.Stalled, Rule: simtest.StoppedClock, Text: "time stopped", Why: "because",
			At: time.Minute, Nodes: []int{2}, Detail: []string{"here"}, Again: "again", Trace: simtest.TraceFile, Files: []string{"history.html"}},
	}), "/left")
	require.NoError(t, err)
	require.Equal(t, []*simtest.Result{{Schema: simtest.ResultSchema, Test: "TestX1A/b", Seed: 1 << 63, Failure: &marks.Failure{Cause: marks.CauseStalled, Rule: "StoppedClock", Text: "time stopped", Why: "because",
		At: time.Minute, Nodes: []int{2}, Detail: []string{"here"}, Again: "again", Trace: "/left/_artifacts/1/trace.html", Files: []string{"/left/_artifacts/1/history.html"}}}}, records)
}

// The next record replaces one that was sent ahead. Without one, the test has passed, however its process has ended.
func TestRecordSentAhead(t *testing.T) {
	record := func(ahead bool, note string) []byte {
		result, err := json.Marshal(simtest.Result{Schema: simtest.ResultSchema, Passed: true, Notes: []marks.Note{{Rule: note}}})
		require.NoError(t, err)
		text, err := json.Marshal(simtest.Attested{Result: result, Ahead: ahead})
		require.NoError(t, err)
		return text
	}
	s := attest.Statement{Started: true, Records: [][]byte{record(true, "Panic"), record(false, "CommitRule")}}
	records, ahead, err := recordsOf(s, "/left")
	require.NoError(t, err)
	require.False(t, ahead)
	require.Len(t, records, 1)
	require.Equal(t, "CommitRule", records[0].Notes[0].Rule)

	p := &Ending{Statement: attest.Statement{Started: true, Records: s.Records[:1]}}
	p.Exit, p.Stderr = exitPanic, "panic: index out of range\n"
	p.Records, ahead, err = recordsOf(p.Statement, "/left")
	require.NoError(t, err)
	require.True(t, ahead)
	p.forgetEnd()
	course := toyCourse(t)
	o := course.Check(marks.Run{}, &course.Labs[0], p)
	require.Equal(t, marks.Pass, o.Verdict)
	require.Equal(t, []marks.Note{{Rule: "Panic"}}, o.Notes)

	p.Exit, p.Killed = exitPanic, sandbox.Timeout
	p.forgetEnd()
	o = course.Check(marks.Run{}, &course.Labs[0], p)
	require.Equal(t, marks.Pass, o.Verdict)
	require.Empty(t, o.Notes, "the program has not panicked")
}

// A record may only name files in its own folder, and must have the schema of this version.
func TestRefusedRecords(t *testing.T) {
	failure := &simtest.Failure{Trace: "/etc/passwd", Files: []string{"../../x.html"}}
	result := simtest.Result{Schema: simtest.ResultSchema, Failure: failure}
	records, _, err := recordsOf(statementOf(t, "/left/_artifacts/1", result), "/left")
	require.NoError(t, err)
	require.Equal(t, "/left/_artifacts/1/trace.html", records[0].Failure.Trace)
	require.Equal(t, []string{"/left/_artifacts/1/x.html"}, records[0].Failure.Files)
	_, _, err = recordsOf(statementOf(t, "/left/../etc", result), "/left")
	require.ErrorContains(t, err, "not in its folder")
	_, _, err = recordsOf(attest.Statement{Records: [][]byte{[]byte("{")}}, "/left")
	require.Error(t, err)
	_, _, err = recordsOf(statementOf(t, "/left", map[string]any{"schema": 2, "seed": "1"}), "/left")
	require.ErrorContains(t, err, "has schema 2, and this program reads schema 1")
}
