package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
)

func TestUnwrittenLabs(t *testing.T) {
	l := Lab{Name: "lab5-kvraft", Root: t.TempDir()}
	require.NoError(t, os.Mkdir(filepath.Join(l.Root, "lab4-raft"), 0o777))
	for code, want := range map[string][]string{
		"func (rf *Raft) RequestVote() {}":            {"lab4-raft"},
		"func (rf *Raft) RequestVote() { rf.term++ }": nil,
	} {
		require.NoError(t, os.WriteFile(filepath.Join(l.Root, "lab4-raft", "raft.go"), []byte("package raft\n\n"+code), 0o666))
		require.Equal(t, want, l.UnwrittenLabs(), code)
	}
}

// A part counts as begun with its first statement, wherever that is, and whatever the comments say.
func TestWhatBeginsAPart(t *testing.T) {
	for code, begun := range map[string]bool{
		"func (a *Acceptor) Prepare() {}":                                          false,
		"func (p *Proposer) Propose() (string, bool) { return \"\", false }":       false,
		"func (rf *Raft) Start() { rf.n++ }":                                       false,
		"func (a *Acceptor) Prepare() {\n// Your code here (4P).\na.promised++\n}": true,
		"func (p *Proposer) Propose() (string, bool) { return p.propose() }":       true,
	} {
		l := Lab{Name: "lab4-raft", Root: t.TempDir()}
		require.NoError(t, os.Mkdir(filepath.Join(l.Root, l.Name), 0o777))
		require.NoError(t, os.WriteFile(filepath.Join(l.Root, l.Name, "mine.go"), []byte("package raft\n\n"+code), 0o666))
		require.Equal(t, begun, !l.IsUnwritten("4P"), code)
	}
}

// The first archive of originals still shows which files a student has changed, and what the stubs were.
// grader/testdata/frozen/README.md lists all frozen samples.
func TestFrozenOriginals(t *testing.T) {
	const sample = "../../lab-main/testdata/frozen/originals.zip"
	l := Lab{Name: "lab1-clocks", Root: t.TempDir()}
	write := func(name string, text []byte) {
		file := filepath.Join(l.Root, filepath.FromSlash(name))
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o777))
		require.NoError(t, os.WriteFile(file, text, 0o666))
	}
	originals, err := readArchive(sample)
	require.NoError(t, err)
	for name, text := range originals {
		write(strings.TrimPrefix(name, course.OriginalStubs), text)
	}
	archive, err := os.ReadFile(sample)
	require.NoError(t, err)
	write(course.Originals, archive)
	write("labrpc/network.go", []byte("package labrpc\n"))
	write("lab1-clocks/lamport.go", []byte("package clocks\n"))

	r, err := l.CompareWithOriginals()
	require.NoError(t, err)
	require.Equal(t, []string{"labrpc/network.go was changed"}, r.Changes)
	stubs, err := l.releasedStubs()
	require.NoError(t, err)
	require.Contains(t, string(stubs["lab1-clocks/lamport.go"]), "Your code here")
}
