package why

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
)

const conditions = `package raft

func (s *server) run(a, b int) bool {
	if a > 0 && (b > 0 || a > b) || b > 0 {
		s.term++
	}
	if a > 0 {
		s.term++
	} else {
		s.term--
	}
	for range a {
		s.term++
	}
	s.mu.Lock()
	s.term++
	s.mu.Unlock()
	s.call()
	s.mu.Lock()
	s.term++
	s.mu.Unlock()
	s.call(
		a)
	least := min(a+1, b)
	return least > 0 || a == 0
}

func (s *server) ask() {
	if !s.peer.Call("server.Vote", args, reply) {
		s.term = 0
	}
}
`

func TestOpening(t *testing.T) {
	p, err := NewProgram(source.New(map[string][]byte{"raft.go": []byte(conditions)}))
	require.NoError(t, err)
	for place, want := range map[[2]int]string{
		{4, 0}:   "Without this `if` statement",
		{4, 14}:  "Without `(b > 0 || a > b)`",
		{4, 5}:   "Without this `if` statement",
		{4, 24}:  "Without `a > b`",
		{5, 0}:   "Without this line",
		{7, 0}:   "If the condition is never true",
		{12, 0}:  "Without this loop",
		{15, 0}:  "Without the calls that lock and unlock s.mu in lines 15, 17, 19 and 21 of raft.go",
		{17, 0}:  "If s.mu stays locked from line 17 to line 19",
		{22, 0}:  "Without lines 22 to 23",
		{29, 0}:  "Without this `if` statement and its call to `Call`",
		{24, 15}: "If `min(a+1, b)` is reduced to `b`",
		{24, 20}: "If `min(a+1, b)` is reduced to `a+1`",
	} {
		st, ok := p.At("raft.go", place[0], place[1])
		require.True(t, ok, place)
		assert.Equal(t, want, p.opening(st, p.leftOut(st)), "%v: %s", place, st)
	}
	for text, want := range map[string]string{
		"a > 0 && (b > 0 || a > b)": "Without `a > 0 && (b > 0 || a > b)`",
		"a > 0":                     "Without `a > 0`",
	} {
		i := slices.IndexFunc(p.Statements, func(st leaveout.Statement) bool { return st.Part && st.Text == text })
		assert.Equal(t, want, p.opening(p.Statements[i], nil))
	}
	for line, want := range map[int][]string{24: {"a+1", "b"}, 25: {"least > 0", "a == 0"}, 22: nil} {
		var got []string
		for _, st := range p.Conditions("raft.go", line) {
			got = append(got, st.Text)
		}
		assert.Equal(t, want, got, "line %d", line)
	}
}
