package fetch

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"distlabs/grader/commits"
	"distlabs/grader/internal/disk"
)

// checkOut makes the clone's files match a branch, and keeps a copy of the staff's edits. A student's commit can make this
// fail, for example with a file name that is too long for this computer. The grader doesn't need these files, because it
// can read the commit.
func (u *update) checkOut(ctx context.Context, branch commits.Branch) error {
	diff := func(filter, commit string) []string {
		return []string{"diff", "-z", "--name-only", "--no-renames", "--diff-filter=" + filter, commit, "--"}
	}
	// Comparing with the previous commit only saves time, and a new clone may lack that commit.
	if u.keepEdits(ctx, diff("d", cmp.Or(u.record.last().Commit, branch.Commit))) != nil {
		if err := u.keepEdits(ctx, diff("d", branch.Commit)); err != nil {
			return err
		}
	}
	if err := u.keepEdits(ctx, diff("D", branch.Commit)); err != nil { // untracked files that are in the commit's way
		return err
	}
	if _, err := u.git(ctx, "checkout", "--quiet", "--force", "--track", "-B", branch.Name, "refs/remotes/origin/"+branch.Name); err != nil {
		return err
	}
	if err := u.keepEdits(ctx, []string{"ls-files", "-z", "--others", "--exclude-standard"}); err != nil {
		return err
	}
	_, err := u.git(ctx, "clean", "--quiet", "--force", "-d")
	return err
}

// keepEdits copies the files that a git command lists into the record's folder, unless the student has pushed them.
func (u *update) keepEdits(ctx context.Context, list []string) error {
	names, err := u.run(u.command(ctx, list...))
	if err != nil {
		return err
	}
	folder := filepath.Join(RecordFolder(u.dir), "edits")
	for name := range strings.SplitSeq(names, "\x00") {
		path := filepath.Join(u.dir, name)
		if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || hasLink(u.dir, name) || u.wasPushed(ctx, name) {
			continue
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		if to := filepath.Join(folder, fmt.Sprintf("%.4x", sha256.Sum256(text)), name); !disk.Exists(to) {
			if err := disk.Replace(to, disk.FileMode, disk.Text(text)); err != nil {
				return err
			}
			u.result.EditsIn = folder
		}
	}
	return nil
}

// hasLink reports whether a file is below a link, which a student may have pointed out of the clone.
func hasLink(dir, name string) bool {
	for name = filepath.Dir(name); name != "."; name = filepath.Dir(name) {
		if _, err := os.Readlink(filepath.Join(dir, name)); err == nil {
			return true
		}
	}
	return false
}

// wasPushed reports whether a file's contents are in any commit that the server has shown.
func (c clone) wasPushed(ctx context.Context, name string) bool {
	blob, err := c.git(ctx, "hash-object", "--no-filters", "--", name)
	if err != nil {
		return false
	}
	found, err := c.git(ctx, "log", "-1", "--format=%H", "--remotes", "--glob="+commits.KeptRefs+"/*", "--find-object="+blob)
	return err == nil && found != ""
}
