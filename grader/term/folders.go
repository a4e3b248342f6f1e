package term

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/runner"
)

// Folders returns the folders in which commands look for reports, unless the staff name them.
func Folders() []string { return foldersAt("out") }

// foldersNear returns the folders in, next to and directly above a report's folder, and that folder itself.
func foldersNear(out string) []string {
	return slices.Sorted(slices.Values(foldersAt(filepath.Join(out, ".."), filepath.Clean(out))))
}

// foldersAt returns the folders directly in each of dirs, and dirs themselves. It lists each folder once.
func foldersAt(dirs ...string) []string {
	var all []string
	for _, dir := range dirs {
		entries, _ := os.ReadDir(dir) // it may not exist yet
		for _, entry := range entries {
			if !entry.Type().IsRegular() {
				all = append(all, filepath.Join(dir, entry.Name()))
			}
		}
		all = append(all, dir)
	}
	return withoutAliases(all)
}

// withoutAliases keeps one name for each folder, and prefers a name that isn't a link.
func withoutAliases(folders []string) (distinct []string) {
	var infos []os.FileInfo // of each distinct folder; nil if it can't be read
	for _, dir := range folders {
		info, _ := os.Stat(dir)
		i := slices.IndexFunc(infos, func(other os.FileInfo) bool { return os.SameFile(other, info) })
		if i < 0 {
			distinct = append(distinct, dir)
			infos = append(infos, info)
		} else if _, err := os.Readlink(distinct[i]); err == nil {
			distinct[i] = dir
		}
	}
	return distinct
}

// Finished returns the state of the finished report in a folder, or nil if there is none. A report that can't be read is
// an error, so that no caller overlooks it.
func Finished(ctx context.Context, dir string) (*grading.State, error) {
	if err := grading.Restore(ctx, dir); err != nil { // an interrupted change may have moved the state aside
		return nil, err
	}
	if !disk.Exists(filepath.Join(dir, grading.StateFile)) {
		return nil, nil
	}
	return grading.Read(dir)
}

// OpenAll returns the finished reports in [Folders]. It fails if a lab's newest report is damaged, because
// skipping it could make a command use an older one.
func OpenAll(c *runner.Course) (all []*grading.Stored, err error) {
	damage := make(map[string]error)
	for _, dir := range Folders() {
		switch stored, err := grading.Open(c, dir); {
		case err == nil:
			all = append(all, stored)
		case disk.IsDamaged(err):
			damage[dir] = err
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(damage)) {
		state, err := grading.Read(dir)
		isNewer := func(s *grading.Stored) bool { return s.Lab.Dir == state.Lab && s.When.After(state.When) }
		if err != nil || !slices.ContainsFunc(all, isNewer) {
			return nil, fmt.Errorf("cannot choose a report without -r, because %w", damage[dir])
		}
	}
	return all, nil
}

// NewestFolder returns the folder of the last grading in [Folders] that fits, or "".
func NewestFolder(fits func(*grading.State) bool) string {
	newest := new(grading.State)
	for _, dir := range Folders() {
		if state, err := grading.Read(dir); err == nil && state.When.After(newest.When) && fits(state) {
			newest = state
		}
	}
	return newest.Out
}

// Newest returns the report that was graded last. all must not be empty.
func Newest(all []*grading.Stored) *grading.Stored {
	return slices.MaxFunc(all, func(a, b *grading.Stored) int { return a.When.Compare(b.When) })
}

// WithoutSuperseded drops the reports that another one in the list has replaced, unless that would leave none.
func WithoutSuperseded(all []*grading.Stored) []*grading.Stored {
	current := slices.DeleteFunc(slices.Clone(all), func(old *grading.Stored) bool {
		return slices.ContainsFunc(all, func(newer *grading.Stored) bool {
			return old.RegradedTo != "" && disk.Same(old.RegradedTo, newer.Out) || old.IsBackupOf(newer)
		})
	})
	if len(current) == 0 {
		return all
	}
	return current
}

// IsSample reports whether a report is about a sample class.
func IsSample(state *grading.State) bool {
	return state.Sample || len(state.Paths) == 1 && IsFromMakeGrade(state.Paths[0])
}

// IsFromMakeGrade reports whether a path is in the folder for make grade's classes. Older versions didn't mark these
// classes or their reports.
func IsFromMakeGrade(path string) bool {
	return strings.Contains("/"+filepath.ToSlash(path), "/out/_class/")
}
