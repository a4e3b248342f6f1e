package kvtest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"distlabs/lab5-kvraft/kvapi"
)

// A Load describes clients that make random calls, each of them one after the other. If the
// node of a client crashes, a new client takes its place.
type Load struct {
	Clients int           // the number of clients
	Keys    int           // the number of keys
	Ops     int           // calls of each client; 0 means until Stop
	Think   time.Duration // the average pause between two calls of a client
	Gets    int           // the percentage of Gets; 0 means 40
	Hosts   []int         // the clients' nodes; nil means all
}

// A Running is a load whose clients have started.
type Running struct {
	c       *Cluster
	load    Load
	clients []*loader
	stopped atomic.Bool
	ops     atomic.Int64 // calls that have returned
	writes  atomic.Int64 // those that were not Gets
}

// A loader is a client of a load.
type loader struct {
	*User
	machine  int
	finished atomic.Bool // or replaced
}

// Begin starts the clients of a load.
func (c *Cluster) Begin(l Load) *Running {
	if l.Hosts == nil {
		for i := range c.o.Clients {
			l.Hosts = append(l.Hosts, i)
		}
	}
	if l.Gets == 0 {
		l.Gets = 40
	}
	r := &Running{c: c, load: l}
	c.loads = append(c.loads, r)
	for i := range l.Clients {
		r.begin(l.Hosts[i%len(l.Hosts)])
	}
	return r
}

// begin starts a client.
func (r *Running) begin(machine int) {
	k := &loader{User: r.c.User(machine), machine: machine}
	r.clients = append(r.clients, k)
	go func() {
		k.labelled()
		if r.run(k.User) {
			k.finished.Store(true)
		}
	}()
}

// replace starts new clients in place of those that have crashed with a node.
func (r *Running) replace(machine int) {
	for _, k := range slices.Clone(r.clients) {
		if k.machine == machine && k.gone() && !k.finished.Load() {
			k.finished.Store(true)
			r.begin(machine)
		}
	}
}

// run runs one client. It returns false if the client is gone.
func (r *Running) run(k *User) (ok bool) {
	l := r.load
	chance := rand.New(rand.NewPCG(r.c.Seed(), uint64(k.number)))
	versions := make(map[string]kvapi.Version) // the latest ones that the client has seen
	for n := 0; (l.Ops == 0 || n < l.Ops) && !r.stopped.Load(); n++ {
		key := fmt.Sprintf("k%d", chance.IntN(l.Keys))
		command := k.any(key, versions[key], l.Gets, chance)
		if command.Op == kvapi.Get && r.c.o.OptionalReads {
			r.c.tryAll(int(k.host-r.c.Host(0)), command)
			command = k.Token(key) // the client continues with a write
		}
		began := r.c.Now()
		result, ok := k.do(command)
		if !ok {
			return false
		}
		versions[key] = result.Version
		r.ops.Add(1)
		if command.Op != kvapi.Get {
			r.writes.Add(1)
		}
		if r.c.Now() == began {
			r.c.Net().Sleep(time.Millisecond) // a clerk that sends no requests must not stop virtual time
		}
		if l.Think > 0 {
			r.c.Net().Sleep(l.Think/2 + time.Duration(chance.Int64N(int64(l.Think))))
		}
	}
	return true
}

// any returns a random command on a key.
func (k *User) any(key string, version kvapi.Version, gets int, chance *rand.Rand) kvapi.Command {
	if chance.IntN(100) < gets {
		return Get(key)
	}
	n := chance.IntN(60)
	value := k.token()
	switch n % 15 {
	case 0:
		value = ""
	case 1:
		value = unusual + value
	}
	switch {
	case n < 25:
		return Append(key, value)
	case n < 40:
		return Put(key, value)
	case n < 55:
		return Swap(key, version, value)
	}
	return Delete(key)
}

// Ops returns the number of calls that have returned.
func (r *Running) Ops() int { return int(r.ops.Load()) }

// Stop stops each client after its present call and waits for them. All faults must be over.
func (r *Running) Stop() {
	r.stopped.Store(true)
	r.Wait()
}

// Wait waits until all clients have finished. All faults must be over. It fails the run if
// no call returns for too long.
func (r *Running) Wait() {
	limit := r.c.patience()
	left := searches
	running := func(k *loader) bool { return !k.finished.Load() }
	for seen, since := -1, r.c.Now(); slices.ContainsFunc(r.clients, running); r.c.Sleep(5 * time.Millisecond) {
		if ops := r.Ops(); ops != seen {
			seen = ops
			since = r.c.Now()
			left = searches
		}
		if r.c.Now() <= since+limit {
			continue
		}
		stuck := func(k *loader) bool { return running(k) && k.call.Load() != nil && !k.searching(limit) }
		waiting := slices.IndexFunc(r.clients, stuck)
		left--
		if waiting < 0 && left > 0 {
			since = r.c.Now()
			continue
		}
		r.c.Fail(r.c.stuck(r.clients[max(0, waiting)].User, limit))
	}
}
