package cli

import (
	"context"
	"fmt"
	"os"

	"distlabs/grader/internal/settings"
	"distlabs/grader/release"
	"distlabs/grader/trial"
)

// courseNow returns the course as it is on disk.
func courseNow(c *trial.Course) (*release.Course, error) {
	tree, err := release.ReadFolder(c.Root)
	return &release.Course{Tree: tree, Labs: c.Labs, Settings: c.Settings}, err
}

// courseAt resolves rev, and returns the commit and the course's files in it. The table of labs comes from this
// program, and the settings come from the disk.
func courseAt(
	ctx context.Context, c *trial.Course, repo *release.Repository, rev string,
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
		warning := "there are uncommitted changes; they are left out, because this is made from commit "
		warning += from.Hash[:12]
		if c.Settings != nil {
			warning += "; only " + settings.File + " counts as it is now"
		}
		fmt.Fprintln(os.Stderr, "grader:", warning)
	}
	source = &release.Course{Labs: c.Labs, Settings: c.Settings}
	if source.Tree, err = repo.Files(ctx, from); err != nil {
		return from, nil, err
	}
	for _, lab := range c.Labs {
		if len(source.Tree.Below(lab.Dir)) == 0 {
			return from, nil, fmt.Errorf("commit %.12s has no %s: run the grader of that commit", from.Hash, lab.Dir)
		}
	}
	source.Names, err = repo.Staff(ctx, from)
	return from, source, err
}
