package sandbox

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// keepDescriptors prevents later commands from inheriting the files that the grader itself inherited,
// such as a log of its parent. CLOSE_RANGE_CLOEXEC exists since Linux 5.11, and close_range(2) since 5.9.
func keepDescriptors() error {
	err := unix.CloseRange(3, ^uint(0), unix.CLOSE_RANGE_CLOEXEC)
	if !errors.Is(err, unix.EINVAL) && !errors.Is(err, unix.ENOSYS) {
		return err
	}
	open, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		return err
	}
	for _, file := range open {
		fd, err := strconv.Atoi(file.Name())
		if err != nil {
			return err
		}
		if fd < 3 {
			continue
		}
		// EBADF: the file has been closed since, such as the folder itself.
		_, err = unix.FcntlInt(uintptr(fd), unix.F_SETFD, unix.FD_CLOEXEC)
		if err != nil && !errors.Is(err, unix.EBADF) {
			return fmt.Errorf("file descriptor %d: %w", fd, err)
		}
	}
	return nil
}

// Inherit makes later commands inherit a file.
func Inherit(f *os.File) error {
	_, err := unix.FcntlInt(f.Fd(), unix.F_SETFD, 0)
	return err
}

// namespaces is a sandbox that needs no other program. The grader starts itself again in new namespaces,
// mounts a small root, gives up its privileges, restricts itself with Landlock, and then executes the
// command. See BecomeInside.
type namespaces struct {
	self     string // the path of this program
	landlock int    // the kernel's version of Landlock
}

// An enclosure describes a sandbox to the helper process, which receives it in enclosureVariable.
type enclosure struct {
	Box
	Limits []limit
	User   int    // the user of the command; 0 if the grader is not root
	Dir    string // the working folder
	Path   string // of the command
	Args   []string
	Env    []string // the command's environment
}

// insideName is the name (argument 0) of the helper process.
const insideName = "grader-inside"

// enclosureVariable is the helper's only environment variable. An argument would show the command's environment to all.
const enclosureVariable = "GRADER_ENCLOSURE"

func newNamespaces() (Sandbox, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	version, err := landlockVersion()
	return &namespaces{self, version}, err
}

func (n *namespaces) Tier() string {
	return fmt.Sprintf("namespaces with Landlock (version %d)", n.landlock)
}

// Confine changes cmd to start this program as the helper process, which then executes the command.
func (n *namespaces) Confine(cmd *exec.Cmd, box Box) (done func(), err error) {
	user, done, err := lend(box)
	if err != nil {
		return nil, err
	}
	c := enclosure{Box: box, Limits: box.limits(user), Dir: cmd.Dir, Path: cmd.Path, Args: cmd.Args}
	if cmd.Env != nil { // otherwise, Environ would return our own environment
		c.Env = cmd.Environ() // keeps only the last value of a repeated variable
	}
	attr := &syscall.SysProcAttr{
		Cloneflags: unix.CLONE_NEWNS | unix.CLONE_NEWPID | unix.CLONE_NEWNET | unix.CLONE_NEWIPC | unix.CLONE_NEWUTS,
		Pdeathsig:  syscall.SIGKILL,
	}
	if os.Getuid() == 0 {
		c.User = user
	} else {
		attr.Cloneflags |= unix.CLONE_NEWUSER
		attr.UidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getuid(), Size: 1}}
		attr.GidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getgid(), Size: 1}}
	}
	text, err := json.Marshal(c)
	if err != nil {
		done()
		return nil, err
	}
	cmd.Path = n.self
	cmd.Args = []string{insideName}
	cmd.Dir = "/"
	cmd.Env = []string{enclosureVariable + "=" + string(text)}
	cmd.SysProcAttr = attr
	return done, nil
}
