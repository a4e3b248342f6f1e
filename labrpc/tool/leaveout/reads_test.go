package leaveout

import (
	"fmt"
	"go/ast"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/source"
)

func TestReads(t *testing.T) {
	const text = `package raft

import "time"

type Raft struct { log []int; n int; Load func() int }

func (rf *Raft) last() int { return len(rf.log) - 1 }
func (rf *Raft) empty() bool { return rf.last() < 0 }
func (rf *Raft) next() int { rf.n++; return rf.n }
func (rf *Raft) later() bool { return rf.next() > 0 }

type log struct{}

func (*log) last() int { ping(); return 0 }

func (rf *Raft) run(done chan bool, deadline time.Time, l *log) {
	cap := rf.next
`
	for condition, want := range map[string]bool{
		"done != nil && rf.n < len(rf.log)": true,
		"rf.empty() || rf.last() > 3":       true,
		"time.Now().Before(deadline)":       true,
		"uint8(rf.n) > 3":                   true,
		"rf.later()":                        false,
		"l.last() > 3":                      false,
		"cap() > 3":                         false, // a variable that holds a function
		"rf.Load() > 3":                     false,
		"<-done":                            false,
		"peer.Call(method, args)":           false,
		"func() bool { return true }()":     false,
	} {
		p := source.New(map[string][]byte{"raft.go": []byte(text + "\tif " + condition + " {\n\t}\n}\n")})
		require.NoError(t, p.Err())
		all := p.Functions()
		body := all[len(all)-1].Body.List
		require.Equal(t, want, reads(p, body[len(body)-1].(*ast.IfStmt).Cond, onlyReads(p)), condition)
	}
}

// The arguments of min and max have switches if they are those of the language and the result is no constant.
func TestArguments(t *testing.T) {
	for call, want := range map[string]int{
		"min(n, 3)":                2,
		"max(n, int(time.Second))": 2,
		"min(size, 3)":             0,
		"min(time.Second, 3)":      0,
		"max(len(table), 3)":       0,
		"own.min(n, 3)":            0,
	} {
		text := fmt.Sprintf("package x\n\nimport \"time\"\n\nconst size = 8\n\nvar table [size]int\n\n"+
			"func f(n int, own T) {\n\t_ = %s\n}\n", call)
		_, all, err := Switch(source.New(map[string][]byte{"x.go": []byte(text)}))
		require.NoError(t, err)
		require.Len(t, all, want, call)
		shadowed := strings.Replace(text, "{\n", "{\n\tmin, max := g, g\n", 1)
		_, all, err = Switch(source.New(map[string][]byte{"x.go": []byte(shadowed)}))
		require.NoError(t, err)
		require.Empty(t, all, "%s: another function", call)
	}
}
