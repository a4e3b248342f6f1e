package kvtest

import (
	"maps"
	"slices"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// A sight is the state of a server at an index of the log.
type sight struct {
	server labrpc.NodeID
	life   *node
	at     time.Duration
	data   map[string]kvapi.Value
}

// states has the last state that each server has returned, and a copy of its map.
type states map[labrpc.NodeID]struct {
	kvapi.State
	copied map[string]kvapi.Value
}

// add adds the state of a server, and checks that State returns a copy ([StateTellsItsIndex]): the map of the server's
// last state must not have changed since.
func (all states) add(server labrpc.NodeID, name string, s kvapi.State) (b *trace.RuleError) {
	last, known := all[server]
	if known && last.Index == s.Index {
		return nil
	}
	if key, differs := difference(last.copied, last.Data); differs {
		b = mapNotCopied(server, name, last.Index, key, last.copied[key], last.Data[key])
	}
	last.State, last.copied = s, maps.Clone(s.Data)
	all[server] = last
	return b
}

// difference returns a key with different values in a and b, if there is one.
func difference(a, b map[string]kvapi.Value) (key string, differs bool) {
	for _, data := range []map[string]kvapi.Value{a, b} {
		for _, key := range slices.Sorted(maps.Keys(data)) {
			if a[key] != b[key] {
				return key, true
			}
		}
	}
	return "", false
}

// look returns the state of a server. It fails the run if the state is wrong.
func (c *Cluster) look(p labrpc.NodeID) kvapi.State {
	s := c.stateOf(p)
	if b := c.wrong(p, s); b != nil {
		c.Fail(b)
	}
	return s
}

// wrong checks the state of a server, and returns a violation or nil. No value may contain a token twice, because
// each one is appended once ([ExactlyOnce]). The state must equal the first one that any server of the service has
// returned for the same index ([SameLogSameState]).
func (c *Cluster) wrong(p labrpc.NodeID, s kvapi.State) *trace.RuleError {
	if b := c.states.add(p, c.journal.name(p), s); b != nil {
		return b
	}
	for key, v := range s.Data {
		if token, twice := repeated(v.Value); twice {
			return c.tokenTwice(p, key, token+tokenEnd)
		}
	}
	if c.o.Tolerate.excusesIndex(s) {
		return nil
	}
	life := c.node(p)
	at := logIndex{c.service(p), s.Index}
	then, known := c.seen[at]
	pair := [2]labrpc.NodeID{min(then.server, p), max(then.server, p)}
	switch {
	case !known:
		c.seen[at] = sight{server: p, life: life, at: c.Now(), data: c.states[p].copied}
	case maps.Equal(then.data, s.Data):
		c.same[pair] = max(c.same[pair], s.Index)
	case then.life == life:
		return c.changedWithoutCommand(p, then, s)
	default:
		return c.statesDiffer(p, then, s, pair)
	}
	return nil
}

// sampleEvery is the interval at which the states of all servers are compared.
const sampleEvery = 200 * time.Millisecond

// sample compares the states of all servers at intervals until stop is called.
func (c *Cluster) sample() (stop func()) {
	ended, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		for {
			c.Sleep(sampleEvery)
			if closed(ended) {
				return
			}
			for _, p := range c.Servers() {
				if c.Up(p) {
					c.look(p)
				}
			}
		}
	}()
	return func() {
		close(ended)
		<-done
	}
}

// A logIndex is an index in the log of a service.
type logIndex struct {
	service int
	index   raftapi.Index
}

// living returns the servers of the configuration of a service that are up.
func (c *Cluster) living(service int) (out []labrpc.NodeID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.members {
		if c.nodes[p].up && c.service(p) == service {
			out = append(out, p)
		}
	}
	return out
}

// expectOneState waits until all servers of the configuration of a service that are up have
// executed the same part of the log. look compares their states.
//
// A leader that was elected after the last command learns that it is committed only with a new
// one (Raft §5.4.2). So if the leader itself stays behind, it gets another command.
func (c *Cluster) expectOneState(service int) {
	limit := c.patience()
	commandsLeft := 3
	for deadline := c.Now() + limit; ; c.Sleep(20 * time.Millisecond) {
		executed := make(map[labrpc.NodeID]raftapi.Index)
		for _, p := range c.living(service) {
			executed[p] = c.look(p).Index
		}
		if len(executed) == 0 {
			return
		}
		far := slices.Max(slices.Collect(maps.Values(executed)))
		behind := slices.IndexFunc(c.living(service), func(p labrpc.NodeID) bool { return executed[p] < far })
		if behind < 0 {
			if far == 0 && c.o.Tolerate.has(MissingIndex) {
				c.expectSameData(service)
			}
			return
		}
		if c.Now() <= deadline {
			continue
		}
		leader, ok := c.Leader(c.living(service)...)
		if !ok || executed[leader] == far || commandsLeft == 0 {
			p := c.living(service)[behind]
			c.Fail(c.serverBehind(p, executed[p], far, limit))
		}
		commandsLeft--
		c.commitAll()
		deadline = c.Now() + limit
	}
}

// expectSameData replaces the comparison by index if State has a [MissingIndex]. Without new commands, all running
// servers of a service must end up with the same values.
func (c *Cluster) expectSameData(service int) {
	servers := c.living(service)
	deadline := c.Now() + c.patience()
	for _, p := range servers[1:] {
		for ; ; c.Sleep(20 * time.Millisecond) {
			one, other := c.look(servers[0]).Data, c.look(p).Data
			key, differs := difference(one, other)
			if !differs {
				break
			}
			if c.Now() > deadline {
				c.Failf(SameLogSameState, "%s after the last command, key %s was still %s on %s and %s on %s",
					span(c.patience()), keyOn(about.EveryNode, key),
					about.Value(servers[0], "its value", held(one[key])), c.journal.name(servers[0]),
					about.Value(p, "its value", held(other[key])), c.journal.name(p))
			}
		}
	}
}
