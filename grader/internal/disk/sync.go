package disk

import (
	"errors"
	"io/fs"
	"slices"

	"golang.org/x/sync/errgroup"
)

// concurrentSyncs is high because a file system commits the syncs that are waiting together.
const concurrentSyncs = 32

// Sync writes files and folders to the disk. For a folder, that covers the names in it, but not the files' contents. The
// paths must be on one disk. Missing ones are skipped.
func Sync(paths ...string) error {
	paths = slices.Compact(slices.Sorted(slices.Values(paths)))
	paths = slices.DeleteFunc(paths, func(path string) bool { return !IsTaken(path) })
	if len(paths) == 0 {
		return nil
	}
	return do(Op{Kind: Flush, Paths: paths}, func() error {
		var group errgroup.Group
		group.SetLimit(concurrentSyncs)
		for _, path := range paths[1:] {
			group.Go(func() error { return ignoreImpossible(syncPath(path, false)) })
		}
		if err := group.Wait(); err != nil {
			return err
		}
		return ignoreImpossible(syncPath(paths[0], true))
	})
}

// ignoreImpossible drops the error if a sync can never succeed, as on some shared drives, or in a folder that we may
// write to but not list. Failing would make the grader unusable there.
func ignoreImpossible(err error) error {
	if errors.Is(err, errors.ErrUnsupported) || errors.Is(err, fs.ErrPermission) {
		return nil
	}
	return err
}
