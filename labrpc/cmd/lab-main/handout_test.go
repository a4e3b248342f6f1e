package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestAFailureLeadsToItsPage(t *testing.T) {
	h := readHandout(os.DirFS("../../.."), "lab4-raft")
	for _, c := range []struct{ name, part, rule, explanation, want string }{
		{"a rule of the part", "4B", "MatchGoesForward", "", "handouts/lab4-log.md"},
		{"a rule of an earlier part", "4D", "OneVotePerTerm", "", "handouts/lab4-leader.md"},
		{"a rule that two parts have", "4P", "KilledIsSilent", "", "handouts/lab4-paxos.md"},
		{"a cited section", "4B", "StoppedClock", `Unlock. (handout "Locks and calls")`, "handouts/testing.md"},
		{"a failure of all labs", "4B", "BusyLoop", "", "handouts/testing.md"},
		{"no rule", "4C", "", "", "handouts/lab4-persistence.md"},
	} {
		require.Equal(t, c.want, h.pageOf(c.part, c.rule, c.explanation), c.name)
	}
}

func TestHandoutsOfOtherCheckouts(t *testing.T) {
	require.Empty(t, readHandout(fstest.MapFS{}, "lab1-fake").pageOf("1A", "Monotonic", ""))

	windows := fstest.MapFS{
		"handouts/lab1-fake.md":  {Data: []byte("# Lab 1\r\n\r\n## Clocks\r\n")},
		"handouts/lab10-more.md": {Data: []byte("# 1A: of another lab\r\n")},
	}
	h := readHandout(windows, "lab1-fake")
	require.Equal(t, "handouts/lab1-fake.md", h.pageOf("1A", "Monotonic", `(handout "Clocks")`))
	require.Empty(t, h.pageOf("1A", "Monotonic", ""))
}

// The failure in the page about tests is the real output that a script expects.
func TestExampleInTheHandout(t *testing.T) {
	script, err := os.ReadFile("testdata/scripts/variables.txtar")
	require.NoError(t, err)
	page, err := os.ReadFile("../../../handouts/testing.md")
	require.NoError(t, err)
	example := regexp.MustCompile("(?s)```\r?\n(── TEST .*?)```").FindSubmatch(page)
	require.NotNil(t, example)
	names := strings.NewReplacer("LAB", "lab0-count", "TEST", "TestAdds0A")
	for line := range strings.Lines(names.Replace(string(example[1]))) {
		require.Contains(t, string(script), strings.TrimSpace(line))
	}
}
