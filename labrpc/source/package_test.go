package source

import (
	"go/ast"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const program = `package raft

import ("sync"; "time"; "distlabs/labrpc")

type Raft struct {
	mu   sync.Mutex
	cond *sync.Cond
	peer *labrpc.ClientEnd
	log  []int
	room chan int
	none chan string
	done func()
	turn turn
}

func Make() *Raft { return &Raft{room: make(chan int, 8), none: make(chan string)} }

func (rf *Raft) lock(name string) { rf.mu.Lock() }
func (rf *Raft) unlock()          { rf.log = nil; rf.mu.Unlock() }
func (rf *Raft) step()            { rf.mu.Lock(); if rf.log == nil { rf.mu.Unlock(); return }; rf.mu.Unlock() }
func (rf *Raft) kill()            { rf.mu.Lock(); defer func() { rf.mu.Unlock() }(); rf.log = nil }
func (rf *Raft) later()           { go func() { rf.mu.Unlock() }() }
func (rf *Raft) ping()            { rf.pong() }
func (rf *Raft) pong()            { rf.ping() }
func (rf *Raft) sleep()           { time.Sleep(time.Second) }
func (rf *Raft) release()         { rf.mu.Unlock(); rf.sleep(); rf.mu.Lock() }

type turn chan bool

func (t turn) Lock()   { t <- true }
func (t turn) Unlock() { <-t }

func (rf *Raft) Vote(args *int, reply *int) {}
func (rf *Raft) ask(args *int, reply *int)  { rf.peer.Call("Raft.Vote", args, reply) }
func (rf *Raft) Ask(args *int, reply *int)  { rf.ask(args, reply) }

func (rf *Raft) all() {
	%s
}
`

// statement returns the first statement of the function all.
func statement(t *testing.T, code string) (*Package, ast.Stmt) {
	p := New(map[string][]byte{"raft.go": []byte(strings.Replace(program, "%s", code, 1))})
	require.Empty(t, p.Errors)
	all := p.Functions()
	return p, all[len(all)-1].Body.List[0]
}

func TestLocks(t *testing.T) {
	for code, want := range map[string]string{
		"rf.mu.Lock()":      "locks rf.mu",
		"rf.mu.RUnlock()":   "unlocks rf.mu",
		"other.lock(`all`)": "locks other.mu",
		"rf.unlock()":       "unlocks rf.mu",
		"rf.step()":         "", // it unlocks twice, but only what it has locked
		"rf.kill()":         "",
		"rf.later()":        "",
		"rf.ping()":         "", // ping and pong call each other
		"rf.release()":      "",
		"rf.sleep()":        "",
		"rf.turn.Lock()":    "locks rf.turn",
	} {
		p, _ := statement(t, "other := rf\n\t_ = other\n\t"+code)
		n := p.Functions()[len(p.Functions())-1].Body.List[2]
		got := p.Lock(n.(*ast.ExprStmt).X.(*ast.CallExpr))
		text := ""
		if got != nil {
			text = "locks " + got.Mutex()
			if got.Unlocks {
				text = "un" + text
			}
			require.True(t, strings.HasSuffix(text, "."+got.Field.Name()), code)
		}
		require.Equal(t, want, text, code)
	}
}

func TestWaits(t *testing.T) {
	for code, want := range map[string]struct {
		may     bool
		blocked string
	}{
		"rf.sleep()":                           {true, "sleep, which waits for time.Sleep"},
		"time.Sleep(1)":                        {true, "time.Sleep"},
		"rf.cond.Wait()":                       {true, ""},
		"rf.room <- 1":                         {true, ""},
		"rf.none <- ``":                        {true, "a send on rf.none"},
		"if <-rf.none == `` { return }":        {true, "a receive from rf.none"},
		"for range rf.room {}":                 {true, "a receive from rf.room"},
		"select { case rf.none <- ``: }":       {true, "a select"},
		"select { case <-rf.none: default: }":  {false, ""},
		"rf.release()":                         {true, ""}, // it unlocks the mutex first
		"go rf.sleep()":                        {false, ""},
		"rf.ping()":                            {false, ""},
		"rf.Ask(nil, nil)":                     {true, "Ask, which waits for rf.peer.Call"},
		"_ = []byte(`text`)":                   {false, ""},
		"rf.log = append(rf.log, len(rf.log))": {false, ""},
	} {
		p, n := statement(t, code)
		require.Equal(t, want.may, p.MayWait(n), code)
		blocked := ""
		for _, w := range p.Blocked(n) {
			blocked += w.String()
		}
		require.Equal(t, want.blocked, blocked, code)
	}
}

// Other nodes call a method whose name is in a string. Ask only wraps a call.
func TestHandlers(t *testing.T) {
	p, _ := statement(t, "return")
	var handlers []string
	for _, f := range p.Functions() {
		if p.IsHandler(f) {
			handlers = append(handlers, FuncName(f))
		}
	}
	require.Equal(t, []string{"Raft.Vote"}, handlers)
}

// A program with errors is read as far as possible.
func TestErrors(t *testing.T) {
	p := New(map[string][]byte{
		"a.go": []byte("package raft\n\nfunc f() { g(undefined) }\n"),
		"b.go": []byte("package raft\n\nfunc g() {}\n\nfunc h( {\n"),
		"c.go": []byte("packag"),
	})
	require.Len(t, p.Errors, 2)
	require.Equal(t, "b.go:5:9", p.Position(p.Errors[0].Pos).String())
	call := p.Functions()[0].Body.List[0].(*ast.ExprStmt).X.(*ast.CallExpr)
	require.Equal(t, "g", p.Callee(call).Name.Name)
	require.Nil(t, p.File("none.go"))
}

func TestWithImport(t *testing.T) {
	text, ok := WithImport([]byte("package x\n\nimport (\n\t\"fmt\"\n)\n"), "fmt", "other/fmt")
	require.True(t, ok)
	require.Equal(t, "package x\n\nimport (\n\t\"other/fmt\"\n)\n", string(text))
	_, ok = WithImport([]byte("package x\n\nimport \"log\"\n"), "fmt", "other/fmt")
	require.False(t, ok)
}

func TestExcluded(t *testing.T) {
	for name, why := range map[string]string{
		"lab/raft.go":       "",
		"lab/raft_test.go":  "its own tests",
		"lab/_raft.go":      "begin with _",
		"lab/.#raft.go":     "begin with .",
		"lab/_raft_test.go": "its own tests",
		"lab/raft_plan9.go": "limits it to plan9",
	} {
		got := Excluded(name, []byte("package raft\n"))
		require.Contains(t, got, why)
		require.Equal(t, why == "", got == "", name)
	}
}
