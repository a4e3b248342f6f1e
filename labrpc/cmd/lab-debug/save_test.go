package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
)

// folderWith returns a folder with a public test and these further files.
func folderWith(t *testing.T, texts map[string]string) string {
	dir := t.TempDir()
	const public = "package raft_test\n\nfunc TestElection4A(t *testing.T) {}\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "raft_test.go"), []byte(public), 0o666))
	for name, text := range texts {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666))
	}
	return dir
}

func scheduleOf(test string) simtest.Schedule {
	return simtest.Schedule{Test: test, Seed: 7, Steps: []explore.Step{{Kind: explore.Act, Method: "crash"}}}
}

// saveAndRead saves a test, and returns the name and the contents of its file.
func saveAndRead(t *testing.T, dir, name, original string) (file, code string) {
	_, file, err := saveTest(dir, name, scheduleOf(original))
	require.NoError(t, err)
	text, err := os.ReadFile(filepath.Join(dir, file))
	require.NoError(t, err)
	return file, string(text)
}

func TestSavedSchedulesAreTests(t *testing.T) {
	const want = `package raft_test

import (
	"testing"

	"distlabs/labrpc/simtest"
)

func TestOwnLostVote4A(t *testing.T) { simtest.Follow(t, "schedules/lost-vote.json", TestElection4A) }

func TestOwnX4A(t *testing.T) { simtest.Follow(t, "schedules/x.json", TestElection4A) }
`
	for _, texts := range []map[string]string{nil, {schedulesTest: "package raft_test\r\n"}} {
		dir := folderWith(t, texts)
		saveAndRead(t, dir, "lost, vote", "TestElection4A")
		file, code := saveAndRead(t, dir, "../x", "TestElection4A/a_subtest")
		require.Equal(t, schedulesTest, file)
		require.Equal(t, want, code)
		read, err := simtest.ReadSchedule(filepath.Join(dir, "schedules", "lost-vote.json"))
		require.NoError(t, err)
		require.Equal(t, scheduleOf("TestElection4A"), read)
		_, _, err = saveTest(dir, "Lost vote", read)
		require.ErrorContains(t, err, "lost-vote.json")
	}
}

func TestASavedTestIsInThePackageOfTheOriginal(t *testing.T) {
	dir := folderWith(t, map[string]string{"inner_test.go": "package raft\n\nfunc TestInner4A(t *testing.T) {}\n"})
	saveAndRead(t, dir, "outer", "TestElection4A")
	file, code := saveAndRead(t, dir, "inner", "TestInner4A")
	require.Equal(t, moreSchedulesTest, file)
	require.Regexp(t, "^package raft\n", code)
}

func TestSavingNeverBreaksTheLab(t *testing.T) {
	dir := folderWith(t, map[string]string{
		"own_test.go": "package raft_test\n\nfunc TestOwnLeaderFails4A (t *testing.T) {}\n",
	})
	for _, c := range []struct{ name, original, want string }{
		{"leader fails", "TestElection4A", "own_test.go already has a test called TestOwnLeaderFails4A"},
		{"new", "TestRenamed4A", "TestRenamed4A"},
		{"  ", "TestElection4A", "letters or digits"},
	} {
		_, _, err := saveTest(dir, c.name, scheduleOf(c.original))
		require.ErrorContains(t, err, c.want)
		require.NoFileExists(t, filepath.Join(dir, schedulesTest))
		require.NoDirExists(t, filepath.Join(dir, schedulesFolder))
	}
}
