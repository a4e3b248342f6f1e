package kvtest

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A reading is a call of ReadIndex that has returned.
type reading struct {
	began, returned time.Duration
	index           raftapi.Index
	ok              bool
}

// readings has those of one incarnation of a server. Like [proposals], each incarnation has its own lock.
type readings struct {
	server labrpc.NodeID // immutable

	mu   sync.Mutex
	list []reading // guarded by mu
}

func (s *readings) add(r reading) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.list = append(s.list, r)
}

// readingsOf returns a server's calls of ReadIndex, in the order in which they returned.
func (c *Cluster) readingsOf(server labrpc.NodeID) (all []reading) {
	c.mu.Lock()
	incarnations := slices.Clone(c.readings)
	c.mu.Unlock()
	for _, s := range incarnations {
		if s.server == server {
			s.mu.Lock()
			all = append(all, s.list...)
			s.mu.Unlock()
		}
	}
	return all
}

// describeReading says what ReadIndex told a server between the arrival of a Get and the reply. The tests can't see
// which handler made a call, so it prefers the first call that began after the Get arrived. all must be in the order in
// which the calls returned.
func describeReading(all []reading, server string, arrived, replied time.Duration) string {
	isUnrelated := func(r reading) bool { return r.returned < arrived || r.returned > replied }
	all = slices.DeleteFunc(slices.Clone(all), isUnrelated)
	if len(all) == 0 {
		return fmt.Sprintf("%s answered the Get before any call of ReadIndex had returned for it", server)
	}
	r := all[max(0, slices.IndexFunc(all, func(r reading) bool { return r.began >= arrived }))]
	result := "false"
	if r.ok {
		result = fmt.Sprintf("index %d", r.index)
	}
	text := fmt.Sprintf("%s's ReadIndex returned %s at %s", server, result, trace.Seconds(r.returned))
	if r.began < arrived {
		text += " to a call from before the Get arrived"
	}
	return text
}
