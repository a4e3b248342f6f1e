package facts

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/trace"
)

// A replicas builds the record of two groups of two servers. Each of its steps takes 100 ms.
type replicas struct {
	Run
	now int64
}

func newReplicas() *replicas {
	r := &replicas{Names: []string{"s0", "s1", "s2", "s3"}, IsWatched: true}
	scene := &trace.Scene{Groups: [][]int{{0, 1}, {2, 3}}, Focus: []int{0, 1}}
	r.Failure = &result.Failure{Cause: result.Violation, At: time.Hour, Scene: scene}
	r.elect(0)
	r.elect(2)
	return r
}

func (r *replicas) next() *trace.Event {
	r.now++
	return &trace.Event{ID: r.now, At: time.Duration(r.now) * 100 * time.Millisecond}
}

func (r *replicas) elect(node int) {
	r.Failure.Scene.Terms = append(r.Failure.Scene.Terms, trace.Term{Group: node / 2, Leader: node, Began: r.next()})
}

// change lets some nodes make the same changes, one after the other.
func (r *replicas) change(nodes []int, changes ...fields.Change) {
	for _, node := range nodes {
		r.Changes = append(r.Changes, fields.Group{Moment: momentOf(r.next()), Node: node, Changes: changes})
	}
}

func set(field, old, value string, line int) fields.Change {
	place := stack.Frame{Func: "apply", Line: line}
	return fields.Change{Field: field, Old: old, New: value, Place: place, InSlice: strings.Contains(field, "queue")}
}

// first returns the most important act.
func (r *replicas) first(t *testing.T) Act {
	acts := r.leaderActs()
	require.NotEmpty(t, acts)
	return acts[0]
}

func TestNewLeaderLacksAValue(t *testing.T) {
	r := newReplicas()
	r.change([]int{0, 1}, set("state.values[a]", "", "1", 10))
	r.change([]int{0}, set("state.queue[0]", "", "T1", 20))
	r.change([]int{0}, set("waiting[7]", "", "true", 30)) // not replicated
	r.elect(1)
	act := r.first(t)
	require.Equal(t, "s1", act.Node)
	require.Contains(t, act.Text, "T1 in state.queue")
	require.Equal(t, 20, act.Place.Line)
	require.Len(t, r.ledger().takeovers(0, mostLosses), 1)
}

func TestNewLeaderThatCatchesUpLacksNothing(t *testing.T) {
	r := newReplicas()
	r.change([]int{0, 1}, set("state.values[a]", "", "1", 10))
	r.change([]int{0}, set("state.values[a]", "1", "2", 10), set("state.queue[0]", "", "T1", 20))
	r.elect(1)
	r.change([]int{1}, set("state.values[a]", "1", "2", 10), set("state.queue[0]", "", "T1", 20))
	require.Empty(t, r.ledger().takeovers(0, mostLosses))
}

func TestMoveLosesAValue(t *testing.T) {
	r := newReplicas()
	r.change([]int{0, 1}, set("state.shards[0].values[a]", "", "1", 10), set("state.shards[0].queue[0]", "", "T1", 20))
	r.Failure.Scene.Moves = []trace.Move{{Name: "M2", To: 1, Began: r.next()}}
	r.change([]int{0, 1}, set("state.shards[0].values[a]", "1", "", 40), set("state.shards[0].queue[0]", "T1", "", 40))
	r.change([]int{2, 3}, set("state.shards[0].values[a]", "", "1", 50))
	act := r.first(t)
	require.Equal(t, "s2", act.Node)
	require.Contains(t, act.Text, "M2, but not T1 in state.shards[0].queue")
}

func TestLeftoverKeepsItsTimeWhenItShifts(t *testing.T) {
	r := newReplicas()
	r.Failure.Liveness = true
	r.change([]int{0, 1}, set("state.queue[0]", "", "T1", 20), set("state.values[a]", "", "1", 10))
	added := r.next().At + 100*time.Millisecond
	r.change([]int{0, 1}, set("state.queue[1]", "", "T2", 20))
	r.change([]int{0, 1}, set("state.queue[0]", "T1", "T2", 60), set("state.queue[1]", "T2", "", 60))
	act := r.first(t)
	require.Equal(t, "still has T2 in state.queue", act.Text)
	require.Equal(t, added, act.At)
	require.Equal(t, 20, act.Place.Line)
	for _, a := range r.Acts() {
		require.Equal(t, "s0", a.Node, "followers only repeat the leader's changes")
	}
}

func TestGrowthNamesTheCollection(t *testing.T) {
	r := newReplicas()
	r.change([]int{0, 1}, set("state.values[a]", "", "1", 10))
	r.Failure.Scene.Since = r.next().At
	r.change([]int{0, 1}, set("state.done[T1]", "", "true", 70), set("state.values[a]", "1", "2", 10))
	r.change([]int{0, 1}, set("state.done[T2]", "", "true", 70))
	r.Failure.Scene.GrewUntil = r.next().At
	r.change([]int{0, 1}, set("state.queue[0]", "", "T3", 20)) // after the measurement
	require.Len(t, r.Acts(), 1)
	require.Contains(t, r.first(t).Text, "state.done has grown from 0 to 2 elements")
}
