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
	trialtest.Costly(t)
	getASentence(t, "lab4-raft", "TestOneProposer4P", []badSample{{
		student: "gina",
		test:    "TestFollowerTakesOverASnapshot4D",
		rule:    "StoppedClock",
		text:    "for a mutex",
		where: `It may be held by a goroutine of node \d, which waits for a Call ` +
			`at snapshot\.go:\d+, in \(\*Raft\)\.sendSnapshot`,
	}, {
		student: "ines",
		test:    "TestFollowerCatchesUp4B",
		rule:    "HandlerPanic",
		text:    "Raft.AppendEntries panicked: runtime error: index out of range",
		where:   `called from replication\.go:\d+, in \(\*Raft\)\.fits`,
	}, {
		student: "jack",
		test:    "TestKilledServersAreSilent4A",
		rule:    "KilledIsSilent",
		text:    "although it was killed",
	}, {
		student: "kim",
		test:    "TestKilledServersAreSilent4A",
		rule:    "ChannelStaysOpen",
		text:    "has closed the channel to its service",
	}, {
		student: "lea",
		test:    "TestSnapshotsTrimTheLog4D",
		rule:    "StoppedClock",
		text:    "in (*Raft).Snapshot, for a mutex",
		where:   `which waits for a select at apply\.go:\d+, in \(\*Raft\)\.handOver`,
	}, {
		student: "nora",
		test:    "TestServersAreAdded4E",
		rule:    "StoppedClock",
		text:    "in (*Raft).GetState, for a mutex",
		where:   `by this goroutine itself, if a caller has locked it: members\.go:\d+, in \(\*Raft\)\.ChangeServers`,
	}, {
		student: "pia",
		test:    "TestInitialElection4A",
		rule:    "Panic",
		text:    "send on closed channel",
		where:   `(?m)^at election\.go:\d+ in \(\*Raft\)\.voted$`,
	}, {
		student: "hugo",
		test:    "TestNewServerWaitsAndVotes4E",
		rule:    "BusyLoop",
		text:    "and never waits",
		where:   `(?m)^called from election\.go:\d+, in \(\*Raft\)\.watch$`,
	}})
}

// If a call of a client never returns, the report has the place where the client waits.
func TestCostlyBadServicesGetASentence(t *testing.T) {
	trialtest.Costly(t)
	getASentence(t, "lab5-kvraft", "TestSnapshotReplacesTheState5B", []badSample{{
		student: "gina",
		test:    "TestLeaderCrashes5A",
		rule:    "Progress",
		text:    "has not returned within",
		where:   `(?m)^client's node: client\.go:\d+, in \(\*Clerk\)\.chooseServer, waits: chan receive$`,
	}})
}

// getASentence grades students of a lab's generated class with the test that must fail, and
// with one that must pass.
func getASentence(t *testing.T, labName, healthy string, bad []badSample) {
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, labName)
	require.NoError(t, err)
	dir := t.TempDir()
	_, err = recipe.WriteClass(course, lab, dir, 0)
	require.NoError(t, err)
	handIns, _, err := handin.Discover([]string{dir}, lab.Dirs())
	require.NoError(t, err)
	for _, b := range bad {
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
			grade := gradeAll(t, grading, handIns[at])[0]
			bad := grade.Parts[0].Tests[0]
			other := grade.Parts[1].Tests[0]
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
