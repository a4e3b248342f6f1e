package cli

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"distlabs/grader/grading"
	"distlabs/grader/internal/lock"
	"distlabs/grader/report"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

// naming has the system calls that can create, rename or remove files.
var naming = []uint64{
	unix.SYS_OPENAT, unix.SYS_MKDIRAT, unix.SYS_RENAMEAT, unix.SYS_RENAMEAT2,
	unix.SYS_UNLINKAT, unix.SYS_LINKAT, unix.SYS_SYMLINKAT,
}

// atEachStep runs a program, and calls visit after each of its system calls that can create, rename or remove files.
// The program makes no other such call meanwhile, so visit sees the files that would remain if the program was killed
// there.
func atEachStep(t *testing.T, cmd *exec.Cmd, visit func()) {
	runtime.LockOSThread() // only this thread can trace the program
	defer runtime.UnlockOSThread()
	cmd.SysProcAttr = &syscall.SysProcAttr{Ptrace: true}
	if err := cmd.Start(); errors.Is(err, syscall.EPERM) {
		t.Skip("this computer does not allow to trace a program")
	} else {
		require.NoError(t, err)
	}
	const systemCall = syscall.SIGTRAP | 0x80
	var status syscall.WaitStatus
	wait := func(thread int) int {
		for {
			thread, err := syscall.Wait4(thread, &status, unix.WALL|unix.WNOTHREAD, nil)
			if err != syscall.EINTR {
				require.NoError(t, err)
				return thread
			}
		}
	}
	wait(cmd.Process.Pid)
	const options = unix.PTRACE_O_TRACECLONE | unix.PTRACE_O_TRACESYSGOOD | unix.PTRACE_O_EXITKILL
	require.NoError(t, syscall.PtraceSetOptions(cmd.Process.Pid, options))
	for thread := cmd.Process.Pid; ; thread = wait(-1) {
		if status.Stopped() && status.StopSignal() == systemCall && beginsNaming(t, thread) {
			_ = syscall.PtraceSyscall(thread, 0)
			if wait(thread); status.Stopped() {
				visit()
			}
		}
		if status.Exited() || status.Signaled() {
			if thread == cmd.Process.Pid {
				require.Equal(t, 0, status.ExitStatus())
				return
			}
			continue
		}
		signal := status.StopSignal()
		isForTracer := signal == systemCall || signal == syscall.SIGTRAP || signal == syscall.SIGSTOP
		if isForTracer {
			signal = 0
		}
		_ = syscall.PtraceSyscall(thread, int(signal)) // the thread may have been killed
	}
}

// beginsNaming reports whether a thread is about to make such a system call.
func beginsNaming(t *testing.T, thread int) bool {
	var call struct { // see ptrace(2), PTRACE_GET_SYSCALL_INFO
		Op     uint8
		_      [23]byte
		Number uint64
		_      [64]byte
	}
	const begins = 1
	_, _, err := syscall.RawSyscall6(syscall.SYS_PTRACE, unix.PTRACE_GET_SYSCALL_INFO,
		uintptr(thread), unsafe.Sizeof(call), uintptr(unsafe.Pointer(&call)), 0, 0)
	if err == syscall.EIO {
		t.Skip("this kernel is too old")
	}
	return call.Op == begins && slices.Contains(naming, call.Number)
}

// filesOf returns the files in a report: the inode of each path. The script of the diagrams has a name that depends on
// its contents, so there may be more than one.
func filesOf(t *testing.T, dir string) map[string]uint64 {
	files := make(map[string]uint64)
	require.NoError(t, filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() || strings.HasPrefix(e.Name(), "drawing-") || e.Name() == lock.Name {
			return err
		}
		info, err := e.Info()
		if err == nil {
			files[strings.TrimPrefix(path, dir)] = info.Sys().(*syscall.Stat_t).Ino
		}
		return err
	}))
	return files
}

// linked returns a folder with the same files, except for the lock, which the traced command still holds.
func linked(t *testing.T, dir string) string {
	to := filepath.Join(t.TempDir(), "out")
	require.NoError(t, filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && e.IsDir() {
			return os.Mkdir(to+strings.TrimPrefix(path, dir), 0o755)
		}
		if err == nil && e.Name() == lock.Name {
			return nil
		}
		return errors.Join(err, os.Link(path, to+strings.TrimPrefix(path, dir)))
	}))
	return to
}

// traced returns a command of the grader as a process.
func traced(t *testing.T, course *runner.Course, args ...string) *exec.Cmd {
	cmd := exec.Command("grader", args...) // that of the scripts, which TestMain has put into the PATH
	cmd.Env = append(os.Environ(), "TOY="+course.Root, "TMPDIR="+t.TempDir())
	cmd.Stderr = os.Stderr
	return cmd
}

// correctedClass returns the report on a class of two, one of whom has made a typing error, and a corrected file.
func correctedClass(t *testing.T, course *runner.Course) (out, fixed string) {
	hand := sourceOf(t, course, referenceRecipe)
	dir := t.TempDir()
	for _, student := range []string{"ada", "ben"} {
		require.NoError(t, os.CopyFS(filepath.Join(dir, "class", student), os.DirFS(hand.Path)))
	}
	fixed = filepath.Join(hand.Path, "greet.go")
	broken := strings.Replace(runnertest.ReadText(t, fixed), "return", "retrun", 1)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "class/ada/greet.go"), []byte(broken), 0o644))
	out = filepath.Join(dir, "out")
	mustRunGrader(t, course, "grade", "-unsafe", "-lab", "lab0-toy", "-runs", "1", "-db", commandResults(),
		"-o", out, filepath.Join(dir, "class"))
	return out, fixed
}

// A correction or an override can end at any moment. The next command finds all files of the report as they were, or
// all new ones. It can end at any moment, too.
func TestCostlyChangesEndAtAnyMoment(t *testing.T) {
	runnertest.Costly(t)
	course := runnertest.Toy(t)
	out, fixed := correctedClass(t, course)
	other := filepath.Join(t.TempDir(), "greet.go")
	otherText := strings.Replace(runnertest.ReadText(t, fixed), "return", `return "" +`, 1)
	require.NoError(t, os.WriteFile(other, []byte(otherText), 0o644))
	var before map[string]uint64
	opened := func(dir string) map[string]uint64 {
		killed := linked(t, dir)
		_, err := grading.Open(course, killed)
		require.NoError(t, err)
		return filesOf(t, killed)
	}
	half := "" // the last moment with the old result
	commands := [][]string{
		{"correct", "-unsafe", "-r", out, "-reason", "a typing error", "-deduct", "1", "ada", fixed},
		{"override", "-r", out, "-leave-out", "-reason", "it was wrong", "everybody", "TestGreets0B"},
		{"correct", "-unsafe", "-r", out, "-reason", "another one", "ada", other},
		{"correct", "-unsafe", "-r", out, "-undo", "ada"},
	}
	for _, args := range commands {
		before = filesOf(t, out)
		last := before
		var moments []map[string]uint64
		atEachStep(t, traced(t, course, args...), func() {
			if now := filesOf(t, out); !maps.Equal(now, last) {
				last = now
				moments = append(moments, opened(out))
				if maps.Equal(moments[len(moments)-1], before) {
					half = linked(t, out)
				}
			}
		})
		after := filesOf(t, out)
		require.NotEqual(t, before, after)
		old := slices.IndexFunc(moments, func(files map[string]uint64) bool { return !maps.Equal(files, before) })
		require.Greater(t, old, 20, "moments with the old result: %s", args)
		for i, files := range moments[old:] {
			require.True(t, maps.Equal(files, after), "%s: moment %d of %d", args, old+i, len(moments))
		}
	}
	atEachStep(t, traced(t, course, "diff", half, half), func() {
		require.Equal(t, before, opened(half))
	})
	require.Equal(t, before, filesOf(t, half))
}

// A correction that fails or is stopped changes nothing.
func TestFailedCorrectionChangesNothing(t *testing.T) {
	course := runnertest.Toy(t)
	out, fixed := correctedClass(t, course)
	correct := func(ctx context.Context, db string, args ...string) error {
		return runGrader(ctx, course, append([]string{"correct", "-unsafe", "-r", out, "-db", db, "ada"}, args...)...)
	}
	require.NoError(t, correct(t.Context(), commandResults(), fixed, "-reason", "a typing error"))
	before := filesOf(t, out)

	another := []string{fixed, "-reason", "another one", "-deduct", "2"}
	stopped, stop := context.WithCancel(t.Context())
	stop()
	require.ErrorIs(t, correct(stopped, commandResults(), another...), context.Canceled)
	require.Equal(t, before, filesOf(t, out))
	require.Error(t, correct(t.Context(), t.TempDir(), another...), "the database is a folder")
	require.Equal(t, before, filesOf(t, out))

	// Without the submission and its copy in the report, the correction cannot be removed.
	own := filepath.Join(filepath.Dir(out), "class/ada")
	require.NoError(t, os.Rename(own, filepath.Join(t.TempDir(), "ada")))
	require.NoError(t, os.RemoveAll(filepath.Join(out, record.BeforeFolder, "ada", report.CodeDir)))
	before = filesOf(t, out)
	require.ErrorContains(t, correct(t.Context(), commandResults(), "-undo"), own)
	require.Equal(t, before, filesOf(t, out))
}

// If forget is interrupted, the same command deletes the rest.
func TestForgetEndsAtAnyMoment(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.Toy(t)
	lab := &course.Labs[0]
	out := reportWithState(t, lab, gradeFor(lab, "Xiomara", "x", "TestGreets0B"), gradeFor(lab, "ben", "b"))
	mustRunGrader(t, course, "override", "-r", out, "Xiomara", "TestGreets0B", "1", "-reason", "x")
	last := filesOf(t, out)
	moments := 0
	atEachStep(t, traced(t, course, "forget", "-yes", "-r", out, "Xiomara"), func() {
		now := filesOf(t, out)
		if maps.Equal(now, last) {
			return
		}
		last = now
		moments++
		killed := filepath.Join(t.TempDir(), "out")
		require.NoError(t, os.CopyFS(killed, os.DirFS(out)))
		if err := runGrader(t.Context(), course, "forget", "-yes", "-r", killed, "Xiomara"); err != nil {
			require.ErrorContains(t, err, "cannot find Xiomara")
		}
		require.NoError(t, filepath.WalkDir(killed, func(path string, e fs.DirEntry, err error) error {
			if err == nil && e.Type().IsRegular() {
				require.NotContains(t, path+runnertest.ReadText(t, path), "Xiomara", "moment %d", moments)
			}
			return err
		}))
	})
	require.Greater(t, moments, 10)
}
