package intake

import (
	"crypto/sha1"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/fault"
	"distlabs/grader/internal/format"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/course"
)

// A clone is a folder with a git repository in it. Its current files are graded, unless a revision or a time
// is selected. If they are the same as in the last commit, its time is the submission time; otherwise that
// time is unknown.

// gitDir returns the folder of the git repository of a folder, which is the folder itself if it
// is a bare repository. It returns "" if there is none.
func gitDir(dir string) string {
	inside := filepath.Join(dir, ".git")
	if info, err := os.Lstat(inside); err == nil && info.IsDir() && isRepository(inside) {
		return inside
	}
	if isRepository(dir) {
		return dir
	}
	return ""
}

// readClone reads the files of the labs in a clone and compares them with the last commit.
func (h Source) readClone(box sandbox.Sandbox, dir string) (*Tree, *Commit, error) {
	labs := h.Labs
	var commit *Commit
	var files []gitFile
	ids := make(map[string]string) // of the .go files in the commit
	folders := make(map[string]bool)
	unread := inRepository(box, gitDir(dir), func(g *git) (err error) {
		if commit, err = g.find(Revision{}); err != nil {
			return err
		}
		files, err = g.files(commit)
		for _, f := range files {
			if f.mode == fs.ModeIrregular {
				folders[inside(f.name)] = true
			} else if f.mode == 0 && filepath.Ext(f.name) == ".go" {
				ids[inside(f.name)] = f.id
			}
		}
		return err
	})
	if fault.Is(unread) {
		return nil, nil, unread
	}
	if unread == nil && isEmpty(dir) {
		// It was cloned without a checkout, for example because the server's HEAD names no branch.
		return h.readRepository(box, gitDir(dir), Revision{})
	}
	tree := newTree(0)
	if len(ids) > 0 {
		tree = newTree(1) // as in a commit, don't open every file in case it is an archive
	}
	tree, err := openDir(dir, tree)
	if err != nil {
		return nil, nil, err
	}
	tree.git = gitDir(dir)
	tree.blobIDs = blobIDsOf(files)
	committed := func(name string) bool {
		text, id := tree.files[name].text, ids[name]
		return id == blobID(text, id) || id == blobID(withLF(text), id) || id == blobID(pointerTo(text), id)
	}
	if unread == nil {
		tree.changed = func(name string) time.Time {
			if tree.files[name] != nil && !committed(name) {
				return time.Time{}
			}
			return changedIn(box, gitDir(dir), commit, name)
		}
	}
	for name := range folders {
		if isEmpty(filepath.Join(dir, name)) {
			tree.leave(name, submodule)
		}
	}
	if err = tree.unpackOnly(labs); err == nil {
		err = tree.load(labs, h.course)
	}
	if unread != nil && !IsMistake(unread) && err == nil && len(tree.Go) == 0 {
		return nil, nil, unread // the work may be in the repository
	}
	if unread != nil {
		return tree, &Commit{unread: pathless(unread, dir).Error()}, err
	}
	inLabFolder := func(name string) bool { return slices.Contains(labs, path.Base(path.Dir(name))) }
	isFromAnotherLab := func(name string) bool { return course.IsLab(path.Base(path.Dir(name))) && !inLabFolder(name) }
	lacksLab := len(tree.Go) == 0 || slices.ContainsFunc(slices.Collect(maps.Keys(tree.Go)), isFromAnotherLab)
	if lacksLab && slices.ContainsFunc(slices.Collect(maps.Keys(ids)), inLabFolder) {
		// The checkout is sparse or incomplete.
		return h.readRepository(box, gitDir(dir), Revision{})
	}
	for name := range tree.Go {
		if !committed(name) {
			commit.Uncommitted = append(commit.Uncommitted, name)
		}
	}
	isSparse := isFile(filepath.Join(gitDir(dir), "info", "sparse-checkout"))
	hasChanges := commit.Uncommitted != nil
	for name := range ids {
		inLab := len(labs) == 0 || tree.Labs[path.Dir(name)] != "" || isSparse && inLabFolder(name)
		if tree.files[name] == nil && inLab && !slices.ContainsFunc(strings.Split(name, "/"), ignored) {
			commit.Uncommitted = append(commit.Uncommitted, name)
		}
	}
	if isSparse && !hasChanges && commit.Uncommitted != nil {
		// The checkout omits the files. The student has not deleted them.
		return h.readRepository(box, gitDir(dir), Revision{})
	}
	slices.Sort(commit.Uncommitted)
	return tree, commit, err
}

// isEmpty reports whether a folder contains nothing, or only a repository.
func isEmpty(dir string) bool {
	entries, err := os.ReadDir(dir)
	return err == nil && !slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() != ".git" })
}

// blobID returns git's object name for text. It uses the hash function of the object name like.
func blobID(text []byte, like string) string {
	object := fmt.Appendf(nil, "blob %d\x00%s", len(text), text)
	if len(like) == 2*sha256.Size {
		return fmt.Sprintf("%x", sha256.Sum256(object))
	}
	return fmt.Sprintf("%x", sha1.Sum(object))
}

// AtCommit returns h with a note about the graded commit, and with any doubts about its date. If h has no
// submission time and there are no uncommitted changes, the time is taken from the commit.
func (h Source) AtCommit(commit Commit) Source {
	h.History = nil
	unknown := ""
	if h.At.IsZero() {
		unknown = "; the submission time is unknown"
	}
	var note string
	var doubts []commits.Doubt
	switch {
	case commit.unread != "":
		note = fmt.Sprintf("the current files were graded because the git repository could not be read (%s)%s",
			commit.unread, unknown)
	case len(commit.Uncommitted) > 0:
		note = fmt.Sprintf("the current files were graded, including uncommitted changes in %s%s. The last "+
			"commit is %s of %s",
			few(commit.Uncommitted), unknown, commit.ID, format.Time(commit.At))
	default:
		h, note = h.committed(commit)
		doubts = h.History.Doubts
	}
	h.Notes = append(slices.Clone(h.Notes), note)
	if commit.unmerged != "" {
		doubts = append(doubts, commits.Doubt{Kind: commits.Unmerged, Detail: format.Plain(commit.unmerged)})
	}
	if h.History != nil {
		h.History.Doubts = doubts
	}
	for _, d := range doubts {
		h.TimeRemarks = append(slices.Clip(h.TimeRemarks), d.String())
	}
	return h
}
