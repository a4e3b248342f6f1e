package fields

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A role cannot be printed, like a value whose String method takes a lock that is held.
type role int

func (role) String() string { panic("the watcher has called a method of the student") }

type entry struct{ Command any }

type inner struct{ votes int }

type node struct {
	inner
	mu       sync.Mutex
	self     *node
	role     role
	name     string
	next     []int
	log      []entry
	seen     map[string]bool
	waiting  map[int]chan int
	dead     atomic.Bool
	deadline time.Time
	offset   time.Duration
	heard    map[int]struct{ at time.Time }
	attempt  *inner
	foreign  *strings.Builder
}

var began = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// watch starts a watcher that takes this package for the student's, and lets it see the first values of a node.
func watch(t *testing.T) (*Watcher, *node) {
	w := Start(Options{Lab: "fields", Began: began, Now: func() Moment { return Moment{} }, Node: func() int { return 0 }})
	t.Cleanup(w.Stop)
	n := &node{next: make([]int, 3), seen: map[string]bool{"old": true}, waiting: make(map[int]chan int), foreign: new(strings.Builder)}
	n.self = n
	Add(0, n, func() bool { return true })
	w.Look()
	return w, n
}

// lines returns the last groups with the last change of each variable, and with "here" if the line is known.
func lines(w *Watcher, most int) (all []string) {
	for _, g := range LastOfEach(w.Groups()) {
		var texts []string
		if g.Restart {
			texts = append(texts, "after the restart")
		}
		for _, c := range g.Changes {
			if c.Place.Line == 0 {
				texts = append(texts, c.String())
			} else {
				texts = append(texts, c.String()+" (here)")
			}
		}
		all = append(all, strings.Join(texts, ", "))
	}
	return all[max(0, len(all)-most):]
}

func TestChanges(t *testing.T) {
	for _, c := range []struct {
		path   string
		change func(n *node)
		want   string
	}{
		{"role", func(n *node) { n.role = 2 }, "role 0 → 2 (here)"},
		{"votes", func(n *node) { n.votes++ }, "votes 0 → 1 (here)"},
		{"name", func(n *node) { n.name = strings.Repeat("a", 1000) }, `name "" → "aaaaaaaaaaaaaaaaaaaaaaaa"… (here)`},
		{"next[]", func(n *node) { n.next[1] = 4 }, "next[1] 0 → 4 (here)"},
		{"next", func(n *node) { n.next = []int{7, 7, 7} }, "next[…] 0 → 7 (here)"},
		{"log", func(n *node) { n.log = make([]entry, 1_000_000) }, "len(log) 0 → 1000000 (here)"},
		{"seen[]", func(n *node) { n.seen["a]"] = true }, `seen["a]"] = true (here)`},
		{"seen", func(n *node) { clear(n.seen) }, `seen["old"] true → none (here)`},
		{"waiting[]", func(n *node) { n.waiting[3] = nil }, "waiting[3] = present (here)"},
		{"dead", func(n *node) { n.dead.Store(true) }, "dead 0 → 1 (here)"},
		{"name", func(n *node) { n.role = 1 }, "role 0 → 1"}, // a line is never guessed
		{"deadline", func(n *node) { n.deadline = began.Add(420 * time.Millisecond) }, "deadline zero → 0.420s (here)"},
		{"deadline", func(n *node) { n.deadline = began.Add(3 * time.Hour) }, "deadline zero → 3h0m0s (here)"},
		{"offset", func(n *node) { n.offset = -15 * time.Minute }, "offset 0s → -15m0s (here)"},
		{"heard", func(n *node) { n.heard = map[int]struct{ at time.Time }{2: {began}} }, "heard[2].at = 0.000s (here)"},
		{"attempt", func(n *node) { n.attempt = new(inner) }, "attempt nil → present (here)"},
		{"foreign", func(n *node) { n.foreign.WriteString("of another package") }, ""},
		{"mu", func(n *node) { n.mu.Lock() }, ""},
	} {
		w, n := watch(t)
		c.change(n)
		Wrote(n, c.path, true, 0, 0)
		w.Look()
		require.Equal(t, c.want, strings.Join(lines(w, 8), "\n"))
	}
}

func TestTheEndOfALongStringChanges(t *testing.T) {
	w, n := watch(t)
	for _, length := range []int{100, 101} {
		n.name = strings.Repeat("a", length)
		Wrote(n, "name", true, 0, 0)
		w.Look()
	}
	require.Equal(t, []string{"name changed (here)"}, lines(w, 1))
}

// During a long wait, each variable counts once, also if other elements or other variables change with it.
func TestLastChangeOfEachVariable(t *testing.T) {
	w, n := watch(t)
	for i := range 100 {
		if i == 0 {
			n.role = 1
			Wrote(n, "role", true, 0, 0)
		}
		n.next[i%3]++
		Wrote(n, "next[]", true, 0, 0)
		w.Look()
	}
	require.Equal(t, []string{"role 0 → 1 (here)", "next[0] 33 → 34 (here)"}, lines(w, 8))
}

// A struct that is replaced in every step is hidden as scratch space, unless it is the node's only state.
func TestScratchSpace(t *testing.T) {
	type replica struct {
		current inner
		term    int
	}
	w, _ := watch(t)
	r := new(replica)
	Add(0, r, func() bool { return true })
	w.Look()
	for i := range leastTurns {
		r.current = inner{votes: i + 1}
		Wrote(r, "current", true, 0, 0)
		w.Look()
	}
	require.Equal(t, []string{"current.votes 3 → 4 (here)"}, lines(w, 8))

	r.current, r.term = inner{}, 1
	Wrote(r, "current", true, 0, 0)
	Wrote(r, "term", true, 0, 0)
	w.Look()
	require.Equal(t, []string{"term 0 → 1 (here)"}, lines(w, 8))
}

func TestRequestsHaveTheirLines(t *testing.T) {
	w, _ := watch(t)
	Sent(1, 0, "Node.Once")
	for range mostRequests {
		Sent(0, 1, "Node.Often")
	}
	all := w.Requests()
	require.Less(t, len(all), mostRequests)
	require.Equal(t, "Node.Once", all[0].Method, "a silent node keeps its last request")
	require.Contains(t, fmt.Sprint(all[0].Places), "in TestRequestsHaveTheirLines")
}

// A struct may be served and also be a field of another one. It may be served later than the other one.
func TestAChangeAppearsOnce(t *testing.T) {
	w, n := watch(t)
	n.attempt = &inner{votes: 1}
	Wrote(n, "attempt", true, 0, 0)
	w.Look()
	before := lines(w, 8)
	Add(0, n.attempt, func() bool { return true })
	w.Look()
	n.attempt.votes++
	Wrote(n, "attempt.votes", true, 0, 0)
	w.Look()
	require.Equal(t, append(before, "votes 1 → 2 (here)"), lines(w, 8))
}

func TestRestartShowsWhatWasLost(t *testing.T) {
	w, n := watch(t)
	n.votes = 2
	Wrote(n, "votes", true, 0, 0)
	w.Look()
	w.objects[0].alive = func() bool { return false }
	Add(0, &node{next: n.next, seen: n.seen}, func() bool { return true })
	w.Look()
	require.Equal(t, []string{"after the restart, votes 2 → 0, self present → nil"}, lines(w, 1))
}

func TestRepliesHaveTheirLine(t *testing.T) {
	w, _ := watch(t)
	set, untouched := new(inner), new(inner)
	Wrote(set, "votes", false, 0, 0)
	Replied(0, 7, set)
	Replied(0, 8, untouched)
	require.Len(t, w.Replies(), 1)
	require.EqualValues(t, 7, w.Replies()[0].Call)
	require.Regexp(t, `^watcher_test\.go:\d+, in TestRepliesHaveTheirLine$`, w.Replies()[0].Place.String())
}

// In lab 5, the Raft may be the staff's.
func TestOtherLabsAreNotWatched(t *testing.T) {
	w := Start(Options{Lab: "lab5-kvraft", Now: func() Moment { return Moment{} }, Node: func() int { return 0 }})
	defer w.Stop()
	n := new(node)
	Add(0, n, func() bool { return true })
	n.votes++
	Wrote(n, "votes", true, 0, 0)
	Replied(0, 1, n)
	w.Look()
	require.Empty(t, w.Groups())
	require.Empty(t, w.Replies())
}

// A node may have several clients. The last change of a variable must not be that of a client which is no longer used.
func TestSeveralReceiversOfOneType(t *testing.T) {
	type client struct{ serial int }
	w, _ := watch(t)
	for i := range 2 * mostAlike {
		c := new(client)
		for _, serial := range []int{1, 100 + i} {
			c.serial = serial
			Wrote(c, "serial", true, 0, 0)
			w.Look()
		}
	}
	require.Equal(t, []string{fmt.Sprintf("client.serial 1 → %d (here)", 99+2*mostAlike)}, lines(w, 8))
	require.Len(t, w.objects, 1+mostAlike)
}

// A test may try a struct, and then give the node a new one.
func TestAReplacedStructIsNotShown(t *testing.T) {
	w, tried := watch(t)
	tried.votes = 2
	Wrote(tried, "votes", true, 0, 0)
	w.Look()
	n := new(node)
	Add(0, n, func() bool { return true })
	w.Look()
	n.role = 1
	Wrote(n, "role", true, 0, 0)
	w.Look()
	require.Equal(t, []string{"role 0 → 1 (here)"}, lines(w, 8))
}

func TestARemovalHidesNoChange(t *testing.T) {
	w, n := watch(t)
	for _, key := range []string{"a", "b"} {
		n.seen[key] = true
		Wrote(n, "seen[]", true, 0, 0)
		w.Look()
		delete(n.seen, key)
		Wrote(n, "seen[]", true, 0, 0)
		w.Look()
	}
	require.Equal(t, []string{`seen["b"] = true (here)`, `seen["b"] true → none (here)`}, lines(w, 8))
}

func TestElementsWrittenByDifferentLinesHaveNoLine(t *testing.T) {
	w, n := watch(t)
	n.next[0] = 1
	Wrote(n, "next[]", true, 0, 0)
	n.next[1] = 2
	Wrote(n, "next[]", true, 0, 0)
	w.Look()
	require.Equal(t, []string{"next[0] 0 → 1, next[1] 0 → 2"}, lines(w, 1))

	n.next[0] = 3
	Wrote(n, "next[]", true, 0, 0)
	n.next = []int{4, 2, 0}
	Wrote(n, "next", true, 0, 0)
	w.Look()
	require.Equal(t, []string{"next[0] 1 → 4 (here)"}, lines(w, 1))
}

// A long map isn't compared, but the change of its length must not pass for its last change.
func TestAnElementOfALongMapIsSet(t *testing.T) {
	w, n := watch(t)
	for i := range 1000 {
		n.seen[fmt.Sprint(i)] = true
	}
	Wrote(n, "seen[]", true, 0, 0)
	w.Look()
	delete(n.seen, "absent")
	Wrote(n, "seen", true, 0, 0)
	w.Look()
	require.Equal(t, []string{"len(seen) 1 → 1001 (here)"}, lines(w, 8))

	n.seen["7"] = false
	Wrote(n, "seen[]", true, 0, 0)
	w.Look()
	require.Equal(t, []string{"an element of seen was set (here)"}, lines(w, 8))
}

// Two structs that each serve one request aren't the same struct before and after a restart.
func TestAShortLivedStructIsNotRestarted(t *testing.T) {
	type waiter struct{ term int }
	w, n := watch(t)
	isAlive := true
	Add(0, n, func() bool { return isAlive })
	Wrote(&waiter{term: 1}, "term", true, 0, 0)
	w.Look()
	isAlive = false
	Add(0, new(node), func() bool { return true })
	w.Look()
	before := lines(w, 8)

	later := &waiter{term: 2}
	Wrote(later, "term", true, 0, 0)
	w.Look()
	require.Equal(t, before, lines(w, 8))

	later.term = 3
	Wrote(later, "term", true, 0, 0)
	w.Look()
	require.Equal(t, []string{"waiter.term 2 → 3 (here)"}, lines(w, 1))
}
