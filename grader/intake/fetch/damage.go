package fetch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/internal/disk"
)

// removeDanglingHead removes origin/HEAD if the student has deleted or renamed its branch, because that would look like
// damage. Its commands fail in a damaged clone, which isDamaged will then find.
func (c clone) removeDanglingHead(ctx context.Context) {
	const head = "refs/remotes/origin/HEAD"
	if _, err := c.git(ctx, "rev-parse", "--verify", head); showsDamage(err) {
		c.git(ctx, "symbolic-ref", "--delete", head)
	}
}

// isDamaged reports whether git can't read a part of the clone. A successful fetch doesn't rule that out, because it
// reads only what has changed. A clone that is too large to check within the limit counts as intact.
func (c clone) isDamaged(ctx context.Context, limit time.Duration) bool {
	if info, err := os.Stat(filepath.Join(c.gitDir(), "config")); disk.Missing(err) || err == nil && info.Size() == 0 {
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if _, err := c.git(ctx, "fsck", "--no-dangling", "--no-reflogs"); !showsDamage(err) {
		return false
	}
	// fsck also objects to things that a new clone would have too, such as a malformed email address in a commit.
	if _, err := c.git(ctx, "fsck", "--no-dangling", "--no-reflogs", "--connectivity-only"); err != nil {
		return showsDamage(err)
	}
	if objects, _ := c.git(ctx, "cat-file", "--batch-all-objects", "--batch-check"); strings.Contains(objects, " missing") {
		return true
	}
	readAll := c.command(ctx, "cat-file", "--batch-all-objects", "--unordered", "--batch")
	return showsDamage(c.runInto(io.Discard, readAll))
}

// checkReadable returns an error if this account may not read all of the clone. To git, that looks like damage.
func (c clone) checkReadable() error {
	files, err := c.gitFiles()
	for path, info := range files {
		if !info.Mode().IsRegular() {
			continue
		}
		f, err := os.Open(path)
		if errors.Is(err, fs.ErrPermission) {
			return fmt.Errorf("%w; run grader fetch from the account that made the clones", err)
		}
		f.Close()
	}
	return err
}

// moveAside keeps a damaged clone, because it may have the only copy of work that a forced push has removed.
func (u *update) moveAside(ctx context.Context) error {
	if err := checkIdle(ctx, u.dir); err != nil {
		return fmt.Errorf("the clone is damaged, and a later fetch will replace it once it is no longer in use: %w", err)
	}
	aside := disk.Unused(filepath.Join(RecordFolder(u.dir), damagedClone))
	if err := disk.Rename(u.dir, aside); err != nil {
		return err
	}
	u.result.MovedTo = aside
	return disk.Sync(RecordFolder(u.dir))
}

// damagedClones returns the paths of a clone's predecessors that were moved aside.
func damagedClones(dir string) []string { return withPrefix(RecordFolder(dir), damagedClone) }

// rescue copies the recorded commits that the server no longer has from older clones. It returns how many of them
// can't be read there either.
func (c clone) rescue(ctx context.Context, r Record, oldClones []string) (lost int, err error) {
	var sources []string
	for _, dir := range oldClones {
		sources = append(sources, strconv.Quote(clone{dir: dir}.objects())) // a path may contain the separator
	}
	alternates := "GIT_ALTERNATE_OBJECT_DIRECTORIES=" + strings.Join(sources, string(filepath.ListSeparator))
	seen := map[string]bool{"": true}
	for _, s := range slices.Backward(r.Fetches) {
		if seen[s.Commit] {
			continue
		}
		seen[s.Commit] = true
		if _, err := c.git(ctx, "cat-file", "-e", s.Commit); err != nil {
			isCopied, err := c.copyCommit(ctx, s.Commit, alternates)
			if err != nil {
				return 0, err
			} else if !isCopied {
				lost++
				continue
			}
		}
		if err := c.gitAll(ctx, keeping(s.Commit)); err != nil {
			return 0, err
		}
	}
	return lost, nil
}

// copyCommit returns false if the commit or a part of its history can't be read. Reading and writing are separate steps,
// so that a full disk isn't mistaken for a lost commit.
func (c clone) copyCommit(ctx context.Context, commit, alternates string) (bool, error) {
	read := func(input string, args ...string) (string, error) {
		cmd := c.command(ctx, args...)
		cmd.Env = append(cmd.Env, alternates)
		cmd.Stdin = strings.NewReader(input)
		return c.run(cmd)
	}
	objects, err := read("", "rev-list", "--objects", commit, "--not", "--all")
	var pack string
	if err == nil {
		pack, err = read(objects, "pack-objects", "--quiet", "--stdout")
	}
	if showsDamage(err) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	write := c.command(ctx, "index-pack", "--stdin")
	write.Stdin = strings.NewReader(pack)
	_, err = c.run(write)
	return err == nil, err
}
