package release

import (
	"context"
	"regexp"
	"slices"
	"strings"
)

// madeFrom matches the line with the course's commit in the message of a release.
var madeFrom = regexp.MustCompile(`(?m)^Made from ([0-9a-f]+)\.$`)

// latest returns the last commit of a release branch, or "" if there is none. That is the one on origin/BRANCH if the local
// branch is behind it or, as in a new clone, doesn't exist. Releases that were undone here don't count.
func (g *Repository) latest(ctx context.Context, branch string) string {
	local := g.resolve(ctx, "refs/heads/"+branch)
	shared := g.resolve(ctx, "refs/remotes/origin/"+branch)
	for undone := g.setting(ctx, undoneReleases); slices.Contains(undone, shared) && shared != ""; {
		shared = g.resolve(ctx, shared+"^")
	}
	if shared == "" || shared == local {
		return local
	}
	message, _ := g.git(ctx, nil, "log", "-1", "--format=%B", shared, "--")
	if strings.Contains(message, marker) && (local == "" || g.isAncestor(ctx, local, shared)) {
		return shared
	}
	return local
}

// LastSource returns the commit of the course from which the last release on a branch was made, or "" if there is none.
func (g *Repository) LastSource(ctx context.Context, branch string) (string, error) {
	last := g.latest(ctx, branch)
	if last == "" {
		return "", ctx.Err()
	}
	message, err := g.git(ctx, nil, "log", "-1", "--format=%B", last, "--")
	if m := madeFrom.FindStringSubmatch(message); m != nil {
		return m[1], nil
	}
	return "", err
}

// HasReleased reports whether the last release on a branch includes the folder dir.
func (g *Repository) HasReleased(ctx context.Context, branch, dir string) bool {
	last := g.latest(ctx, branch)
	return last != "" && g.resolve(ctx, last+":"+dir) != ""
}

// Describe returns the commit that is checked out, with -dirty if files have uncommitted changes.
func (g *Repository) Describe(ctx context.Context) (string, error) {
	if err := g.HasCourse(ctx); err != nil {
		return "", err
	}
	return g.git(ctx, nil, "describe", "--always", "--dirty", "--abbrev=12", "--exclude=*")
}
