package handin

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/sandbox"
	"distlabs/grader/say"
)

func isRepository(dir string) bool {
	return isFile(filepath.Join(dir, "HEAD")) && isDir(filepath.Join(dir, "objects")) &&
		(isDir(filepath.Join(dir, "refs")) || isFile(filepath.Join(dir, "packed-refs")))
}

// A Commit describes the commit that is graded.
type Commit struct {
	ID          string    // the commit's hash
	At          time.Time // the committer date, which the student can set
	Uncommitted []string  // the .go files of a clone that differ from the commit
	Latest      time.Time // the latest date of its ancestors; zero if it is unknown

	unread     string  // why the commit is unknown
	unmerged   string  // a branch of the server that has commits which HEAD lacks, or ""
	history    history // empty unless HandIn.ReadHistory was called
	unsearched string  // why ReadHistory failed, or ""
}

// A Revision selects a commit in a repository: the named commit, or the last commit on its branch before a given time.
type Revision struct {
	Name   string    // "" for HEAD
	Before time.Time // if not zero, only commits up to this time count
}

// readRepository reads the files of the labs in a commit.
func readRepository(box sandbox.Sandbox, labs []string, dir string, at Revision) (*Tree, *Commit, error) {
	tree, commit, err := openCommit(box, dir, at)
	if err == nil {
		err = tree.unpackOnly(labs)
	}
	if err == nil {
		err = tree.load(labs)
	}
	return tree, commit, err
}

// openCommit lists the files of a commit.
func openCommit(box sandbox.Sandbox, dir string, at Revision) (tree *Tree, commit *Commit, err error) {
	var files []gitFile
	err = inRepository(box, dir, func(g *git) (err error) {
		if commit, err = g.find(at); err == nil {
			files, err = g.files(commit)
		}
		return err
	})
	if err != nil {
		return nil, commit, err
	}
	tree = newTree(1) // so that only files with the names of archives are opened
	tree.git = dir
	tree.changed = func(name string) time.Time { return changedIn(box, dir, commit, name) }
	all := make(map[*file]gitFile)
	for _, in := range files {
		f := new(file)
		if all[f] = in; filepath.Ext(in.name) != ".go" {
			f.open = func() (io.ReadCloser, error) { return openBlob(box, dir, in.id) }
		}
		if err := tree.take(in.name, in.mode, f); err != nil {
			return nil, commit, err
		}
	}
	tree.fetches = append(tree.fetches, func(wanted map[*file]bool, keep func(*file, io.Reader) error) error {
		return inRepository(box, dir, func(g *git) error { return g.fetch(all, wanted, keep) })
	})
	return tree, commit, nil
}

// openBlob opens an archive in a commit.
func openBlob(box sandbox.Sandbox, dir, id string) (file io.ReadCloser, err error) {
	err = inRepository(box, dir, func(g *git) error {
		blob, err := g.run("", maxArchive, "cat-file", "blob", id)
		text := []byte(blob)
		if err == nil {
			text, err = fromLFS(dir, text, maxArchive)
		}
		file = io.NopCloser(bytes.NewReader(text))
		return err
	})
	return file, err
}

// changedIn returns the time of the last commit that changed a file, or zero.
func changedIn(box sandbox.Sandbox, dir string, commit *Commit, name string) (at time.Time) {
	_ = inRepository(box, dir, func(g *git) error { // if it fails, the time is unknown
		text, err := g.run("", 4096, "log", "--max-count=1", "--format=%ct",
			"--end-of-options", commit.ID, "--", ":(literal)"+name)
		if seconds, bad := strconv.ParseInt(strings.TrimSpace(text), 10, 64); err == nil && bad == nil {
			at = time.Unix(seconds, 0)
		}
		return err
	})
	return at
}

// find returns the commit of a revision.
func (g *git) find(at Revision) (*Commit, error) {
	name := cmp.Or(at.Name, "HEAD")
	line, err := g.last(name, at.Before)
	if errors.Is(err, errGit) && name == "HEAD" {
		var id string
		if id, err = g.onlyBranch(); err == nil {
			line, err = g.last(id, at.Before)
		}
	}
	switch {
	case errors.Is(err, errGit):
		return nil, fmt.Errorf("the repository has no commit %s%s: %w", name, g.shallow(), err)
	case err != nil:
		return nil, err
	case line == "":
		doubts := g.shallow() + g.elsewhereBefore(at.Name, at.Before)
		err := fmt.Errorf("the repository has no commit before %s%s", say.Time(at.Before), doubts)
		if doubts == "" {
			err = mistake{err}
		}
		return nil, err
	}
	id, date, _ := strings.Cut(line, " ")
	seconds, err := strconv.ParseInt(date, 10, 64)
	if err != nil {
		return nil, fmt.Errorf("commit %s has no date", id)
	}
	commit := &Commit{ID: id, At: time.Unix(seconds, 0), Latest: g.latest(id)}
	if at.Name == "" {
		commit.unmerged = g.unmerged(at.Before)
	}
	return commit, nil
}

// unmerged returns the server's copy of the current branch if it has commits that were fetched but not merged, and
// otherwise "". Unless before is zero, only earlier commits count.
func (g *git) unmerged(before time.Time) string {
	current := g.currentBranch()
	if current == "" {
		return ""
	}
	args := []string{"rev-list", "--max-count=1"}
	if !before.IsZero() {
		args = append(args, fmt.Sprintf("--min-age=%d", before.Unix()))
	}
	newer, err := g.run("", 4096, append(args, "--end-of-options", "HEAD..refs/remotes/origin/"+current, "--")...)
	if err != nil || newer == "" { // there may be no such branch
		return ""
	}
	return "origin/" + current
}

// currentBranch returns the name of HEAD's branch, or "" if it has none.
func (g *git) currentBranch() string {
	const format = "--format=%(if)%(HEAD)%(then)%(refname:lstrip=2)%(end)"
	current, _ := g.run("", maxRefBytes, "for-each-ref", format, "refs/heads/") // it is "" after an error
	return strings.TrimSpace(current)
}

// latest returns the latest date of the commits on which a commit is based. It returns the zero time if there are
// too many.
func (g *git) latest(id string) (latest time.Time) {
	text, err := g.run("", maxRefBytes, "log", "--format=%ct", "--end-of-options", id)
	if err != nil {
		return latest
	}
	_, text, _ = strings.Cut(text, "\n") // the commit itself
	for line := range strings.Lines(text) {
		if at := unixTime(strings.TrimSpace(line)); at.After(latest) {
			latest = at
		}
	}
	return latest
}

// shallow returns what to do if a commit can be missing because the clone has only the newest ones.
func (g *git) shallow() string {
	if !isFile(filepath.Join(g.dir, "shallow")) {
		return ""
	}
	return "; it is a shallow clone, which has only the newest commits: run git fetch --unshallow in it"
}

// last returns the hash and time of a commit, or of the last one before a time if it is not
// zero. It follows the first parents: a commit that was merged later was not on the branch then.
func (g *git) last(name string, before time.Time) (string, error) {
	args := []string{"rev-list", "--first-parent", "--max-count=1", "--format=%H %ct"}
	if !before.IsZero() {
		args = append(args, fmt.Sprintf("--min-age=%d", before.Unix()))
	}
	text, err := g.run("", 4096, append(args, "--end-of-options", name+"^{commit}", "--")...)
	_, line, _ := strings.Cut(text, "\n") // the first line holds only the hash
	return strings.TrimSpace(line), err
}

// onlyBranch returns the last commit of the only branch. HEAD often names a branch that was never pushed.
// In a clone of such a repository, only the server's branches have commits.
func (g *git) onlyBranch() (string, error) {
	for _, refs := range []string{"refs/heads/", "refs/remotes/"} {
		branches, err := g.branches(refs)
		if err != nil {
			return "", err
		}
		var ids, names []string
		for _, b := range branches {
			if names = append(names, say.Plain(b.name)); !slices.Contains(ids, b.id) {
				ids = append(ids, b.id)
			}
		}
		if len(ids) == 1 {
			return ids[0], nil
		}
		if len(ids) > 1 {
			return "", fmt.Errorf("HEAD of the repository names a branch without a commit, "+
				"and there are several others (%s); select one with -revision", few(names))
		}
	}
	return "", mistakef("the repository has no commit yet")
}

// A branch is a branch with its last commit.
type branch struct{ id, name string }

// branches lists branches, the newest first.
func (g *git) branches(refs ...string) (all []branch, err error) {
	args := []string{"for-each-ref", "--sort=-committerdate", "--format=%(objectname) %(symref) %(refname:short)"}
	text, err := g.run("", maxRefBytes, append(args, refs...)...)
	for line := range strings.Lines(text) {
		f := strings.Split(strings.TrimSpace(line), " ")
		if len(f) == 3 && f[1] == "" { // HEAD of a server is a reference to a branch
			all = append(all, branch{f[0], f[2]})
		}
	}
	return all, err
}

// A gitFile is a file in a commit.
type gitFile struct {
	name, id string
	mode     fs.FileMode
	size     int // 0 for a submodule
}

// files lists the files of a commit. It gives submodules the mode fs.ModeIrregular.
func (g *git) files(commit *Commit) (all []gitFile, err error) {
	list, err := g.run("", maxEntries*1024, "ls-tree", "-r", "-z", "-l", "--full-tree", commit.ID)
	for entry := range strings.SplitSeq(strings.TrimSuffix(list, "\x00"), "\x00") {
		head, name, _ := strings.Cut(entry, "\t")
		fields := strings.Fields(head)
		if len(fields) != 4 {
			continue // the commit is empty
		}
		modes := map[string]fs.FileMode{"120000": fs.ModeSymlink, "160000": fs.ModeIrregular}
		f := gitFile{name: name, id: fields[2], mode: modes[fields[0]]}
		f.size, _ = strconv.Atoi(fields[3])
		all = append(all, f)
	}
	return all, err
}

// tooLarge is a placeholder for the text of a file that is refused because of its size.
var tooLarge = make([]byte, maxFile+1)

// fetch reads the texts of files, all with one command.
func (g *git) fetch(all map[*file]gitFile, wanted map[*file]bool, keep func(*file, io.Reader) error) error {
	var ids strings.Builder
	var order []*file
	for f := range wanted {
		if in, is := all[f]; is && in.size > maxFile {
			f.text = tooLarge
		} else if is {
			order = append(order, f)
			fmt.Fprintln(&ids, in.id)
		}
	}
	texts, err := g.run(ids.String(), maxAllFiles+maxGoFiles*128, "cat-file", "--batch")
	if err != nil {
		return err
	}
	for _, f := range order {
		in := all[f]
		head, rest, _ := strings.Cut(texts, "\n")
		if head != fmt.Sprintf("%s blob %d", in.id, in.size) || in.size > len(rest) {
			return fmt.Errorf("%s is missing in the repository", say.Plain(in.name))
		}
		if err := keep(f, strings.NewReader(rest[:in.size])); err != nil {
			return err
		}
		texts = strings.TrimPrefix(rest[in.size:], "\n")
	}
	return nil
}
