package diagnose

import (
	"go/token"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/stack"
)

// Without the sources, the stacks alone show who may hold a mutex. The first goroutine waits for it.
func TestWhoMayHoldAMutex(t *testing.T) {
	const (
		locks   = "sync.Mutex.Lock"
		call    = "distlabs/labrpc.(*ClientEnd).Call"
		unknown = "this goroutine has already locked it, or a function returned without unlocking it."
	)
	sleeper := in("sleep (durable)", "time.Sleep", "Raft.tick")
	for _, c := range []struct {
		name   string
		inside []goroutines.Goroutine
		want   []string // a part of each detail
		why    string
	}{{
		name:   "every node has loops that sleep, so a Call is more likely",
		inside: []goroutines.Goroutine{in(locks, "Raft.Start"), sleeper, in("chan receive (durable)", call, "Raft.send")},
		want:   []string{"a Call at send.go", "a sleep at tick.go", "Otherwise, " + unknown},
		why:    whyLocks,
	}, {
		name: "a helper that only locks is skipped, and a loop that waits for its task comes last",
		inside: []goroutines.Goroutine{
			in(locks, "Raft.lock", "Raft.GetState", "Raft.Start"),
			in("select (durable)", "Raft.apply"),
			in("select (durable)", "Raft.handOver", "Raft.serve"),
		},
		want: []string{
			"a select at handOver.go:1, in (*Raft).handOver, called from serve.go",
			"itself, if one of its callers locked it: Start.go",
			"a select at apply.go",
			"Otherwise, a function returned without unlocking it.",
		},
		why: whyLocks,
	}, {
		name:   "Cond.Wait has released the mutex",
		inside: []goroutines.Goroutine{in(locks, "Raft.GetState", "Raft.Start"), in("sync.Cond.Wait (durable)", "Raft.apply")},
		want:   []string{"this goroutine itself", "Otherwise"},
		why:    whyTwice,
	}, {
		name:   "a method of another type can hardly hold it",
		inside: []goroutines.Goroutine{in(locks, "Raft.Start"), in("chan receive (durable)", call, "Clerk.send"), sleeper},
		want:   []string{"a sleep at tick.go", "Otherwise"},
		why:    whyLocks,
	}, {
		name:   "nobody seems to hold it",
		inside: []goroutines.Goroutine{in(locks, "Raft.Start"), in("chan receive (durable)", call, "Clerk.send")},
		want:   []string{"No waiting goroutine seems to hold it. Perhaps " + unknown},
		why:    whyUnlock,
	}} {
		t.Run(c.name, func(t *testing.T) {
			e := Freeze(c.inside[:1], c.inside, false)
			require.Regexp(t, `at (Start|GetState)\.go:1, .* for a locked mutex`, e.Text)
			require.Len(t, e.Detail, len(c.want), e.Detail)
			for i, part := range c.want {
				require.Contains(t, e.Detail[i], part)
			}
			require.Equal(t, c.why, e.Why)
		})
	}
}

const servesRequest = "distlabs/labrpc.(*Network).serve"

// in returns a goroutine of node 0 in some functions, the innermost first. A name such as "Raft.Start" is a method of
// the student's, in the file Start.go. Names with a slash or a lower-case package are not the student's.
func in(state string, functions ...string) goroutines.Goroutine {
	g := goroutines.Goroutine{State: state}
	for _, name := range functions {
		f := stack.Frame{Func: name, File: "/go/other.go", Line: 1}
		if typ, method, _ := strings.Cut(name, "."); token.IsExported(typ) {
			f.Func, f.File = "distlabs/lab0-toy.(*"+typ+")."+method, "lab0-toy/"+method+".go"
		}
		g.Frames = append(g.Frames, f)
	}
	return g
}
