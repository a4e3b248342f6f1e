package release

import (
	"context"
	"regexp"
	"slices"
)

// madeFrom matches the line with the course's commit in the message of a release.
var madeFrom = regexp.MustCompile(`(?m)^Made from ([0-9a-f]+)\.$`)

// releaseRefs returns the places of a release branch. A new clone has only origin/BRANCH.
func releaseRefs(branch string) []string {
	return []string{"refs/heads/" + branch, "refs/remotes/origin/" + branch}
}

// LastSource returns the commit of the course from which the last release on a branch was made, or "" if there is none.
// It also looks at origin/BRANCH, because a new clone has no local branch.
func (g *Repository) LastSource(ctx context.Context, branch string) (string, error) {
	for _, ref := range releaseRefs(branch) {
		message, err := g.git(ctx, nil, "for-each-ref", "--format=%(contents)", ref)
		if err != nil {
			return "", err
		}
		if m := madeFrom.FindStringSubmatch(message); m != nil {
			return m[1], nil
		}
	}
	return "", nil
}

// HasReleased reports whether the last release on a branch, or on origin/BRANCH, includes the lab in the folder dir.
func (g *Repository) HasReleased(ctx context.Context, branch, dir string) bool {
	return slices.ContainsFunc(releaseRefs(branch), func(ref string) bool {
		_, err := g.git(ctx, nil, "cat-file", "-e", ref+":"+dir)
		return err == nil
	})
}

// Describe returns the commit that is checked out, with -dirty if files have uncommitted changes.
func (g *Repository) Describe(ctx context.Context) (string, error) {
	if err := g.HasCourse(ctx); err != nil {
		return "", err
	}
	return g.git(ctx, nil, "describe", "--always", "--dirty", "--abbrev=12", "--exclude=*")
}
