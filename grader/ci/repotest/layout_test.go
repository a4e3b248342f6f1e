package repotest

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/labrpc/course"
)

// shippedLabs are the labs of the course. An instructor may add others.
var shippedLabs = []string{"lab1-clocks", "lab2-election", "lab3-chord", "lab4-raft", "lab5-kvraft"}

// The top level is fixed. Names that begin with a dot, and files that git does not track, are not checked.
func TestTheTopLevelIsFixed(t *testing.T) {
	ci.Editorial(t)
	enterRepository(t)
	out, err := exec.Command("git", "ls-files", "-z").Output()
	if err != nil || len(out) == 0 {
		t.Skip("the course is not in a git repository")
	}
	fixed := []string{
		"go.mod", "go.sum", "README.md", "LICENSE", "Makefile",
		"labrpc", "labgob", "solutions", "grader", "handouts",
	}
	for name := range strings.SplitSeq(strings.TrimSuffix(string(out), "\x00"), "\x00") {
		top, _, _ := strings.Cut(name, "/")
		allowed := slices.Contains(fixed, top) || course.IsLab(top) || strings.HasPrefix(top, ".")
		require.True(t, allowed, "%s adds %s to the top level: move it into one of the folders", name, top)
	}
}

// In a lab's folder, each target for students runs the command that it runs at the top with LAB.
func TestMakeWorksInEachLab(t *testing.T) {
	enterRepository(t)
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	t.Setenv("MAKEFLAGS", "") // of the make that runs this test
	for _, lab := range shippedLabs {
		for _, target := range []string{"test", "stress", "replay", "show", "lint"} {
			args := []string{"--dry-run", "--no-print-directory", target, "PART=1C", "TEST=TestX1C", "SEED=7"}
			atTop := output(t, "make", append(args, "LAB="+lab)...)
			inLab := output(t, "make", append(args, "-C", lab)...)
			_, arguments, _ := strings.Cut(atTop, "go tool lab ")
			require.Contains(t, arguments, target+" "+lab)
			command := "go -C .. tool lab " + arguments
			require.True(t, strings.HasSuffix(inLab, command), "make %s in %s runs:\n%s", target, lab, inLab)
		}
	}
}
