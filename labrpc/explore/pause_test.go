package explore

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

// A place that is visited once has a pause in half of the runs. One in a loop has a few, and never two in a row.
func TestRarePlacesHavePausesToo(t *testing.T) {
	rare, busy := NewPlace("after Unlock at raft.go:7"), NewPlace("after Unlock at raft.go:9")
	node := func() int { return 0 }
	pauses := map[*Place]int{}
	const runs = 1200
	for seed := range uint64(runs) {
		p := NewPauses(seed, 6)
		if p.Pause(rare, time.Second, node) > 0 {
			pauses[rare]++
		}
		paused := false
		for now := time.Duration(0); now < 2*time.Second; now += time.Millisecond {
			d := p.Pause(busy, now, node)
			if d > 64*time.Millisecond || paused && d > 0 {
				t.Fatalf("a pause of %v, after another one: %t", d, paused)
			}
			if paused = d > 0; paused {
				pauses[busy]++
			}
		}
	}
	require.InDelta(t, runs/2, pauses[rare], runs/15)
	require.InDelta(t, 6*runs, pauses[busy], 2*runs)
}

// A script repeats a pause at its place and time, on its node, once.
func TestScriptRepeatsPauses(t *testing.T) {
	e := trace.PauseEvent(2, "after Unlock at raft.go:7", 11*time.Millisecond, "it stopped")
	e.At = time.Second
	step, ok := pauseOf(&e)
	require.True(t, ok)
	s := Script{Steps: []Step{step}}
	at, node := NewPlace("after Unlock at raft.go:7"), 1
	on := func() int { return node }
	require.Zero(t, s.Pause(at, time.Second, on), "another node")
	node = 2
	require.Zero(t, s.Pause(at, time.Second-time.Millisecond, on), "too early")
	require.Zero(t, s.Pause(NewPlace("elsewhere"), time.Second, on))
	require.Equal(t, 11*time.Millisecond, s.Pause(at, time.Second, on))
	require.Zero(t, s.Pause(at, time.Second, on), "only once")
}

// A run looks for the places of goroutines only if one of them can stop.
func TestOnlySomeSchedulesCanPause(t *testing.T) {
	test, pausing := &Test{Pauses: true}, 0
	for seed := range uint64(640) {
		if New(test.Random(seed), seed).CanPause() {
			pausing++
		}
	}
	require.Equal(t, 160, pausing)
	require.False(t, New((&Test{}).Pausing(1), 1).CanPause())
	require.False(t, New(Replay([]Step{{Kind: Deliver}}), 1).CanPause())
	require.True(t, New(Replay([]Step{{Kind: Deliver}, {Kind: Pause}}), 1).CanPause())
}

// Only leaves out the other places, and gives more pauses to the remaining ones.
func TestPausesAtOnePlace(t *testing.T) {
	one, other := NewPlace("after Unlock at raft.go:7"), NewPlace("after Unlock at raft.go:9")
	count := func(p *Pauses, at *Place) (n int) {
		for now := time.Duration(0); now < time.Minute; now += time.Second {
			if p.Pause(at, now, func() int { return 0 }) > 0 {
				n++
			}
		}
		return n
	}
	require.Zero(t, count(NewPauses(1, 6).Only([]string{one.Name}), other))
	require.Greater(t, count(NewPauses(1, 6).Only([]string{one.Name}), one), 3*count(NewPauses(1, 6), one))
}
