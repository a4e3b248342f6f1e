package fetch

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
)

// A clone is the staff's copy of a repository.
type clone struct {
	dir string // an absolute path
	url string
}

// An update is one fetch into a clone.
type update struct {
	clone
	record    Record        // of the earlier fetches
	checkTime time.Duration // the limit for finding damage
	result    Result
}

// followServer makes the clone's branches and HEAD match the server. It returns the default branch, which is zero if the
// repository is empty.
func (u *update) followServer(ctx context.Context) (commits.Branch, error) {
	listing, err := u.connect(ctx, gitCommand, "ls-remote", "--symref", "--", u.url, "HEAD", "refs/heads/*")
	if err != nil {
		return commits.Branch{}, err
	}
	lastBranch := u.record.last().Branch
	name, unclear := defaultBranch(listing, lastBranch)
	if unclear != nil && !disk.Exists(u.dir) { // a clone without a HEAD would look like an empty submission
		return commits.Branch{}, unclear
	}
	if err := u.download(ctx, listing != ""); err != nil {
		return commits.Branch{}, cmp.Or(u.checkFormat(ctx, listing), err)
	}
	if name == "" {
		return commits.Branch{}, unclear
	}
	remote := "refs/remotes/origin/" + name
	commit, err := u.git(ctx, "rev-parse", "--verify", remote+"^{commit}")
	if err != nil {
		return commits.Branch{}, err
	}
	commands := [][]string{keeping(commit)}
	if lastBranch != "" && lastBranch != name { // it could be in the way, because main and main/lab1 can't both exist
		commands = append(commands, []string{"update-ref", "-d", "refs/heads/" + lastBranch})
	}
	commands = append(commands,
		[]string{"update-ref", "refs/heads/" + name, commit},
		[]string{"symbolic-ref", "HEAD", "refs/heads/" + name},
	)
	return commits.Branch{Name: name, Commit: commit}, u.gitAll(ctx, commands...)
}

// keeping returns the command that keeps a commit in the clone even after a forced push.
func keeping(commit string) []string {
	return []string{"update-ref", commits.KeptRefs + "/" + commit, commit}
}

// checkFormat returns an error if the clone and the server use different hash functions. listing is the output of git
// ls-remote.
func (c clone) checkFormat(ctx context.Context, listing string) error {
	ours, err := c.git(ctx, "for-each-ref", "--count=1", "--format=%(objectname)")
	if err != nil || ours == "" {
		return nil // the clone has no commits to compare
	}
	for line := range strings.Lines(listing) {
		theirs, _, _ := strings.Cut(line, "\t")
		if !strings.HasPrefix(theirs, "ref:") && len(theirs) != len(ours) {
			return fmt.Errorf("git can't update the clone, because one side uses SHA-1 and the other SHA-256. Move %s to "+
				"somewhere outside %s, and fetch again. Keep the old clone, because it may be the only copy of on-time work. "+
				"If a grade may depend on its commits, grade will leave it out of the upload and ask you",
				c.dir, filepath.Dir(c.dir))
		}
	}
	return nil
}

// defaultBranch finds the default branch in the output of git ls-remote. It returns "" if there are no branches.
func defaultBranch(listing, lastBranch string) (string, error) {
	var named, head string
	branches := make(map[string]string)
	for line := range strings.Lines(listing) {
		value, ref, _ := strings.Cut(strings.TrimSpace(line), "\t")
		if name, ok := strings.CutPrefix(value, "ref: refs/heads/"); ok && ref == "HEAD" {
			named = name
		} else if name, ok := strings.CutPrefix(ref, "refs/heads/"); ok {
			branches[name] = value
		} else if ref == "HEAD" {
			head = value
		}
	}
	if branches[named] != "" {
		return named, nil
	}
	// The server's HEAD names a branch that was never pushed, or the server shows only HEAD's commit.
	maps.DeleteFunc(branches, func(_, commit string) bool { return head != "" && commit != head })
	names := slices.Sorted(maps.Keys(branches))
	switch {
	case branches[lastBranch] != "":
		return lastBranch, nil
	case len(names) == 0:
		return "", nil
	case len(names) == 1:
		return names[0], nil
	}
	return "", fmt.Errorf("the repository has several branches (%s), but no default branch; set one on the server",
		format.Plain(strings.Join(names, ", ")))
}

// download creates the clone, or fetches the server's branches and tags into it.
func (u *update) download(ctx context.Context, serverHasCommits bool) error {
	if !disk.Exists(u.gitDir()) {
		entries, _ := os.ReadDir(u.dir)
		hasFiles := len(entries) > 0
		if hasFiles && !hasRecord(u.dir) || isRegular(u.dir) {
			return fmt.Errorf("%s exists but isn't a clone; move it somewhere else", u.dir)
		}
		return u.create(ctx, hasFiles)
	}
	u.removeDanglingHead(ctx)
	if u.isDamaged(ctx, u.checkTime) {
		if err := u.create(ctx, true); !errors.Is(err, errNoBetter) {
			return err
		}
	}
	anyRef, err := u.git(ctx, "for-each-ref", "--count=1")
	if err != nil {
		return err
	}
	if anyRef == "" && serverHasCommits {
		// Older versions of git can't tell an empty repository's hash function, so the clone may have the wrong one.
		hasLostBranches := !u.isEmpty()
		return u.create(ctx, hasLostBranches)
	}
	// A grading takes FETCH_HEAD as a sign that the staff have updated the clone by hand.
	fetch := []string{"fetch", "--quiet", "--force", "--prune", "--no-recurse-submodules", "--no-write-fetch-head"}
	if disk.Exists(filepath.Join(u.gitDir(), "shallow")) {
		fetch = append(fetch, "--unshallow")
	}
	fetch = append(fetch, "--", u.url, "+refs/heads/*:refs/remotes/origin/*", "+refs/tags/*:refs/tags/*")
	if _, err := u.connect(ctx, u.command, fetch...); err != nil {
		return err
	}
	_, err = u.git(ctx, "config", "--", "remote.origin.url", u.url)
	return errors.Join(err, disk.RemoveAll(filepath.Join(u.gitDir(), "FETCH_HEAD")))
}

// errNoBetter keeps a fault of the repository or of git's configuration from replacing the clone every hour.
var errNoBetter = errors.New("git fsck rejects a new clone too")

// create clones the repository into a hidden folder first, so that a grading never finds half of a clone. It then
// replaces the old clone, if there is one, which must be empty or damaged.
func (u *update) create(ctx context.Context, isDamaged bool) (err error) {
	if err := u.checkReadable(); err != nil {
		return err
	}
	work := filepath.Join(u.scratch(), rand.Text()) // an earlier fetch's git may still be cloning
	fresh := clone{dir: filepath.Join(work, "new"), url: u.url}
	if err := disk.MkdirAll(fresh.dir); err != nil { // under a default ACL, git would open it to every account
		return err
	}
	defer func() { err = errors.Join(err, disk.RemoveAll(work)) }()
	_, err = u.connect(ctx, gitCommand, "-C", work, "clone", "--quiet", "--no-local", "--no-checkout", "--template=",
		"--origin=origin", "--", u.url, fresh.dir)
	if err != nil {
		return err
	}
	fresh.protectPassword()
	fresh.git(ctx, "checkout", "--quiet") // checkOut will report a failure
	if isDamaged && fresh.isDamaged(ctx, u.checkTime) {
		return errNoBetter
	}
	lost, err := fresh.rescue(ctx, u.record, append(damagedClones(u.dir), u.dir))
	if err := cmp.Or(err, ctx.Err(), fresh.sync(time.Time{})); err != nil {
		return err
	}
	if isDamaged {
		err = u.moveAside(ctx)
	} else if disk.IsTaken(u.dir) {
		err = disk.Rename(u.dir, filepath.Join(work, "empty"))
	}
	if err != nil {
		return err
	}
	u.result.Lost = lost
	return disk.Rename(fresh.dir, u.dir)
}
