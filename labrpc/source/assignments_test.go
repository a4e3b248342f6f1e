package source

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAssignmentsAreNoted(t *testing.T) {
	const before = "package raft\n\ntype node struct{ n int; next map[int]int; peer *node }\n\n" +
		"func (r *node) f(reply *node, copied node, local []int) {\n\t"
	for _, c := range []struct{ text, call string }{
		{"r.n = 1", `Wrote(r, "n", true)`},
		{"r.n++", `Wrote(r, "n", true)`},
		{"r.peer.next[r.n] += 2", `Wrote(r, "peer.next[]", true)`},
		{"delete(r.next, 1)", `Wrote(r, "next", true)`},
		{"reply.n = 1", `Wrote(reply, "n", false)`},
		{"*reply = node{}", `Wrote(reply, "", false)`},
		{"copied.next[1] = 1", `Wrote(nil, "next[]", false)`},
		{"r.peer = &node{\n\tn: 1,\n}", `WroteAbove(2, r, "peer", true)`},
		{"local[0] = 1", ""},
		{"reply = nil", ""},
		{"if r.n++; r.n > 1 {}", ""},
	} {
		rewritten := string(WithPauses(map[string][]byte{"a.go": []byte(before + c.text + "\n}\n")})["a.go"])
		if c.call == "" {
			require.Empty(t, rewritten, c.text)
		} else {
			require.Contains(t, rewritten, c.text+"; pausing."+c.call+"\n")
		}
	}
}

// unusualAssignments compiles without the calls, so it must compile with them.
const unusualAssignments = `package raft

type box[T any] struct{ v T; all []T; c chan T; ok bool }
type pointer *box[int]

var global = new(box[int])

func (b *box[T]) set(v T) { b.v, b.all = v, nil }
func (b box[T]) setCopy(v T) { b.all[0] = v }
func find() *box[int] { return global }

func all(b *box[int], p pointer) int {
	global.v, find().v, (*b).v, (b.all)[0], p.v = 1, 2, 3, 4, 5
	b.v, b.ok = <-b.c
	for b.v = range b.all { b.v-- }
	for b.v = 0; b.v < 3; b.v++ {}
	switch b.v = 1; b.v { case 1: b.v = 2; fallthrough; default: b.v = 3 }
	select { case b.v = <-b.c: case b.v, b.ok = <-b.c: b.v++; default: }
again:
	b.v++
	if b.ok { goto again }
	func() { b.v = 1 }()
	b.v = func() int { b.ok = true; return 0 }() // a comment
	copy(b.all[1:], b.all); clear(b.all)
	b, b.v = find(), 1
	{ true, false := 1, 2; b.v = true + false }
	var copied box[int]
	copied.v = 1
	{ nil := 1; copied.v = nil }
	return copied.v
}
`

func TestUnusualAssignmentsCompile(t *testing.T) {
	files := map[string][]byte{"a.go": []byte(unusualAssignments)}
	check(t, files)
	changed := WithPauses(files)
	require.Contains(t, string(changed["a.go"]), "Wrote(")
	require.Equal(t, strings.Count(unusualAssignments, "\n"), strings.Count(string(changed["a.go"]), "\n"))
	check(t, changed)
}
