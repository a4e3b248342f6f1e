package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
	"distlabs/grader/runner/store/storetest"
)

// The tests contain PostgreSQL, so no other test notices a command that does not start the program with it.
func TestEachCommandWithDatabaseFindsServers(t *testing.T) {
	checked := 0
	for _, command := range new(commandLine).newParser().Model.Children {
		for _, flag := range command.Flags {
			if flag.Name == "db" && command.Name != "grade" { // grade refuses servers
				require.Implements(t, (*databaseCommand)(nil), command.Target.Addr().Interface())
				checked++
			}
		}
	}
	require.NotZero(t, checked)
}

// A command with a server starts the program with PostgreSQL, also outside of the course's folder, and from a
// program that was not installed with the course.
func TestCostlyCommandsWithServersStartAnotherProgram(t *testing.T) {
	runnertest.Costly(t) // it links two programs
	address := storetest.Postgres(t).Address
	db, err := store.Open(t.Context(), address, store.Work)
	require.NoError(t, err)
	require.NoError(t, db.Close())
	dir := t.TempDir()
	program := filepath.Join(dir, "bin", "grader")
	buildProgram(t, "./grader", program)
	status := func() string {
		cmd := exec.Command(program, "status", "-db", address)
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "XDG_CACHE_HOME="+filepath.Join(dir, "cache"), "GOCACHE="+goCache(t))
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, string(out))
		return string(out)
	}
	require.Regexp(t, `(?m)^no batch$`, status())
	require.Regexp(t, `(?m)^no batch$`, status(), "the program is there now")

	installed := filepath.Join(dir, "bin", serversProgram)
	require.NoError(t, os.WriteFile(installed, []byte("#!/bin/sh\necho installed: $1\n"), 0o755))
	require.Equal(t, "installed: status\n", status())
}

func goCache(t *testing.T) string {
	out, err := exec.Command("go", "env", "GOCACHE").Output()
	require.NoError(t, err)
	return string(out[:len(out)-1])
}
