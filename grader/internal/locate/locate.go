// Package locate finds the paths that a report has stored, after the report was renamed, moved, copied or mounted
// elsewhere.
//
// A file with absolute paths also stores where its own folder was at the time:
//
//	move := locate.Since("/old/out/lab1", "/new/out/lab1")
//	path, isOwn := move.Follow("/old/submissions") // "/new/submissions", if that exists
package locate

import (
	"path/filepath"
	"regexp"
	"slices"

	"distlabs/grader/internal/disk"
)

// A Location is stored along with a report's paths. It is zero in the reports of earlier versions.
type Location struct {
	// Folder is the report's absolute path.
	Folder string `json:"folder"`

	// Others lists the paths that the report used before it was moved or copied. They may belong to the original, so
	// the report can read them but must not change them.
	Others []string `json:"others,omitempty"`

	// HasFollowed is true if a path outside the report was ever replaced by one beside the report's new place. That
	// is only a guess, because the files there may merely have the same names.
	HasFollowed bool `json:"followed,omitempty"`
}

// Owns reports whether a command may change a path on the report's behalf.
func (l Location) Owns(path string) bool { return !slices.Contains(l.Others, Absolute(path)) }

// Update notes that the report is now in dir, and replaces each stored path with its present version.
func (l *Location) Update(dir string, paths []*string) {
	move := Since(l.Folder, dir)
	others := slices.Clone(l.Others)
	if move.from != "" {
		others = append(others, move.from)
	}
	l.Folder = Absolute(dir)
	own := []string{l.Folder}
	var inUse []string
	for _, path := range paths {
		now, isOwn := move.Follow(*path)
		if now != *path {
			own = append(own, now)
			l.HasFollowed = l.HasFollowed || !disk.IsBelow(l.Folder, now)
		}
		if now != *path || !isOwn {
			others = append(others, *path)
		}
		*path = now
		inUse = append(inUse, now)
	}
	slices.Sort(others)
	l.Others = slices.DeleteFunc(slices.Compact(others), func(path string) bool {
		return slices.Contains(own, path) || !disk.Exists(path) && !slices.Contains(inUse, path)
	})
}

// A Move says where a folder was, and where it is now. In the zero Move, nothing has moved.
type Move struct{ from, to string }

// Since returns the move of dir since it had the absolute path was, which is "" if that is unknown.
func Since(was, dir string) Move {
	if was == "" || disk.Same(was, dir) {
		return Move{}
	}
	return Move{from: was, to: Absolute(dir)}
}

// asideName matches the subfolder into which a grading moves an earlier report.
var asideName = regexp.MustCompile(`^lab.*-\d{4}-\d\d-\d\d-\d{4}(-\d+)?$`)

// IsSetAside reports whether a folder holds a report that a later grading has replaced.
func IsSetAside(dir string) bool { return asideName.MatchString(filepath.Base(Absolute(dir))) }

// Follow returns where an absolute path is now. It prefers a version that has moved along with the folder. If there is
// none, the path stays as it is, and isOwn is true only if the folder was merely renamed.
func (m Move) Follow(path string) (now string, isOwn bool) {
	way, err := filepath.Rel(m.from, path)
	if m.from == "" || err != nil {
		return path, true
	}
	isInside := filepath.IsLocal(way)
	name := filepath.Base(m.to)
	wasSetAside := asideName.MatchString(name) && name != filepath.Base(m.from)
	switch {
	case isInside && (!wasSetAside || disk.Exists(filepath.Join(m.to, way))):
		return filepath.Join(m.to, way), true
	case wasSetAside:
		return Since(m.from, filepath.Dir(m.to)).Follow(path)
	}
	for _, dir := range []string{m.to, Real(m.to)} {
		if moved := filepath.Join(dir, way); disk.Exists(moved) && !disk.Same(moved, path) {
			return moved, true
		}
	}
	return path, !disk.Exists(m.from) && disk.Same(filepath.Dir(m.from), filepath.Dir(m.to))
}
