package runner

import (
	"encoding/json"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/attest"
	"distlabs/labrpc/result"
)

// The outcome of a run depends on the statement of its process and on the exit status, not on its
// output.
func TestCheckByStatement(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	const passed = "=== RUN   TestX\n--- PASS: TestX (0.00s)\nPASS\n"
	good := []*result.Result{{Passed: true}}
	begun := attest.Statement{Started: true}
	over := func(status int) attest.Statement {
		return attest.Statement{Started: true, Records: [][]byte{nil}, Ended: true, Status: status}
	}
	const (
		oldLibrary = "/x/a.test: /lib/libc.so.6: version `GLIBC_2.38' not found (required by /x/a.test)\n"
		noLibrary  = "/x/a.test: error while loading shared libraries: libc.so.6: cannot open shared object file\n"
	)
	for _, tc := range []struct {
		name    string
		p       Ending
		records []*result.Result
		plain   bool
		want    marks.Verdict
		cause   marks.Cause
		says    string
	}{
		{
			name:    "pass, and nothing printed",
			p:       Ending{Statement: over(0)},
			records: good,
			want:    marks.Pass,
		},
		{
			name:  "pass of a test without a world",
			p:     Ending{Statement: over(0)},
			plain: true,
			want:  marks.Pass,
		},
		{
			name: "a printed pass",
			p:    Ending{Statement: begun, Process: sandbox.Process{Stdout: passed}},
			want: marks.Fail, cause: marks.CauseExit, says: "status 0",
		},
		{
			name:    "a printed pass with a record",
			p:       Ending{Statement: begun, Process: sandbox.Process{Stdout: passed}},
			records: good,
			want:    marks.Fail, cause: marks.CauseExit, says: "status 0",
		},
		{
			name:  "a printed pass of a test without a world",
			p:     Ending{Statement: begun, Process: sandbox.Process{Stdout: passed}},
			plain: true,
			want:  marks.Fail, cause: marks.CauseExit, says: "status 0",
		},
		{
			name: "nothing said",
			p:    Ending{Process: sandbox.Process{Stdout: passed}},
			want: marks.Fail, cause: marks.CauseExit, says: "status 0",
		},
		{
			name:    "another status than said",
			p:       Ending{Statement: over(1), Process: sandbox.Process{Stdout: passed}},
			records: good,
			want:    marks.Fail, cause: marks.CauseTamper, says: "finished with status 1, but the process exited with status 0",
		},
		{
			name:    "a failure said to be a pass",
			p:       Ending{Statement: over(0), Process: sandbox.Process{Exit: 1}},
			records: good,
			want:    marks.Fail, cause: marks.CauseTamper, says: "with status 0, but the process exited with status 1",
		},
		{
			name:    "forged",
			p:       Ending{Statement: over(0), Forged: "message 1 has a wrong code"},
			records: good,
			want:    marks.Fail, cause: marks.CauseTamper, says: "wrong code",
		},
		{
			name:  "a failed assertion",
			p:     Ending{Statement: over(1), Process: sandbox.Process{Exit: 1, Stdout: "    x_test.go:7: no\n"}},
			plain: true,
			want:  marks.Fail, cause: marks.CauseAssert, says: "the test failed",
		},
		{
			name: "killed for its files",
			p:    Ending{Statement: begun, Process: sandbox.Process{Killed: sandbox.Disk, Exit: -1}},
			want: marks.Fail, cause: marks.CauseDisk, says: "MB to disk",
		},
		{
			name: "a signal",
			p:    Ending{Statement: begun, Process: sandbox.Process{Exit: 139, Signal: "segmentation fault"}},
			want: marks.Fail, cause: marks.CauseExit, says: "signal (segmentation fault)",
		},
		{
			name: "a system without memory",
			p:    Ending{Statement: begun, Process: sandbox.Process{Exit: 137, Signal: "killed"}},
			want: marks.Broken, cause: marks.CauseGrader, says: "terminated from outside the grader (killed)",
		},
		{
			name: "a service that is stopped",
			p:    Ending{Statement: begun, Process: sandbox.Process{Exit: -1, Signal: "terminated"}},
			want: marks.Broken, cause: marks.CauseGrader, says: "terminated from outside the grader (terminated)",
		},
		{
			name: "no record",
			p:    Ending{Statement: over(0)},
			want: marks.Broken, cause: marks.CauseGrader, says: "did not record a result",
		},
		{
			name:  "no such test",
			p:     Ending{Statement: over(0), Process: sandbox.Process{Stderr: "testing: warning: no tests to run\n"}},
			plain: true,
			want:  marks.Broken, cause: marks.CauseGrader, says: "no test with this name",
		},
		{
			name: "the sandbox did not start",
			p:    Ending{Process: sandbox.Process{Exit: 1, Stderr: "bwrap: no\n"}},
			want: marks.Broken, cause: marks.CauseGrader, says: "did not start",
		},
		{
			name: "an older C library",
			p:    Ending{Process: sandbox.Process{Exit: 1, Stderr: oldLibrary}},
			want: marks.Broken, cause: marks.CauseGrader, says: "C library",
		},
		{
			name: "no C library",
			p:    Ending{Process: sandbox.Process{Exit: 127, Stderr: noLibrary}},
			want: marks.Broken, cause: marks.CauseGrader, says: "C library",
		},
		{
			name: "what a sandbox prints, printed",
			p:    Ending{Statement: begun, Process: sandbox.Process{Exit: 1, Stderr: "bwrap: no\n"}},
			want: marks.Fail, cause: marks.CauseExit, says: "status 1",
		},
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
func statementOf(t *testing.T, dir string, r any) attest.Statement {
	t.Helper()
	text, err := json.Marshal(r)
	require.NoError(t, err)
	text, err = json.Marshal(result.Attested{Dir: dir, Result: text})
	require.NoError(t, err)
	return attest.Statement{Records: [][]byte{text}}
}

// A failure is kept as it was reported, and its files get absolute paths.
func TestRecords(t *testing.T) {
	resultOf := func(trace, file string) *result.Result {
		return &result.Result{
			Schema: result.Schema,
			Test:   "TestX1A/b",
			Seed:   1 << 63,
			Failure: &result.Failure{
				Cause:  result.Stalled,
				Rule:   result.StoppedClock,
				Text:   "time stopped",
				Why:    "because",
				At:     time.Minute,
				Nodes:  []int{2},
				Detail: []string{"here"},
				Again:  "again",
				Trace:  trace,
				Files:  []string{file},
			},
		}
	}
	reported := resultOf(result.TraceFile, "history.html")
	records, err := recordsOf(statementOf(t, "/left/_artifacts/1", reported), "/left")
	require.NoError(t, err)
	want := resultOf("/left/_artifacts/1/trace.html", "/left/_artifacts/1/history.html")
	require.Equal(t, []*result.Result{want}, records)
	require.Equal(t, marks.CauseStalled, records[0].Failure.Cause)
	require.Equal(t, "StoppedClock", records[0].Failure.Rule)
}

// A record may only name files in its own folder, and must have the schema of this version.
func TestRefusedRecords(t *testing.T) {
	failure := &result.Failure{Trace: "/etc/passwd", Files: []string{"../../x.html"}}
	r := result.Result{Schema: result.Schema, Failure: failure}
	records, err := recordsOf(statementOf(t, "/left/_artifacts/1", r), "/left")
	require.NoError(t, err)
	require.Equal(t, "/left/_artifacts/1/trace.html", records[0].Failure.Trace)
	require.Equal(t, []string{"/left/_artifacts/1/x.html"}, records[0].Failure.Files)
	_, err = recordsOf(statementOf(t, "/left/../etc", r), "/left")
	require.ErrorContains(t, err, "outside the run's folder")
	_, err = recordsOf(attest.Statement{Records: [][]byte{[]byte("{")}}, "/left")
	require.Error(t, err)
	_, err = recordsOf(statementOf(t, "/left", map[string]any{"schema": 2, "seed": "1"}), "/left")
	require.ErrorContains(t, err, "uses schema 2, but this program reads schema 1")
}
