package handin

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/disk"
	"distlabs/grader/internal/commits"
	"distlabs/grader/sandbox"
	"distlabs/grader/say"
)

// The grader reads a student's repository with git, but not directly: its configuration may
// name programs (filters, hooks, transports) that git would start. Instead, git gets a new
// repository with the student's branches and tags, and looks up objects in the student's. It
// runs without a checkout, in the sandbox if there is one, and with limits of time, memory and
// output.

// Limits of a repository.
const (
	maxObjects  = 4 << 30 // bytes of its packs and loose objects
	maxRefs     = 10_000  // branches and tags
	maxRefBytes = 4 << 20
	gitTime     = 10 * time.Second
	gitMemory   = 1 << 30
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

// inRepository calls do with a git that can read a repository.
func inRepository(box sandbox.Sandbox, dir string, do func(*git) error) error {
	temp, err := os.MkdirTemp("", "grader-git-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	g := &git{sandbox: box, dir: temp}
	if g.objects, err = filepath.Abs(filepath.Join(dir, "objects")); err != nil {
		return err
	}
	if err := checkObjects(g.objects); err != nil {
		return err
	}
	if err := g.copyRefs(dir); err != nil {
		return err
	}
	return do(g)
}

// checkObjects returns an error if the objects of a repository are in several places or too
// many.
func checkObjects(dir string) error {
	entries := 0
	size := int64(0)
	return filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = e.Info()
		}
		if disk.Missing(err) && path != dir {
			return nil // a running fetch has renamed a temporary file
		} else if err != nil {
			return err
		}
		name, _ := filepath.Rel(filepath.Dir(dir), path) // it is below this folder
		entries++
		size += info.Size()
		switch {
		case entries > maxEntries:
			return fmt.Errorf("the repository has more than %d loose objects; run git gc in it", maxEntries)
		case !e.IsDir() && !e.Type().IsRegular():
			return fmt.Errorf("%s is a link or a special file", say.Plain(name))
		case strings.HasSuffix(e.Name(), "alternates"):
			return fmt.Errorf("%s refers to objects in another repository; "+
				"submit a complete one (git clone --bare --no-local)", name)
		case size > maxObjects:
			return fmt.Errorf("the repository is larger than %d GB", maxObjects>>30)
		}
		return nil
	})
}

// A git runs git commands in a new repository that uses a student's objects.
type git struct {
	sandbox sandbox.Sandbox
	dir     string // the new repository
	objects string // the student's
}

var (
	refLine = regexp.MustCompile(`^[0-9a-f]{40}([0-9a-f]{24})?$|^ref: refs/[^\s]+$`)
	// withSHA256 matches the setting of a repository whose commits have longer names.
	withSHA256 = regexp.MustCompile(`(?im)^\s*objectformat\s*=\s*sha256\s*$`)
)

// reftable is the folder in which Git 2.45 and newer can keep all branches and tags, in files of their own format.
const reftable = "reftable"

// errOldGit is the error if the installed git cannot read a repository with such a folder.
var errOldGit = errors.New("the repository stores its branches as a reftable; " +
	"to read it, the grader's machine needs Git 2.45 or newer")

// copyRefs creates the new repository with HEAD, the branches and the tags of the student's.
func (g *git) copyRefs(from string) error {
	root, err := os.OpenRoot(from)
	if err != nil {
		return err
	}
	defer root.Close()
	config := "[core]\n\trepositoryformatversion = 1\n\tbare = true\n[extensions]\n"
	below := "refs" // the folder with the branches and tags
	if isFile(filepath.Join(from, reftable, "tables.list")) {
		config += "\trefstorage = reftable\n"
		below = reftable
	}
	theirs, err := readAll(func() (io.ReadCloser, error) { return root.Open("config") }, maxRefBytes)
	if err == nil && withSHA256.Match(theirs) { // there may be no such file
		config += "\tobjectformat = sha256\n"
	}
	refs, total := 0, 0
	err = fs.WalkDir(root.FS(), ".", func(name string, e fs.DirEntry, err error) error {
		ref := name == "HEAD" || strings.HasPrefix(name, below+"/")
		switch {
		case disk.Missing(err) && ref: // a running fetch has pruned it
			return nil
		case err != nil || name == ".":
			return err
		case e.IsDir() && (name != below && !ref || name == commits.KeptRefs):
			return fs.SkipDir
		case e.IsDir():
			return nil
		case !ref && name != "packed-refs" && name != "shallow", strings.HasSuffix(name, ".lock"):
			return nil
		case !e.Type().IsRegular() && name != "HEAD": // old versions of git made HEAD a link
			return fmt.Errorf("%s is a link or a special file", say.Plain(name))
		}
		open := func() (io.ReadCloser, error) { return root.Open(filepath.FromSlash(name)) }
		text, err := readAll(open, maxRefBytes+1)
		if disk.Missing(err) && ref {
			return nil
		} else if err != nil {
			return err
		}
		refs++
		total += len(text)
		if refs > maxRefs || total > maxRefBytes {
			return fmt.Errorf("the repository has more than %d branches and tags", maxRefs)
		}
		if ref && below != reftable && !refLine.Match(bytes.TrimSpace(text)) {
			return fmt.Errorf("%s of the repository names no commit", say.Plain(name))
		}
		return disk.WriteAll(g.dir, map[string][]byte{name: text})
	})
	return errors.Join(
		err,
		os.MkdirAll(filepath.Join(g.dir, "refs"), 0o755),
		os.MkdirAll(filepath.Join(g.dir, "objects"), 0o755),
		os.WriteFile(filepath.Join(g.dir, "config"), []byte(config), 0o644),
	)
}

var errNoGit = errors.New("the submission is a git repository, but git is not installed on the grader's machine")

// errGit is the error if git fails, because an object is missing or damaged.
var errGit = errors.New("git cannot read it")

// run runs a git command and returns its output, which must not be longer than most bytes.
func (g *git) run(input string, most int64, args ...string) (string, error) {
	program, err := exec.LookPath("git")
	if err != nil {
		return "", errNoGit
	}
	cmd := exec.Command(program, append([]string{
		"-c", "core.commitGraph=false", "-c", "core.multiPackIndex=false", "--git-dir=" + g.dir}, args...)...)
	cmd.Dir = g.dir
	cmd.Stdin = strings.NewReader(input)
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + g.dir, "LC_ALL=C",
		"GIT_CONFIG_NOSYSTEM=1", "GIT_CONFIG_GLOBAL=" + os.DevNull,
		"GIT_OBJECT_DIRECTORY=" + g.objects,
		"GIT_NO_REPLACE_OBJECTS=1", "GIT_NO_LAZY_FETCH=1", "GIT_ALLOW_PROTOCOL=", "GIT_TERMINAL_PROMPT=0",
	}
	box := sandbox.Box{
		ReadOnly: []string{"/", g.objects}, // the box has its own /tmp, which would hide objects there
		Writable: []string{g.dir},
		Proc:     true,
		Temp:     16 << 20,
		Shares:   sandbox.Shares{Processor: gitTime, File: 16 << 20, Files: 256},
	}
	limits := sandbox.Limits{Real: gitTime, Output: most, Memory: gitMemory}
	p, err := sandbox.RunIn(context.Background(), g.sandbox, cmd, box, limits, "")
	switch {
	case err != nil:
		return "", err
	case p.Killed != "":
		return "", fmt.Errorf("git could not read the repository within %v and %d MB of memory", gitTime, gitMemory>>20)
	case p.Exit != 0 && strings.Contains(p.Stderr, "unknown repository extension"):
		return "", errOldGit
	case p.Exit != 0:
		// The student must not see paths of the grader's machine.
		words := strings.NewReplacer(g.objects, "objects", g.dir, "the repository").Replace(p.Stderr)
		return "", fmt.Errorf("%w: %s", errGit, strings.TrimSpace(say.Plain(words)))
	case int64(len(p.Stdout)) > most:
		return "", mistakef("the repository contains more than %d files or %d MB of .go files",
			maxEntries, maxAllFiles>>20)
	}
	return p.Stdout, nil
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
