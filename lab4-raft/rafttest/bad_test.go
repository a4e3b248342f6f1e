package rafttest_test

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"

	"github.com/stretchr/testify/require"
)

// verdict matches the line that names the violated rule.
var verdict = regexp.MustCompile(`(?m)^\s+\w+\.go:\d+: ([A-Z]\w+)(?: violated)? at \d+\.\d+s: (.*)$`)

// Whatever a Raft does, the run ends, names the violated rule, and the next run
// starts. If a test waits for something that no Raft can do, no rule is violated.
func TestBadRaftsAreNamed(t *testing.T) {
	if testing.Short() && !labrpc.RaceEnabled {
		t.Skip("takes seconds; make test-all runs it")
	}
	bin := filepath.Join(t.TempDir(), "bad.exe")
	out, err := exec.Command("go", "test", "-c", "-vet=off", "-o", bin, "./testdata/bad").CombinedOutput()
	require.NoError(t, err, string(out))
	out, err = exec.Command(bin, "-test.run=TestGood").CombinedOutput()
	require.NoError(t, err, string(out))
	for _, c := range []struct{ test, rule, text string }{
		{"TestNobodyLeads", "LeaderElected", "servers 0, 1 and 2 are in term 1"},
		{"TestAllLead", "ElectionSafety", "servers 0 and 1 both"},
		{"TestTermFalls", "TermsNeverDecrease", "GetState on server 2 returned term 1, after it had returned term 5"},
		{"TestOneAppliesNothing", "Agreement", "by server 2"},
		{"TestOneAppliesAnother", "StateMachineSafety", "server 2 applied \"another\""},
		{"TestOneSkips", "StateMachineSafety", "index 1"},
		{"TestAppliesTwice", "AppliesInOrder", "index 1"},
		{"TestHandsOverNothing", "Agreement", "has not been executed by servers 0, 1 and 2"},
		{"TestClosesItsChannel", "ChannelStaysOpen", "closed the channel to its service"},
		{"TestHandsOverBoth", "AppliesInOrder", "in one message"},
		{"TestHandsOverGarbage", "AppliesInOrder", "index -7"},
		{"TestHandsOverAFunction", "Unsendable", "cannot be recorded"},
		{"TestMakesUpASnapshot", "SnapshotIsWhole", "snapshot"},
		{"TestDeadlocksWithItsService", "StoppedClock", "for a locked mutex"},
		{"TestWaitsForItsService", "Agreement", "is waiting for Snapshot to return"},
		{"TestNeverAnswers", "VirtualBudget", "did not return within"},
		{"TestPanics", "BodyPanic", "out of order"},
		{"TestUndead", "KilledIsSilent", "server 2 sent"},
		{"TestHalfIsIsolated", "Assertion", "no majority is up and connected"},
		{"TestFollowerIsAwaited", "Assertion", "which is not among them, is the leader of term"},
		{"TestLeaderHearsNothing", "Assertion", "preventing an election"},
		{"TestProposerIsCutOff", "Assertion", "it can reach only 2 of 4 acceptors"},
		{"TestServiceHasNoMajority", "Assertion", "too few servers are up and connected"},
		{"TestEarlierSerial", "Assertion", "the client already sent serial 2"},
		{"TestAsksForPreVotesOnly", "CandidateAsksAll", "Raft.PreVote"},
		{"TestOnlyPreVotesAndNoLeader", "LeaderElected", "in term 0"},
	} {
		t.Run(c.test, func(t *testing.T) {
			out, err := exec.Command(bin, "-test.run=^"+c.test+"$").CombinedOutput()
			require.Error(t, err, string(out))
			said := verdict.FindSubmatch(out)
			require.NotNil(t, said, string(out))
			require.Equal(t, c.rule, string(said[1]), string(out))
			require.Contains(t, string(said[2]), c.text)
			require.NotContains(t, string(out), simtest.ExactSleep, "no run here suggests a comparison with >")
		})
	}
}
