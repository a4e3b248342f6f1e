package facts

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

func TestStuckNodes(t *testing.T) {
	const now = 30 * time.Second
	// calling returns a node with a goroutine, whose last requests went to some nodes at a time.
	calling := func(at time.Duration, to ...int) activity {
		a := activity{isStudents: true, isWaiting: true}
		for _, node := range to {
			a.requests = append(a.requests, &trace.Event{At: at, To: node, Method: "Node.Ping"})
		}
		return a
	}
	ended := calling(time.Second, 0)
	ended.isWaiting = false
	down := calling(time.Second, 0)
	down.isDown = true

	for _, c := range []struct {
		name  string
		text  string
		nodes []activity
		want  []int
	}{{
		name:  "followers are not stuck",
		text:  "node 0 has not applied the command",
		nodes: []activity{calling(now, 1, 2), calling(time.Second, 0), calling(0)},
		want:  []int{0},
	}, {
		name:  "the silent node that the subject calls, while others go on",
		text:  "node 0 has a wrong successor",
		nodes: []activity{calling(now, 1, 3), calling(now, 0), calling(time.Second, 0), calling(2*time.Second, 0)},
		want:  []int{0, 3},
	}, {
		name:  "a silent node without goroutines, but not one that is down or scripted",
		text:  "node 0 has a wrong successor",
		nodes: []activity{calling(now, 1, 2), down, {}, ended},
		want:  []int{0, 3},
	}, {
		name:  "the node that the subject waits for",
		text:  "node 2 has not got the lock",
		nodes: []activity{calling(0), calling(0), calling(time.Second, 0, 0)},
		want:  []int{2, 0},
	}, {
		name:  "without a subject, the longest silence first",
		text:  "an election did not happen within node 10",
		nodes: []activity{calling(now, 1), calling(time.Second, 0), {isStudents: true}, calling(2*time.Second, 0)},
		want:  []int{1, 3, 0},
	}} {
		r := &Run{Names: []string{"node 0", "node 1", "node 2", "node 3"}[:len(c.nodes)]}
		r.Failure = &result.Failure{Liveness: true, Text: c.text, At: now}
		require.Equal(t, c.want, r.stuckNodes(c.nodes), c.name)
	}
}
