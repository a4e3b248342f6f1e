package chordtest

import (
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"

	"distlabs/labrpc"
)

// UseMeanwhile starts one user at each of these nodes. The users call Put and Get until
// [RingUsers.Stop]. Each has keys of its own. If Put or Get returns an error, the user
// tries again. A wrong or missing value fails the test.
func (c *Ring) UseMeanwhile(nodes ...labrpc.NodeID) *RingUsers {
	u := &RingUsers{c: c}
	for _, p := range nodes {
		u.all.Go(func() { u.use(p) })
	}
	return u
}

// RingUsers are users of a ring.
type RingUsers struct {
	c    *Ring
	over atomic.Bool
	all  sync.WaitGroup
}

// Stop stops the users and waits for them.
func (u *RingUsers) Stop() {
	u.over.Store(true)
	u.all.Wait()
	u.c.Sleep(0) // ends this goroutine if the test has failed in the meantime
}

// use calls Put and Get for some keys in turn.
func (u *RingUsers) use(p labrpc.NodeID) {
	const keys = 8
	node := u.c.Node(p)
	var values [keys]string
	for i := 0; !u.over.Load(); i++ {
		key := fmt.Sprintf("key %d of node %d", i%keys, p)
		if want := values[i%keys]; want != "" {
			u.c.Acted(getAction, p, strconv.Quote(key))
			value, found, err := node.Get(key)
			if err == nil && (!found || value != want) {
				u.c.failMeanwhile(p, key, something(value, found), want)
			}
		}
		next := fmt.Sprintf("value %d", i)
		u.c.Acted(putAction, p, itemText(key, next))
		for node.Put(key, next) != nil {
			if u.over.Load() {
				return
			}
		}
		values[i%keys] = next
		u.c.Sleep(ringDelay)
	}
}
