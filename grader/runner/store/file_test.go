package store

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// looksAt is an environment variable with a file. If it is set, the test binary only counts the results in the file.
const looksAt = "STORE_TEST_LOOKS_AT"

// The test binary is also a reader if the environment has a file.
func TestMain(m *testing.M) {
	path := os.Getenv(looksAt)
	if path == "" {
		os.Exit(m.Run())
	}
	n, err := countResults(path)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Print(n)
}

func countResults(path string) (int, error) {
	s, err := Open(context.Background(), path, Look)
	if err != nil {
		return 0, err
	}
	defer s.Close()
	all, err := s.Results(context.Background(), "suite")
	return len(all), err
}

// countAsReader counts the results in a file as a user without write access to it and to its folder.
func countAsReader(t *testing.T, path string) string {
	t.Helper()
	// That user may have no access to the path of the binary, but can use an open file.
	binary, err := os.Open(os.Args[0])
	require.NoError(t, err)
	defer binary.Close()
	cmd := exec.Command("/proc/self/fd/3")
	cmd.ExtraFiles = []*os.File{binary}
	cmd.Dir = "/"
	cmd.Env = []string{looksAt + "=" + path, "TMPDIR=/tmp"}
	if os.Getuid() == 0 { // who has access to everything
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 65534, Gid: 65534}}
	}
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
	return string(out)
}

// A user with only read access can read a file after a grader has ended or was killed, and while it works.
func TestReadersNeedNoPermissionToWrite(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the test binary is started by Linux's names of open files")
	}
	dir, err := os.MkdirTemp("", "reader")
	require.NoError(t, err)
	defer os.RemoveAll(dir)
	require.NoError(t, os.Chmod(dir, 0o755))
	closed := func(t *testing.T, dir string) {
		require.NoError(t, os.Chmod(dir, 0o555))
		t.Cleanup(func() { _ = os.Chmod(dir, 0o755) })
	}
	path := filepath.Join(dir, "grader.db")
	s, err := Open(t.Context(), path, Work)
	require.NoError(t, err)
	_, err = s.Record(t.Context(), Result{Key: "a", Suite: "suite", Run: 1, Verdict: "pass"})
	require.NoError(t, err)
	require.NoError(t, s.Close())
	t.Run("ended", func(t *testing.T) {
		closed(t, dir)
		require.Equal(t, "1", countAsReader(t, path))
	})

	s, err = Open(t.Context(), path, Work)
	require.NoError(t, err)
	defer s.Close()
	_, err = s.Record(t.Context(), Result{Key: "b", Suite: "suite", Run: 2, Verdict: "pass"})
	require.NoError(t, err)
	t.Run("works", func(t *testing.T) {
		closed(t, dir)
		require.Equal(t, "2", countAsReader(t, path))
	})
	t.Run("killed", func(t *testing.T) {
		left := filepath.Join(dir, "left")
		require.NoError(t, os.Mkdir(left, 0o755))
		left, err := copyAtRest(path, left)
		require.NoError(t, err)
		require.NotZero(t, size(left+"-wal"))
		for _, end := range []string{"", "-wal"} {
			require.NoError(t, os.Chmod(left+end, 0o444))
		}
		closed(t, filepath.Dir(left))
		require.Equal(t, "2", countAsReader(t, left))
	})
}

// On a network file system, others can read the results too.
func TestNetworkFileSystem(t *testing.T) {
	path := filepath.Join(t.TempDir(), "grader.db")
	for run := range 2 { // the second finds what the first has left
		s := &Store{unlock: func() {}}
		err := s.workOn(t.Context(), path, true)
		require.NoError(t, err)
		_, err = s.Record(t.Context(), Result{Key: fmt.Sprint(run), Suite: "suite", Run: run, Verdict: "pass"})
		require.NoError(t, err)
		require.NoFileExists(t, path+"-shm")
		for _, when := range []string{"works", "ended"} {
			look := &Store{unlock: func() {}}
			err := look.lookAt(t.Context(), path, true)
			require.NoError(t, err, when)
			all, err := look.Results(t.Context(), "suite")
			require.NoError(t, err, when)
			require.Len(t, all, run+1, when)
			require.NoError(t, look.Close())
			if when == "works" {
				require.NoError(t, s.Close())
			}
		}
	}
	s := &Store{unlock: func() {}}
	err := s.workOn(t.Context(), path, false) // moved to a local disk
	require.NoError(t, err)
	require.NoError(t, s.Close())
}

// Only one process can open a file for writing.
func TestOneProcessAFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "grader.db")
	s, err := Open(t.Context(), path, Work)
	require.NoError(t, err)
	_, err = Open(t.Context(), path, Work)
	require.ErrorContains(t, err, "another grader")
	look, err := Open(t.Context(), path, Look)
	require.NoError(t, err, "others can read")
	_, err = look.Needs(t.Context())
	require.NoError(t, err)
	require.NoError(t, look.Close())
	require.NoError(t, s.Close())
	s, err = Open(t.Context(), path, Work)
	require.NoError(t, err)
	require.NoError(t, s.Close())
	_, err = Open(t.Context(), filepath.Join(t.TempDir(), "none.db"), Look)
	require.ErrorIs(t, err, os.ErrNotExist)
}

// Passwords are not printed.
func TestPublicAddress(t *testing.T) {
	require.Equal(t, "postgres://grader:xxxxx@db/labs", Public("postgres://grader:secret@db/labs"))
	require.Equal(t, "out/grader.db", Public("out/grader.db"))
	require.Equal(t, "postgres://…", Public("postgres://a:%zz@db"))
}

// An address is either refused, or shown without its password.
func TestPasswordsStaySecret(t *testing.T) {
	for address, isValid := range map[string]bool{
		"postgres://db/labs?user=a@b&password=secret%": true,
		"postgres://db/labs?sslpassword=secret;x":      true,
		"postgres://a:secret@secret@db/labs":           true,
		"postgres://a:1/secret@db/labs":                false,
		"postgres://a:x@y/secret@db/labs":              false,
		"host=db password = secret":                    false,
		"jdbc:postgresql://db/labs?user=a&pass=secret": false,
		"grader:secret@db/labs":                        false,
	} {
		require.Equal(t, isValid, CheckAddress(address) == nil, address)
		if IsServer(address) {
			require.NotContains(t, Public(address), "secret")
		}
	}
	require.NoError(t, CheckAddress("runs for term=2 @ 10:00.db"))
}
