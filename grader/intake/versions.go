package intake

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"
	"unicode"

	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/stubs"
	"distlabs/labrpc/source"
)

// Browsers and file managers add a copy such as "raft (1).go" next to raft.go. Both declare the same
// names, so they do not compile together. A changed file is graded rather than an unchanged stub, and
// otherwise the one that was changed last. Only a commit or the student's own archive shows which one this
// is, because any download or copy changes the times on disk. Otherwise the names decide, and the other
// version is unread work.

// later compares the times of two files. It returns 0 if they do not show which file is newer.
func (t *Tree) later(a, b time.Time) int {
	areApart := calendar.IsClearlyBefore(a, b) || calendar.IsClearlyBefore(b, a)
	if t.changed == nil && !t.course.byFileTimes && calendar.LacksZone(a) != calendar.LacksZone(b) {
		areApart = a.Sub(b).Abs() > calendar.MaxOffset
	}
	if !calendar.IsKnown(a) || !calendar.IsKnown(b) || !areApart {
		return 0
	}
	return a.Compare(b)
}

// writtenAt returns when the student last changed a file, or zero if it isn't in one of their archives.
func (t *Tree) writtenAt(f *file) time.Time {
	if f.tree.in == nil && !t.course.byFileTimes {
		return time.Time{}
	}
	return f.at
}

// WrittenAt returns the time of the newest graded file in the student's archives, or zero. It reads the submission.
func (h Source) WrittenAt() (last time.Time) {
	tree, _, err := h.Read(nil)
	if err != nil {
		return last
	}
	for _, f := range tree.chosen {
		if at := tree.writtenAt(f); source.IsStudentFile(f.name) && calendar.IsKnown(at) && at.After(last) {
			last = at
		}
	}
	return last
}

// changedAt returns the time of the last change of a file or of the files in a folder, or zero.
func (t *Tree) changedAt(at string) (last time.Time) {
	if t.changed != nil {
		if _, isKnown := t.changeTimes[at]; !isKnown {
			t.changeTimes[at] = t.changed(at)
		}
		return t.changeTimes[at]
	}
	for name, f := range t.files {
		if (name == at || path.Dir(name) == at) && t.writtenAt(f).After(last) {
			last = t.writtenAt(f)
		}
	}
	return last
}

// compare returns a positive number if the file or folder a should be graded rather than b. It returns 0 only for two
// versions from the same commit, or when it imitates an older grader.
func (t *Tree) compare(a, b string) int {
	atA, atB := t.changedAt(a), t.changedAt(b)
	areCommitted := t.changed != nil && !atA.IsZero() && !atB.IsZero()
	if order := t.later(atA, atB); order != 0 || areCommitted || t.course.byFileTimes {
		return order
	}
	hasStubsName := func(name string) int { return min(1, len(t.course.stubs[path.Base(name)])) }
	return cmp.Or(calendar.CompareNumbers(a, b), hasStubsName(a)-hasStubsName(b), strings.Compare(b, a))
}

// newestFolder returns the folder that seems to be the newest, or else the first one.
func (t *Tree) newestFolder(dirs []string) string {
	if len(dirs) == 1 {
		return dirs[0]
	}
	best := slices.MaxFunc(dirs, t.compare)
	t.Warnings = append(t.Warnings, fmt.Sprintf("the submission has several folders named after the lab (%s). "+
		"Only %s was used", strings.Join(dirs, ", "), best))
	return best
}

// latest returns the file with the given path, which several submitted archives or folders may contain. It prefers work
// to a stub, then the newest version, then a loose file, and then the last one in the submission.
func (t *Tree) latest(name string) (*file, error) {
	var all []*file
	for f := t.files[name]; f != nil; f = f.older {
		all = append(all, f)
	}
	isStub := func(f *file) bool { return t.course.isStub(f.text) }
	if len(all) > 1 && !t.course.byFileTimes {
		if work := slices.DeleteFunc(slices.Clone(all), isStub); len(work) > 0 {
			all = work
		}
	}
	best := all[0]
	for _, f := range all[1:] {
		order := t.later(t.writtenAt(best), t.writtenAt(f))
		if bytes.Equal(f.text, best.text) {
			if order < 0 && !t.course.byFileTimes {
				best = f // a third version must be compared with the newer copy
			}
			continue
		}
		if order == 0 && (t.changed != nil || t.course.byFileTimes) {
			return nil, refusalf("%s and %s contain different versions of %s; submit one of them",
				format.Plain(f.from), format.Plain(best.from), path.Base(name))
		}
		newer, older := best, f
		if order < 0 || order == 0 && f.tree.in == nil { // an archive beside loose files is usually a backup
			newer, older = f, best
		}
		t.Warnings = append(t.Warnings, fmt.Sprintf("%s and %s contain different versions of %s. "+
			"The version in %s was used", older.from, newer.from, path.Base(name), newer.from))
		best = newer
	}
	return best, nil
}

// DropVersions leaves out duplicate versions of a file, such as "raft (1).go" next to raft.go. It keeps a
// changed file rather than a stub, and otherwise the one that seems newer. It returns an error if both are
// from the same commit. stubs holds the labs' unchanged files, in any order.
func (t *Tree) DropVersions(stubs [][]byte) error {
	declaring := make(map[string]string) // the file that declares a name in a folder
	for _, name := range slices.Sorted(maps.Keys(t.Go)) {
		if source.Excluded(name, t.Go[name]) != "" {
			continue
		}
		for _, symbol := range source.Declared(t.Go[name]) {
			symbol = path.Dir(name) + "/" + symbol
			other := declaring[symbol]
			if t.Go[other] != nil && other != name && t.areVersions(other, name) {
				if err := t.dropOne(other, name, stubs); err != nil {
					return err
				}
			}
			if t.Go[name] == nil {
				break
			}
			if t.Go[other] == nil {
				declaring[symbol] = name
			}
		}
	}
	return nil
}

// areVersions reports whether two files that declare the same name are versions of one file. Files from different
// archives are, whatever the student called them.
func (t *Tree) areVersions(a, b string) bool {
	areApart := t.chosen[a].tree.in != t.chosen[b].tree.in && source.PackageName(t.Go[a]) == source.PackageName(t.Go[b])
	return alike(path.Base(a), path.Base(b)) || areApart && !t.course.byFileTimes
}

// dropOne leaves out the older one of two versions.
func (t *Tree) dropOne(a, b string, stubFiles [][]byte) error {
	isStub := func(name string) bool {
		return slices.ContainsFunc(stubFiles, func(stub []byte) bool { return stubs.Untouched(t.Go[name], stub) })
	}
	drop := func(dropsA bool, why string) (older, newer string) {
		older, newer = b, a
		if dropsA {
			older, newer = a, b
		}
		delete(t.Go, older)
		t.leave(older, why+path.Base(newer))
		return older, newer
	}
	switch order := t.compare(a, b); {
	case bytes.Equal(t.Go[a], t.Go[b]):
		drop(len(a) > len(b), "a copy of ")
	case isStub(a) != isStub(b):
		drop(isStub(a), "the unchanged version of ")
	case order == 0:
		return refusalf("%s and %s are different versions of a file, "+
			"and their times do not show which one is newer; submit one of them", format.Plain(a), format.Plain(b))
	default:
		older, newer := drop(order < 0, "another version of ")
		t.Warnings = append(t.Warnings, fmt.Sprintf("%s and %s are versions of the same file. "+
			"Only %[2]s was used", older, newer))
	}
	return nil
}

// alike reports whether two files may be versions of one: their names begin with the same word, or one
// ends like "Copy of" the other.
func alike(a, b string) bool {
	a, b = strings.ToLower(a), strings.ToLower(b)
	return firstWord(a) == firstWord(b) || strings.HasSuffix(a, " "+b) || strings.HasSuffix(b, " "+a)
}

// firstWord returns the letters at the beginning of a name.
func firstWord(name string) string {
	if end := strings.IndexFunc(name, func(r rune) bool { return !unicode.IsLetter(r) }); end > 0 {
		return name[:end]
	}
	return name
}
