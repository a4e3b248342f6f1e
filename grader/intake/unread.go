package intake

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/stubs"
	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// The files that weren't graded may contain better work than those that were. A search looks into them, and reports each
// one unless it can see that there is no such work. It never changes which files are graded.

// A finding is a file with unread work.
type finding struct {
	file        *file
	why         string
	ifRejected  bool // see UnreadWork.IfRejected
	isMisplaced bool // it is a .go file outside the labs' folders
}

// A search looks for unread work in one submission.
type search struct {
	source Source
	tree   *Tree

	// In a repository, archives beside the work are backups, because students submit by committing the .go files.
	isCommit bool

	stubs     []code
	unwritten []code // the stubs that the student hasn't replaced

	written []version       // the graded files that aren't stubs
	program func() *program // indexes them, which most submissions don't need

	// A search has the same limits as reading.
	archivesLeft int // how many more may be opened
	codeLeft     int // how many more bytes of .go files may be compared
}

func newSearch(h Source, tree *Tree, isCommit bool, unwritten map[string][]byte) *search {
	s := &search{source: h, tree: tree, isCommit: isCommit, archivesLeft: maxPacked, codeLeft: maxAllFiles}
	for _, name := range slices.Sorted(maps.Keys(unwritten)) {
		s.unwritten = append(s.unwritten, codeOf(new(file), name, unwritten[name]))
	}
	s.stubs = slices.Clone(s.unwritten)
	for name, stub := range h.course.stubs {
		s.stubs = append(s.stubs, codeOf(new(file), name, stub))
	}
	for _, name := range slices.Sorted(maps.Keys(tree.Go)) {
		if text := tree.Go[name]; source.Excluded(name, text) == "" && !s.isProvided(name, text) {
			s.written = append(s.written, version{tree.chosen[name], name})
		}
	}
	s.program = sync.OnceValue(func() *program { return newProgram(s.written) })
	return s
}

func (s *search) run() []finding {
	return slices.Concat(s.inOtherVersions(), s.inOtherFiles(s.tree), s.inRivals())
}

// isProvided reports whether a file is a stub, a test, or another file that the course puts into a lab's folder.
func (s *search) isProvided(name string, text []byte) bool {
	return strings.HasSuffix(name, "_test.go") || slices.Contains(s.source.course.given, path.Base(name)) ||
		slices.ContainsFunc(s.stubs, func(stub code) bool { return stubs.Untouched(text, stub.text) })
}

// isOtherWork reports whether a file has code for one of the labs that is in none of the graded files.
func (s *search) isOtherWork(c code) bool {
	isSameLab := func(stub code) bool { return c.pkg == stub.pkg || c.isVersionOf(stub) }
	return slices.ContainsFunc(s.stubs, isSameLab) && !s.isProvided(c.name, c.text) && !s.program().contains(c.text)
}

func (s *search) fillsStub(c code) bool {
	return slices.ContainsFunc(s.unwritten, c.isVersionOf) && s.isOtherWork(c)
}

// gradedFor returns the graded versions of a file, or all graded files if it has none.
func (s *search) gradedFor(c code) []version {
	if graded := s.program().versionsOf(c); graded != nil {
		return graded
	}
	return s.written
}

// mayBeNewer reports whether a file has other work that isn't known to be older than the graded version.
func (s *search) mayBeNewer(c code) bool {
	return s.isOtherWork(c) && !s.isOlder(c.file, s.gradedFor(c))
}

// mayBeCommittedLater is like mayBeNewer for a repository, where a copy from the same commit is only a backup.
func (s *search) mayBeCommittedLater(c code) bool {
	return s.isOtherWork(c) && slices.ContainsFunc(s.gradedFor(c), func(graded version) bool {
		at, gradedAt := s.tree.changedAt(c.file.name), s.tree.changedAt(graded.file.name)
		return at.IsZero() || at.After(gradedAt)
	})
}

func (s *search) couldCount(c code) bool { return s.fillsStub(c) || !s.isCommit && s.mayBeNewer(c) }

// isOlder reports whether there are graded files, and f is known to be older than all of them. A student may upload an
// earlier version again, so only the times within one archive or repository prove that.
func (s *search) isOlder(f *file, graded []version) bool {
	return len(graded) > 0 && !slices.ContainsFunc(graded, func(c version) bool {
		if s.isCommit {
			return s.tree.later(s.tree.changedAt(f.name), s.tree.changedAt(c.name)) >= 0
		}
		beside := f // a file is no newer than the archives around it, and one of them may be beside the graded file
		for beside.tree.in != nil && beside.tree.in != c.file.tree.in {
			beside = beside.tree.in
		}
		return beside.tree.in == nil || s.tree.later(beside.at, c.file.at) >= 0
	})
}

// couldHideWork reports whether a file matters if the grader can't look into it.
func (s *search) couldHideWork(f *file) bool {
	return s.unwritten != nil || !s.isCommit && !s.isOlder(f, s.written)
}

// inOtherVersions returns the .go files that lost against the graded ones, or are in the wrong folder.
func (s *search) inOtherVersions() (found []finding) {
	t := s.tree
	all := s.studentVersions(t)
	hasSeveralSources := slices.ContainsFunc(all, func(v version) bool { return v.tree.in != all[0].tree.in })
	all = slices.DeleteFunc(all, func(v version) bool {
		return t.chosen[v.name] == v.file && t.Go[v.name] != nil && source.Excluded(v.name, v.text) == "" // it was graded
	})
	isUnreadable := t.fetchVersions(all) != nil
	for _, v := range all {
		text, err := fromLFS(t.git, v.text, maxFile)
		c := codeOf(v.file, v.name, text)
		work, name := finding{file: v.file, isMisplaced: t.Labs[path.Dir(v.name)] == ""}, v.file.name
		if v.tree.in != nil && hasSeveralSources {
			work.file, work.isMisplaced = v.tree.in, false
			name = path.Base(v.name) + " in " + filepath.Base(v.tree.in.name)
		}
		work.why = format.Plain(name) + " wasn't graded, but may be the newest version"
		if work.isMisplaced {
			work.why = format.Plain(name) + " is outside the graded folder"
		}
		if source.Excluded(v.name, v.text) != "" {
			if s.fillsStub(c) {
				found = append(found, finding{file: work.file, why: isRenamed(v.name)})
			}
		} else if (isUnreadable || err != nil) && s.couldHideWork(v.file) || s.couldCount(c) || s.isCommit && s.mayBeCommittedLater(c) {
			if work.isMisplaced && s.isCommit && !t.changedAt(v.name).IsZero() { // the staff must decide whether it was late
				work.why += " and was committed on " + format.Time(t.changedAt(v.name).In(s.source.Deadline.Location()))
			}
			found = append(found, work)
		}
	}
	return found
}

// studentVersions returns all versions of the .go files that could belong to the labs. They may not have been read yet.
// In the course's other folders, only a file with the name of a stub could.
func (s *search) studentVersions(t *Tree) (all []version) {
	hasStubsName := make(map[string]bool)
	for _, stub := range s.stubs {
		hasStubsName[path.Base(stub.name)] = source.MarkedParts(string(stub.text)) != nil
	}
	for _, name := range slices.Sorted(maps.Keys(t.files)) {
		isLabFolder := t.Labs[path.Dir(name)] != ""
		for f := t.files[name]; f != nil && !strings.HasSuffix(name, "_test.go"); f = f.older {
			mayBeWork := hasStubsName[path.Base(name)] || !f.isFromCourse() && !f.isInOtherLab(s.source.Labs)
			if isLabFolder || mayBeWork && !fromTheCourse.MatchString(name) {
				all = append(all, version{f, name})
			}
		}
	}
	return all
}

func (t *Tree) fetchVersions(all []version) error {
	wanted := make(map[*file]bool)
	for _, v := range all {
		if v.text == nil {
			wanted[v.file] = true
		}
	}
	if len(wanted) > maxGoFiles {
		return refusalf("it contains more than %d .go files", maxGoFiles)
	}
	return t.fetch(wanted)
}

// inRivals returns the student's other submissions with the same name.
func (s search) inRivals() (found []finding) {
	s.isCommit = false // they are no backups, even beside a repository
	for _, at := range s.source.rivals {
		if info, err := os.Stat(at); err == nil && !info.IsDir() && info.Size() == 0 {
			continue
		}
		if tree, err := openTree(s.source.Labs, at); err != nil || s.hasWork(tree) {
			why := fmt.Sprintf("%s wasn't graded, but may have newer work", format.Plain(filepath.Base(at)))
			found = append(found, finding{file: &file{name: at, tree: newTree(0)}, why: why})
		}
	}
	return found
}

// hasWork reports whether grading another archive or folder could earn more.
func (s *search) hasWork(t *Tree) bool {
	if t.load(s.source.Labs, s.source.course) != nil {
		return true
	}
	all := s.studentVersions(t)
	if t.fetchVersions(all) != nil {
		return true
	}
	for _, v := range all {
		if s.codeLeft -= len(v.text); s.codeLeft < 0 {
			return true
		}
		c := codeOf(v.file, v.name, v.text)
		if s.fillsStub(c) || source.Excluded(v.name, v.text) == "" && s.couldCount(c) {
			return true
		}
	}
	return slices.ContainsFunc(s.inOtherFiles(t), func(f finding) bool { return !f.ifRejected })
}

// inOtherFiles returns the archives, placeholders and renamed .go files with unread work.
func (s *search) inOtherFiles(t *Tree) (found []finding) {
	isPacked := make(map[*file]bool)
	all := slices.DeleteFunc(slices.Clone(t.others), func(f *file) bool { return f.isInOtherLab(s.source.Labs) })
	for _, archive := range t.packed {
		isPacked[archive.file] = true
		all = append(all, archive.file)
	}
	wanted := make(map[*file]bool)
	for _, f := range all {
		isNamedLikeCode := strings.Contains(strings.ToLower(path.Base(f.name)), ".go")
		switch {
		case f.isFromCourse():
		case inCloud(path.Base(f.name)):
			found = append(found, s.inPlaceholder(f)...)
		case s.isCommit && !isPacked[f] && !isNamedLikeCode && len(wanted) >= maxGoFiles: // they are probably logs
		case isNamedLikeCode || s.couldHideWork(f):
			wanted[f] = true
		}
	}
	t.scan(wanted, func(f *file, from io.Reader) {
		data, _ := io.ReadAll(io.LimitReader(from, headSize)) // opening a damaged archive will show the error
		if kindOf("", data) != nil || goSourceIn(f.name, data) != nil {
			rest, _ := io.ReadAll(io.LimitReader(from, int64(maxFile-len(data))))
			data = append(data, rest...)
		}
		if text := goSourceIn(f.name, data); text != nil {
			found = append(found, s.inRenamed(f, text)...)
		} else if (isPacked[f] || beginsArchive(f.name, data)) && s.couldHideWork(f) {
			if s.archiveHasWork(f, io.MultiReader(bytes.NewReader(data), from)) {
				found = append(found, finding{file: f, why: wasNotUnpacked(f)})
			}
		}
	})
	for f := range wanted {
		if isPacked[f] && s.couldHideWork(f) {
			found = append(found, finding{file: f, why: wasNotUnpacked(f)})
		}
	}
	slices.SortFunc(found, func(a, b finding) int { return strings.Compare(a.why, b.why) })
	return found
}

func wasNotUnpacked(f *file) string {
	return fmt.Sprintf("the archive %s wasn't unpacked", format.Plain(f.name))
}

func isRenamed(name string) string {
	return fmt.Sprintf("%s contains Go code, but isn't compiled under that name", format.Plain(name))
}

// archiveHasWork is like hasWork for a file. An archive beyond the limits may have work.
func (s *search) archiveHasWork(f *file, contents io.Reader) bool {
	if s.archivesLeft--; s.archivesLeft < 0 || f.archivesAround() >= maxDepth {
		return !isHarmless(f.name)
	}
	archive := packed{name: f.name, open: func() (io.ReadCloser, error) { return io.NopCloser(contents), nil }, file: f}
	inner, err := archive.list(s.source.Labs, maxDepth-1) // so that the search opens any archives inside it
	if err != nil {
		return !errors.Is(err, errEmptyFile) && !isHarmless(archive.name)
	}
	return s.hasWork(inner)
}

// inPlaceholder returns a finding if the file that is still in iCloud may contain work.
func (s *search) inPlaceholder(f *file) []finding {
	name := nameInCloud(path.Base(f.name))
	isCode := source.IsStudentFile(name) && !slices.Contains(s.source.course.given, name)
	isBundle := packedName(name) || course.IsLab(name)
	if !isCode && !isBundle || !s.couldHideWork(f) && isBundle {
		return nil
	}
	why := fmt.Sprintf("%s is only a placeholder for a file in iCloud", format.Plain(f.name))
	isVersion := slices.ContainsFunc(s.written, func(v version) bool { return original(path.Base(v.name)) == original(name) })
	return []finding{{file: f, why: why, ifRejected: isCode && s.unwritten == nil && !isVersion}}
}

// inRenamed returns a finding if Go code in a file with another ending could replace a stub or a rejected file.
func (s *search) inRenamed(f *file, text []byte) []finding {
	if s.codeLeft -= len(text); s.codeLeft < 0 {
		return []finding{{file: f, why: isRenamed(f.name)}}
	}
	name, _, _ := strings.Cut(path.Base(f.name), ".")
	c := codeOf(f, name+".go", text)
	isBackup := strings.HasSuffix(f.name, "~") || slices.Contains([]string{".bak", ".old", ".orig"}, path.Ext(f.name))
	if s.fillsStub(c) {
		return []finding{{file: f, why: isRenamed(f.name)}}
	}
	if isBackup && s.program().versionsOf(c) != nil || !s.mayBeNewer(c) {
		return nil
	}
	return []finding{{file: f, why: isRenamed(f.name), ifRejected: true}}
}

// goSourceIn returns the Go code in a file, in UTF-8, or nil if the file is something else.
func goSourceIn(name string, data []byte) []byte {
	text := disk.DecodeAny(data)
	if source.PackageName(text) != "" {
		return text
	}
	// TextEdit saves raft.go as raft.go.rtf, and ends each line with a backslash.
	if at := bytes.Index(text, []byte("package ")); at >= 0 && strings.HasSuffix(name, ".go.rtf") {
		return []byte(strings.NewReplacer("\\\n", "\n", `\{`, "{", `\}`, "}").Replace(string(text[at:])))
	}
	return nil
}

// scan calls do with the contents of the wanted files, in any order, and removes them from wanted. The files that remain
// can't be opened.
func (t *Tree) scan(wanted map[*file]bool, do func(*file, io.Reader)) {
	for _, read := range t.fetches { // a .tar must be read in order, and git is much faster if it reads many files at once
		if len(wanted) > 0 {
			_ = read(maps.Clone(wanted), func(f *file, from io.Reader) error {
				if f.open != nil { // it is in a commit, which may have only a pointer to it
					text, err := io.ReadAll(from)
					if from = bytes.NewReader(text); isPointer(text) {
						return err
					}
				}
				delete(wanted, f)
				do(f, from)
				return nil
			})
		}
	}
	byName := func(a, b *file) int { return strings.Compare(a.name, b.name) }
	for _, f := range slices.SortedFunc(maps.Keys(wanted), byName) {
		if f.open == nil {
			continue
		}
		if r, err := f.open(); err == nil {
			delete(wanted, f)
			do(f, r)
			r.Close()
		}
	}
}
