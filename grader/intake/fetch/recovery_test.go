//go:build unix

package fetch

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/disk"
	"distlabs/grader/runner/runnertest"
)

// A fixture is a class with one student.
type fixture struct {
	clone
	t      *testing.T
	server *intaketest.Work
	class  Class
	ada    Repository
	pushed []string
}

func newFixture(t *testing.T) *fixture {
	f := &fixture{t: t, server: intaketest.NewWork(t)}
	f.ada = Repository{Name: "ada", URL: f.server.Dir}
	f.useNewFolder()
	f.push()
	return f
}

func (f *fixture) useNewFolder() {
	root := f.t.TempDir()
	f.class = Class{
		List:    filepath.Join(root, defaultList),
		Folder:  filepath.Join(root, "class: é"),
		Timeout: 10 * time.Minute,
	}
	f.dir = filepath.Join(f.class.Folder, "ada")
	f.intercept(func(disk.Op) error { return nil }) // skips the syncs
}

func (f *fixture) intercept(before func(disk.Op) error) {
	f.t.Cleanup(disk.Intercept(filepath.Dir(f.class.Folder), before))
}

// copy returns a fixture with the same server and a copy of the clones.
func (f fixture) copy(t *testing.T) *fixture {
	from := filepath.Dir(f.class.Folder)
	f.t = t
	f.useNewFolder()
	require.NoError(t, os.CopyFS(filepath.Dir(f.class.Folder), os.DirFS(from)))
	return &f
}

func (f *fixture) push() {
	day := len(f.pushed) + 1
	f.pushed = append(f.pushed, f.server.Commit(day, map[string]string{"day.txt": strconv.Itoa(day)}))
}

// forcePush leaves the clone with the only copy of the second commit.
func (f *fixture) forcePush() {
	f.fetch()
	f.push()
	f.fetch()
	f.server.Git("reset", "-q", "--hard", f.pushed[0])
	f.push()
}

// try does what the command does.
func (f *fixture) try() Result {
	require.NoError(f.t, os.WriteFile(f.class.List, []byte("ada "+f.ada.URL), 0o600))
	list, err := f.class.ReadList()
	require.NoError(f.t, err)
	require.Equal(f.t, []Repository{f.ada}, list.Repositories)
	err = f.class.Register(f.t.Context(), list)
	result := f.class.fetchOne(f.t.Context(), f.ada)
	result.Err = errors.Join(err, result.Err)
	return result
}

func (f *fixture) fetch() Result {
	f.t.Helper()
	result := f.try()
	require.NoError(f.t, errors.Join(result.Err, result.CheckoutErr))
	return result
}

// kept returns the commits that the clone keeps. It fails if any of their files can't be read.
func (f *fixture) kept() []string {
	out, err := f.git(f.t.Context(), "log", "--glob=refs/grader", "--reverse", "--format=%H", "-G.")
	require.NoError(f.t, err)
	return strings.Fields(out)
}

// overwrite replaces a file in .git with one that was written yesterday.
func (f *fixture) overwrite(name, text string) {
	path := filepath.Join(f.gitDir(), name)
	require.NoError(f.t, os.RemoveAll(path))
	intaketest.Write(f.t, f.gitDir(), map[string]string{name: text})
	require.NoError(f.t, os.Chtimes(path, time.Time{}, time.Now().AddDate(0, 0, -1)))
}

func (f *fixture) objectFile(revision string) string {
	id := f.server.Git("rev-parse", revision)
	return filepath.Join("objects", id[:2], id[2:])
}

func TestStaleLocksAreRemoved(t *testing.T) {
	f := newFixture(t)
	f.fetch()
	f.push()
	stale := []string{"config.lock", "index.lock", "refs/remotes/origin/main.lock", "packed-refs.new", "objects/pack/tmp_pack_a"}
	for _, name := range stale {
		f.overwrite(name, "")
	}
	f.overwrite("refs/heads/tmp_work", f.pushed[0])
	require.Equal(t, Result{IsChanged: true}, f.fetch())
	for _, name := range stale {
		require.NoFileExists(t, filepath.Join(f.gitDir(), name))
	}
	require.FileExists(t, filepath.Join(f.gitDir(), "refs/heads/tmp_work"))
}

func TestALockStaysUntilItsGitIsKilled(t *testing.T) {
	f := newFixture(t)
	f.fetch()
	f.push()
	git := f.command(t.Context(), "update-ref", "--stdin")
	in, err := git.StdinPipe()
	require.NoError(t, err)
	out, err := git.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, git.Start())
	fmt.Fprintf(in, "start\nupdate refs/heads/main %s\nprepare\n", f.pushed[0])
	for lines := bufio.NewScanner(out); lines.Text() != "prepare: ok"; {
		require.True(t, lines.Scan())
	}
	f.overwrite("refs/heads/main.lock", "") // its age must not matter
	require.ErrorContains(t, f.try().Err, "main.lock")

	if _, err := exec.LookPath("lsof"); err == nil && !testing.Short() {
		gits, err := gitsFromLsof(t.Context())
		require.NoError(t, err)
		require.Contains(t, gits[strconv.Itoa(git.Process.Pid)], resolved(f.dir))
	}

	require.NoError(t, git.Process.Kill())
	require.Error(t, git.Wait())
	require.FileExists(t, filepath.Join(f.gitDir(), "HEAD.lock"))
	require.Equal(t, Result{IsChanged: true}, f.fetch())
}

func TestADamagedCloneIsMovedAside(t *testing.T) {
	runnertest.Slow(t)
	intact := newFixture(t)
	intact.forcePush()
	intact.fetch()
	onlyCopy := intact.objectFile(intact.pushed[1] + ":day.txt")
	pack := withPrefix(filepath.Join(intact.objects(), "pack"), "pack-")[1]
	for _, file := range []string{
		"HEAD", "config", "index", "refs/heads/main", "objects/pack/" + filepath.Base(pack),
		intact.objectFile("HEAD"), intact.objectFile("HEAD:day.txt"), onlyCopy,
	} {
		t.Run(file, func(t *testing.T) {
			f := intact.copy(t)
			f.overwrite(file, "")
			want := f.pushed
			if file == onlyCopy {
				want = slices.Delete(slices.Clone(want), 1, 2)
			}
			result := f.fetch()
			require.FileExists(t, filepath.Join(result.MovedTo, ".git", onlyCopy))
			require.Equal(t, want, f.kept())
			require.Equal(t, len(f.pushed)-len(want), result.Lost)
			require.Len(t, recordOf(t, f.dir).Fetches, 3)
		})
	}
}

func TestADamagedCloneStaysWhileAGitUsesIt(t *testing.T) {
	f := newFixture(t)
	f.fetch()
	git := f.command(t.Context(), "cat-file", "--batch-check")
	in, err := git.StdinPipe()
	require.NoError(t, err)
	out, err := git.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, git.Start())
	fmt.Fprintln(in, "HEAD")
	require.True(t, bufio.NewScanner(out).Scan())
	f.overwrite("config", "")
	require.ErrorContains(t, f.try().Err, "still running")
	require.Empty(t, damagedClones(f.dir))

	require.NoError(t, errors.Join(in.Close(), git.Wait()))
	require.NotEmpty(t, f.fetch().MovedTo)
}

func TestAPermissionErrorIsNotDamage(t *testing.T) {
	if os.Geteuid() == 0 {
		t.Skip("root can read any file")
	}
	f := newFixture(t)
	f.fetch()
	require.NoError(t, os.Chmod(filepath.Join(f.gitDir(), "config"), 0))
	require.ErrorIs(t, f.try().Err, os.ErrPermission)
	require.Empty(t, damagedClones(f.dir))
}

func TestACloneWithoutItsGitFolderIsMovedAside(t *testing.T) {
	f := newFixture(t)
	f.fetch()
	require.NoError(t, os.RemoveAll(f.gitDir()))
	stranger := f.copy(t)
	require.FileExists(t, filepath.Join(f.fetch().MovedTo, "day.txt"))
	require.Equal(t, f.pushed, f.kept())

	require.NoError(t, os.RemoveAll(RecordFolder(stranger.dir)))
	require.Error(t, stranger.try().Err, "without a record, the folder may not be ours")
}

func TestARecordWithoutFetchesIsDamaged(t *testing.T) {
	for _, text := range []string{"{}", "null"} {
		f := newFixture(t)
		intaketest.Write(t, RecordFolder(f.dir), map[string]string{recordFile: text})
		require.Error(t, f.fetch().RecordErr)
		require.FileExists(t, filepath.Join(RecordFolder(f.dir), damagedRecord))
	}
}

func TestAMalformedCommitIsNotDamage(t *testing.T) {
	runnertest.Slow(t)
	f := newFixture(t)
	commit := strings.ReplaceAll(f.server.Git("cat-file", "commit", "HEAD"), "Ada <", "Ada<")
	intaketest.Write(t, f.server.Dir, map[string]string{"commit": commit})
	f.server.Git("update-ref", "HEAD", f.server.Git("hash-object", "-w", "--literally", "-t", "commit", "commit"))
	f.fetch()
	_, err := f.git(t.Context(), "fsck")
	require.Error(t, err)
	require.Zero(t, f.fetch())
}

func TestACloneStaysIfANewOneIsNoBetter(t *testing.T) {
	runnertest.Slow(t)
	f := newFixture(t)
	f.fetch()
	f.push()
	intaketest.Write(t, f.class.Folder, map[string]string{"gitconfig": "[fsck]\nskipList = missing\n"})
	t.Setenv("GIT_CONFIG_GLOBAL", filepath.Join(f.class.Folder, "gitconfig"))
	require.True(t, f.isDamaged(t.Context(), time.Minute))
	require.Equal(t, Result{IsChanged: true}, f.fetch())
}

func TestADamagedRecordStopsGradingButNotFetching(t *testing.T) {
	runnertest.Slow(t)
	f := newFixture(t)
	f.fetch()
	file := filepath.Join(RecordFolder(f.dir), recordFile)
	require.NoError(t, os.Rename(file, file+".backup"))
	require.NoError(t, os.WriteFile(file, nil, 0o644))
	f.push()
	require.Error(t, f.fetch().RecordErr)
	_, unlock, err := Open(t.Context(), f.dir)
	unlock()
	require.ErrorContains(t, err, damagedRecord)

	require.NoError(t, os.Rename(file+".backup", filepath.Join(RecordFolder(f.dir), damagedRecord)))
	require.Len(t, recordOf(t, f.dir).Fetches, 2)
	require.Zero(t, f.fetch())
	require.Len(t, recordOf(t, f.dir).Fetches, 2)
}
