package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
)

// The statement that a command leaves out is missing only in the processes that it starts for this.
func TestSwitchOverlay(t *testing.T) {
	l := votingLab(t)
	path, env, err := l.switchOverlay("", t.TempDir(), "vote.go:8", nil)
	require.NoError(t, err)
	require.FileExists(t, path)
	require.Equal(t, []string{leaveout.Variable + "=4"}, env)
	_, set := os.LookupEnv(leaveout.Variable)
	require.False(t, set)
}

// If the student saves a file while the tests compile, the answers are about the program that is compiled. This
// is also so for the labs that it builds on, and if it is compiled a second time.
func TestSavedWhileCompiling(t *testing.T) {
	l := votingLab(t)
	below := filepath.Join(l.root, "lab4-raft")
	require.NoError(t, os.MkdirAll(below, 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(below, "raft.go"), []byte("package raft\n"), 0o666))
	c := &switched{lab: l, copies: filepath.Join(t.TempDir(), "copies")}
	require.NoError(t, c.read())
	number := c.code.Statements[3]
	for _, path := range []string{filepath.Join(l.dir, "vote.go"), filepath.Join(below, "raft.go")} {
		require.NoError(t, os.WriteFile(path, []byte("package votes\n\nfunc saved() { saved() }\n"), 0o666))
	}

	path, _, err := l.switchOverlay(c.build.overlay, t.TempDir(), "", c.build.program)
	require.NoError(t, err)
	compiled, err := source.ReadOverlay(path, l.root)
	require.NoError(t, err)
	text, err := os.ReadFile(compiled[filepath.Join(l.dir, "vote.go")])
	require.NoError(t, err)
	require.Equal(t, string(c.code.Switched["vote.go"]), string(text))
	require.Contains(t, string(text), number.Text)
	text, err = os.ReadFile(compiled[filepath.Join(below, "raft.go")])
	require.NoError(t, err)
	require.Equal(t, "package raft\n", string(text))
	c.remove()
	require.NoDirExists(t, c.copies)
}

// votingLab returns a lab 5 with the program of other tests.
func votingLab(t *testing.T) lab {
	root := t.TempDir()
	l := lab{name: "lab5-kvraft", root: root, dir: filepath.Join(root, "lab5-kvraft")}
	require.NoError(t, os.MkdirAll(l.dir, 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(l.dir, "vote.go"), []byte(votingProgram), 0o666))
	return l
}
