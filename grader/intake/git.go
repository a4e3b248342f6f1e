package intake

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
	"strings"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/fault"
	"distlabs/grader/internal/format"
	"distlabs/grader/sandbox"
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
	maxLogBytes = 8 << 20 // about 50,000 commits
	gitTime     = 10 * time.Second
	gitMemory   = 1 << 30

	// maxHistoryBytes limits how much is read of all versions of a lab's files. It is enough for about 2,000 commits.
	maxHistoryBytes = 64 << 20
)

// inRepository calls do with a git that can read a repository. If a command fails because of the computer, the result is
// that fault, even if do ignores it or takes it for a missing commit.
func inRepository(box sandbox.Sandbox, dir string, do func(*git) error) error {
	temp, err := os.MkdirTemp("", "grader-git-")
	if err != nil {
		return fault.Errorf("this computer cannot create a temporary folder: %w", errors.Unwrap(err))
	}
	defer os.RemoveAll(temp)
	g := &git{sandbox: box, dir: temp}
	if g.objects, err = filepath.Abs(filepath.Join(dir, "objects")); err != nil {
		return err
	}
	if err = checkObjects(g.objects); err == nil {
		err = g.copyRefs(dir)
	}
	if failed, ok := errors.AsType[*fs.PathError](err); ok && fault.IsShortage(failed.Err.Error()) {
		return fault.Errorf("this computer cannot read the repository: %w", failed.Err)
	}
	if err == nil {
		err = do(g)
	}
	return cmp.Or(g.fault, err)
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
			return fmt.Errorf("%s is a link or a special file", format.Plain(name))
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

	knownBranches []branch // a cache for branches
	fault         error    // the computer's fault that made a command fail; no more commands are run after it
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
			return fmt.Errorf("%s is a link or a special file", format.Plain(name))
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
			return fmt.Errorf("%s of the repository names no commit", format.Plain(name))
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
	if g.fault != nil {
		return "", g.fault
	}
	limit := gitTime
	output, err := fault.Retry(context.Background(), func() (string, error) {
		output, err := g.runOnce(input, most, limit, args)
		if errors.Is(err, errGit) { // unlike most faults that we don't recognise, damage will show again
			output, err = g.runOnce(input, most, limit, args)
		}
		limit *= 3 // the computer may be busy
		return output, err
	})
	if fault.Is(err) {
		g.fault = err
	}
	return output, err
}

// errTooLarge means that git printed more than it may.
var errTooLarge = refusalf("the repository contains more than %d files or %d MB of .go files", maxEntries, maxAllFiles>>20)

// runOnHistory is like run, for a command whose output grows with the history.
func (g *git) runOnHistory(input string, most int64, args ...string) (string, error) {
	output, err := g.run(input, most, args...)
	if errors.Is(err, errTooLarge) {
		return "", refusalf("the history is too long; the limit is about 50,000 commits, or fewer if each changes many files")
	}
	return output, err
}

// runOnce is one attempt of run, with a limit on its real time.
func (g *git) runOnce(input string, most int64, limit time.Duration, args []string) (string, error) {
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
	limits := sandbox.Limits{Real: limit, Output: most, Memory: gitMemory}
	p, err := sandbox.RunIn(context.Background(), g.sandbox, cmd, box, limits, "")
	if err != nil {
		return "", fault.Errorf("this computer cannot run git: %v", pathless(err, g.dir))
	}
	// The student must not see paths of the grader's machine.
	message := strings.NewReplacer(g.objects, "objects", g.dir, "the repository").Replace(p.Stderr)
	message = strings.TrimSpace(format.Plain(message))
	blamesComputer := fault.NeverStarted(message) || fault.IsShortage(message) || strings.Contains(message, "Input/output error")
	usedItsTime := p.Used >= gitTime/2
	switch {
	case p.Killed == sandbox.Timeout && !usedItsTime:
		return "", fault.Errorf("this computer was too busy to read the repository: git got only %v of CPU time in %v",
			p.Used.Round(time.Millisecond), limit)
	case p.Killed != "", p.Signal != "" && usedItsTime:
		return "", fmt.Errorf("git could not read the repository within %v and %d MB of memory", gitTime, gitMemory>>20)
	case p.Exit != 0 && strings.Contains(p.Stderr, "unknown repository extension"):
		return "", errOldGit
	case fault.IsFromOutside(p.Signal) && !strings.Contains(message, "usage: "): // in a sandbox, status 129 looks like a hangup
		return "", fault.Killed("git", p.Signal)
	case p.Exit != 0 && (blamesComputer || message == "" && p.Signal == ""):
		reason, _, _ := strings.Cut(message, "goroutine ") // a crash of the sandbox ends with its stacks
		return "", fault.Errorf("git failed on this computer with status %d: %s", p.Exit, reason)
	case p.Exit != 0:
		return "", fmt.Errorf("%w: %s", errGit, message)
	case int64(len(p.Stdout)) > most:
		return "", errTooLarge
	}
	return p.Stdout, nil
}
