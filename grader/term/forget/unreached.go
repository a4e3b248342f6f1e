package forget

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/people"
)

// restrictToOwnPaths hides the paths that didn't move with a report from the later steps, because they may belong to the
// original of a copy. It notes them for printUnreached, along with the paths that are gone.
func (f *eraser) restrictToOwnPaths(reports []*storedReport) {
	var own []string
	for _, r := range reports {
		if r.state == nil {
			continue
		}
		own = append(own, locate.Absolute(r.dir))
		f.otherPaths = append(f.otherPaths, r.state.Location.Others...)
		paths := []*string{&r.state.Roster, &r.state.Extensions, (*string)(&r.state.DB)}
		for i := range r.state.Paths {
			paths = append(paths, &r.state.Paths[i])
		}
		for _, path := range paths {
			f.noteIfMissing(*path)
			if r.state.Location.Owns(*path) {
				own = append(own, *path)
			} else {
				*path = ""
			}
		}
		r.state.Paths = slices.DeleteFunc(r.state.Paths, func(path string) bool { return path == "" })
	}
	f.otherPaths = slices.DeleteFunc(f.otherPaths, func(path string) bool { return slices.Contains(own, path) })
}

// isOther reports whether a path is one that the reports used only before a move or copy.
func (f *eraser) isOther(path string) bool {
	return slices.ContainsFunc(f.otherPaths, func(other string) bool { return disk.Same(other, path) })
}

// noteIfMissing notes a path that a report names, unless it exists or an interrupted command has deleted it.
func (f *eraser) noteIfMissing(path string) {
	if path != "" && !disk.Exists(path) && !slices.Contains(f.plan.Paths, locate.Absolute(path)) {
		f.missing = append(f.missing, locate.Absolute(path))
	}
}

// noteIfUnread notes a list that couldn't be read, unless it is missing or empty.
func (f *eraser) noteIfUnread(path string, err error) {
	if disk.Exists(path) && !errors.Is(err, people.ErrEmpty) {
		f.unread = append(f.unread, strings.ReplaceAll(err.Error(), path, locate.Short(path)))
	}
}

// printUnreached names the places that the staff have to check themselves.
func (f *eraser) printUnreached() {
	for _, path := range slices.Compact(slices.Sorted(slices.Values(f.otherPaths))) {
		if disk.Exists(path) {
			fmt.Printf("not changed: %s, which a report used before it was moved or copied. Delete any data about the "+
				"student there separately\n", format.Plain(locate.Short(path)))
		}
	}
	for _, path := range slices.Compact(slices.Sorted(slices.Values(f.missing))) {
		fmt.Printf("not found: %s. If it has moved, delete any data about the student there yourself\n",
			format.Plain(locate.Short(path)))
	}
	for _, why := range slices.Compact(slices.Sorted(slices.Values(f.unread))) {
		fmt.Printf("not read: %s. Delete any rows about the student in this list yourself\n", format.Plain(why))
	}
	f.printSpared()
}
