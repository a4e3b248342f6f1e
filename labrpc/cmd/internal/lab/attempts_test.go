package lab

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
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
