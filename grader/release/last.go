package release

import (
	"context"
	"regexp"
)

// madeFrom matches the line with the course's commit in the message of a release.
var madeFrom = regexp.MustCompile(`(?m)^Made from ([0-9a-f]+)\.$`)

// LastSource returns the commit of the course from which the last release on a branch was made, or "" if there is none.
// It also looks at origin/BRANCH, because a new clone has no local branch.
func (g *Repository) LastSource(ctx context.Context, branch string) (string, error) {
	for _, ref := range []string{"refs/heads/" + branch, "refs/remotes/origin/" + branch} {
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

// Describe returns the commit that is checked out, with -dirty if files have uncommitted changes.
func (g *Repository) Describe(ctx context.Context) (string, error) {
	if err := g.HasCourse(ctx); err != nil {
		return "", err
	}
	return g.git(ctx, nil, "describe", "--always", "--dirty", "--abbrev=12", "--exclude=*")
}
