package main

import (
	"context"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/grading"
	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner/batch"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
	"distlabs/grader/sandbox"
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
	runnertest.Costly(t)
	getASentence(t, "lab4-raft", "TestOneProposer4P", []badSample{{
		student: "gina",
		test:    "TestFollowerTakesOverASnapshot4D",
		rule:    "StoppedClock",
		text:    "for a locked mutex",
		where: `It may be held by a goroutine on node \d, which waits for a Call ` +
			`at snapshot\.go:\d+, in \(\*Raft\)\.sendInstallSnapshot`,
	}, {
		student: "ines",
		test:    "TestFollowerCatchesUp4B",
		rule:    "HandlerPanic",
		text:    "Raft.AppendEntries panicked: runtime error: index out of range",
		where:   `called from replication\.go:\d+, in \(\*Raft\)\.conflictAt`,
	}, {
		student: "jack",
		test:    "TestKilledServersAreSilent4A",
		rule:    "KilledIsSilent",
		text:    "although it was killed",
	}, {
		student: "kim",
		test:    "TestKilledServersAreSilent4A",
		rule:    "ChannelStaysOpen",
		text:    "closed the channel to its service",
	}, {
		student: "lea",
		test:    "TestSnapshotsTrimTheLog4D",
		rule:    "StoppedClock",
		text:    "in (*Raft).Snapshot, for a locked mutex",
		where:   `which waits for a select at apply\.go:\d+, in \(\*Raft\)\.handOver`,
	}, {
		student: "nora",
		test:    "TestServersAreAdded4E",
		rule:    "StoppedClock",
		text:    "in (*Raft).GetState, for a locked mutex",
		where:   `by this goroutine itself, if one of its callers locked it: members\.go:\d+, in \(\*Raft\)\.ChangeServers`,
	}, {
		student: "pia",
		test:    "TestInitialElection4A",
		rule:    "Panic",
		text:    "send on closed channel",
		where:   `(?m)^at election\.go:\d+ in \(\*Raft\)\.handleVoteReply$`,
	}, {
		student: "hugo",
		test:    "TestNewServerWaitsAndVotes4E",
		rule:    "BusyLoop",
		text:    "and never waits",
		where:   `(?m)^called from election\.go:\d+, in \(\*Raft\)\.runElectionTimer$`,
	}})
}

// If a call of a client never returns, the report has the place where the client waits.
func TestCostlyBadServicesGetASentence(t *testing.T) {
	runnertest.Costly(t)
	getASentence(t, "lab5-kvraft", "TestSnapshotReplacesTheState5B", []badSample{{
		student: "gina",
		test:    "TestLeaderCrashes5A",
		rule:    "Progress",
		text:    "did not return within",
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
	sources, _, err := intake.Discover([]string{dir}, lab.Dirs())
	require.NoError(t, err)
	// The gradings take turns with one store, so that only the first builds and runs the stubs.
	db, err := store.Open(t.Context(), filepath.Join(t.TempDir(), "runs.db"), store.Work)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, db.Close()) })
	for _, b := range bad {
		t.Run(b.student, func(t *testing.T) {
			some := *lab.Plain()
			some.Parts = nil
			for _, name := range []string{b.test, healthy} {
				test, err := lab.Test(name)
				require.NoError(t, err)
				some.Parts = append(some.Parts, marks.Part{Name: name[len(name)-2:], Tests: []marks.Test{test}})
			}
			at := slices.IndexFunc(sources, func(h intake.Source) bool { return h.Student == b.student })
			require.GreaterOrEqual(t, at, 0)
			grade := gradeOnce(t, db, &some, sources[at])[0]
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

// All submissions of the sample classes can be made from the references.
func TestSampleClassesCanBeMade(t *testing.T) {
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		if !disk.Exists("samples/class/"+lab.Dir) && !ci.IsEditorial() {
			continue
		}
		dir := t.TempDir()
		n, err := recipe.WriteClass(course, lab, dir, 0)
		require.NoError(t, err)
		found, leftOut, err := intake.Discover([]string{dir}, lab.Dirs())
		require.NoError(t, err)
		require.Len(t, found, n)
		require.Empty(t, leftOut)
	}
	_, err := recipe.WriteClass(course, &marks.Lab{Dir: "lab9-none"}, t.TempDir(), 0)
	require.ErrorContains(t, err, "lab9-none")
}

// Each sample class belongs to a lab.
func TestNoOrphanClasses(t *testing.T) {
	classes, err := filepath.Glob("samples/class/*")
	require.NoError(t, err)
	for _, class := range classes {
		_, err := marks.FindLab(labs, filepath.Base(class))
		require.NoError(t, err)
	}
}

// A service whose Raft does not compile earns no points, and its report shows the result on the reference.
func TestCostlyAServiceOnABadRaft(t *testing.T) {
	runnertest.Costly(t) // TestReportsOnSets has such a submission of a small lab
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab5-kvraft")
	require.NoError(t, err)
	test, err := lab.Test("TestOneClient5A")
	require.NoError(t, err)
	some := *lab.Plain()
	some.Parts = []marks.Part{{Name: "5A", Tests: []marks.Test{test}}}
	_, files, err := recipe.Submission(course, lab, "samples/class/lab5-kvraft/eve.txtar")
	require.NoError(t, err)
	grade := gradeOnce(t, nil, &some, sourceOf(t, "eve", files))[0]
	require.Zero(t, grade.Points)
	require.Equal(t, marks.Own, grade.Base)
	require.Regexp(t, `^lab4-raft/election\.go:\d+:\d+: .*termOfLast undefined`, grade.Rejection.Lines[0])
	require.Equal(t, marks.Reference, grade.Other.Base)
	require.Equal(t, float64(test.Points), grade.Other.Points)
}

// A class gets its pages: questions for the reference and for the part of a program that compiles, and the reason why
// there are none for the stubs. Others are not selected.
func TestCostlyInterview(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab2-election")
	require.NoError(t, err)
	class := t.TempDir()
	out := filepath.Join(t.TempDir(), "interview")
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	stubs, err := course.Stubs(lab)
	require.NoError(t, err)
	pack := func(w io.Writer) error { return disk.WriteZip(w, reference, nil) }
	require.NoError(t, disk.Create(filepath.Join(class, "ada.zip"), pack))
	require.NoError(t, disk.ReplaceAll(filepath.Join(class, "ben"), stubs))
	reference["ring.go"] = append(reference["ring.go"], "\nvar _ int = true\n"...)
	reference["bully.go"] = append(reference["bully.go"], "\nvar _ int = true\n"...)
	require.NoError(t, disk.ReplaceAll(filepath.Join(class, "finn"), reference))
	roster := filepath.Join(t.TempDir(), "class.csv")
	require.NoError(t, os.WriteFile(roster, []byte("name,login\nAda Lovelace,ada\n"), 0o644))
	require.NoError(t, disk.ReplaceAll(filepath.Join(class, "grace"), reference))

	interviewWith := func(students string) error {
		return runGrader(t, "interview", "-unsafe", "-lab", lab.Dir, "-parts", "2A",
			"-students", students, "-roster", roster, "-o", out, class)
	}
	require.NoError(t, interviewWith("ada,ben,finn"))
	questions := runnertest.ReadText(t, filepath.Join(out, "students", "ada.html"))
	require.Contains(t, questions, "Ada Lovelace")
	require.Contains(t, questions, "<h2>1. 2A: mutual exclusion")
	answers := runnertest.ReadText(t, filepath.Join(out, "staff", "ada.html"))
	require.Contains(t, answers, "<b>Answer:</b>")
	require.Contains(t, answers, "In this program: coordinator.go")
	require.Contains(t, runnertest.ReadText(t, filepath.Join(out, "staff", "ben.html")), "unchanged stubs")
	require.Contains(t, runnertest.ReadText(t, out, "staff", "finn.html"), "Only part of the program compiles")
	students, err := os.ReadDir(filepath.Join(out, "students"))
	require.NoError(t, err)
	require.Len(t, students, 2, "ben has no questions")
	require.ErrorContains(t, interviewWith("alan"), "no submission from alan")
}

// A submission of lab 5 may lack the files of lab 4. Then the questions are about a program that runs on the reference,
// and so does its overlay.
func TestWithoutOtherLabs(t *testing.T) {
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab5-kvraft")
	require.NoError(t, err)
	files, err := course.Reference(lab.Alone())
	require.NoError(t, err)
	dir := filepath.Join(t.TempDir(), "ada")
	require.NoError(t, disk.ReplaceAll(dir, files))
	noSandbox := func(context.Context) (sandbox.Sandbox, error) { return nil, nil }
	for _, alone := range []bool{false, true} {
		options := grading.Options{Paths: []string{dir}, Jobs: 1, Alone: alone}
		c, err := grading.Find(t.Context(), course, lab, options, noSandbox)
		require.NoError(t, err)
		var said strings.Builder
		require.NoError(t, c.Preview.Summary(&said))
		require.Equal(t, alone, !strings.Contains(said.String(), "cannot be graded"))
	}
	out := t.TempDir()
	require.NoError(t, runGrader(t, "overlay", "-lab", lab.Dir, "-o", out, dir))
	raft, err := filepath.Glob(filepath.Join(out, lab.Dir, "*", "election.go"))
	require.NoError(t, err)
	require.NotEmpty(t, raft)
}

// Code for part 5E may be in a file that has the name of 5R's stub. The tests must still get that stub.
func TestOwnFileWithTheNameOfALaterStub(t *testing.T) {
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab5-kvraft")
	require.NoError(t, err)
	files, err := course.Reference(lab)
	require.NoError(t, err)
	sub, err := course.Read(sourceOf(t, "ada", files), lab)
	require.NoError(t, err)
	require.Empty(t, sub.StandIns)

	maps.DeleteFunc(files, func(name string, _ []byte) bool { return strings.HasPrefix(name, "group") })
	files["group.go"] = files["shards.go"]
	delete(files, "shards.go")
	sub, err = course.Read(sourceOf(t, "ben", files), lab)
	require.NoError(t, err)
	require.Equal(t, []string{"group.go"}, sub.StandIns)
	require.Equal(t, files["group.go"], sub.Files["own-group.go"])
}

// sourceOf writes the files of a student into a new folder.
func sourceOf(t *testing.T, student string, files map[string][]byte) intake.Source {
	t.Helper()
	dir := filepath.Join(t.TempDir(), student)
	require.NoError(t, disk.ReplaceAll(dir, files))
	return intake.Source{Student: student, Path: dir}
}

// gradeOnce grades submissions with one run of each test, without a sandbox. If db is nil, it uses a temporary store.
func gradeOnce(t *testing.T, db *store.Store, lab *marks.Lab, sources ...intake.Source) []*marks.Grade {
	t.Helper()
	grading := &batch.Grading{
		Course:   theCourse(t),
		Lab:      lab,
		Plan:     marks.Plan{Runs: 1, Salt: "test"},
		Jobs:     2,
		Scratch:  t.TempDir(),
		Progress: format.Silent{},
		Store:    db,
	}
	grades, err := grading.Grade(t.Context(), sources, func(*marks.Grade) error { return nil })
	require.NoError(t, err)
	return grades
}
