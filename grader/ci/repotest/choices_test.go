package repotest

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
)

func prepareMake(t *testing.T) {
	enterRepository(t)
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	t.Setenv("MAKEFLAGS", "") // of the make that runs this test
	t.Setenv("MAKELEVEL", "0")
}

// makePlan returns the commands and messages of a dry run, and whether make accepted the arguments.
func makePlan(arguments string) (plan string, ok bool) {
	out, err := exec.Command("make", strings.Fields("--dry-run --no-print-directory "+arguments)...).CombinedOutput()
	return strings.Join(strings.Fields(string(out)), " "), err == nil
}

// withoutLists keeps make from listing packages and files, which is slow.
const withoutLists = " packages= adapted= students= costly= no_vcs= programs= at_once= commit= "

// makeMessage matches the start of a warning or an error.
var makeMessage = regexp.MustCompile(`\S+:\d+: `)

// targetsInHelp returns the targets that make help mentions.
func targetsInHelp(t *testing.T) (targets []string) {
	for _, m := range regexp.MustCompile(`\bmake ([a-z-]+)`).FindAllStringSubmatch(output(t, "make", "help"), -1) {
		targets = append(targets, m[1])
	}
	require.Subset(t, targets, []string{"release", "lint", "uninstall"})
	slices.Sort(targets)
	return slices.Compact(targets)
}

// ourVariables returns the variables that the makefiles read or the list of targets describes. It doesn't use the
// Makefile's table, so that it finds the variables that are missing there.
func ourVariables(t *testing.T) (names []string) {
	notOptions := regexp.MustCompile(`^(MAKE|GO|DISTLABS_|GRADE_.*PARTS)|^(CURDIR|HOME|PATH|NAME|CGO_ENABLED|SUDO_UID)$`)
	for _, file := range []string{"Makefile", "labrpc/input.mk", "grader/staff.mk", "grader/docs/maintainers/targets.md"} {
		for _, m := range regexp.MustCompile(`\$\(([A-Z_]+)\)|\b([A-Z_]+)=`).FindAllStringSubmatch(runnertest.ReadText(t, file), -1) {
			if name := m[1] + m[2]; !notOptions.MatchString(name) {
				names = append(names, name)
			}
		}
	}
	require.Subset(t, names, []string{"RACE", "SEED", "RUNS", "PREFIX", "TESTS"})
	slices.Sort(names)
	return slices.Compact(names)
}

// For every pair of target and variable, the variable either changes the commands or is named in exactly one message.
func TestMakeIgnoresNoVariable(t *testing.T) {
	runnertest.Slow(t)
	prepareMake(t)
	commands := append(targetsInHelp(t), "help", "race")
	for i, target := range commands {
		if slices.Contains([]string{"test", "stress", "replay", "show", "lint"}, target) {
			commands[i] += " LAB=lab2-election"
		}
	}
	commands = append(commands, "test", "lint", "release UNDO=1")
	values := map[string]string{"LAB": "lab3", "LABS": "lab3", "PART": "2b", "PARTS": "2b"}
	variables := ourVariables(t)
	for _, command := range commands {
		// Other tests may create these folders meanwhile, which would change the plan.
		command += withoutLists + "--old-file=out --old-file=out/bin "
		usual, ok := makePlan(command)
		require.True(t, ok, usual)
		require.NotRegexp(t, makeMessage, usual)
		for _, name := range variables {
			typed := name + "=" + cmp.Or(values[name], "1")
			if strings.Contains(command, typed) {
				continue
			}
			plan, ok := makePlan(command + typed)
			messages := makeMessage.FindAllString(plan, -1)
			if messages == nil {
				require.True(t, ok, plan)
				require.NotEqual(t, usual, plan, "make %s silently ignores %s", command, typed)
				continue
			}
			require.Len(t, messages, 1, plan)
			require.Contains(t, plan, name)
			if ok {
				require.True(t, strings.HasSuffix(plan, usual), "make %s warns about %s, but uses it: %s", command, typed, plan)
			}
		}
	}
}

func TestMakeWarnsOnlyAboutItsOwnUnusedVariables(t *testing.T) {
	prepareMake(t)
	t.Setenv("RACE", "1")
	t.Setenv("SEED", "7")
	for _, arguments := range []string{
		"stress LAB=lab1 CC=clang GOFLAGS=-v DISTLABS_EDITORIAL=1",
		"lint stress LAB=lab1 RUNS=5",
		"build install PREFIX=/opt",
		"selftest chaos GROUPS=2",
		"test LAB=",
		"lint LAB=lab1 CC=/bin/sh GOCACHE=/tmp TMPDIR=/tmp SHELL=/bin/sh framework=labgob COLOUR=no-such-file",
	} {
		plan, ok := makePlan(arguments + withoutLists)
		require.True(t, ok, plan)
		require.NotRegexp(t, makeMessage, plan)
		require.NotRegexp(t, "-race|-seed 7", plan, "only typed variables are passed on")
	}
	plan, _ := makePlan("lint show LAB=lab1 SEED=1 RUNS=2")
	require.Len(t, makeMessage.FindAllString(plan, -1), 1, plan)

	t.Setenv("MAKELEVEL", "1")
	plan, _ = makePlan("race CHECK_RUNS=2")
	require.NotRegexp(t, makeMessage, plan, "a sub-make inherits its parent's variables")
}

func TestMakeShowsHowToGradeYourOwnClass(t *testing.T) {
	prepareMake(t)
	const command = "go run ./grader grade -lab lab1-clocks -o out/my-class-lab1-clocks FOLDER"
	require.Regexp(t, `For TAs\s+`+command, output(t, "make", "help"))
	plan, _ := makePlan("grade")
	require.Regexp(t, command+"'$", plan)

	folder := filepath.Join(t.TempDir(), "my class (1)")
	require.NoError(t, os.Mkdir(folder, 0o755))
	out, err := exec.Command("make", "--dry-run", "grade", "SUBMISSIONS="+folder, "roster=go.mod").CombinedOutput()
	require.NoError(t, err)
	require.Regexp(t, "ignores SUBMISSIONS=.* roster=go.mod.*"+command, string(out))
}

// With SOLUTIONS=1, make chooses the packages that contain the selected tests.
func TestMakeRunsHiddenTestsOnTheReference(t *testing.T) {
	prepareMake(t)
	const overlay, suite = "-overlay out/_overlay/lab1-clocks/overlay.json", " -package grader/hidden/lab1-clocks"
	files, err := filepath.Glob("grader/hidden/lab1-clocks/*_test.go")
	require.NoError(t, err)
	var hidden string
	for _, file := range files {
		if m := regexp.MustCompile(`func (Test\w+1[A-Z])\(`).FindStringSubmatch(runnertest.ReadText(t, file)); m != nil {
			hidden = m[1]
		}
	}
	for arguments, ending := range map[string]string{
		"test LAB=lab1 PART=1c":                overlay,
		"test LAB=lab1 TEST=TestOwn":           overlay,
		"test LAB=lab1 TEST=" + hidden:         overlay + suite,
		"replay LAB=lab1 TEST=" + hidden:       overlay + suite,
		"-C lab1-clocks stress TEST=" + hidden: overlay + suite,
		"test LAB=lab1 TEST=TestOwn|" + hidden: overlay + " && .*" + suite,
	} {
		plan, _ := makePlan(arguments + " SOLUTIONS=1")
		require.Regexp(t, "overlay -lab lab1-clocks [^&]*"+ending+"$", plan)
	}
	plan, _ := makePlan("test LAB=lab1 TEST=" + hidden)
	require.Contains(t, plan, "make test LAB=lab1 TEST="+hidden+" SOLUTIONS=1")
}

func TestMakeFollowsOrRejectsChoices(t *testing.T) {
	prepareMake(t)
	for _, tc := range []struct {
		arguments, want string
		ok              bool
	}{
		{"release LABS=lab1-clocks,lab2-election PARTS=1A,1B", "-labs lab1-clocks,lab2-election -parts 1A,1B", true},
		{"grade PART=4B", "-lab lab4-raft -parts 4B -runs", true},
		{"grade LAB=lab4-raft PART=", "-lab lab4-raft -runs", true},
		{"-C lab1-clocks test PARTS=1C,1D", "test lab1-clocks -part 1C,1D", true},
		{"test PART=4B", "add LAB=lab4-raft", false},
		{"check LABS=lab1-clocks,lab2-election", "one lab at a time", false},
		{"release LAB=lab1-clocks LABS=lab2-election", "only one of them", false},
		{"release PART=1A PARTS=1B", "only one of them", false},
		{"release lab1-clocks", `"lab1-clocks"`, false},
		{"release PARTS=1A, 1B", `"1B"`, false},
		{"release solutions", "grader solutions", true},
		{"release UNDO=1 TRIAL=1", "can't use TRIAL=1", false},
		{"release trial=1", "can't use trial=1", false},
		{"test LAB=lab1 SOLUTION=1", "ignores SOLUTION=1", true},
		{"release UNDO=no", "UNDO=1 or leave it out", false},
		{"soak RACE=0 TEST=X", "-runs 200 -test 'X'", true},
		{"stress LAB=lab4-raft TEST=TestChurn4C", "-run 'TestChurn4C'", true},
		{"test LAB=lab4-raft RUN=Churn", "ignores RUN=Churn", true},
		{"release UNDO=1 LAB=lab1-clocks", "can't use LAB=lab1-clocks", false},
		{"check PARTS=2B", "write LAB=lab2-election", false},
		{"test-all PART=2B", "write LAB=lab2-election", false},
		{"solutions LABS=lab2", "can't use LABS=lab2", false},
		{"test TEST=X", "add LAB=", false},
		{"test SOLUTIONS=1", "add LAB=", false},
		{"test LAB=lab4 SEED=7 RACE=0", "test lab4-raft -seed 7 -race=false", true},
		{"stress LAB=./lab4-raft/ SEED=7 RACE=1", "stress lab4-raft -runs 200 -seed 7 -race", true},
		{"replay LAB=lab4 TEST=TestX4A RUNS=3 RACE=1", "TestX4A -times 3 -race", true},
		{"test LAB=1", "test lab1-clocks", true},
		{"test LAB=9", "test 9", true},
		{"test 1", "make test LAB=1 ", false},
		{"grade LAB=4", "-lab lab4-raft -parts 4A,4E", true},
		{"grade", "-parts 1A,1B,1C,1D -runs 2 ", true},
		{"grade LAB=lab2", "-runs 3 ", true},
		{"grade LAB=lab4 RUNS=50 RACE=1", "-lab lab4-raft -parts 4A,4E -runs 50 -race", true},
		{"check RUNS=50 CHECK_RUNS=4", "ignores RUNS=50", true},
		{"check", "-runs 20 ", true},
		{"check RUNS=5", "-runs 5 ", true},
		{"family RUNS=5", "-runs 5", true},
		{"released LAB=lab4", "LAB='lab4-raft' .ci/released", true},
		{"show LAB=lab4 SEED=1", "uses only LAB, TEST.", true},
		{"race LAB=lab4", "make test LAB=lab4-raft RACE=1", true},
		{"test lab4-raft", "make test LAB=lab4-raft ", false},
		{"stress lab4 4b TEST=A|B", "make stress LAB=lab4 PART=4b TEST='A|B' ", false},
		{"lab4-raft", "make test LAB=lab4-raft ", false},
		{"grade lab4-raft/", "make grade LAB=lab4-raft/ ", false},
		{"grade handouts LAB=lab2", "go run ./grader grade -lab lab2-election -o out/my-class-lab2-election handouts ", false},
		{"-C lab2-election grade RUNS=5", "cd .. && make grade LAB=lab2-election RUNS=5 ", false},
		{"-C lab2-election solutions", "cd .. && make solutions .", false},
	} {
		plan, ok := makePlan(tc.arguments)
		require.Contains(t, plan, tc.want)
		require.Equal(t, tc.ok, ok, tc.arguments)
	}

	t.Setenv("LAB", "lab1-clocks")
	plan, _ := makePlan("release")
	require.NotContains(t, plan, "lab1-clocks", "an exported LAB is meant for make test")
}
