package sandbox

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/fault"
)

// BecomeInside must be called first in main. The namespaces sandbox starts this program again as a helper. In
// that process, BecomeInside sets up the sandbox and executes the confined command, and does not return. In
// any other process it does nothing.
func BecomeInside() {
	if os.Args[0] != insideName {
		return
	}
	runtime.LockOSThread() // each thread has its own privileges
	var c enclosure
	err := json.Unmarshal([]byte(os.Getenv(enclosureVariable)), &c)
	for _, step := range []func(*enclosure) error{buildRoot, enterRoot, setLimits, dropRights, confineByLandlock} {
		if err == nil {
			err = step(&c)
		}
	}
	if err == nil {
		err = syscall.Exec(c.Path, c.Args, c.Env)
	}
	fmt.Fprintf(os.Stderr, "%s%v\n", fault.NotCreated, err)
	os.Exit(125)
}

// newRoot is the folder in which the new root is built. Every Linux has it, and no box shows it. The
// mounts are invisible outside.
const newRoot = "/sys"

var devices = []string{"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom"}

// A mounter mounts files and folders below newRoot until the first error.
type mounter struct{ err error }

// do calls step unless there was an error.
func (m *mounter) do(what, path string, step func() error) {
	if m.err == nil {
		if err := step(); err != nil {
			m.err = fmt.Errorf("%s %s: %w", what, path, err)
		}
	}
}

// mount mounts a new file system on a folder.
func (m *mounter) mount(kind, path string, flags uintptr, data string) {
	m.do("mount", path, func() error {
		return errors.Join(os.MkdirAll(newRoot+path, 0o755), unix.Mount(kind, newRoot+path, kind, flags, data))
	})
}

// show makes a file or folder of the machine available, with everything that is mounted below it if flags
// includes MS_REC.
func (m *mounter) show(path string, flags uintptr) {
	m.do("mount", path, func() error {
		info, err := os.Stat(path)
		if err != nil {
			return err
		}
		at := filepath.Join(newRoot, path)
		if info.IsDir() {
			err = os.MkdirAll(at, 0o755)
		} else if err = os.MkdirAll(filepath.Dir(at), 0o755); err == nil && !disk.IsTaken(at) {
			err = os.WriteFile(at, nil, 0o644)
		}
		return errors.Join(err, unix.Mount(path, at, "", unix.MS_BIND|flags, ""))
	})
}

// readOnly makes a mount, and the mounts below it, read-only.
func (m *mounter) readOnly(path string) {
	m.do("make read-only", path, func() error {
		attr := unix.MountAttr{Attr_set: unix.MOUNT_ATTR_RDONLY | unix.MOUNT_ATTR_NOSUID}
		return unix.MountSetattr(unix.AT_FDCWD, filepath.Join(newRoot, path), unix.AT_RECURSIVE, &attr)
	})
}

func buildRoot(c *enclosure) error {
	defer unix.Umask(unix.Umask(0o022)) // the command's user must enter the folders
	m := new(mounter)
	m.do("make private", "/", func() error { return unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, "") })
	if len(c.ReadOnly) > 0 && c.ReadOnly[0] == "/" {
		m.show("/", unix.MS_REC)
		m.readOnly("/")
		m.mount("tmpfs", "/dev", unix.MS_NOSUID, "size=64k,mode=755")
	} else {
		m.mount("tmpfs", "/", unix.MS_NOSUID|unix.MS_NODEV, "size=1m,mode=755")
	}
	for _, path := range devices {
		m.show(path, 0)
	}
	m.mount("tmpfs", "/tmp", unix.MS_NOSUID|unix.MS_NODEV, fmt.Sprintf("size=%d,mode=1777", c.Temp))
	for _, path := range c.ReadOnly {
		if path != "/" {
			m.show(path, 0)
			m.readOnly(path)
		}
	}
	for _, path := range c.Writable {
		m.show(path, 0)
	}
	if c.Proc {
		m.mount("proc", "/proc", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, "")
		return m.err
	}
	m.do("create", "/proc/self", func() error { // with the two files that a test binary reads
		self := newRoot + "/proc/self"
		return errors.Join(
			os.MkdirAll(self, 0o755),
			os.WriteFile(self+"/environ", []byte(strings.Join(c.Env, "\x00")+"\x00"), 0o444),
			os.Symlink(c.Path, self+"/exe"),
		)
	})
	return m.err
}

// enterRoot replaces the root by newRoot and removes the old one.
func enterRoot(c *enclosure) error {
	err := errors.Join(os.Chdir(newRoot), unix.PivotRoot(".", "."), unix.Unmount(".", unix.MNT_DETACH), os.Chdir("/"))
	if err != nil {
		return fmt.Errorf("enter the new root: %w", err)
	}
	attr := unix.MountAttr{Attr_set: unix.MOUNT_ATTR_RDONLY} // only the root itself, not the mounts on it
	return errors.Join(
		unix.MountSetattr(unix.AT_FDCWD, "/", 0, &attr),
		unix.Sethostname([]byte("sandbox")),
		os.Chdir(cmp.Or(c.Dir, "/tmp")),
	)
}

// setLimits sets the limits of the process. It does not use package syscall, which would restore the old
// limit of open files when it executes the command.
func setLimits(c *enclosure) error {
	for _, l := range c.Limits {
		if err := unix.Prlimit(0, l.Resource, &unix.Rlimit{Cur: l.Value, Max: l.Value}, nil); err != nil {
			return fmt.Errorf("set the limit %s to %d: %w", l.Name, l.Value, err)
		}
	}
	return nil
}

// dropRights permanently gives up all capabilities of this thread and changes to the user of the
// enclosure.
func dropRights(c *enclosure) error {
	for capability := uintptr(0); ; capability++ {
		if err := unix.Prctl(unix.PR_CAPBSET_DROP, capability, 0, 0, 0); errors.Is(err, unix.EINVAL) {
			break // the last capability has been dropped
		} else if err != nil {
			return fmt.Errorf("drop capability %d: %w", capability, err)
		}
	}
	if c.User != 0 {
		user := uintptr(c.User)
		for _, call := range []struct {
			name string
			trap uintptr
			id   uintptr // all three arguments
		}{
			{name: "setgroups", trap: unix.SYS_SETGROUPS, id: 0},
			{name: "setresgid", trap: unix.SYS_SETRESGID, id: user},
			{name: "setresuid", trap: unix.SYS_SETRESUID, id: user},
		} {
			if _, _, errno := unix.RawSyscall(call.trap, call.id, call.id, call.id); errno != 0 {
				return fmt.Errorf("%s: %w", call.name, errno)
			}
		}
	}
	header := unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}
	var none [2]unix.CapUserData
	if err := unix.Capset(&header, &none[0]); err != nil {
		return fmt.Errorf("drop capabilities: %w", err)
	}
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return fmt.Errorf("no new privileges: %w", err)
	}
	// A change of the user resets this signal.
	if err := unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(unix.SIGKILL), 0, 0, 0); err != nil {
		return fmt.Errorf("end with the grader: %w", err)
	}
	return nil
}

func landlockVersion() (int, error) {
	version, _, errno := unix.Syscall(unix.SYS_LANDLOCK_CREATE_RULESET, 0, 0, unix.LANDLOCK_CREATE_RULESET_VERSION)
	if errno != 0 {
		return 0, fmt.Errorf("the kernel has no Landlock: %w", errno)
	}
	return int(version), nil
}

// Landlock access rights.
const (
	landlockRead = unix.LANDLOCK_ACCESS_FS_EXECUTE |
		unix.LANDLOCK_ACCESS_FS_READ_FILE | unix.LANDLOCK_ACCESS_FS_READ_DIR
	landlockFile = unix.LANDLOCK_ACCESS_FS_EXECUTE | unix.LANDLOCK_ACCESS_FS_READ_FILE |
		unix.LANDLOCK_ACCESS_FS_WRITE_FILE | unix.LANDLOCK_ACCESS_FS_TRUNCATE
	landlockWrite = landlockRead | unix.LANDLOCK_ACCESS_FS_WRITE_FILE |
		unix.LANDLOCK_ACCESS_FS_REMOVE_DIR | unix.LANDLOCK_ACCESS_FS_REMOVE_FILE |
		unix.LANDLOCK_ACCESS_FS_MAKE_DIR | unix.LANDLOCK_ACCESS_FS_MAKE_REG | unix.LANDLOCK_ACCESS_FS_MAKE_SYM |
		unix.LANDLOCK_ACCESS_FS_REFER | unix.LANDLOCK_ACCESS_FS_TRUNCATE
	landlockAll = landlockWrite | unix.LANDLOCK_ACCESS_FS_MAKE_CHAR | unix.LANDLOCK_ACCESS_FS_MAKE_SOCK |
		unix.LANDLOCK_ACCESS_FS_MAKE_FIFO | unix.LANDLOCK_ACCESS_FS_MAKE_BLOCK
	landlockTCP   = unix.LANDLOCK_ACCESS_NET_BIND_TCP | unix.LANDLOCK_ACCESS_NET_CONNECT_TCP
	landlockScope = unix.LANDLOCK_SCOPE_ABSTRACT_UNIX_SOCKET | unix.LANDLOCK_SCOPE_SIGNAL
)

// confineByLandlock restricts reading and writing a second time, independently of the mounts. If the
// kernel's version of Landlock can, it also forbids sockets and signals to other processes.
func confineByLandlock(c *enclosure) error {
	version, err := landlockVersion()
	if err != nil {
		return err
	}
	handled := uint64(landlockAll)
	attr := unix.LandlockRulesetAttr{} // fields that an older kernel does not support must be zero
	if version < 3 {
		handled &^= unix.LANDLOCK_ACCESS_FS_TRUNCATE
	}
	if version < 2 {
		handled &^= unix.LANDLOCK_ACCESS_FS_REFER
	}
	if version >= 4 {
		attr.Handled_access_net = landlockTCP
	}
	if version >= 6 {
		attr.Scoped = landlockScope
	}
	attr.Handled_access_fs = handled
	rules, _, errno := unix.Syscall(unix.SYS_LANDLOCK_CREATE_RULESET,
		uintptr(unsafe.Pointer(&attr)), unsafe.Sizeof(attr), 0)
	if errno != 0 {
		return fmt.Errorf("landlock: %w", errno)
	}
	defer unix.Close(int(rules))
	allow := func(path string, access uint64) error {
		fd, err := unix.Open(path, unix.O_PATH|unix.O_CLOEXEC, 0)
		if err != nil {
			return fmt.Errorf("landlock %s: %w", path, err)
		}
		defer unix.Close(fd)
		var stat unix.Stat_t
		if err := unix.Fstat(fd, &stat); err != nil {
			return fmt.Errorf("landlock %s: %w", path, err)
		}
		if stat.Mode&unix.S_IFMT != unix.S_IFDIR {
			access &= landlockFile
		}
		rule := unix.LandlockPathBeneathAttr{Allowed_access: access & handled, Parent_fd: int32(fd)}
		if _, _, errno := unix.Syscall6(unix.SYS_LANDLOCK_ADD_RULE, rules, unix.LANDLOCK_RULE_PATH_BENEATH,
			uintptr(unsafe.Pointer(&rule)), 0, 0, 0); errno != 0 {
			return fmt.Errorf("landlock %s: %w", path, errno)
		}
		return nil
	}
	for _, path := range append([]string{"/proc"}, c.ReadOnly...) {
		err = errors.Join(err, allow(path, landlockRead))
	}
	for _, path := range append(append([]string{"/tmp"}, devices...), c.Writable...) {
		err = errors.Join(err, allow(path, landlockWrite))
	}
	if err != nil {
		return err
	}
	if _, _, errno := unix.Syscall(unix.SYS_LANDLOCK_RESTRICT_SELF, rules, 0, 0); errno != 0 {
		return fmt.Errorf("landlock: %w", errno)
	}
	return nil
}
