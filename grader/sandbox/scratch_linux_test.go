package sandbox

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"distlabs/grader/ci"
)

func init() {
	acts["umask 077"] = func() {
		unix.Umask(0o077)
		for _, tier := range tiers {
			_, err := Find(context.Background(), tier)
			fmt.Println(tier, err == nil)
		}
	}
	// No program may run in the folder for temporary files, and then in none of the others either.
	acts["noexec"] = func() {
		forbid := func(dir string) { must(unix.Mount("tmpfs", dir, "tmpfs", unix.MS_NOEXEC, "mode=777")) }
		forbid(os.TempDir())
		dir, err := Scratch()
		must(err)
		fmt.Println(filepath.Dir(dir))
		must(os.Remove(dir))
		forbid(os.Getenv("GOTMPDIR"))
		forbid("/var/tmp")
		forbid(os.Getenv("XDG_CACHE_HOME"))
		_, err = Scratch()
		fmt.Println(errors.Is(err, syscall.EACCES))
	}
}

// With any umask, the users of boxes reach the programs that they run.
func TestUmask(t *testing.T) {
	want := ""
	for _, tier := range tiers {
		_, err := Find(t.Context(), tier)
		want += fmt.Sprintln(tier, err == nil)
	}
	cmd := as("umask 077")
	cmd.Env = append(cmd.Env, "PATH="+os.Getenv("PATH"))
	out, err := cmd.Output()
	require.NoError(t, err)
	require.Equal(t, want, string(out))
}

// If no program may run in the folder for temporary files, another one is used.
func TestFolderWithoutPrograms(t *testing.T) {
	temp, other, cache := t.TempDir(), t.TempDir(), t.TempDir()
	cmd := as("noexec")
	cmd.Env = append(cmd.Env, "PATH="+os.Getenv("PATH"), "TMPDIR="+temp, "GOTMPDIR="+other, "XDG_CACHE_HOME="+cache)
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  unix.CLONE_NEWUSER | unix.CLONE_NEWNS,
		UidMappings: []syscall.SysProcIDMap{{ContainerID: 1000, HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{ContainerID: 1000, HostID: os.Getgid(), Size: 1}},
		AmbientCaps: []uintptr{unix.CAP_SYS_ADMIN},
	}
	out, err := cmd.Output()
	if errors.Is(err, unix.EPERM) {
		ci.Skip(t, "this machine allows no user namespaces: %v", err)
	}
	require.NoError(t, err)
	require.Equal(t, other+"\ntrue\n", string(out))
}

// If the grader runs as root, all users can enter the folder, unless there is no such one.
func TestFolderOfRoot(t *testing.T) {
	ci.SkipUnlessRoot(t)
	if !openToAll("/var/tmp") {
		ci.Skip(t, "/var/tmp is closed")
	}
	t.Setenv("TMPDIR", t.TempDir()) // other users cannot access it
	dir, err := Scratch()
	require.NoError(t, err)
	require.True(t, openToAll(dir))
	require.NoError(t, os.Remove(dir))
}
