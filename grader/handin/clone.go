package handin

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

	"distlabs/grader/internal/commits"
	"distlabs/grader/sandbox"
	"distlabs/grader/say"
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
func readClone(box sandbox.Sandbox, labs []string, dir string) (*Tree, *Commit, error) {
	var commit *Commit
	ids := make(map[string]string) // of the .go files in the commit
	folders := make(map[string]bool)
	unread := inRepository(box, gitDir(dir), func(g *git) (err error) {
		if commit, err = g.find(Revision{}); err != nil {
			return err
		}
		files, err := g.files(commit)
		for _, f := range files {
			if f.mode == fs.ModeIrregular {
				folders[inside(f.name)] = true
			} else if f.mode == 0 && filepath.Ext(f.name) == ".go" {
				ids[inside(f.name)] = f.id
			}
		}
		return err
	})
	if unread == nil && isEmpty(dir) {
		// It was cloned without a checkout, for example because the server's HEAD names no branch.
		return readRepository(box, labs, gitDir(dir), Revision{})
	}
	tree, err := openDir(dir)
	if err != nil {
		return nil, nil, err
	}
	tree.git = gitDir(dir)
	committed := func(name string) bool {
		text, id := tree.Go[name], ids[name]
		return id == blobID(text, id) || id == blobID(withLF(text), id) || id == blobID(pointerTo(text), id)
	}
	if unread == nil {
		tree.changed = func(name string) time.Time {
			if f := tree.files[name]; f != nil && !committed(name) {
				return f.at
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
		err = tree.load(labs)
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
		return readRepository(box, labs, gitDir(dir), Revision{})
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
		return readRepository(box, labs, gitDir(dir), Revision{})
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
func (h HandIn) AtCommit(commit Commit) HandIn {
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
			few(commit.Uncommitted), unknown, commit.ID, say.Time(commit.At))
	default:
		h, note = h.committed(commit)
		doubts = h.History.Doubts
	}
	h.Notes = append(slices.Clone(h.Notes), note)
	if commit.unmerged != "" {
		doubts = append(doubts, commits.Doubt{Kind: commits.Unmerged, Detail: say.Plain(commit.unmerged)})
	}
	if h.History != nil {
		h.History.Doubts = doubts
	}
	for _, d := range doubts {
		h.Doubts = append(slices.Clip(h.Doubts), d.String())
	}
	return h
}

// committed returns the submission with the time of its commit, unless it has a time, and a note about the commit.
func (h HandIn) committed(commit Commit) (_ HandIn, note string) {
	zone := commit.At.Location()
	if !h.Deadline.IsZero() {
		zone = h.Deadline.Location() // the course's zone
	} else if !h.At.IsZero() {
		zone = h.At.Location()
	}
	at := func(t time.Time) string { return say.Time(t.In(zone)) }
	h.Revision = Revision{Name: commit.ID}
	note = fmt.Sprintf("commit %s of %s, according to the committer's clock", commit.ID, at(commit.At))

	past := commit.history
	if past.since == nil {
		past.since = &node{id: commit.ID, authored: commit.At, committed: commit.At}
		past.latest = commit.Latest
		past.resets = nil
	}
	done := past.since
	if done.id != commit.ID {
		note += fmt.Sprintf("; its graded files are unchanged since commit %s of %s",
			short(done.id), at(done.committed))
	}
	if commit.unsearched != "" {
		past.first.kind = commits.Unsearched
		past.first.why = "the history cannot be searched (" + commit.unsearched + ")"
	}
	if h.At.IsZero() {
		h.At = done.committed
		h.Earliest = past.first.at
		h.Unsure = past.first.why
	}
	h.At = h.At.In(zone)
	commit.history = past
	h.History = h.historyOf(commit, zone)
	return h, note
}

// historyOf returns what a commit's history shows, and what it leaves in doubt.
func (h HandIn) historyOf(commit Commit, zone *time.Location) *commits.History {
	past, done := commit.history, commit.history.since
	ref := func(n *node) commits.Ref { return commits.Ref{ID: n.id, At: n.committed.In(zone)} }
	found := &commits.History{Commit: commits.Ref{ID: commit.ID, At: commit.At.In(zone)}, Since: ref(done)}
	found.BasedOn = past.latest.In(zone)
	found.Paths = past.paths
	found.IsPacked = done.version == done.id // see git.versions
	doubt := func(kind commits.Kind, about commits.Ref, date time.Time, detail string) {
		found.Doubts = append(found.Doubts, commits.Doubt{Kind: kind, Commit: about, Date: date.In(zone), Detail: detail})
	}
	daysLate := func(t time.Time) int {
		if h.Deadline.IsZero() || !t.After(h.Deadline.Add(h.grace)) {
			return 0
		}
		return HandIn{At: t.In(zone), Deadline: h.Deadline}.DaysLate()
	}
	switch day := daysLate(done.committed); {
	case day == 0 && (daysLate(past.latest) > 0 || past.latest.After(done.committed.Add(commits.ClockSkew))):
		doubt(commits.Backdated, ref(done), past.latest, "")
	case daysLate(done.authored) > day:
		doubt(commits.Redated, ref(done), done.authored, "")
	case commit.unsearched != "", past.first.kind != "" && daysLate(past.first.at) < day:
		doubt(past.first.kind, ref(done), past.first.at, commit.unsearched)
	}
	for _, r := range past.resets {
		if daysLate(r.by.committed) > daysLate(h.At) {
			doubt(commits.Reset, ref(r.by), done.committed, r.file)
			found.Erased = ref(r.by.firstParent())
		}
	}
	return found
}
