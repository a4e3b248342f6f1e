package fetch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/disk"
	"distlabs/grader/internal/commits"
	"distlabs/grader/say"
)

// A clone is the staff's copy of a repository.
type clone struct {
	dir string // an absolute path
	url string
}

// update makes the clone's branches and HEAD match the server. It returns the default branch, which is zero if the
// repository is empty. lastBranch is the default branch at the previous fetch, or "".
func (c clone) update(ctx context.Context, lastBranch string) (commits.Branch, error) {
	listing, err := runGit(ctx, "ls-remote", "--symref", "--", c.url, "HEAD", "refs/heads/*")
	if err != nil {
		return commits.Branch{}, err
	}
	name, unclear := defaultBranch(listing, lastBranch)
	if err := c.download(ctx, listing != ""); err != nil {
		return commits.Branch{}, cmp.Or(c.checkFormat(ctx, listing), err)
	}
	if name == "" {
		return commits.Branch{}, unclear
	}
	remote := "refs/remotes/origin/" + name
	commit, err := c.git(ctx, "rev-parse", "--verify", remote+"^{commit}")
	if err != nil {
		return commits.Branch{}, err
	}
	commands := [][]string{{"update-ref", commits.KeptRefs + "/" + commit, commit}}
	if lastBranch != "" && lastBranch != name { // it could be in the way, because main and main/lab1 can't both exist
		commands = append(commands, []string{"update-ref", "-d", "refs/heads/" + lastBranch})
	}
	commands = append(commands,
		[]string{"update-ref", "refs/heads/" + name, commit},
		[]string{"symbolic-ref", "HEAD", "refs/heads/" + name},
	)
	return commits.Branch{Name: name, Commit: commit}, c.gitAll(ctx, commands...)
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

// checkOut makes the clone's files match a branch. A student's commit can make this fail, for example with a file name
// that is too long for this computer. The grader doesn't need these files, because it can read the commit.
func (c clone) checkOut(ctx context.Context, branch string) error {
	return c.gitAll(ctx,
		[]string{"checkout", "--quiet", "--force", "--track", "-B", branch, "refs/remotes/origin/" + branch},
		[]string{"clean", "--quiet", "--force", "-d"},
	)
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
		say.Plain(strings.Join(names, ", ")))
}

// download creates the clone, or fetches the server's branches and tags into it.
func (c clone) download(ctx context.Context, serverHasCommits bool) error {
	if !disk.Exists(c.gitDir()) {
		if entries, _ := os.ReadDir(c.dir); len(entries) > 0 {
			return fmt.Errorf("%s exists but isn't a clone; move it somewhere else", c.dir)
		}
		return c.create(ctx)
	}
	anyRef, err := c.git(ctx, "for-each-ref", "--count=1")
	if err != nil {
		return err
	}
	if anyRef == "" && serverHasCommits {
		// Older versions of git can't tell an empty repository's hash function, so the clone may have the wrong one.
		return c.create(ctx)
	}
	fetch := []string{"fetch", "--quiet", "--force", "--prune", "--no-recurse-submodules"}
	if disk.Exists(filepath.Join(c.gitDir(), "shallow")) {
		fetch = append(fetch, "--unshallow")
	}
	fetch = append(fetch, "--", c.url, "+refs/heads/*:refs/remotes/origin/*", "+refs/tags/*:refs/tags/*")
	return c.gitAll(ctx, fetch, []string{"config", "--", "remote.origin.url", c.url})
}

// create clones the repository into a hidden folder first, so that a grading never finds half of a clone.
func (c clone) create(ctx context.Context) error {
	unfinished := filepath.Join(RecordFolder(c.dir), "unfinished")
	if err := os.RemoveAll(unfinished); err != nil {
		return err
	}
	_, err := runGit(ctx, "clone", "--quiet", "--no-local", "--no-checkout", "--template=", "--origin=origin",
		"--", c.url, unfinished)
	if err == nil {
		clone{dir: unfinished}.git(ctx, "checkout", "--quiet") // checkOut will report a failure
		err = ctx.Err()
	}
	if err == nil {
		err = errors.Join(os.RemoveAll(c.dir), os.Rename(unfinished, c.dir))
	}
	return errors.Join(err, os.RemoveAll(unfinished))
}

func (c clone) gitDir() string { return filepath.Join(c.dir, ".git") }

// git runs a command in the clone. Naming both folders keeps git from using a repository further up if the clone is
// damaged.
func (c clone) git(ctx context.Context, args ...string) (string, error) {
	return runGit(ctx, append([]string{"-C", c.dir, "--git-dir=.git", "--work-tree=."}, args...)...)
}

// gitAll runs commands in the clone until one fails.
func (c clone) gitAll(ctx context.Context, commands ...[]string) error {
	for _, args := range commands {
		if _, err := c.git(ctx, args...); err != nil {
			return err
		}
	}
	return nil
}
