package intake

import (
	"errors"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// UnreadWork describes work that the grader couldn't open, or that it left out although it may be the newest. That says
// nothing about what the work is worth, so the report holds the grade. The zero value means that there is no such work.
type UnreadWork struct {
	Why string `json:"why"`

	// Upload identifies the work, so that a decision about it doesn't apply to later work. It covers everything that was
	// submitted, except in a repository, where it covers only the unread files.
	Upload string `json:"upload"`

	// IfRejected is true if the work matters only in case the compiler or the linter rejects a graded file.
	IfRejected bool `json:"if_rejected,omitempty"`

	// IsNew is true if the work arrived after the staff had corrected the submission.
	IsNew bool `json:"new,omitempty"`

	// These have one element on each line, because slices would keep values from being compared.
	names     string
	misplaced string
}

// Names returns the base names of the unread files. It returns nil for a refused submission, or a stored value.
func (u UnreadWork) Names() []string { return linesOf(u.names) }

// Misplaced returns the paths of the unread .go files outside the labs' folders. It returns nil for a stored value.
func (u UnreadWork) Misplaced() []string { return linesOf(u.misplaced) }

func linesOf(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' })
}

// FindUnreadWork returns the work that reading the submission has missed. tree, commit and err are the results of
// [Source.Read], or err is that of [Tree.DropVersions]. stubs holds the stubs that the student seems not to have replaced,
// by their names in [Submission.Files].
func (h Source) FindUnreadWork(tree *Tree, commit *Commit, err error, stubs map[string][]byte) UnreadWork {
	isCommit := commit != nil && commit.ID != ""
	switch isRefused := errors.As(err, new(refusal)); {
	case err == nil:
	case !isRefused:
		return UnreadWork{}
	case !isCommit:
		return UnreadWork{Why: err.Error(), Upload: h.Checksum()}
	case tree == nil:
		return UnreadWork{Why: err.Error(), Upload: commit.ID}
	default:
		return UnreadWork{Why: err.Error(), Upload: tree.digestOf(tree.possibleWork(h.Labs))}
	}
	found := newSearch(h, tree, isCommit, stubs).run()
	if found == nil {
		return UnreadWork{}
	}
	const most = 5 // reasons
	u := UnreadWork{IfRejected: true}
	var reasons, names, misplaced, paths, rivalSums []string
	for _, work := range found {
		u.IfRejected = u.IfRejected && work.ifRejected
		names = append(names, filepath.Base(work.file.name))
		if work.isMisplaced {
			misplaced = append(misplaced, work.file.name)
		}
		if len(reasons) < most && !slices.Contains(reasons, work.why) {
			reasons = append(reasons, work.why)
		}
		paths = append(paths, work.file.outermost().name)
		if slices.Contains(h.rivals, work.file.name) {
			rivalSums = append(rivalSums, checksumsAt(work.file.name)...)
		}
	}
	u.Why = strings.Join(reasons, "; ")
	u.names, u.misplaced = strings.Join(names, "\n"), strings.Join(misplaced, "\n")
	if isCommit && rivalSums == nil {
		u.Upload = tree.digestOf(paths)
	} else {
		u.Upload = digestOfSums(append(h.checksums(), rivalSums...))
	}
	return u
}

// archivesAround returns how deeply a file is nested.
func (f *file) archivesAround() (n int) {
	for ; f.tree.in != nil; f = f.tree.in {
		n++
	}
	return n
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
	for _, name := range slices.Compact(slices.Sorted(slices.Values(paths))) {
		if id, isCommitted := t.blobIDs[name]; isCommitted {
			sums = append(sums, id)
		} else {
			sums = append(sums, checksumsAt(filepath.Join(filepath.Dir(t.git), name))...)
		}
	}
	return digestOfSums(sums)
}
