package racetest

import (
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A rumour is a message between nodes.
type rumour struct {
	Text string
	Hops int
}

type thanks struct{ Known int }

// A gossip sends what it receives to random peers.
type gossip struct {
	env *labrpc.Env

	mu    sync.Mutex
	heard []string // guarded by mu
}

func (g *gossip) Tell(args *rumour, reply *thanks) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.heard = append(g.heard, args.Text)
	g.env.Persister().Save([]byte(args.Text), nil)
	reply.Known = len(g.heard)
	g.env.Logf("heard %s", args.Text)
	if args.Hops > 0 {
		go g.tell(&rumour{args.Text + "+", args.Hops - 1})
	}
}

func (g *gossip) tell(r *rumour) {
	peers := g.env.Peers()
	var reply thanks
	peers[g.env.Rand().IntN(len(peers))].Call("gossip.Tell", r, &reply)
}

// gossiping runs five gossips, four of them with slow disks. It returns the steps and the
// hash of the run. Every 10 ms each gossip begins the rumour that rumourOf returns.
func gossiping(t *testing.T, scheduler labrpc.Scheduler, seed uint64,
	rumourOf func(id labrpc.NodeID, round int) string) (steps []labrpc.Step, hash uint64) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	synctest.Test(t, func(t *testing.T) {
		log := trace.NewLog(trace.Header{Nodes: strings.Fields("a b c d e")}, trace.Options{})
		n := labrpc.New(labrpc.Config{
			Nodes:       strings.Fields("a b c d e"),
			Seed:        seed,
			Log:         log,
			Record:      true,
			Scheduler:   scheduler,
			CallTimeout: 60 * time.Millisecond,
			Settle:      synctest.Wait,
			Faults: &labrpc.Links{Default: labrpc.Link{
				Delay:     labrpc.Uniform(0, 9*time.Millisecond),
				Loss:      0.1,
				Duplicate: 0.2,
				Reorder:   0.2,
				ReorderBy: labrpc.Fixed(5 * time.Millisecond),
			}},
		})
		for id := range labrpc.NodeID(5) {
			if id != 1 {
				n.SetDisk(id, labrpc.Disk{Latency: labrpc.Uniform(0, 4*time.Millisecond)})
			}
			n.Start(id, func(env *labrpc.Env) {
				g := &gossip{env: env}
				env.Serve(g)
				go func() {
					for round := range 20 {
						if text := rumourOf(id, round); text != "" {
							go g.tell(&rumour{text, 3})
						}
						env.Clock().Sleep(10 * time.Millisecond)
					}
				}()
			})
		}
		reached := n.CrashAt(4, labrpc.AfterSave(5))
		n.Sleep(50 * time.Millisecond)
		n.Crash(2)
		n.Partition([]labrpc.NodeID{0, 1}, []labrpc.NodeID{2, 3, 4})
		n.Sleep(50 * time.Millisecond)
		n.Restart(2)
		<-reached
		n.Restart(4)
		n.Heal()
		n.Sleep(200 * time.Millisecond)
		steps = n.Steps()
		n.Cleanup()
		hash = log.Hash()
		time.Sleep(time.Second) // until all loops have ended
	})
	return steps, hash
}

func same(id labrpc.NodeID, round int) string {
	return string(rune('a'+id)) + string(rune('0'+round%10))
}

// A replay of all steps gives the same run.
func TestReplayIsTheSameRun(t *testing.T) {
	for seed := range uint64(5) {
		steps, hash := gossiping(t, nil, seed, same)
		require.Greater(t, len(steps), 500)
		durable := slices.IndexFunc(steps, func(s labrpc.Step) bool { return s.Act == labrpc.Durable })
		require.Positive(t, durable)

		again := &labrpc.Replay{Steps: steps}
		taken, got := gossiping(t, again, seed, same)
		_, diverged := again.Diverged()
		require.False(t, diverged)
		require.Equal(t, steps, taken)
		require.Equal(t, hash, got, "seed %d", seed)
	}
}

// The steps decide what happens, not the fault model. If a step is changed so that
// a message is lost, the replay reports the first step that is no longer possible.
func TestReplayTakesTheStepsAsTheyAre(t *testing.T) {
	steps, _ := gossiping(t, nil, 1, same)
	first := slices.IndexFunc(steps, func(s labrpc.Step) bool { return s.Act == labrpc.Deliver })
	require.Positive(t, first)
	steps[first].Act = labrpc.Drop
	again := &labrpc.Replay{Steps: steps}
	taken, _ := gossiping(t, again, 1, same)
	require.Equal(t, labrpc.Drop, taken[first].Act)
	step, diverged := again.Diverged()
	require.True(t, diverged)
	require.Greater(t, step, first)
	require.Equal(t, steps[:step], taken[:step])
}

// If the program sends a different message, the replay reports the first step that
// is no longer possible.
func TestReplayTellsThatARunDiverged(t *testing.T) {
	steps, hash := gossiping(t, nil, 1, same)
	again := &labrpc.Replay{Steps: steps}
	taken, got := gossiping(t, again, 1, func(id labrpc.NodeID, round int) string {
		if id == 3 && round == 12 {
			return "" // one message is missing
		}
		return same(id, round)
	})
	step, diverged := again.Diverged()
	require.True(t, diverged)
	require.NotEqual(t, hash, got)
	require.Positive(t, step)
	require.Equal(t, steps[:step], taken[:step], "the runs are the same up to this step")
	require.GreaterOrEqual(t, steps[step].At, 120*time.Millisecond, "node 3 does the same until its twelfth round")
}
