//go:build unix

package fetch

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/lock"
)

func init() { retryPause = time.Millisecond }

func (c Class) fetchOne(ctx context.Context, r Repository) Result {
	return c.FetchAll(ctx, []Repository{r}, format.Silent{})[0]
}

func recordOf(t *testing.T, clone string) Record {
	r, unlock, err := Open(t.Context(), clone)
	defer unlock()
	require.NoError(t, err)
	return r
}

// useSSH makes git run a shell script in place of ssh.
func useSSH(t *testing.T, script string) {
	file := filepath.Join(t.TempDir(), "ssh")
	require.NoError(t, os.WriteFile(file, []byte("#!/bin/sh\n"+script+"\n"), 0o755))
	t.Setenv("GIT_SSH_COMMAND", file)
	t.Setenv("GIT_SSH_VARIANT", "simple")
}

func TestAFetchThatHangsOrIsInterruptedRecordsNothing(t *testing.T) {
	w := intaketest.NewWork(t)
	w.Commit(1, map[string]string{"counter.go": "package toy\n"})
	class := Class{Folder: t.TempDir(), Timeout: time.Minute}
	clone := filepath.Join(class.Folder, "ada")
	require.NoError(t, class.fetchOne(t.Context(), Repository{Name: "ada", URL: w.Dir}).Err)
	before := recordOf(t, clone)

	useSSH(t, "sleep 600")
	hangs := Repository{Name: "ada", URL: "ssh://127.0.0.1/ada"}
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(50*time.Millisecond, cancel)
	require.ErrorIs(t, class.fetchOne(ctx, hangs).Err, context.Canceled)
	class.Timeout = 50 * time.Millisecond
	require.ErrorContains(t, class.fetchOne(t.Context(), hangs).Err, "took longer than 50ms")
	require.Equal(t, before, recordOf(t, clone))
}

// Only the processes in a terminal's session can open it. Comparing sessions works even if the test has no terminal.
func TestSSHCannotAskQuestions(t *testing.T) {
	intaketest.NewWork(t)
	t.Chdir(t.TempDir())
	require.NoError(t, unix.Mkfifo("pipe", 0o600))
	useSSH(t, `echo $$ "$SSH_ASKPASS_REQUIRE" >pipe; exec sleep 600`)
	class := Class{Folder: "submissions", Timeout: time.Minute}
	var fetch sync.WaitGroup
	fetch.Go(func() { class.fetchOne(t.Context(), Repository{Name: "ada", URL: "ssh://127.0.0.1/ada"}) })
	t.Cleanup(fetch.Wait)

	text, err := os.ReadFile("pipe")
	require.NoError(t, err)
	var ssh int
	_, err = fmt.Sscanf(string(text), "%d never", &ssh)
	require.NoError(t, err)
	ours, err := unix.Getsid(0)
	require.NoError(t, err)
	theirs, err := unix.Getsid(ssh)
	require.NoError(t, err)
	require.NotEqual(t, ours, theirs)
}

func TestAFailedConnectionIsRetriedOnce(t *testing.T) {
	f := newFixture(t)
	f.ada.URL = "ssh://127.0.0.1" + f.server.Dir
	t.Setenv("CALLS", filepath.Join(t.TempDir(), "calls"))
	useSSH(t, `echo >>"$CALLS"; [ $(($(wc -l <"$CALLS") % 2)) = 0 ] && exec sh -c "$2"`)
	f.fetch() // clones
	f.fetch()

	useSSH(t, `echo >>"$CALLS"; printf 'failure\n\nadvice\n' >&2; exit 255`)
	require.ErrorContains(t, f.try().Err, "failure advice")
	calls, err := os.ReadFile(os.Getenv("CALLS"))
	require.NoError(t, err)
	require.Len(t, calls, 4+4+2)
}

func TestTheRetryDoesNotHideTheFirstError(t *testing.T) {
	f := newFixture(t)
	f.ada.URL = "ssh://127.0.0.1/ada"
	t.Setenv("CALLED", filepath.Join(t.TempDir(), "called"))
	useSSH(t, `[ -e "$CALLED" ] || echo 'your token has expired' >&2; touch "$CALLED"; exit 255`)
	require.ErrorContains(t, f.try().Err, "expired")
}

// Git before 2.45 ignores the variable.
func TestClonesStoreTheirRefsAsFiles(t *testing.T) {
	f := newFixture(t)
	t.Setenv("GIT_DEFAULT_REF_FORMAT", "reftable")
	f.fetch()
	require.True(t, WasFetched(f.dir))
}

func TestAFetchWaitsForAnotherMachine(t *testing.T) {
	f := newFixture(t)
	f.fetch()
	otherMachine, err := lock.File(filepath.Join(RecordFolder(f.dir), lock.Name))
	require.NoError(t, err)
	defer otherMachine.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	require.ErrorIs(t, f.class.fetchOne(ctx, f.ada).Err, context.DeadlineExceeded)
	_, _, err = Open(ctx, f.dir)
	require.ErrorIs(t, err, context.DeadlineExceeded)
}

// While two fetches follow forced pushes, a reader always finds the recorded commit checked out, and can read it later.
func TestFetchesAndReadersOverlap(t *testing.T) {
	w := intaketest.NewWork(t)
	class := Class{Folder: t.TempDir(), Timeout: time.Minute}
	ada, clone := Repository{Name: "ada", URL: w.Dir}, filepath.Join(class.Folder, "ada")
	first := w.Commit(1, map[string]string{"counter.go": "package toy\n"})
	require.NoError(t, class.fetchOne(t.Context(), ada).Err)
	for day := 2; day < 5; day++ {
		w.Git("reset", "-q", "--hard", first)
		pushed := w.Commit(day, map[string]string{"greet.go": "package toy\n"})
		var fetches sync.WaitGroup
		var results [2]Result
		for i := range results {
			fetches.Go(func() { results[i] = class.fetchOne(t.Context(), ada) })
		}
		record, unlock, err := Open(t.Context(), clone)
		require.NoError(t, err)
		h := intake.At(clone)
		_, head, err := h.Read(nil)
		unlock()
		require.NoError(t, err)
		require.Equal(t, record.Fetches[len(record.Fetches)-1].Commit, head.ID)
		h.Revision.Name = head.ID
		_, _, err = h.Read(nil)
		require.NoError(t, err)

		fetches.Wait()
		require.NoError(t, results[0].Err)
		require.NoError(t, results[1].Err)
		require.Len(t, recordOf(t, clone).Fetches, day)
		require.Equal(t, pushed, recordOf(t, clone).Fetches[day-1].Commit)
	}
}

func TestAFolderThatIsNoCloneIsLeftAlone(t *testing.T) {
	w := intaketest.NewWork(t)
	w.Commit(1, map[string]string{"counter.go": "package toy\n"})
	class := Class{Folder: t.TempDir(), Timeout: time.Minute}
	intaketest.Write(t, class.Folder, map[string]string{"ada/raft.go": "package raft\n"})
	require.ErrorContains(t, class.fetchOne(t.Context(), Repository{Name: "ada", URL: w.Dir}).Err, "isn't a clone")
	require.FileExists(t, filepath.Join(class.Folder, "ada", "raft.go"))
}

func TestASpanEndsWithAChangeOrAMissedFetch(t *testing.T) {
	var r Record
	start := time.Date(2026, 11, 1, 0, 0, 0, 0, time.UTC)
	add := func(hour int, url, commit string) error {
		return r.Add(start.Add(time.Duration(hour)*time.Hour), url, "main", commit)
	}
	require.NoError(t, add(0, "https://token@example.org/ada", "a"))
	require.NoError(t, add(2, "https://ta:renewed@example.org/ada", "a"))
	require.Len(t, r.Fetches, 1)
	require.Equal(t, "https://example.org/ada", r.Fetches[0].URL)
	require.NoError(t, add(5, "https://example.org/ada", "a"))
	require.NoError(t, add(6, "https://example.org/ada", "b"))
	require.NoError(t, add(7, "https://example.org/renamed", "b"))
	require.Len(t, r.Fetches, 4)
	require.ErrorContains(t, add(6, "https://example.org/renamed", "b"), "clock")
}

func TestDefaultBranch(t *testing.T) {
	const both = "a\trefs/heads/main\nb\trefs/heads/reports\n"
	for _, test := range []struct{ listing, last, want string }{
		{listing: "", want: ""},
		{listing: "ref: refs/heads/reports\tHEAD\nb\tHEAD\n" + both, last: "main", want: "reports"},
		{listing: "a\tHEAD\n" + both, want: "main"},
		{listing: both, last: "main", want: "main"},
	} {
		got, err := defaultBranch(test.listing, test.last)
		require.NoError(t, err)
		require.Equal(t, test.want, got, test.listing)
	}
	_, err := defaultBranch(both, "")
	require.ErrorContains(t, err, "no default branch")
}

// The class has 200 repositories with the files of lab 4, and nobody has pushed anything.
func BenchmarkUnchangedClass(b *testing.B) {
	server := clone{dir: b.TempDir()}
	require.NoError(b, os.CopyFS(server.dir, os.DirFS("../../../lab4-raft")))
	commit := []string{"-c", "user.name=A", "-c", "user.email=a@example.org", "commit", "-m", "work"}
	require.NoError(b, server.gitAll(b.Context(), []string{"init"}, []string{"add", "."}, commit))
	class := Class{Folder: b.TempDir(), Timeout: time.Minute}
	all := make([]Repository, 200)
	for i := range all {
		all[i] = Repository{Name: strconv.Itoa(i), URL: server.dir}
	}
	fetchAll := func() {
		for _, result := range class.FetchAll(b.Context(), all, format.Silent{}) {
			require.NoError(b, result.Err)
		}
	}
	fetchAll()
	for b.Loop() {
		fetchAll()
	}
}
