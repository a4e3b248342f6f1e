package diagnose

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"distlabs/labrpc/internal/goroutines"

	"github.com/stretchr/testify/require"
)

const coordinator = `package election

import (
	"sync"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc"
)

type Coordinator struct {
	mu, order sync.Mutex
	seen      map[int]bool
	client    *labrpc.ClientEnd
}

func (c *Coordinator) Request(args, reply *int) {
	c.mu.Lock() // locks
	if c.seen[*args] {
		return
	}
	c.mu.Unlock()
}

func (c *Coordinator) grant() {
	c.order.Lock()
	defer c.order.Unlock()
	c.client.Call("Client.Grant", 0, 0) // holds another
}

func (c *Coordinator) tell() {
	c.mu.Lock()
	c.client.Call("Client.Tell", 0, 0) // holds
	c.mu.Unlock()
}

func (c *Coordinator) Release(args, reply *int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.next() // has locked
}

func (c *Coordinator) next() {
	c.Request(nil, nil) // locks nothing
}
`

// If the sources are there, only goroutines that can hold the mutex are named, and the return
// at which it stays locked.
func TestTheSourcesShowWhoHoldsAMutex(t *testing.T) {
	for _, folder := range []string{"lab2-election", "mine", "other/src/raft"} {
		t.Run(folder, func(t *testing.T) { testHolders(t, folder) })
	}
}

// testHolders checks the explanations for a program in one of the course's folders.
func testHolders(t *testing.T, folder string) {
	var dir string
	stacksOf := func(dump string) []goroutines.Goroutine {
		moved := strings.NewReplacer("/course/lab2-election", filepath.ToSlash(dir), "lab2-election", folder)
		return goroutines.Parse(moved.Replace(dump))
	}
	file := "coordinator.go"
	if !goroutines.IsLab(folder) {
		file = path.Base(folder) + "/" + file
	}
	line := func(text string) int { return 1 + strings.Count(coordinator[:strings.Index(coordinator, text)], "\n") }
	calls := func(id int, method, text string) string {
		return fmt.Sprintf("goroutine %d [chan receive (durable), synctest bubble 7] {node: 0}:\n"+
			"distlabs/labrpc.(*ClientEnd).Call(0xc000)\n\t/course/labrpc/call.go:12 +0x1\n"+
			"distlabs/lab2-election.(*Coordinator).%s(0xc000116000)\n"+
			"\t/course/lab2-election/coordinator.go:%d +0x1\n\n", id, method, line(text))
	}
	waiter := fmt.Sprintf("goroutine 7 [sync.Mutex.Lock, synctest bubble 7] {node: 0}:\n"+
		"sync.(*Mutex).Lock(...)\n\t/usr/local/go/src/sync/mutex.go:46\n"+
		"distlabs/lab2-election.(*Coordinator).Request(0xc000116000)\n"+
		"\t/course/lab2-election/coordinator.go:%d +0x1\n\n", line("// locks"))
	other, holder := calls(8, "grant", "// holds another"), calls(9, "tell", "// holds\n")

	forgets := fmt.Sprintf("coordinator.go:%d: Request returns here, but c.mu is still locked (since line %d).",
		line("return"), line("// locks"))
	holds := fmt.Sprintf("It is probably held by a goroutine on node 0, "+
		"which waits for a Call at %s:%d, in (*Coordinator).tell.", file, line("// holds\n"))
	sends := strings.NewReplacer("chan receive", "chan send", "(*ClientEnd).Call", "send").Replace(other)
	maybe := fmt.Sprintf("It may be held by a goroutine on node 0, "+
		"which waits for a channel send at %s:%d, in (*Coordinator).grant.", file, line("// holds another"))
	correct := strings.Replace(coordinator, "return\n", "c.mu.Unlock(); return\n", 1)
	for _, tc := range []struct {
		program, others string
		lines           []string
		why             string
	}{
		{coordinator, other, []string{forgets}, whyUnlock},
		{coordinator, other + holder, []string{forgets, holds}, whyUnlock},
		{correct, other + holder, []string{holds, "Otherwise, a function returned without unlocking it."}, whyLocks},
		{correct, sends, []string{maybe, "Otherwise, a function returned without unlocking it."}, whyLocks},
		{
			program: correct,
			others:  other,
			lines:   []string{"No waiting goroutine seems to hold it. Perhaps a function returned without unlocking it."},
			why:     whyUnlock,
		},
	} {
		dir = filepath.Join(t.TempDir(), folder)
		require.NoError(t, os.MkdirAll(dir, 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "coordinator.go"), []byte(tc.program), 0o644))
		all := stacksOf(waiter + tc.others)
		lines, why := holders(&all[0], all, true)
		require.Equal(t, tc.lines, lines)
		require.Equal(t, tc.why, why)
	}

	// The goroutine holds the mutex itself. Of its two callers, only one has locked it.
	caller := func(method, text string) string {
		return fmt.Sprintf("distlabs/lab2-election.(*Coordinator).%s(0xc000116000)\n"+
			"\t/course/lab2-election/coordinator.go:%d +0x1\n",
			method, line(text))
	}
	callers := caller("next", "// locks nothing") + caller("Release", "// has locked")
	all := stacksOf(strings.TrimSuffix(waiter, "\n") + callers)
	lines, why := holders(&all[0], all, true)
	require.Len(t, lines, 2)
	require.Contains(t, lines[0], fmt.Sprintf("coordinator.go:%d, in (*Coordinator).Release", line("// has locked")))
	require.NotContains(t, lines[0], "next")
	require.Equal(t, whyTwice, why)
	require.Same(t, mutexOf(&all[0]).sources, mutexOf(&all[0]).sources, "the files are read only once")
}
