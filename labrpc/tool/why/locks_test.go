package why

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
	"distlabs/labrpc/source"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
)

func TestLines(t *testing.T) {
	p, err := NewProgram(source.New(map[string][]byte{"raft.go": []byte(`package raft

type Raft struct{ log, next []int; term int; seen map[int]bool }

func (rf *Raft) work(i int) {
	rf.log[rf.term] = rf.term
	rf.next = append(rf.next, rf.log[i])
	delete(rf.seen, rf.term)
	if rf.seen[i] || rf.term > 3 {
		rf.seen[i] = true
	}
}
`)}))
	require.NoError(t, err)
	at := func(line int) stack.Frame { return stack.Frame{File: "/course/lab4-raft/raft.go", Line: line} }
	for lines, want := range map[[2]int]string{
		{6, 7}:  "log", // line 6 only reads the term
		{7, 6}:  "the same variable",
		{9, 6}:  "term",
		{8, 9}:  "the same variable", // two are possible
		{10, 9}: "seen",
	} {
		require.Equal(t, want, p.common(at(lines[0]), at(lines[1])), lines)
	}
	require.Equal(t, "i was 7", p.wrongValue("index out of range [7] with length 3", at(7)))
	require.Equal(t, "rf.seen was nil", p.wrongValue("assignment to entry in nil map", at(10)))
	require.Empty(t, p.wrongValue("index out of range [7] with length 3", at(3)))
}

func TestARaceShowsOnlyTheProgramsLines(t *testing.T) {
	p, err := NewProgram(source.New(map[string][]byte{"server.go": []byte(`package kv

func (kv *KV) apply() {
	kv.seen[1] = true
}
`)}))
	require.NoError(t, err)
	frame := func(function, file string) string { return "  " + function + "()\n      " + file + ":4 +0x44\n" }
	apply := frame("distlabs/lab5-kvraft.(*KV).apply", "/course/lab5-kvraft/server.go")
	serve := frame("distlabs/labrpc.(*Network).serve", "/course/labrpc/server.go")
	lookup := frame("runtime.mapaccess2", "/go/runtime.go") + frame("runtime.mapaccess1", "/go/runtime.go")
	race := func(read string) *result.Failure {
		return p.race(&testprocess.Record{Errors: "WARNING: DATA RACE\nRead at 0x1 by goroutine 7:\n" + read +
			"\nPrevious write at 0x1 by goroutine 8:\n" + apply})
	}
	require.NotNil(t, race(apply))
	require.Nil(t, race(serve))
	require.Nil(t, race(frame("distlabs/lab4-raft.(*Raft).apply", "/course/lab4-raft/server.go")))

	lines := race(lookup + serve).Detail
	require.Equal(t, "server.go:4 changes it:  kv.seen[1] = true", lines[0])
	require.NotContains(t, lines[1], ".go:")
}
