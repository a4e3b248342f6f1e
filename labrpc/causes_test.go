package labrpc_test

import (
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A slowChecker notices one kind of event. It first lets other goroutines run, as a second processor would.
type slowChecker struct {
	kind trace.Kind
	seen atomic.Bool
}

func (c *slowChecker) Observe(e *trace.Event) error {
	if e.Kind == c.kind {
		for range 1000 {
			runtime.Gosched()
		}
		c.seen.Store(true)
	}
	return nil
}

// A killHook is a service whose Kill calls a function.
type killHook struct{ onKill func() }

func (k *killHook) Kill() { k.onKill() }

func TestCheckersSeeACauseBeforeItsEffect(t *testing.T) {
	callNobody := func(env *labrpc.Env) { env.Peer(1).Call("Nobody.Answers", 1, new(int)) }
	sleepThen := func(env *labrpc.Env, effect func()) {
		env.Sleep(time.Hour)
		effect()
	}
	for name, c := range map[string]struct {
		cause trace.Kind
		play  func(net *labrpc.Network, env *labrpc.Env, effect func())
	}{
		"a crash wakes a sleeper": {trace.Crash, func(net *labrpc.Network, env *labrpc.Env, effect func()) {
			go sleepThen(env, effect)
			net.Crash(0)
		}},
		"a crash loses a write": {trace.Refused, func(net *labrpc.Network, env *labrpc.Env, effect func()) {
			net.SetDisk(0, labrpc.Disk{Latency: labrpc.Fixed(time.Second)})
			env.Persister().Save([]byte("x"), nil)
			go sleepThen(env, effect)
			net.Crash(0)
		}},
		"a crash point wakes a sleeper": {trace.Crash, func(net *labrpc.Network, env *labrpc.Env, effect func()) {
			go sleepThen(env, effect)
			net.CrashAt(0, labrpc.AfterSave(1))
			env.Persister().Save([]byte("x"), nil)
		}},
		"a crash point calls Kill": {trace.Refused, func(net *labrpc.Network, env *labrpc.Env, effect func()) {
			env.Serve(&killHook{effect})
			net.CrashAt(0, labrpc.BeforeRequest("", 1))
			callNobody(env)
		}},
		"a crash point wakes the test": {trace.Refused, func(net *labrpc.Network, env *labrpc.Env, effect func()) {
			reached := net.CrashAt(0, labrpc.BeforeRequest("", 1))
			go callNobody(env)
			<-reached
			effect()
		}},
		"a restart runs the program": {trace.Restart, func(net *labrpc.Network, _ *labrpc.Env, effect func()) {
			net.Crash(0)
			net.Start(0, func(*labrpc.Env) { effect() })
		}},
		"a timeout ends a call": {trace.Timeout, func(_ *labrpc.Network, env *labrpc.Env, effect func()) {
			callNobody(env)
			effect()
		}},
		"the test waits for the network": {trace.State, func(net *labrpc.Network, env *labrpc.Env, effect func()) {
			go env.State("role", "leader")
			net.Up(0)
			effect()
		}},
		"Kill wakes a sleeper": {trace.State, func(net *labrpc.Network, env *labrpc.Env, effect func()) {
			go sleepThen(env, effect)
			go env.State("role", "leader")
			net.Kill()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			checker := &slowChecker{kind: c.cause}
			var causeCameFirst atomic.Bool
			simtest.Run(t, simtest.Options{Nodes: 2, Checkers: []trace.Checker{checker}}, func(w *simtest.World) {
				var env *labrpc.Env
				w.Start(0, func(e *labrpc.Env) { env = e })
				c.play(w.Net(), env, func() { causeCameFirst.Store(checker.seen.Load()) })
				w.Sleep(time.Second)
			})
			assert.True(t, causeCameFirst.Load())
		})
	}
}

// The end of the run cuts the node's wait short, which the checker can't know.
func TestEffectsOfTheEndAreNoViolations(t *testing.T) {
	var wokeEarly atomic.Bool
	checker := trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		if e.Kind != trace.State {
			return nil
		}
		wokeEarly.Store(true)
		return &trace.RuleError{Rule: "WaitsForTheLease", Text: "node 0 led too early"}
	})
	simtest.Run(t, simtest.Options{Nodes: 1, Checkers: []trace.Checker{checker}}, func(w *simtest.World) {
		w.Start(0, func(env *labrpc.Env) {
			go func() {
				env.Sleep(time.Minute)
				env.State("role", "leader")
			}()
		})
	})
	assert.True(t, wokeEarly.Load())
}

func TestStatesKeepTheirOrder(t *testing.T) {
	keys := []string{"term", "role", "vote", "commit", "term"}
	seen := make(map[int][]string)
	checker := trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		seen[e.Node] = append(seen[e.Node], e.Key)
		return nil
	})
	simtest.Run(t, simtest.Options{Nodes: 2, Checkers: []trace.Checker{checker}}, func(w *simtest.World) {
		for id := range labrpc.NodeID(2) {
			w.Start(id, func(env *labrpc.Env) {
				go func() {
					time.Sleep(time.Second)
					for _, key := range keys {
						env.State(key, "1")
					}
				}()
			})
		}
		w.Sleep(2 * time.Second)
	})
	assert.Equal(t, map[int][]string{0: keys, 1: keys}, seen)
}
