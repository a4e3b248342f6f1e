package sandbox

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"distlabs/grader/ci"
)

func init() {
	acts["Linux 5.10"] = func() { onOldKernel(unix.EINVAL) } // close_range has no CLOSE_RANGE_CLOEXEC
	acts["Linux 5.8"] = func() { onOldKernel(unix.ENOSYS) }  // there is no close_range
	// A container hides parts of /proc in this way. The kernel then refuses a new /proc in a user namespace.
	acts["masked /proc"] = func() {
		must(unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""))
		must(unix.Mount("tmpfs", "/proc/fs", "tmpfs", unix.MS_RDONLY, ""))
		runtime.LockOSThread() // commands inherit the capabilities of this thread, and bubblewrap refuses them
		must(unix.Prctl(unix.PR_CAP_AMBIENT, unix.PR_CAP_AMBIENT_CLEAR_ALL, 0, 0, 0))
		for _, tier := range tiers {
			_, all := Find(context.Background(), tier)
			_, runs := FindForRuns(context.Background(), tier)
			fmt.Println(tier, all == nil, runs == nil)
			fmt.Fprintln(os.Stderr, all, runs)
		}
	}
}

// onOldKernel makes the kernel answer close_range with an error, and then prints which sandboxes work and
// whether a command inherits an open file.
func onOldKernel(answer unix.Errno) {
	program := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: 0}, // the number of the system call
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_CLOSE_RANGE, Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ERRNO | uint32(answer)},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
	}
	runtime.LockOSThread()
	must(unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0))
	filter := unix.SockFprog{Len: uint16(len(program)), Filter: &program[0]}
	if _, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC,
		uintptr(unsafe.Pointer(&filter))); errno != 0 {
		panic(errno)
	}
	if err := unix.CloseRange(3, ^uint(0), unix.CLOSE_RANGE_CLOEXEC); err != answer {
		panic(fmt.Sprint("close_range: ", err))
	}
	r, w, err := os.Pipe()
	must(err)
	must(Inherit(w))
	must(keepDescriptors())
	for _, tier := range tiers {
		_, err := Find(context.Background(), tier)
		fmt.Println(tier, err == nil)
	}
	sleeper := exec.Command(os.Args[0])
	sleeper.Env = []string{"SANDBOX_TEST_AS=sleep"}
	must(sleeper.Start())
	must(w.Close())
	must(r.SetReadDeadline(time.Now().Add(20 * time.Second)))
	_, err = r.Read(make([]byte, 1)) // io.EOF, unless the sleeper has the other end
	fmt.Println(err)
	must(sleeper.Process.Kill())
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// The sandboxes work with an older kernel, too, and do not pass on open files.
func TestOldKernels(t *testing.T) {
	for _, kernel := range []string{"Linux 5.10", "Linux 5.8"} {
		t.Run(kernel, func(t *testing.T) {
			want := ""
			for _, tier := range tiers {
				_, err := Find(t.Context(), tier)
				want += fmt.Sprintln(tier, err == nil)
			}
			cmd := as(kernel)
			cmd.Env = append(cmd.Env, "PATH="+os.Getenv("PATH"))
			var complaint bytes.Buffer
			cmd.Stderr = &complaint
			out, err := cmd.Output()
			require.NoError(t, err, complaint.String())
			require.Equal(t, want+"EOF\n", string(out))
		})
	}
}

// In an ordinary pod, a worker has a sandbox, although the compiler has none.
func TestMaskedProc(t *testing.T) {
	want := ""
	for _, tier := range tiers {
		_, err := Find(t.Context(), tier)
		want += fmt.Sprintln(tier, false, err == nil)
	}
	cmd := as("masked /proc")
	cmd.Env = append(cmd.Env, "PATH="+os.Getenv("PATH"))
	// The user is not root there, as otherwise each box would need a user of its own.
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  unix.CLONE_NEWUSER | unix.CLONE_NEWNS,
		UidMappings: []syscall.SysProcIDMap{{ContainerID: 1000, HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{ContainerID: 1000, HostID: os.Getgid(), Size: 1}},
		AmbientCaps: []uintptr{unix.CAP_SYS_ADMIN},
	}
	var complaint bytes.Buffer
	cmd.Stderr = &complaint
	out, err := cmd.Output()
	if errors.Is(err, unix.EPERM) {
		ci.Skip(t, "this machine allows no user namespaces: %v", err)
	}
	require.NoError(t, err, complaint.String())
	require.Equal(t, want, string(out), complaint.String())
}
