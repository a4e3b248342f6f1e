// Package pitfall sends heartbeats in a loop that ignores Kill.
package pitfall

import (
	"time"

	"distlabs/labrpc"
)

// Lead sends heartbeats to node 0.
func Lead(env *labrpc.Env, interval time.Duration) {
	for {
		go env.Peer(0).Call("Node.Heartbeat", new(int), new(int))
		time.Sleep(interval)
	}
}
