package main

import (
	"os/exec"
	"path"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/labcheck"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/tool/attempt"
)

// In the reference with only some parts, exactly these parts are begun, and the others are untouched.
func TestAttemptsOfTheReference(t *testing.T) {
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		choices := [][]string{partNames(lab)}
		for _, part := range partNames(lab) {
			choices = append(choices, []string{part})
		}
		if slices.Contains(partNames(lab), "4P") {
			choices = append(choices, []string{"4B", "4P"}) // Paxos saves its state, but Raft doesn't
		}
		for _, chosen := range choices {
			written, files, err := labcheck.ReferenceWith(course, lab, chosen...)
			require.NoError(t, err)
			attempts, err := course.Attempts(intake.Of("ada", files), lab)
			require.NoError(t, err)
			for _, part := range partNames(lab) {
				want := attempt.Untouched
				if slices.Contains(written, part) {
					want = attempt.Begun
				}
				assert.Equal(t, want, attempts[part].State, "part %s in a program with %v", part, written)
			}
		}
	}
}

// An update never changes the stubs that a student already has, so those of every release must count as untouched.
func TestStubsOfEveryReleaseAreUntouched(t *testing.T) {
	runnertest.Slow(t)
	course := theCourse(t)
	git := func(args ...string) ([]byte, error) {
		return exec.Command("git", append([]string{"-C", course.Root}, args...)...).Output()
	}
	versions := runnertest.ReadText(t, course.Path("grader/cli/versions.txt"))
	releases := regexp.MustCompile(`\b[0-9a-f]{7,40}\b`).FindAllString(versions, -1)
	require.NotEmpty(t, releases)
	for _, commit := range releases {
		if _, err := git("cat-file", "-e", commit); err != nil {
			t.Skipf("the git history lacks commit %s", commit)
		}
		for i := range course.Labs {
			lab := &course.Labs[i]
			files, err := course.Stubs(lab) // an update adds the files that are new
			require.NoError(t, err)
			for _, owner := range course.LabsOf(lab) {
				for base := range lab.FilesOf(owner, files) {
					if old, err := git("show", commit+":"+path.Join(owner.Dir, base)); err == nil {
						files[lab.Named(owner, base)] = old
					}
				}
			}
			untouched, err := course.Unwritten(intake.Of("ada", files), lab)
			require.NoError(t, err)
			assert.Equal(t, partNames(lab), untouched, "the stubs of %s", commit)
		}
	}
}

func partNames(lab *marks.Lab) (names []string) {
	for _, part := range lab.Parts {
		names = append(names, part.Name)
	}
	return names
}
