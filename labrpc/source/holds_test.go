package source

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The comments name the lines at which a goroutine holds rf.mu, and those at which it does not.
const waiting = `package raft

import "sync"

type Raft struct {
	mu, other sync.Mutex
	term      int
}

func (rf *Raft) lock() { rf.mu.Lock() }

func (rf *Raft) vote() {
	rf.call() // free
	rf.mu.Lock()
	if rf.term > 0 {
		rf.mu.Unlock()
		rf.call() // free
		return
	}
	rf.call() // held
	rf.mu.Unlock()
	rf.call() // free
	go func() {
		rf.call() // free
		rf.lock()
		defer rf.mu.Unlock()
		rf.call() // held
	}()
	rf.other.Lock()
	rf.call() // free
}

func (rf *Raft) ticker() {
	for {
		rf.call() // held
		rf.mu.Lock()
		if rf.term > 0 {
			rf.mu.Unlock()
			break
		}
	}
	for {
		rf.call() // free
		rf.mu.Lock()
		rf.mu.Unlock()
	}
}

func (rf *Raft) applier() {
	for {
		rf.mu.Lock()
		if rf.term == 1 {
			rf.call() // held
			rf.mu.Unlock()
		} else if rf.term == 2 {
			rf.call() // held
			rf.mu.Unlock()
		} else {
			rf.mu.Unlock()
			rf.call() // free
		}
		rf.call() // free
	}
}

func (rf *Raft) choose() {
	rf.mu.Lock()
	switch rf.term {
	case 1:
		rf.mu.Unlock()
	case 2:
		rf.call() // held
		rf.mu.Unlock()
	default:
		rf.mu.Unlock()
		rf.call() // free
	}
}

func (rf *Raft) call() {}
func (rf *Raft) release() {
	rf.mu.Unlock()
	rf.call()
}
`

func TestMayHold(t *testing.T) {
	p := New(map[string][]byte{"raft.go": []byte(waiting)})
	require.Empty(t, p.Errors)
	lines := strings.Split(waiting, "\n")
	line := func(text string) Line {
		for i, l := range lines {
			if strings.Contains(l, text) {
				return Line{"raft.go", i + 1}
			}
		}
		t.Fatal(text)
		return Line{}
	}
	mu := p.Locked(line("\trf.mu.Lock()"))
	require.Equal(t, "mu", mu.Name())
	require.Equal(t, mu, p.Locked(line("\trf.lock()")))
	require.Nil(t, p.Locked(line("// free")))
	require.Nil(t, p.Locked(Line{"raft.go", 999}))

	checked := 0
	for i, l := range lines {
		if _, state, ok := strings.Cut(l, "// "); ok && strings.Contains(l, "rf.call()") {
			require.Equal(t, state == "held", p.MayHold(mu, []Line{{"raft.go", i + 1}}), "line %d: %s", i+1, l)
			checked++
		}
	}
	require.Equal(t, 15, checked)

	held, inside := line("rf.call() // held"), Line{"raft.go", line("func (rf *Raft) release()").Line + 2}
	require.True(t, p.MayHold(mu, []Line{held, line("func (rf *Raft) call()")}), "a caller holds it")
	require.False(t, p.MayHold(mu, []Line{held, inside}), "the called function has unlocked it")
	require.False(t, p.MayHold(mu, []Line{{"other.go", 3}}))
}
