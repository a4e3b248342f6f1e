package files

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestReplace(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "page.html")
	require.NoError(t, Replace(path, []byte("a longer text"), 0o600))
	require.NoError(t, Replace(path, []byte("new"), 0o600))
	full := errors.New("the disk is full")
	require.ErrorIs(t, ReplaceWith(path, 0o600, func(f *os.File) error {
		_, err := f.WriteString("half")
		return errors.Join(err, full)
	}), full)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, "new", string(text))
	if runtime.GOOS != "windows" {
		info, err := os.Stat(path)
		require.NoError(t, err)
		require.Equal(t, fs.FileMode(0o600), info.Mode())
	}
	require.Error(t, Replace(dir, nil, 0o600), "a folder is not replaced")
	require.Error(t, Replace(filepath.Join(path, "f"), nil, 0o600))
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, entries, 1, "no other files remain")
}

// Several commands may write the same page.
func TestReplaceAtTheSameTime(t *testing.T) {
	path := filepath.Join(t.TempDir(), "page.html")
	var writers sync.WaitGroup
	for i := range 8 {
		writers.Go(func() {
			for range 20 {
				if err := Replace(path, []byte(strings.Repeat(strconv.Itoa(i), 10_000)), 0o666); err != nil {
					t.Error(err)
				}
			}
		})
	}
	writers.Wait()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, strings.Repeat(string(text[:1]), 10_000), string(text))
}

func TestRenameAndRemoveAll(t *testing.T) {
	dir := t.TempDir()
	a, b := filepath.Join(dir, "a"), filepath.Join(dir, "b")
	require.NoError(t, os.WriteFile(a, []byte("a"), 0o666))
	require.NoError(t, os.WriteFile(b, []byte("b"), 0o666))
	require.NoError(t, Rename(a, b))
	text, err := os.ReadFile(b)
	require.NoError(t, err)
	require.Equal(t, "a", string(text))
	require.ErrorIs(t, Rename(a, b), fs.ErrNotExist)
	require.NoError(t, RemoveAll(dir))
	require.NoDirExists(t, dir)
	require.NoError(t, RemoveAll(dir))
}

// An operation is repeated for two seconds while another program uses the file, and no longer.
// Other errors are returned at once.
func TestRetry(t *testing.T) {
	used, other := errors.New("in use"), errors.New("no such file")
	for _, c := range []struct {
		name  string
		err   error
		until time.Duration // when the error ends
		want  error
		most  time.Duration
	}{
		{"no error", used, 0, nil, 0},
		{"a short use", used, 200 * time.Millisecond, nil, 210 * time.Millisecond},
		{"a long use", used, time.Hour, used, patience + 2*pause},
		{"another error", other, 200 * time.Millisecond, other, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			err := retry(func(err error) bool { return err == used }, func() error {
				if time.Since(began) < c.until {
					return c.err
				}
				return nil
			})
			require.Equal(t, c.want, err, c.name)
			require.LessOrEqual(t, time.Since(began), c.most, c.name)
		})
	}
}

func TestUpdate(t *testing.T) {
	path := filepath.Join(t.TempDir(), "folder", "count")
	var writers sync.WaitGroup
	for range 10 {
		writers.Go(func() {
			err := Update(path, func(old []byte) ([]byte, error) { return append(old, '.'), nil })
			if err != nil {
				t.Error(err)
			}
		})
	}
	writers.Wait()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, "..........", string(text))
	failed := errors.New("failed")
	require.ErrorIs(t, Update(path, func([]byte) ([]byte, error) { return nil, failed }), failed)
}

func TestLock(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lock")
	lock, err := Lock(path)
	require.NoError(t, err)
	_, err = Lock(path)
	require.ErrorIs(t, err, ErrLocked)
	require.NoError(t, lock.Close())
	lock, err = Lock(path)
	require.NoError(t, err)
	require.NoError(t, lock.Close())
}
