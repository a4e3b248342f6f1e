package labrpc_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// a killable service, and another one
type (
	worker struct{ killed chan struct{} }
	helper struct{ worker }
)

func (s *worker) Kill() { close(s.killed) }

// Each of these ends a loop of Env.Sleep at once. LeaksFail checks that its goroutine
// returns.
func TestSleepEndsWithTheNode(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(w *simtest.World)
		ends time.Duration // 0 for the end of the run
	}{
		"crash":   {func(w *simtest.World) { w.Net().Crash(0) }, 250 * time.Millisecond},
		"killed":  {func(w *simtest.World) { w.Net().Kill() }, 250 * time.Millisecond},
		"the end": {func(w *simtest.World) {}, 0},
		"the last service": {func(w *simtest.World) {
			w.Net().KillService(0, &helper{})
			w.Sleep(100 * time.Millisecond)
			w.Net().KillService(0, &worker{})
		}, 350 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			rounds, ended := 0, time.Duration(-1)
			simtest.Run(t, simtest.Options{Nodes: 1, LeaksFail: true}, func(w *simtest.World) {
				w.Net().Start(0, func(env *labrpc.Env) {
					env.Serve(&worker{make(chan struct{})})
					env.Serve(&helper{worker{make(chan struct{})}})
					go func() {
						for env.Sleep(100 * time.Millisecond) {
							rounds++
						}
						ended = w.Now()
						before := w.Now()
						require.False(t, env.Sleep(time.Hour), "the node does not come back")
						require.InDelta(t, 10*time.Millisecond, w.Now()-before, 2, "a loop of such calls must not spin")
					}()
				})
				w.Sleep(250 * time.Millisecond)
				c.end(w)
				if c.ends > 0 {
					w.Sleep(time.Second)
				}
			})
			if c.ends == 0 {
				c.ends = 250 * time.Millisecond
			}
			require.InDelta(t, c.ends, ended, 10)
			require.Equal(t, int(c.ends/(100*time.Millisecond)), rounds)
		})
	}
}

// The loops of three nodes write into the trace in the same order in each run, also when
// a crash wakes several of them.
func TestSleepRepeats(t *testing.T) {
	var lines [2][]string
	for run := range lines {
		seen := &collector{}
		simtest.Run(t, simtest.Options{Nodes: 3, Checkers: []trace.Checker{seen}}, func(w *simtest.World) {
			for id := range labrpc.NodeID(3) {
				w.Net().Start(id, func(env *labrpc.Env) {
					for loop := range 5 {
						go func() {
							for env.Sleep(time.Duration(1+loop) * time.Millisecond) {
								env.State(fmt.Sprint(loop), "works")
							}
							env.Logf("ended")
						}()
					}
				})
			}
			w.Sleep(20 * time.Millisecond)
			w.Net().Crash(1)
			w.Sleep(20 * time.Millisecond)
		})
		for _, e := range seen.events {
			lines[run] = append(lines[run], fmt.Sprint(e.At, e.Kind, e.Node, e.Key, e.Text))
		}
	}
	require.NotEmpty(t, lines[0])
	require.Equal(t, lines[0], lines[1])
}

// Both nodes' clocks drift alike, but only the sleeper's clock jumps. So the other clock
// shows how long a sleep lasted.
func TestSleepNeverEndsEarly(t *testing.T) {
	for name, sleep := range map[string]func(*labrpc.Env, time.Duration){
		"Env":   func(env *labrpc.Env, d time.Duration) { env.Sleep(d) },
		"Clock": func(env *labrpc.Env, d time.Duration) { env.Clock().Sleep(d) },
	} {
		t.Run(name, func(t *testing.T) {
			simtest.Run(t, simtest.Options{Nodes: 2, Limits: simtest.Limits{Virtual: time.Hour}}, func(w *simtest.World) {
				var sleeper *labrpc.Env
				w.Net().Start(0, func(env *labrpc.Env) { sleeper = env })
				random := rand.New(rand.NewPCG(1, 2))
				for range 1000 {
					d := time.Duration(1 + random.Int64N(1<<random.IntN(30)))
					start := w.Net().ClockReading(1)
					woke := make(chan time.Time, 1)
					go func() {
						sleep(sleeper, d)
						woke <- w.Net().ClockReading(1)
					}()
					for range random.IntN(3) {
						w.Sleep(time.Duration(random.Int64N(int64(d))))
						drift := random.Float64() - 0.5
						w.Net().SetClock(0, time.Duration(random.IntN(3)-1)*time.Minute, drift)
						w.Net().SetClock(1, 0, drift)
					}
					slept := (<-woke).Sub(start)
					require.GreaterOrEqual(w, slept, d)
					require.LessOrEqual(w, slept, 3*d+20, "the clock's rate can at most triple")
				}
			})
		})
	}
}

func TestCrashEndsAProlongedSleep(t *testing.T) {
	for _, drift := range []float64{-0.9, -1, -2} {
		for _, d := range []time.Duration{time.Second, math.MaxInt64} {
			simtest.Run(t, simtest.Options{Nodes: 1}, func(w *simtest.World) {
				completed := make(chan bool, 1)
				w.Net().Start(0, func(env *labrpc.Env) {
					go func() { completed <- env.Sleep(d) }()
				})
				w.Sleep(100 * time.Millisecond)
				w.Net().SetClock(0, 0, drift)
				w.Sleep(2 * time.Second)
				w.Net().Crash(0)
				crashedAt := w.Now()
				require.False(w, <-completed)
				require.Equal(w, crashedAt, w.Now())
			})
		}
	}
}

func TestSleepInRealTime(t *testing.T) {
	net := labrpc.New(labrpc.Config{Nodes: []string{"a"}})
	ended := make(chan bool)
	net.Start(0, func(env *labrpc.Env) {
		go func() {
			ended <- env.Sleep(time.Millisecond)
			ended <- env.Sleep(time.Hour)
		}()
	})
	require.True(t, <-ended)
	net.Cleanup()
	require.False(t, <-ended)
}
