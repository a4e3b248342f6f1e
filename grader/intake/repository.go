package intake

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

	"distlabs/grader/commits"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/fault"
	"distlabs/grader/internal/format"
	"distlabs/grader/sandbox"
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

	unread   string          // why the commit is unknown
	unmerged string          // a branch of the server that has commits which HEAD lacks, or ""
	branches []branch        // nil unless they were read with the commit
	history  commits.History // empty unless Source.ReadHistory was called
	fault    error           // see Fault
}

// Fault returns an error if git failed because of the computer while reading the commit, its files or its history.
// Whatever was read may then be incomplete, and must not be graded. c may be nil.
func (c *Commit) Fault() error {
	if c == nil {
		return nil
	}
	return c.fault
}

// inRepository is like the function of the same name, and also records a fault of the computer.
func (c *Commit) inRepository(box sandbox.Sandbox, dir string, do func(*git) error) error {
	err := inRepository(box, dir, do)
	if fault.Is(err) {
		c.fault = err
	}
	return err
}

// A Revision selects a commit in a repository: the named commit, or the last commit on its branch before a given time.
type Revision struct {
	Name   string    // "" for HEAD
	Before time.Time // if not zero, only commits up to this time count
}

// readRepository reads the files of the labs in a commit.
func (h Source) readRepository(box sandbox.Sandbox, dir string, at Revision) (*Tree, *Commit, error) {
	tree, commit, err := openCommit(box, dir, at)
	if err == nil {
		err = tree.unpackOnly(h.Labs)
	}
	if err == nil {
		err = tree.load(h.Labs, h.course)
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
	tree.blobIDs = blobIDsOf(files)
	tree.changed = func(name string) time.Time { return changedIn(box, dir, commit, name) }
	all := make(map[*file]gitFile)
	for _, in := range files {
		f := new(file)
		if !packedName(in.name) { // an archive's limit applies to what Git LFS stores for it
			f.size = int64(in.size)
		}
		if all[f] = in; filepath.Ext(in.name) != ".go" {
			f.open = func() (io.ReadCloser, error) { return commit.openBlob(box, dir, in.id) }
		}
		if err := tree.take(in.name, in.mode, f); err != nil {
			return nil, commit, err
		}
	}
	tree.fetches = append(tree.fetches, func(wanted map[*file]bool, keep func(*file, io.Reader) error) error {
		return commit.inRepository(box, dir, func(g *git) error { return g.fetch(all, wanted, keep) })
	})
	return tree, commit, nil
}

// openBlob opens an archive in a commit.
func (c *Commit) openBlob(box sandbox.Sandbox, dir, id string) (file io.ReadCloser, err error) {
	err = c.inRepository(box, dir, func(g *git) error {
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
	_ = commit.inRepository(box, dir, func(g *git) error { // if it fails, the time is unknown
		text, err := g.run("", 4096, "log", "--max-count=1", "--format=%ct",
			"--end-of-options", commit.ID, "--", ":(literal)"+name)
		if seconds := strings.TrimSpace(text); err == nil && IsNumber(seconds) {
			at = unixTime(seconds)
		}
		return err
	})
	return at
}

// find returns the commit of a revision. It follows first parents, because a commit that was merged later wasn't on the
// branch at its date.
func (g *git) find(at Revision) (*Commit, error) {
	name := cmp.Or(at.Name, "HEAD")
	graph, err := g.ancestry(name, at.Before)
	if errors.Is(err, errGit) && name == "HEAD" {
		var id string
		if id, err = g.onlyBranch(); err == nil {
			graph, err = g.ancestry(id, at.Before)
		}
	}
	switch {
	case errors.Is(err, errGit):
		return nil, fmt.Errorf("the repository has no commit %s%s: %w", name, g.shallow(), err)
	case err != nil:
		return nil, err
	case graph == nil:
		return nil, fmt.Errorf("the repository has no commit %s", name)
	}
	n := graph.LastBy(graph[0].ID, calendar.Or(at.Before, graph[0].At))
	if n == nil {
		return nil, g.errTooLate(graph[0].ID, at.Before)
	}
	commit := &Commit{ID: n.ID, At: n.At, Latest: graph.LatestBefore(n.ID)}
	if at.Name == "" {
		commit.unmerged = g.unmerged(graph, at.Before)
		commit.branches = g.knownBranches
	}
	return commit, nil
}

// ancestry returns a commit and its ancestors. If those are damaged or too many, it returns only the commit, or its last
// first parent before a time that isn't zero.
func (g *git) ancestry(name string, before time.Time) (commits.Graph, error) {
	graph, err := g.log("", "--topo-order", "--end-of-options", name+"^{commit}")
	if err != nil {
		return g.newest(name+"^{commit}", before, "--first-parent")
	}
	return graph, nil
}

// newest returns at most one of the selected commits. Unless before is zero, only earlier commits count.
func (g *git) newest(revisions string, before time.Time, options ...string) (commits.Graph, error) {
	if !before.IsZero() {
		options = append(options, fmt.Sprintf("--min-age=%d", before.Unix()))
	}
	return g.log("", append(options, "--max-count=1", "--end-of-options", revisions)...)
}

// errTooLate returns the error for a commit whose first parents are all after a time.
func (g *git) errTooLate(tip string, before time.Time) error {
	doubts := g.shallow()
	if other := g.newestBefore(tip, before); other.ID != "" {
		doubts += fmt.Sprintf("; commit %s of %s may have been pushed in time: the staff can grade it, "+
			"with -commit STUDENT=%[1]s", other.Short(), format.Time(other.At))
	}
	err := fmt.Errorf("the repository has no commit before %s%s", format.Time(before), doubts)
	if doubts == "" {
		return mistake{err}
	}
	return err
}

// unmerged returns the server's copy of the current branch if it has commits that were fetched but not merged, and
// otherwise "". Unless before is zero, only earlier commits count. merged is HEAD's ancestry.
func (g *git) unmerged(merged commits.Graph, before time.Time) string {
	branches, _ := g.branches() // reading the graph will report the error
	for _, b := range branches {
		if b.isDefault && b.isRemote && merged.Find(b.id) == nil {
			if newer, _ := g.newest("HEAD.."+b.id, before); newer != nil {
				return b.name
			}
		}
	}
	return ""
}

// shallow returns what to do if a commit can be missing because the clone has only the newest ones.
func (g *git) shallow() string {
	if !isFile(filepath.Join(g.dir, "shallow")) {
		return ""
	}
	return "; it is a shallow clone, which has only the newest commits: run git fetch --unshallow in it"
}

// onlyBranch returns the last commit of the only branch. HEAD often names a branch that was never pushed.
// In a clone of such a repository, only the server's branches have commits.
func (g *git) onlyBranch() (string, error) {
	branches, err := g.branches()
	if err != nil {
		return "", err
	}
	if local := slices.DeleteFunc(slices.Clone(branches), func(b branch) bool { return b.isRemote }); len(local) > 0 {
		branches = local
	}
	var names []string
	for _, b := range branches {
		names = append(names, format.Plain(b.name))
	}
	switch {
	case names == nil:
		return "", mistakef("the repository has no commit yet")
	case slices.ContainsFunc(branches, func(b branch) bool { return b.id != branches[0].id }):
		return "", fmt.Errorf("HEAD of the repository names a branch without a commit, "+
			"and there are several others (%s); select one with -revision", few(names))
	}
	return branches[0].id, nil
}

// A branch is a branch with its last commit.
type branch struct {
	id, name  string
	isRemote  bool
	isDefault bool // it is HEAD's branch, or the server's copy of it
}

// branches lists the branches, the newest first.
func (g *git) branches() (all []branch, err error) {
	if g.knownBranches != nil {
		return g.knownBranches, nil
	}
	const format = "--format=%(objectname) %(symref) %(refname) %(refname:lstrip=2) %(HEAD)"
	text, err := g.run("", maxRefBytes, "for-each-ref", "--sort=-committerdate", format, "refs/heads/", "refs/remotes/")
	current := ""
	for line := range strings.Lines(text) {
		f := strings.Split(strings.TrimSuffix(line, "\n"), " ")
		if len(f) < 5 || f[1] != "" { // a server's HEAD is a reference to a branch
			continue
		}
		all = append(all, branch{id: f[0], name: f[3], isRemote: strings.HasPrefix(f[2], "refs/remotes/")})
		if f[4] == "*" {
			current = f[3]
		}
	}
	for i, b := range all {
		all[i].isDefault = strings.TrimPrefix(b.name, "origin/") == current
	}
	g.knownBranches = all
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

func blobIDsOf(files []gitFile) map[string]string {
	ids := make(map[string]string)
	for _, f := range files {
		ids[inside(f.name)] = f.id
	}
	return ids
}

// tooLarge is a placeholder for the text of a file that is refused because of its size.
var tooLarge = make([]byte, maxFile+1)

// fetch is a [fetch] for the files of a commit.
func (g *git) fetch(all map[*file]gitFile, wanted map[*file]bool, keep func(*file, io.Reader) error) error {
	var order []*file
	var files []gitFile
	for f := range wanted {
		if in, is := all[f]; is && in.size > maxFile {
			f.text = tooLarge
		} else if is && f.text == nil {
			order = append(order, f)
			files = append(files, in)
		}
	}
	for len(files) > 0 { // keep decides whether they are too large together
		n := 0
		for size := 0; n < len(files) && size+files[n].size <= maxAllFiles; n++ {
			size += files[n].size
		}
		keepOne := func(i int, text []byte) error { return keep(order[i], bytes.NewReader(text)) }
		if err := g.read(files[:n], maxAllFiles, keepOne); err != nil {
			return err
		}
		order, files = order[n:], files[n:]
	}
	return nil
}

// read reads files with one command, and calls keep with each index and text. most limits their total size in bytes.
func (g *git) read(files []gitFile, most int, keep func(int, []byte) error) error {
	if files == nil {
		return nil
	}
	var ids strings.Builder
	for _, in := range files {
		fmt.Fprintln(&ids, in.id)
	}
	texts, err := g.run(ids.String(), int64(most+128*len(files)), "cat-file", "--batch") // each file has a heading
	if err != nil {
		return err
	}
	for i, in := range files {
		head, rest, _ := strings.Cut(texts, "\n")
		if head != fmt.Sprintf("%s blob %d", in.id, in.size) || in.size > len(rest) {
			return fmt.Errorf("%s is missing in the repository", format.Plain(in.name))
		}
		if err := keep(i, []byte(rest[:in.size])); err != nil {
			return err
		}
		texts = strings.TrimPrefix(rest[in.size:], "\n")
	}
	return nil
}

// IsRepository reports whether the submission is read with git.
func (h Source) IsRepository() bool {
	return h.Path != "" && len(h.Inside) == 0 && !h.ignoreGit && h.refused == nil && gitDir(h.home()) != ""
}
