package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial/trialtest"
)

// A badSample is a student of a generated class, with the failure that a test must report.
type badSample struct {
	student, test string
	rule, text    string
	where         string // a regular expression for the further lines
}

// Errors that violate no rule of Raft are reported with the place in the student's code. Other
// tests still pass.
func TestCostlyBadRaftsGetASentence(t *testing.T) {
	trialtest.Slow(t) // without -all, it grades one student
	getASentence(t, "lab4-raft", "TestOneProposer4P", []badSample{
		{"gina", "TestFollowerTakesOverASnapshot4D", "StoppedClock", "for a mutex",
			`It may be held by a goroutine of node \d, which waits for a Call at snapshot\.go:\d+, in \(\*Raft\)\.sendSnapshot`},
		{"ines", "TestFollowerCatchesUp4B", "HandlerPanic", "Raft.AppendEntries panicked: runtime error: index out of range", `called from replication\.go:\d+, in \(\*Raft\)\.fits`},
		{"jack", "TestKilledServersAreSilent4A", "KilledIsSilent", "although it was killed", ``},
		{"kim", "TestKilledServersAreSilent4A", "ChannelStaysOpen", "has closed the channel to its service", ``},
		{"lea", "TestSnapshotsTrimTheLog4D", "StoppedClock", "in (*Raft).Snapshot, for a mutex",
			`which waits for a select at apply\.go:\d+, in \(\*Raft\)\.handOver`},
		{"nora", "TestServersAreAdded4E", "StoppedClock", "in (*Raft).GetState, for a mutex",
			`by this goroutine itself, if a caller has locked it: members\.go:\d+, in \(\*Raft\)\.ChangeServers`},
		{"pia", "TestInitialElection4A", "Panic", "send on closed channel", `(?m)^at election\.go:\d+ in \(\*Raft\)\.voted$`},
		{"hugo", "TestNewServerWaitsAndVotes4E", "BusyLoop", "and never waits", `(?m)^called from election\.go:\d+, in \(\*Raft\)\.watch$`},
	})
}

// If a call of a client never returns, the report has the place where the client waits.
func TestCostlyBadServicesGetASentence(t *testing.T) {
	trialtest.Costly(t)
	getASentence(t, "lab5-kvraft", "TestSnapshotReplacesTheState5B", []badSample{
		{"gina", "TestLeaderCrashes5A", "Progress", "has not returned within",
			`(?m)^client's node: client\.go:\d+, in \(\*Clerk\)\.chooseServer, waits: chan receive$`},
	})
}

// getASentence grades students of a lab's generated class with the test that must fail, and
// with one that must pass. Without -all, it grades one student.
func getASentence(t *testing.T, labName, healthy string, bad []badSample) {
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, labName)
	require.NoError(t, err)
	dir := t.TempDir()
	_, err = recipe.WriteClass(course, lab, dir, 0)
	require.NoError(t, err)
	handIns, _, err := handin.Discover([]string{dir}, lab.Dirs())
	require.NoError(t, err)
	for _, b := range bad[:min(len(bad), trialtest.Few(1, len(bad)))] {
		t.Run(b.student, func(t *testing.T) {
			t.Parallel()
			some := *lab.Plain()
			some.Parts = nil
			for _, name := range []string{b.test, healthy} {
				test, err := lab.Test(name)
				require.NoError(t, err)
				some.Parts = append(some.Parts, marks.Part{Name: name[len(name)-2:], Tests: []marks.Test{test}})
			}
			at := slices.IndexFunc(handIns, func(h handin.HandIn) bool { return h.Student == b.student })
			require.GreaterOrEqual(t, at, 0)
			grading := gradingOf(t, course, 1)
			grading.Lab = &some
			cards, err := grading.Grade(t.Context(), handIns[at:at+1], func(*marks.Grade) error { return nil })
			require.NoError(t, err)
			bad, other := cards[0].Parts[0].Tests[0], cards[0].Parts[1].Tests[0]
			require.Equal(t, marks.Pass, other.Verdict)
			require.Equal(t, marks.Fail, bad.Verdict)
			first := bad.Evidence[0]
			require.Equal(t, b.rule, first.Rule, first.Text)
			require.Contains(t, first.Text, b.text)
			require.Regexp(t, b.where, strings.Join(first.Detail, "\n"))
			require.NotEmpty(t, first.Why, "the explanation")
		})
	}
}
