package raft_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/skip"
	"distlabs/labrpc/course"
)

// suite contains the folders of the public and the hidden tests. The tests of Raft run here
// without changes, but with the function run of run_test.go.
var suite = []string{"../../../lab4-raft", "../../../grader/hidden/lab4-raft"}

// scenarios returns the files of the suite that test Raft.
func scenarios(t *testing.T) (files []string) {
	for _, dir := range suite {
		all, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
		require.NoError(t, err)
		for _, file := range all {
			base := filepath.Base(file)
			other := slices.Contains([]string{"run_test.go", "own_test.go", skip.File, course.FurtherTests}, base)
			if !other && !strings.HasPrefix(base, "paxos") {
				files = append(files, file)
			}
		}
	}
	require.NotEmpty(t, files)
	return files
}

// A pace is the heartbeat interval, and the smallest and the largest election timeout, in
// milliseconds.
type pace struct{ heartbeat, timeout, longest int }

var paces = []pace{{100, 300, 600}, {20, 300, 600}, {20, 60, 120}, {250, 1500, 3000}}

// env returns the environment variable that selects the pace.
func (p pace) env() string { return fmt.Sprintf("PACE=%d %d %d", p.heartbeat, p.timeout, p.longest) }

// timing contains the replacements with which environment variables determine the
// pace, and whether a follower saves a repeated snapshot.
var timing = []struct{ file, old, new string }{{
	file: "raft.go",
	old: `
const (
	heartbeat = 100 * time.Millisecond
	timeout   = 300 * time.Millisecond // the smallest one; the largest is twice as long
)`,
	new: "",
}, {
	file: "raft.go",
	old:  "rand.Int63n(int64(timeout))",
	new:  "rand.Int63n(int64(Longest - timeout))",
}, {
	file: "snapshot.go",
	old:  "args.UpTo <= rf.committed",
	new:  "args.UpTo < rf.committed || args.UpTo == rf.committed && !savesAgain",
}, {
	file: "run_test.go",
	old:  "raftapi.Options{ElectionMin: 300 * ms, ElectionMax: 600 * ms, Heartbeat: 100 * ms}",
	new:  "raftapi.Options{ElectionMin: raft.Timeout, ElectionMax: raft.Longest, Heartbeat: raft.Heartbeat}",
}}

const fromEnvironment = `package raft

import (
	"fmt"
	"os"
	"time"
)

var fault = os.Getenv("FAULT")

var savesAgain = os.Getenv("SAVES_AGAIN") != ""

var heartbeat, timeout, Longest = times()

var Heartbeat, Timeout = heartbeat, timeout

func times() (beat, least, most time.Duration) {
	if n, _ := fmt.Sscan(os.Getenv("PACE"), &beat, &least, &most); n != 3 {
		beat, least, most = 100, 300, 600
	}
	return beat * time.Millisecond, least * time.Millisecond, most * time.Millisecond
}
`

// partlySkipped are tests of which only some runs need the messages of lab 4, or have a single server.
var partlySkipped = []string{"TestHeartbeats4A", "TestSlowFollower4B", "TestAllCrashAtAnyMoment4C"}

// A variant is another correct form of the classic Raft, with a test whose delays must fit it.
type variant struct {
	name  string
	env   string // the environment variable that selects it
	test  string
	seeds []int
}

var variants = []variant{{
	name: "saves a repeated snapshot", env: "SAVES_AGAIN=1",
	test: "TestLogIsTrimmedWhileAFollowerIsAway4D", seeds: []int{100, 101},
}, {
	name: "short timeouts and a long link", env: pace{heartbeat: 50, timeout: 150, longest: 300}.env(),
	test: "TestTwoLeadersTakeCommands4B", seeds: []int{776, 791},
}, {
	name: "short timeouts and a slow service", env: pace{heartbeat: 50, timeout: 150, longest: 250}.env(),
	test: "TestSlowServices4B", seeds: []int{101},
}}

// A fault is a mistake in the classic Raft: it replaces some statements of a file.
type fault struct {
	name     string
	file     string
	old, new string
	test     string // the test that detects it
	rule     string // the violated rule
}

var faults = []fault{{
	name: "commits entries of old terms by counting", file: "replication.go",
	old: `
		if rf.log.era(i) == rf.era && rf.stored(i) > len(rf.peers)/2 {
			rf.commit(i)
		}`,
	new: `
		if rf.stored(i) > len(rf.peers)/2 {
			rf.commit(i)
		}`,
	test: "TestFigure8Schedule4C", rule: "StateMachineSafety",
}, {
	name: "a leader executes at once", file: "raft.go",
	old: `
	rf.persist()
	rf.broadcast()`,
	new: `
	rf.persist()
	rf.broadcast()
	rf.commit(rf.log.last())`,
	test: "TestDeposedLeaderForgets4B", rule: "StateMachineSafety",
}, {
	name: "forgets its log in a crash", file: "raft.go",
	old: `
	rf.era, rf.choice, rf.log, rf.snapshot = era, choice, log, rf.disk.ReadSnapshot()`,
	new: `
	rf.era, rf.choice = era, choice`,
	test: "TestRestarts4C", rule: "StateMachineSafety",
}, {
	name: "does not send the snapshot to its service", file: "raft.go",
	old: `
		return []raftapi.ApplyMsg{{
			SnapshotValid: true,
			Snapshot:      rf.snapshot,
			SnapshotTerm:  rf.log.era(base),
			SnapshotIndex: base,
		}}`,
	new: `
		return []raftapi.ApplyMsg{}`,
	test: "TestFollowerTakesOverASnapshot4D", rule: "StateMachineSafety",
}}

// The classic Raft passes the tests that work with any Raft, with several
// heartbeat intervals and timeouts. With a fault, a test fails and names the
// violated rule. Tests that need the messages of lab 4 are skipped and give the
// reason.
func TestScenarios(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of lab 4 many times")
	}
	bin := build(t)
	for _, p := range paces {
		t.Run(fmt.Sprintf("heartbeat %d, timeout %d", p.heartbeat, p.timeout), func(t *testing.T) {
			cmd := exec.Command(bin, "-test.run=4[A-E]$", "-test.v")
			cmd.Env = append(os.Environ(), p.env())
			out, err := cmd.CombinedOutput()
			require.NoError(t, err, failures(string(out)))
			for test, why := range map[string]string{
				"TestConflictInTheMiddle4B":    "the test has scripted servers",
				"TestPartitionDuringAChange4E": "the test changes the configuration",
			} {
				skipped := `(?s)=== RUN +` + test + `\n[^\n]*doesn't apply to a Raft with its own message types: ` + why +
					`[^\n]*\n--- SKIP: ` + test
				require.Regexp(t, skipped, string(out))
			}
			for _, test := range partlySkipped {
				require.Contains(t, string(out), "--- PASS: "+test+" ")
			}
		})
	}
	for _, v := range variants {
		t.Run(v.name, func(t *testing.T) {
			for _, seed := range v.seeds {
				cmd := exec.Command(bin, "-test.run=^"+v.test+"$", fmt.Sprint("-sim.seed=", seed))
				cmd.Env = append(os.Environ(), v.env)
				out, err := cmd.CombinedOutput()
				require.NoError(t, err, string(out))
			}
		})
	}
	for _, f := range faults {
		t.Run(f.name, func(t *testing.T) {
			cmd := exec.Command(bin, "-test.run=^"+f.test+"$")
			cmd.Env = append(os.Environ(), "FAULT="+f.name)
			out, err := cmd.CombinedOutput()
			require.Error(t, err, string(out))
			require.Regexp(t, regexp.MustCompile(`(?m)^\s+\w+\.go:\d+: `+f.rule+`( violated)? at `), string(out))
		})
	}
}

// failures returns the output of the failed tests from the output of go test -v.
func failures(out string) string {
	var failed []string
	for test := range strings.SplitSeq(out, "=== RUN ") {
		if strings.Contains(test, "--- FAIL") || strings.Contains(test, "panic: ") {
			failed = append(failed, test)
		}
	}
	return strings.Join(failed, "")
}

// build compiles the tests with the classic Raft. The environment variable FAULT
// selects a fault.
func build(t *testing.T) (bin string) {
	dir := t.TempDir()
	replace := make(map[string]string)
	for _, file := range scenarios(t) {
		replace[absolute(t, filepath.Base(file))] = absolute(t, file)
	}
	sources := map[string]string{"fault.go": fromEnvironment}
	edit := func(file, old, new string) {
		if sources[file] == "" {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			sources[file] = string(text)
		}
		require.Equal(t, 1, strings.Count(sources[file], old), old)
		sources[file] = strings.Replace(sources[file], old, new, 1)
	}
	for _, e := range timing {
		edit(e.file, e.old, e.new)
	}
	for _, f := range faults {
		edit(f.file, f.old, fmt.Sprintf("\nif fault == %q {%s\n} else {%s\n}", f.name, f.new, f.old))
	}
	for name, text := range sources {
		at := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(at, []byte(text), 0o644))
		replace[absolute(t, name)] = at
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	file := filepath.Join(dir, "overlay.json")
	require.NoError(t, os.WriteFile(file, overlay, 0o644))
	bin = filepath.Join(dir, "scenarios.exe")
	out, err := exec.Command("go", "test", "-vet=off", "-c", "-overlay", file, "-o", bin, ".").CombinedOutput()
	require.NoError(t, err, string(out))
	return bin
}

func absolute(t *testing.T, file string) string {
	path, err := filepath.Abs(file)
	require.NoError(t, err)
	return path
}
