package sandbox

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// bubblewrap is the sandbox of bwrap(1). prlimit(1) sets its limits.
type bubblewrap struct {
	bwrap, prlimit string // paths
	version        string // as bwrap prints it
}

func newBubblewrap() (Sandbox, error) {
	bwrap, err := exec.LookPath("bwrap")
	if err != nil {
		return nil, err
	}
	prlimit, err := exec.LookPath("prlimit")
	if err != nil {
		return nil, err
	}
	version, err := exec.Command(bwrap, "--version").Output()
	if err != nil {
		return nil, fmt.Errorf("%s --version: %w", bwrap, err)
	}
	return &bubblewrap{bwrap: bwrap, prlimit: prlimit, version: strings.TrimSpace(string(version))}, nil
}

func (b *bubblewrap) Tier() string { return b.version }

var versionNumber = regexp.MustCompile(`(\d+)\.(\d+)`)

// since reports whether bwrap's version is at least major.minor. An unknown version counts as new; bwrap then
// reports any options that it does not support.
func (b *bubblewrap) since(major, minor int) bool {
	found := versionNumber.FindStringSubmatch(b.version)
	if found == nil {
		return true
	}
	x, _ := strconv.Atoi(found[1]) // digits
	y, _ := strconv.Atoi(found[2])
	return slices.Compare([]int{x, y}, []int{major, minor}) >= 0
}

// Confine puts prlimit and bwrap before the command.
func (b *bubblewrap) Confine(cmd *exec.Cmd, box Box) (done func(), err error) {
	user, back, err := lend(box)
	if err != nil {
		return nil, err
	}
	var pipes []*os.File
	done = func() {
		for _, p := range pipes {
			p.Close()
		}
		back()
	}
	// pipe returns the number of a file descriptor from which bwrap reads a text.
	pipe := func(text string) string {
		p, failed := PipeOf(text)
		if failed != nil {
			err = failed
			return ""
		}
		pipes = append(pipes, p)
		cmd.ExtraFiles = append(cmd.ExtraFiles, p)
		return strconv.Itoa(2 + len(cmd.ExtraFiles))
	}

	args := []string{b.prlimit}
	add := func(more ...string) { args = append(args, more...) }
	for _, l := range box.limits(user) {
		add(fmt.Sprintf("--%s=%d", l.Name, l.Value))
	}
	add("--", b.bwrap, "--unshare-all", "--unshare-user", "--die-with-parent", "--new-session")
	add("--cap-drop", "ALL", "--hostname", "sandbox")
	if b.since(0, 8) {
		add("--disable-userns")
	} else {
		filter, failed := withoutNamespaces()
		add("--seccomp", pipe(filter))
		err = cmp.Or(failed, err)
	}
	whole := len(box.ReadOnly) > 0 && box.ReadOnly[0] == "/"
	if whole {
		add("--ro-bind", "/", "/")
	}
	add("--dev", "/dev")
	switch {
	case b.since(0, 7):
		add("--size", strconv.FormatInt(box.Temp, 10), "--tmpfs", "/tmp")
	case whole:
		add("--tmpfs", "/tmp") // for compilers and git; the kernel limits it to half of the memory
	default:
		add("--dir", "/tmp") // read-only
	}
	for _, path := range box.ReadOnly {
		if path != "/" {
			add("--ro-bind", path, path)
		}
	}
	for _, path := range box.Writable {
		add("--bind", path, path)
	}
	if box.Proc {
		add("--proc", "/proc")
	} else {
		// The race detector reads its options from environ.
		add("--dir", "/proc/self", "--ro-bind-data", pipe(strings.Join(cmd.Env, "\x00")+"\x00"), "/proc/self/environ",
			"--symlink", cmd.Path, "/proc/self/exe")
	}
	add("--remount-ro", "/dev")
	if !whole {
		add("--remount-ro", "/")
	}
	add("--chdir", cmp.Or(cmd.Dir, "/tmp"), "--", cmd.Path)
	if err != nil {
		done()
		return nil, err
	}
	cmd.Path = b.prlimit
	cmd.Args = append(args, cmd.Args[1:]...)
	cmd.Dir = "/"
	cmd.SysProcAttr = &syscall.SysProcAttr{}
	if user != os.Getuid() {
		cmd.SysProcAttr.Credential = &syscall.Credential{Uid: uint32(user), Gid: uint32(user)}
	}
	return done, nil
}
