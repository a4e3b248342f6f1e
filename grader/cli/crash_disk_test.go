//go:build unix

package cli

import (
	"fmt"
	"hash/maphash"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/lock"
)

// An image holds everything below a folder, by absolute path.
type image map[string]imageEntry

type imageEntry struct {
	isFolder bool
	text     string
	modified time.Time
}

func imageOf(t *testing.T, root string) image {
	all := make(image)
	assert.NoError(t, filepath.Walk(root, func(path string, info fs.FileInfo, err error) error {
		if err != nil || info.IsDir() {
			all[path] = imageEntry{isFolder: true}
			return err
		}
		text, err := os.ReadFile(path)
		all[path] = imageEntry{text: string(text), modified: info.ModTime()}
		return err
	}))
	return all
}

// restore makes the folder look like the image again.
func (im image) restore(t *testing.T, root string) {
	now := imageOf(t, root)
	for path, e := range now {
		if im[path] != e {
			require.NoError(t, os.RemoveAll(path))
		}
	}
	for _, path := range slices.Sorted(maps.Keys(im)) {
		switch e := im[path]; {
		case now[path] == e:
		case e.isFolder:
			require.NoError(t, os.Mkdir(path, 0o755))
		default:
			require.NoError(t, os.WriteFile(path, []byte(e.text), 0o644))
			require.NoError(t, os.Chtimes(path, e.modified, e.modified))
		}
	}
}

// digest identifies the image. It ignores what is inside a draft, because grading never reads an old one, and
// the token in a lock.
func (im image) digest() uint64 {
	var sum maphash.Hash
	sum.SetSeed(digestSeed)
	for _, path := range slices.Sorted(maps.Keys(im)) {
		if !strings.Contains(filepath.Dir(path), grading.Draft) && filepath.Base(path) != lock.Name {
			maphash.WriteComparable(&sum, [2]string{path, im[path].text})
		}
	}
	return sum.Sum64()
}

var digestSeed = maphash.MakeSeed()

// A diskCache tracks what a power cut could lose.
type diskCache struct {
	contents map[string]bool // files that were written but not synced
	names    map[string]bool // paths that were created or renamed, and whose folder was not synced
}

// irreplaceable matches the files that can't be recomputed, and the journal's lists.
var irreplaceable = regexp.MustCompile(`/(card|record|uploads|overrides|corrections|grading|members|changes|committed)\.json$` +
	`|/(_code|_corrected|_lists)/|/book\.csv$`)

// apply notes an operation that is about to happen.
func (c diskCache) apply(op disk.Op) {
	switch op.Kind {
	case disk.Mkdir:
		for dir := op.Path; !disk.IsTaken(dir); dir = filepath.Dir(dir) {
			c.names[dir] = true
		}
	case disk.Write:
		c.contents[op.Path] = true
		c.names[op.Path] = true
	case disk.Flush:
		maps.DeleteFunc(c.contents, func(path string, _ bool) bool { return slices.Contains(op.Paths, path) })
		maps.DeleteFunc(c.names, func(path string, _ bool) bool { return slices.Contains(op.Paths, filepath.Dir(path)) })
	case disk.Move:
		for _, set := range []map[string]bool{c.contents, c.names} {
			for path := range maps.Clone(set) {
				if disk.IsBelow(op.Path, path) {
					delete(set, path)
					set[op.To+strings.TrimPrefix(path, op.Path)] = true
				}
			}
		}
		c.names[op.To] = true
	}
}

// atRisk returns the irreplaceable files in an image that a power cut could lose.
func (c diskCache) atRisk(im image) (paths []string) {
	for path := range im {
		isUnsynced := c.contents[path]
		for dir := path; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
			isUnsynced = isUnsynced || c.names[dir]
		}
		if isUnsynced && irreplaceable.MatchString(filepath.ToSlash(path)) && !strings.Contains(path, grading.Draft) {
			paths = append(paths, path)
		}
	}
	return paths
}

// check verifies that everything an operation depends on has been synced. im shows the files before the operation.
func (c diskCache) check(t *testing.T, op disk.Op, im image) {
	from, to := filepath.ToSlash(op.Path), filepath.ToSlash(op.To)
	switch {
	case strings.HasSuffix(to, "/committed.json"), op.Kind == disk.Remove && strings.Contains(from, "/_undo"):
		assert.Empty(t, c.atRisk(im), "unsynced before %v", op)
	case strings.Contains(to, "/_undo/old/"):
		assert.NotContains(t, fmt.Sprint(c.atRisk(im)), "changes.json", "unsynced before %v", op)
	case op.Kind == disk.Move && strings.Contains(from, "/_undo/pending/"):
		assert.NotRegexp(t, `committed\.json`, fmt.Sprint(c.atRisk(im)), "unsynced before %v", op)
	case irreplaceable.MatchString(to):
		assert.False(t, c.contents[op.Path], "unsynced before %v", op)
	}
}
