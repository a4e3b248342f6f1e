package intake

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

const inLFS = "package toy // in LFS\n"

// objectOf returns the path of a file in a git repository that Git LFS has fetched.
func objectOf(text string) string {
	sum := fmt.Sprintf("%x", sha256.Sum256([]byte(text)))
	return filepath.Join("lfs", "objects", sum[:2], sum[2:4], sum)
}

// Files in Git LFS are graded with their contents, in clones and bare repositories, and at an earlier commit.
func TestFilesInLFS(t *testing.T) {
	w := intaketest.NewWork(t)
	archive := intaketest.Packed(t, "lab.zip", intaketest.File("lab0-toy/greet.go"))
	w.Commit(1, map[string]string{
		"lab0-toy/counter.go":      string(pointerTo([]byte(inLFS))),
		"lab0-toy/counter_test.go": string(pointerTo([]byte("lost"))),
	})
	w.Commit(3, map[string]string{"lab0-toy/counter.go": "package toy // late\n"})
	bare := w.Bare()
	clone := filepath.Join(t.TempDir(), "ada")
	w.Git("clone", "-q", w.Dir, clone)
	before := Revision{Before: time.Date(2026, 11, 2, 0, 0, 0, 0, time.UTC)}
	for dir, repository := range map[string]string{bare: bare, clone: filepath.Join(clone, ".git")} {
		_, _, err := Source{Path: dir, Revision: before}.Read(nil)
		require.ErrorContains(t, err,
			"lab0-toy/counter.go: it is stored in Git LFS, and the repository does not have its contents")
		require.NotContains(t, err.Error(), filepath.Dir(dir))
		intaketest.Write(t, repository, map[string]string{objectOf(inLFS): inLFS})
		tree, _, err := Source{Path: dir, Revision: before}.Read(nil)
		require.NoError(t, err)
		require.Equal(t, inLFS, string(tree.Go["lab0-toy/counter.go"]))
	}

	// An archive can be in Git LFS, too.
	w = intaketest.NewWork(t)
	w.Commit(1, map[string]string{"lab.zip": string(pointerTo([]byte(archive)))})
	bare = w.Bare()
	intaketest.Write(t, bare, map[string]string{objectOf(archive): archive})
	tree, _, err := Source{Path: bare}.Read(nil)
	require.NoError(t, err)
	require.Equal(t, "package toy\n", string(tree.Go["lab0-toy/greet.go"]))
}

// The current files of a clone are the committed ones, whether Git LFS has replaced the pointers in it or not.
func TestCloneWithLFS(t *testing.T) {
	w := intaketest.NewWork(t)
	pointer := string(pointerTo([]byte(inLFS)))
	commit := w.Commit(1, map[string]string{"lab0-toy/counter.go": pointer})
	for _, current := range []string{pointer, inLFS, strings.ReplaceAll(pointer, "\n", "\r\n")} {
		intaketest.Write(t, w.Dir, map[string]string{
			"lab0-toy/counter.go":                  current,
			filepath.Join(".git", objectOf(inLFS)): inLFS,
		})
		tree, got, err := Source{Path: w.Dir}.Read(nil)
		require.NoError(t, err)
		require.Equal(t, inLFS, string(tree.Go["lab0-toy/counter.go"]))
		require.Equal(t, commit, got.ID)
		require.Empty(t, got.Uncommitted)
	}
	require.NoError(t, os.RemoveAll(filepath.Join(w.Dir, ".git", "lfs")))
	_, _, err := Source{Path: w.Dir}.Read(nil)
	require.ErrorContains(t, err, "run git lfs fetch --all")
}

// A pointer leads to no other file than one with its hash, and a submission without a repository has no contents
// for it.
func TestHostilePointers(t *testing.T) {
	secret := filepath.Join(t.TempDir(), "secret.go")
	require.NoError(t, os.WriteFile(secret, []byte(inLFS), 0o644))
	sum := fmt.Sprintf("%x", sha256.Sum256([]byte(inLFS)))
	right := string(pointerTo([]byte(inLFS)))
	link := func(from, to string) func(*testing.T, string) {
		return func(t *testing.T, dir string) {
			at := filepath.Join(dir, from)
			require.NoError(t, os.MkdirAll(filepath.Dir(at), 0o755))
			require.NoError(t, os.Symlink(to, at))
		}
	}
	stored := func(text string) func(*testing.T, string) {
		return func(t *testing.T, dir string) { intaketest.Write(t, dir, map[string]string{objectOf(inLFS): text}) }
	}
	for name, tc := range map[string]struct {
		pointer string
		prepare func(*testing.T, string)
		want    string
	}{
		"a path":           {strings.Replace(right, sum, secret, 1), nil, "cannot be read"},
		"a path with dots": {strings.Replace(right, sum, "../../../"+sum[:55], 1), nil, "cannot be read"},
		"capital letters":  {strings.Replace(right, sum, strings.ToUpper(sum), 1), stored(inLFS), "cannot be read"},
		"too short":        {strings.Replace(right, sum, sum[:63], 1), stored(inLFS), "cannot be read"},
		"no size":          {strings.Replace(right, "size 22", "size -1", 1), stored(inLFS), "cannot be read"},
		"another size":     {strings.Replace(right, "size 22", "size 21", 1), stored(inLFS), "another size"},
		"other contents":   {right, stored(strings.Replace(inLFS, "toy", "tax", 1)), "damaged"},
		"more contents":    {right, stored(inLFS + "\n"), "another size"},
		"a link to a file": {right, link(objectOf(inLFS), secret), "a link"},
		"a link inside": {right, func(t *testing.T, dir string) {
			intaketest.Write(t, dir, map[string]string{"other": inLFS})
			link(objectOf(inLFS), "../../../../other")(t, dir)
		}, "a link"},
		"a link to a folder": {right, link("lfs", filepath.Dir(secret)), "missing"},
		"a folder":           {right, stored(inLFS + "/x"), "another size"},
		"too large to be a number": {
			pointer: strings.Replace(right, "size 22", "size 99999999999999999999", 1),
			prepare: stored(inLFS),
			want:    "cannot be read",
		},
	} {
		t.Run(name, func(t *testing.T) {
			require.Contains(t, right, "size 22")
			dir := t.TempDir()
			if tc.prepare != nil {
				tc.prepare(t, dir)
			}
			text, err := fromLFS(dir, []byte(tc.pointer), maxFile)
			require.ErrorContains(t, err, tc.want)
			require.NotContains(t, err.Error(), filepath.Dir(secret))
			require.Empty(t, text)
		})
	}
	large, err := fromLFS("none", []byte(strings.Replace(right, "size 22", "size 99999999", 1)), maxFile)
	require.NoError(t, err)
	require.Len(t, large, maxFile+1, "it is refused because of its size")

	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{"counter.go": right, objectOf(inLFS): inLFS})
	_, _, err = Source{Path: dir}.Read(nil)
	require.ErrorContains(t, err, "counter.go: it is only a pointer of Git LFS")
}
