package release

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

// studentsRemote is the name of the students' repository.
const studentsRemote = "students"

// These git settings hold lists. The hook reads the first two.
const (
	privateRemotes = "distlabs.privateRemote" // further remotes that only the staff can read
	newSolutions   = "distlabs.newSolution"   // labs whose solutions may go to a new repository; the hook notes their use
	undoneReleases = "distlabs.undone"        // commits that a backup may still have
)

func (g *Repository) setting(ctx context.Context, key string) []string {
	values, _ := g.git(ctx, nil, "config", "--get-all", key) // it fails if there are none
	return strings.Split(values, "\n")
}

func (g *Repository) addSetting(ctx context.Context, key, value string) (err error) {
	if !slices.Contains(g.setting(ctx, key), value) {
		_, err = g.git(ctx, nil, "config", "--add", key, value)
	}
	return err
}

func (g *Repository) hasRemote(ctx context.Context, name string) bool {
	_, err := g.git(ctx, nil, "remote", "get-url", name)
	return err == nil
}

// AllowSolutions lets the next push take the solutions that the staff have just asked for to a repository without earlier
// releases. The hook would otherwise take them for last term's. Call it before the release is committed.
func (g *Repository) AllowSolutions(ctx context.Context, branch string, labs []string) error {
	_, notPublished := g.git(ctx, nil, "merge-base", "refs/remotes/"+studentsRemote+"/main", g.latest(ctx, branch))
	for _, lab := range labs {
		// A class that has the earlier releases needs no permission, and an unused one could last into the next term.
		if notPublished != nil || g.HasReleased(ctx, branch, solutions+"/"+lab) {
			if err := g.addSetting(ctx, newSolutions, lab); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkUnpublished returns an error if students may have a release. Otherwise it returns the remotes with a backup of it.
func (g *Repository) checkUnpublished(ctx context.Context, branch string, release Commit) (backups []string, err error) {
	backups, err = g.backupsOnly(ctx, branch, release)
	if err != nil || backups == nil || !g.hasRemote(ctx, studentsRemote) {
		return backups, err
	}
	if _, err := g.git(ctx, nil, "fetch", "--quiet", "--no-tags", studentsRemote); err != nil {
		return nil, fmt.Errorf("cannot check whether a colleague has published the last release: %w", err)
	}
	return g.backupsOnly(ctx, branch, release)
}

// backupsOnly is like checkUnpublished, but relies on earlier fetches and pushes.
func (g *Repository) backupsOnly(ctx context.Context, branch string, release Commit) (backups []string, err error) {
	refs, err := g.git(ctx, nil, "for-each-ref", "--format=%(refname:lstrip=2)", "--contains", release.Hash, "refs/remotes")
	var published []string
	for ref := range strings.FieldsSeq(refs) {
		switch remote, theirs, _ := strings.Cut(ref, "/"); {
		case theirs == "HEAD":
		case !g.isPrivate(ctx, remote) || theirs == "main": // students pull main, whatever the remote's name is
			published = append(published, ref)
		case theirs == branch:
			backups = append(backups, remote)
		}
	}
	if published != nil {
		return nil, fmt.Errorf("the last release on branch %s has already been published to %s", branch, strings.Join(published, ", "))
	}
	return backups, err
}

// isPrivate reports whether a remote is one of the staff's, by the same signs as the hook uses.
func (g *Repository) isPrivate(ctx context.Context, remote string) bool {
	if remote == studentsRemote {
		return false
	}
	staffFiles, _ := g.git(ctx, nil, "rev-list", "-1", "--full-history", "--remotes="+remote+"/*", "--", "solutions", "grader")
	return staffFiles != "" || slices.Contains(append(g.setting(ctx, privateRemotes), "origin", "updates"), remote)
}
