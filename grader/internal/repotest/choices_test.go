package repotest

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func prepareMake(t *testing.T) {
	enterRepository(t)
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	t.Setenv("MAKEFLAGS", "") // of the make that runs this test
}

// makePlan returns the commands and messages of a dry run, and whether make accepted the arguments.
func makePlan(arguments string) (plan string, ok bool) {
	out, err := exec.Command("make", strings.Fields("--dry-run "+arguments)...).CombinedOutput()
	return strings.Join(strings.Fields(string(out)), " "), err == nil
}

// For each target in make help, a lab or part either reaches a command or causes a message.
func TestMakeIgnoresNoChoice(t *testing.T) {
	prepareMake(t)
	targets := []string{"help"}
	for _, m := range regexp.MustCompile(`\bmake ([a-z-]+)`).FindAllStringSubmatch(output(t, "make", "help"), -1) {
		targets = append(targets, m[1])
	}
	require.Subset(t, targets, []string{"release", "lint", "uninstall"})
	slices.Sort(targets)
	for _, target := range slices.Compact(targets) {
		for choice, effect := range map[string]string{
			"LAB=lab2-election":          `(-labs?|tool lab \w+) lab2-election`,
			"LABS=lab2-election":         `(-labs?|tool lab \w+) lab2-election`,
			"PART=2B":                    `-parts? 2B`,
			"PARTS=2B":                   `-parts? 2B`,
			"LAB=lab2-election PART=2B":  `-parts? 2B`,
			"LAB=lab2-election PARTS=2B": `-parts? 2B`,
		} {
			plan, _ := makePlan(target + " packages= adapted= students= " + choice) // listing the packages is slow
			require.Regexp(t, effect+`|:\d+: (\*\*\* )?make `+target+` .*(LAB|PART)`, plan, "make %s %s", target, choice)
		}
	}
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
		{"release REFERENCE_RAFT=0", "REFERENCE_RAFT=1 or leave it out", false},
		{"release UNDO=no", "UNDO=1 or leave it out", false},
		{"release REFERENCE_RAFT=1", "-with-reference-raft", true},
		{"soak RACE=0 TEST=X", "-runs 200 -test 'X'", true},
		{"stress LAB=lab4-raft TEST=TestChurn4C", "-run 'TestChurn4C'", true},
		{"test LAB=lab4-raft RUN=Churn", "-run 'Churn'", true},
		{"release UNDO=1 LAB=lab1-clocks", "leave out LAB=lab1-clocks", false},
	} {
		plan, ok := makePlan(tc.arguments)
		require.Contains(t, plan, tc.want)
		require.Equal(t, tc.ok, ok, tc.arguments)
	}

	t.Setenv("LAB", "lab1-clocks")
	plan, _ := makePlan("release")
	require.NotContains(t, plan, "lab1-clocks", "an exported LAB is meant for make test")

	t.Setenv("REFERENCE_RAFT", "1")
	plan, _ = makePlan("release")
	require.Regexp(t, "set in your environment.*-with-reference-raft", plan)
}
