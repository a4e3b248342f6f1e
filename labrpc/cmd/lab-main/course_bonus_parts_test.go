package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
	"distlabs/labrpc/tool/attempt"
)

// Each bonus part of the course is recognised in the stubs, and no part in the reference.
func TestStubsAreRecognised(t *testing.T) {
	if testing.Short() {
		t.Skip("reads all references, so an edit of one would repeat this package's scripts")
	}
	root := filepath.Join("..", "..", "..")
	names, err := course.Labs(root)
	require.NoError(t, err)
	var allBonus []string
	for _, name := range names {
		var parts []string
		for _, stubs := range course.Find(name).Stubs {
			parts = append(parts, stubs.Part)
		}
		l := lab{name: name, root: root}
		bonus, err := l.bonusParts()
		require.NoError(t, err)
		require.Subset(t, parts, bonus, "package course must name the stubs of each bonus part")
		allBonus = append(allBonus, bonus...)

		stubs, err := l.notBegun(parts)
		require.NoError(t, err)
		require.Equal(t, parts, stubs)

		l.root = filepath.Join(root, "solutions") // as if they had been copied over the stubs
		attempts, err := l.attempts()
		require.NoError(t, err)
		for _, part := range parts {
			require.Equal(t, attempt.Begun, attempts[part].State, part)
		}
	}
	require.Contains(t, allBonus, "4E")
}

func TestUnwrittenLabs(t *testing.T) {
	l := lab{name: "lab5-kvraft", root: t.TempDir()}
	require.NoError(t, os.Mkdir(filepath.Join(l.root, "lab4-raft"), 0o777))
	for code, want := range map[string][]string{
		"func (rf *Raft) RequestVote() {}":            {"lab4-raft"},
		"func (rf *Raft) RequestVote() { rf.term++ }": nil,
	} {
		require.NoError(t, os.WriteFile(filepath.Join(l.root, "lab4-raft", "raft.go"), []byte("package raft\n\n"+code), 0o666))
		require.Equal(t, want, l.unwrittenLabs(), code)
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
		l := lab{name: "lab4-raft", root: t.TempDir()}
		require.NoError(t, os.Mkdir(filepath.Join(l.root, l.name), 0o777))
		require.NoError(t, os.WriteFile(filepath.Join(l.root, l.name, "mine.go"), []byte("package raft\n\n"+code), 0o666))
		stubs, err := l.notBegun([]string{"4P"})
		require.NoError(t, err)
		require.Equal(t, begun, len(stubs) == 0, code)
	}
}
