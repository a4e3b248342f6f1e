package fetch

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/disk"
)

func (c clone) gitDir() string { return filepath.Join(c.dir, ".git") }

func (c clone) objects() string { return filepath.Join(c.gitDir(), "objects") }

// gitFiles returns the files and folders in .git, by path.
func (c clone) gitFiles() (map[string]fs.FileInfo, error) {
	found := make(map[string]fs.FileInfo)
	err := filepath.Walk(c.gitDir(), func(path string, info fs.FileInfo, err error) error {
		if err == nil {
			found[path] = info
		} else if !disk.Missing(err) {
			return err
		}
		return nil
	})
	return found, err
}

// isEmpty reports whether the clone certainly has no objects.
func (c clone) isEmpty() bool {
	files, err := c.gitFiles()
	for path, info := range files {
		if !info.IsDir() && disk.IsBelow(c.objects(), path) {
			return false
		}
	}
	return err == nil
}

// sync makes everything durable that git has written since a time, and the paths to the clone and its record. Git
// doesn't sync folders, and versions before 2.36 ignore core.fsync.
func (c clone) sync(since time.Time) error {
	files, err := c.gitFiles()
	if err != nil {
		return err
	}
	since = since.Add(-time.Minute) // the file system's clock may be behind ours
	folder := filepath.Dir(c.dir)
	paths := []string{c.dir, folder, filepath.Join(folder, recordsFolder)}
	for path, info := range files {
		if (info.IsDir() || info.Mode().IsRegular() && !c.isTemporary(path)) && info.ModTime().After(since) {
			paths = append(paths, path)
		}
	}
	return disk.Sync(paths...)
}

// protectPassword hides the files in which git stores URLs from other accounts, if the old or new URL has a password.
// The password must stay in the clone, because the staff push feedback to its URL. Git keeps these permissions.
func (c clone) protectPassword() {
	config, _ := os.ReadFile(filepath.Join(c.gitDir(), "config"))
	hasLogin := func(line string) bool { return loginIn(strings.TrimPrefix(strings.TrimSpace(line), "url = ")) != "" }
	if hasLogin(c.url) || slices.ContainsFunc(strings.Split(string(config), "\n"), hasLogin) {
		for _, name := range []string{"config", "FETCH_HEAD", "logs", "reftable"} {
			makePrivate(filepath.Join(c.gitDir(), name))
		}
	}
}

// makePrivate ignores errors, because some file systems have no permissions.
func makePrivate(path string) {
	if info, err := os.Stat(path); err == nil {
		_ = os.Chmod(path, info.Mode()&^0o077)
	}
}

// withPrefix returns the paths in a folder whose names begin with a prefix.
func withPrefix(dir, prefix string) (paths []string) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), prefix) {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths
}

func isRegular(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

func resolved(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}
