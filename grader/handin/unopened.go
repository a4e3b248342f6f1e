package handin

import (
	"errors"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/stubtext"
	"distlabs/labrpc/source"
)

// Unopened describes work that the grader couldn't open, or whose versions it couldn't choose between. That says nothing
// about what the work is worth, so the report holds the grade. The zero value means that there is no such work.
type Unopened struct {
	Why string `json:"why"`

	// Upload identifies the work, so that a decision about it doesn't apply to later work. It covers everything that was
	// submitted, except in a repository, where it covers only the unopened files.
	Upload string `json:"upload"`

	// IfRejected is true if the work matters only in case the compiler or the linter rejects a graded file.
	IfRejected bool `json:"if_rejected,omitempty"`

	// IsNew is true if the work arrived after the staff had corrected the submission.
	IsNew bool `json:"new,omitempty"`

	names string // one on each line; a slice would keep values from being compared
}

// Names returns the base names of the unopened files. It returns nil for a refused submission, or a stored value.
func (u Unopened) Names() []string {
	return strings.FieldsFunc(u.names, func(r rune) bool { return r == '\n' })
}

// FindUnopened returns the work that reading the submission has missed. tree, commit and err are the results of
// [HandIn.Read], or err is that of [Tree.DropVersions]. stubs holds the stubs that the student seems not to have replaced,
// by their names in [Submission.Files].
func (h HandIn) FindUnopened(tree *Tree, commit *Commit, err error, stubs map[string][]byte) Unopened {
	isCommit := commit != nil && commit.ID != ""
	switch isRefused := errors.As(err, new(refusal)); {
	case err == nil:
	case !isRefused:
		return Unopened{}
	case !isCommit:
		return Unopened{Why: err.Error(), Upload: h.Checksum()}
	case tree == nil:
		return Unopened{Why: err.Error(), Upload: commit.ID}
	default:
		return Unopened{Why: err.Error(), Upload: tree.digestOf(tree.possibleWork(h.labs))}
	}
	found := newSearch(h, tree, isCommit, stubs).run()
	if found == nil {
		return Unopened{}
	}
	u := Unopened{IfRejected: true}
	var reasons, paths, rivalSums []string
	for _, work := range found {
		u.IfRejected = u.IfRejected && work.ifRejected
		u.names += filepath.Base(work.file.name) + "\n"
		reasons = append(reasons, work.why)
		paths = append(paths, work.file.outermost().name)
		if slices.Contains(h.rivals, work.file.name) {
			rivalSums = append(rivalSums, checksumsAt(work.file.name)...)
		}
	}
	const most = 5
	reasons = compact(reasons...)
	u.Why = strings.Join(reasons[:min(len(reasons), most)], "; ")
	if isCommit {
		u.Upload = tree.digestOf(paths)
	} else {
		u.Upload = digestOfSums(append(h.checksums(), rivalSums...))
	}
	return u
}

// outermost returns the outermost archive around a file, or else the file itself.
func (f *file) outermost() *file {
	for f.tree.in != nil {
		f = f.tree.in
	}
	return f
}

// possibleWork returns the paths of a refused commit's files that could contain work on the labs.
func (t *Tree) possibleWork(labs []string) (paths []string) {
	for name := range t.blobIDs {
		f := &file{name: name, tree: t}
		isHidden := slices.ContainsFunc(strings.Split(name, "/"), ignored)
		isCode := source.IsStudentFile(name) && !f.isInOtherLab(labs) && (t.Labs == nil || t.Labs[path.Dir(name)] != "")
		if (isCode || packedName(name)) && !isHidden && !f.isFromCourse() {
			paths = append(paths, name)
		}
	}
	return paths
}

// digestOf returns a hash of some files in a clone or a commit.
func (t *Tree) digestOf(paths []string) string {
	var sums []string
	for _, name := range compact(paths...) {
		if id, isCommitted := t.blobIDs[name]; isCommitted {
			sums = append(sums, id)
		} else {
			sums = append(sums, checksumsAt(filepath.Join(filepath.Dir(t.git), name))...)
		}
	}
	return digestOfSums(sums)
}

// undecidedFolders returns the folders with work on the stubs' lab, if none of them was taken as the lab's folder.
func (t *Tree) undecidedFolders(stubs map[string][]byte) []string {
	pkg := packageOfStubs(stubs)
	for name, text := range t.Go {
		if source.IsStudentFile(name) && source.PackageName(text) == pkg {
			return nil
		}
	}
	return t.foldersWithWork(stubs)
}

// foldersWithWork returns the ungraded folders with a changed version of a stub, which may have another name.
func (t *Tree) foldersWithWork(stubs map[string][]byte) []string {
	dirs := slices.Collect(maps.Keys(t.versionsOf(stubs)))
	for _, v := range t.byPackage()[packageOfStubs(stubs)] {
		if t.Labs[path.Dir(v.name)] != "" || fromTheCourse.MatchString(v.name) {
			continue
		}
		declared := source.Declared(v.text)
		isDeclared := func(name string) bool { return slices.Contains(declared, name) }
		for _, stub := range stubs {
			if slices.ContainsFunc(source.Declared(stub), isDeclared) && !stubtext.Untouched(v.text, stub) {
				dirs = append(dirs, path.Dir(v.name))
			}
		}
	}
	slices.Sort(dirs)
	return slices.Compact(dirs)
}

// packageOfStubs returns the package of one lab's stubs.
func packageOfStubs(stubs map[string][]byte) string {
	for _, stub := range stubs {
		return source.PackageName(stub)
	}
	return ""
}
