package lint_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
	"distlabs/labrpc/lint"
)

// A service contains the statements in which a program differs from the usual one with an abandoned channel.
type service struct{ register, wait, wake, helpers string }

const timedWait = "select { case <-ch: case <-time.After(d): }"

func (s service) String() string {
	return fmt.Sprintf(`package x
		import ("context"; "sync"; "time"; "distlabs/lab5-kvraft/kvapi")
		const d = time.Second
		type R = kvapi.DoReply
		type waiter struct { term int; ch chan R }
		type KV struct {
			rf kvapi.Raft
			chans, others map[int]chan R
			lists map[int][]chan R
			waiters map[int]*waiter
			requests chan waiter
			table sync.Map
			one chan R
			dead chan bool
		}
		func Make() *KV { return &KV{chans: map[int]chan R{}, lists: make(map[int][]chan R), dead: make(chan bool)} }
		func (kv *KV) Kill() { close(kv.dead) }
		func (kv *KV) Do() { i, term, _ := kv.rf.Start(1); %s; %s }
		func (kv *KV) wake(m kvapi.Message, r R) { i := m.Index; %s }
		%s`,
		cmp.Or(s.register, "ch := make(chan R); kv.chans[i] = ch"), cmp.Or(s.wait, timedWait),
		cmp.Or(s.wake, "kv.chans[i] <- r"), s.helpers)
}

func abandonsChannel(t *testing.T, program string) (found bool) {
	for _, f := range lint.Check(course.Find("lab5-kvraft"), map[string][]byte{"x.go": []byte(program)}) {
		require.NotEqual(t, lint.Syntax, f.Rule, "%s\n%s", f, program)
		found = found || f.Rule == "AbandonedChannel"
	}
	return found
}

func TestAbandonedChannels(t *testing.T) {
	withBuffer := strings.NewReplacer("make(chan R)", "make(chan R, 1)", "make(chan R, 0)", "make(chan R, 1)")
	for name, s := range map[string]service{
		"a map":     {},
		"size zero": {register: "kv.chans[i] = make(chan R, 0); var ch = kv.chans[i]"},
		"a field":   {register: "ch := make(chan R); kv.one = ch", wake: "kv.one <- r; kv.one = nil"},
		"a struct": {
			register: "ch := make(chan R); kv.waiters[i] = &waiter{term: term, ch: ch}",
			wake:     "if w, ok := kv.waiters[i]; ok { w.ch <- r }",
		},
		"a request to a loop": {
			register: "ch := make(chan R); kv.requests <- waiter{term, ch}",
			wake:     "for w := range kv.requests { w.ch <- r }",
		},
		"a list": {
			register: "ch := make(chan R); kv.lists[i] = append(kv.lists[i], ch)",
			wake:     "for _, ch := range kv.lists[i] { ch <- r }",
		},
		"a sync.Map": {
			register: "ch := make(chan R); kv.table.Store(i, ch); defer kv.table.Delete(i)",
			wake:     "if v, ok := kv.table.Load(i); ok { v.(chan R) <- r }",
		},
		"made on demand": {
			register: "ch := kv.at(i)",
			wake:     "kv.at(i) <- r",
			helpers: `func (kv *KV) at(i int) chan R {
				if kv.chans[i] == nil { kv.chans[i] = make(chan R) }; return kv.chans[i] }`,
		},
		"two helpers": {
			register: "_, ch := kv.add(i)",
			wait:     "await(ch)",
			helpers: `func (kv *KV) add(i int) (ok bool, c chan R) { c = make(chan R); kv.chans[i] = c; return }
				func await[T any](ch <-chan T) {` + timedWait + "}",
		},
		"a waiter's methods": {
			register: "w := newWaiter(term); kv.waiters[i] = w",
			wait:     "w.wait()",
			wake:     "kv.waiters[i].ch <- r",
			helpers: `func newWaiter(term int) *waiter { return &waiter{term, make(chan R)} }
				func (w *waiter) wait() { ch := w.ch; ` + timedWait + "}",
		},
		"made in a closure": {register: "var ch chan R; kv.locked(func() { ch = make(chan R); kv.chans[i] = ch })"},
		"a call's goroutine": {
			register: "for { ch := make(chan R); go func(c chan R) { c <- R{} }(ch)",
			wait:     timedWait + "}",
		},
		"a timer":           {wait: "t := time.NewTimer(d); select { case r, ok := <-ch: case <-t.C: case <-kv.dead: }"},
		"a stored timeout":  {wait: "t := time.After(d); select { case <-ch: case <-t: }"},
		"a context":         {wait: "c, _ := context.WithTimeout(nil, d); select { case <-ch: case <-c.Done(): }"},
		"polling":           {wait: "for { select { case <-ch: return; case <-time.After(d): if term > 0 { return } } }"},
		"a labelled loop":   {wait: "L: for { select { case <-ch: break L; case <-time.After(d): break L } }"},
		"a send until Kill": {wake: "select { case kv.chans[i] <- r: case <-kv.dead: }"},
		"another's buffer":  {helpers: "func (kv *KV) other() { kv.others[0] = make(chan R, 1) }"},
	} {
		assert.True(t, abandonsChannel(t, s.String()), name)
		assert.False(t, abandonsChannel(t, withBuffer.Replace(s.String())), "%s, with a buffer", name)
	}
}

func TestChannelsThatMayBeFine(t *testing.T) {
	for name, s := range map[string]service{
		"only closed":          {wake: "close(kv.chans[i])"},
		"another channel":      {wake: "kv.others[i] <- r"},
		"a send with default":  {wake: "select { case kv.chans[i] <- r: default: }"},
		"a send with timeout":  {wake: "select { case kv.chans[i] <- r: case <-time.After(d): }"},
		"an unknown size":      {register: "ch := make(chan R, term); kv.chans[i] = ch"},
		"no timeout":           {wait: "select { case <-ch: case <-kv.dead: }"},
		"drained":              {wait: "select { case <-ch: case <-time.After(d): go func() { <-ch }() }"},
		"drained by a loop":    {wait: timedWait + "; for range ch {}"},
		"handed to a stranger": {wait: timedWait + "; kv.rf.Drain(ch)"},
		"handed to a channel":  {wait: timedWait + "; orphans <- ch"},
		"a retry":              {wait: "for { select { case <-ch: return; case <-time.After(d): } }"},
		"a fatal timeout":      {wait: "select { case <-ch: case <-time.After(d): panic(i) }"},
		"a retry by goto":      {wait: "L: select { case <-ch: case <-time.After(d): goto L }"},
		"a retry of a closure": {wait: "f := func() {" + timedWait + "}; for { f() }"},
		"an event loop":        {wait: "for { select { case <-ch: case <-time.After(d): if term > 0 { return } } }"},
		"a retry by recursion": {
			wait:    "await(ch)",
			helpers: "func await(ch chan R) { select { case <-ch: case <-time.After(d): await(ch) } }",
		},
		"a cancelled send": {
			wait: timedWait + "; close(kv.dead)",
			wake: "select { case kv.chans[i] <- r: case <-kv.dead: }",
		},
		"an unresolved receiver": {
			register: "ch := make(chan R); kv.waiters[i] = &waiter{ch: ch}",
			wake:     "kv.waiters[i].ch <- r",
			helpers:  "func (kv *KV) drain() { <-kv.rf.Next().(*waiter).ch }",
		},
		"a long-lived channel": {
			register: "ch := kv.one",
			wake:     "kv.one <- r",
			helpers:  "func (kv *KV) start() { kv.one = make(chan R); go kv.run() }; func (kv *KV) run() { for { kv.Do() } }",
		},
	} {
		assert.False(t, abandonsChannel(t, s.String()), name)
	}
}

// Tests almost never hit an abandoned channel, so the warning would distract from a failure's real cause.
func TestAnAbandonedChannelExplainsNoFailure(t *testing.T) {
	for _, failure := range []string{"StoppedClock", "Linearizable", "DataRace"} {
		assert.False(t, lint.Explains("AbandonedChannel", failure), failure)
	}
}
