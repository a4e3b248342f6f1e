package labrpc_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
)

// A Node adds the values of all nodes. The handout "Locks and calls" quotes its method askAll.
type Node struct {
	env *labrpc.Env

	mu    sync.Mutex // protects the fields below
	round int
	sum   int // of the replies in this round
}

type AskArgs struct{ Round int }

type AskReply struct{ Value int }

func (n *Node) Ask(_ *AskArgs, reply *AskReply) { reply.Value = 1 }

func (n *Node) askAll() {
	n.mu.Lock()
	defer n.mu.Unlock()
	args := AskArgs{Round: n.round} // copy under the lock; use slices.Clone for a slice
	for _, peer := range n.env.Peers() {
		go func() { // a slow peer must not delay the others
			var reply AskReply
			ok := peer.Call("Node.Ask", &args, &reply) // this goroutine holds no lock
			n.mu.Lock()
			defer n.mu.Unlock()
			if ok && n.round == args.Round { // check: a new round may have begun
				n.sum += reply.Value
			}
		}()
	}
}

func TestPatternIgnoresRepliesOfAnEarlierRound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slow := &labrpc.Links{Default: labrpc.Link{Delay: labrpc.Uniform(time.Millisecond, 2*time.Millisecond)}}
		net := labrpc.New(labrpc.Config{Nodes: []string{"a", "b", "c"}, Faults: slow, Settle: synctest.Wait})
		defer net.Cleanup()
		var nodes [3]Node
		for i := range nodes {
			net.Start(labrpc.NodeID(i), func(env *labrpc.Env) {
				nodes[i].env = env
				env.Serve(&nodes[i])
			})
		}
		n := &nodes[0]
		n.askAll()
		n.mu.Lock()
		n.round, n.sum = 1, 0
		n.mu.Unlock()
		n.askAll()
		net.Sleep(time.Second)
		n.mu.Lock()
		defer n.mu.Unlock()
		require.Equal(t, len(nodes), n.sum)
	})
}
