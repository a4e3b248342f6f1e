package build

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
)

// The statement that a command leaves out is missing only in the processes that it starts for this.
func TestSwitchOverlay(t *testing.T) {
	l := votingLab(t)
	l.Without = "vote.go:4"
	path, env, err := switchOverlay(l, "", t.TempDir(), nil)
	require.NoError(t, err)
	require.FileExists(t, path)
	require.Equal(t, []string{leaveout.Variable + "=1"}, env)
	_, set := os.LookupEnv(leaveout.Variable)
	require.False(t, set)
}

// If the student saves a file while the tests compile, the answers are about the program that is compiled. This
// is also so for the labs that it builds on, and if it is compiled a second time.
func TestSavedWhileCompiling(t *testing.T) {
	l := votingLab(t)
	below := filepath.Join(l.Root, "lab4-raft")
	require.NoError(t, os.MkdirAll(below, 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(below, "raft.go"), []byte("package raft\n"), 0o666))
	c := &Snapshot{dir: filepath.Join(t.TempDir(), "copies")}
	require.NoError(t, c.fill(l))
	number := c.Program.Statements[0]
	for _, path := range []string{filepath.Join(l.Dir, "vote.go"), filepath.Join(below, "raft.go")} {
		require.NoError(t, os.WriteFile(path, []byte("package votes\n\nfunc saved() { saved() }\n"), 0o666))
	}

	path, _, err := switchOverlay(l, c.overlay, t.TempDir(), c)
	require.NoError(t, err)
	compiled, err := source.ReadOverlay(path, l.Root)
	require.NoError(t, err)
	text, err := os.ReadFile(compiled[filepath.Join(l.Dir, "vote.go")])
	require.NoError(t, err)
	require.Equal(t, string(c.Program.Switched["vote.go"]), string(text))
	require.Contains(t, string(text), number.Text)
	text, err = os.ReadFile(compiled[filepath.Join(below, "raft.go")])
	require.NoError(t, err)
	require.Equal(t, "package raft\n", string(text))
	c.Remove()
	require.NoDirExists(t, c.dir)
}

const voteOnce = "package votes\n\nfunc vote(votes *int) {\n\t*votes++\n}\n"

// votingLab returns a lab 5 with a small program.
func votingLab(t *testing.T) lab.Lab {
	root := t.TempDir()
	l := lab.Lab{Name: "lab5-kvraft", Root: root, Dir: filepath.Join(root, "lab5-kvraft")}
	require.NoError(t, os.MkdirAll(l.Dir, 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(l.Dir, "vote.go"), []byte(voteOnce), 0o666))
	return l
}
