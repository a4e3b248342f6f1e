package cli

import (
	"context"
	"fmt"
	"os"

	"distlabs/grader/marks/settings"
	"distlabs/grader/release"
	"distlabs/grader/runner"
)

// courseNow returns the course as it is on disk. It reads no other folders of the checkout, which may hold the
// submissions of a whole class.
func courseNow(c *runner.Course) (*release.Course, error) {
	paths := append(harnessPaths(c), "go.sum", "LICENSE", "Makefile", "grader", "handouts", "solutions")
	tree, err := release.ReadPaths(c.Root, paths...)
	return &release.Course{Tree: tree, Labs: c.Labs, Settings: c.Settings}, err
}

// harnessVersion returns the version of the course as it is on disk; see [release.Course.Version].
func harnessVersion(c *runner.Course) (string, error) {
	tree, err := release.ReadPaths(c.Root, harnessPaths(c)...)
	source := &release.Course{Tree: tree, Labs: c.Labs}
	return source.Version(), err
}

// harnessPaths returns the files and folders on which the version of a course depends.
func harnessPaths(c *runner.Course) []string {
	paths := []string{"go.mod", "labgob", "labrpc"}
	for _, lab := range c.Labs {
		paths = append(paths, lab.Dir)
	}
	return paths
}

// courseAt resolves rev, and returns the commit and the course's files in it. The table of labs comes from this
// program, and the settings come from the disk.
func courseAt(
	ctx context.Context, c *runner.Course, repo *release.Repository, rev string,
) (from release.Commit, source *release.Course, err error) {
	if err := repo.HasCourse(ctx); err != nil {
		return from, nil, err
	}
	if from, err = repo.Commit(ctx, rev); err != nil {
		return from, nil, err
	}
	dirty, err := repo.Uncommitted(ctx)
	if err != nil {
		return from, nil, err
	}
	if dirty {
		warning := "uncommitted changes are not included, because this is built from commit "
		warning += from.Hash[:12]
		if c.Settings != nil {
			warning += "; only " + settings.File + " is read from the working tree"
		}
		fmt.Fprintln(os.Stderr, "grader:", warning)
	}
	source = &release.Course{Labs: c.Labs, Settings: c.Settings}
	if source.Tree, err = repo.Files(ctx, from); err != nil {
		return from, nil, err
	}
	for _, lab := range c.Labs {
		if len(source.Tree.Below(lab.Dir)) == 0 {
			return from, nil, fmt.Errorf("commit %.12s does not contain %s: use the grader from that commit",
				from.Hash, lab.Dir)
		}
	}
	source.Names, err = repo.Staff(ctx, from)
	return from, source, err
}
