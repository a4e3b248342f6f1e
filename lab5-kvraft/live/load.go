package main

import (
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc/linear"
)

const (
	clients = 12
	// readers is the number of these clients that only read. A client that writes does not stay with a
	// leader that has been cut off, and so would not get old values from it.
	readers = 4
	// pause is the mean time between two calls of a client. With it and the next constants,
	// the check of a minute takes a second.
	pause = 20 * time.Millisecond
	// fresh is the number of calls after which the clients continue with new keys, and mostly
	// leave the earlier ones alone.
	fresh = 400
	keys  = 4 // that are used at the same time
)

// A Load is a number of clients that call the service at random and record what they do.
type Load struct {
	history *linear.History[kvapi.Value, kvapi.Command, kvapi.Result]
	began   time.Time
	stop    chan struct{}
	done    sync.WaitGroup

	mu      sync.Mutex    // protects the fields below
	calls   int           // that have begun
	running int           // that have not returned
	rest    chan struct{} // if not nil, new calls wait until it is closed
}

// Start starts the clients. All keys must be absent. Each client has its own clerk.
func Start(seed uint64, newClerk func() clerk) *Load {
	l := &Load{began: time.Now(), stop: make(chan struct{})}
	l.history = kvtest.NewHistory(func() time.Duration { return time.Since(l.began) })
	for number := 1; number <= clients; number++ {
		client := &client{
			l:      l,
			do:     newClerk(),
			record: l.history.Client(number),
			number: number,
			Rand:   rand.New(rand.NewPCG(seed, uint64(number))),
		}
		l.done.Go(client.run)
	}
	return l
}

// Mark adds a fault to the picture of the history, in the line of a node or of the network.
func (l *Load) Mark(lane, what string) { l.history.Mark(lane, what) }

// Quiet waits until no call is in progress, and prevents new ones until resume is called. It waits no longer
// than a second.
func (l *Load) Quiet() (resume func()) {
	rest := make(chan struct{})
	l.mu.Lock()
	l.rest = rest
	l.mu.Unlock()
	for end := time.Now().Add(time.Second); time.Now().Before(end) && l.busy() > 0; {
		time.Sleep(time.Millisecond)
	}
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.rest = nil
		close(rest)
	}
}

func (l *Load) busy() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.running
}

// enter waits until calls are allowed, and counts one.
func (l *Load) enter() {
	l.mu.Lock()
	for l.rest != nil {
		rest := l.rest
		l.mu.Unlock()
		<-rest
		l.mu.Lock()
	}
	l.running++
	l.calls++
	l.mu.Unlock()
}

func (l *Load) leave() {
	l.mu.Lock()
	l.running--
	l.mu.Unlock()
}

// Calls returns the number of calls that have begun.
func (l *Load) Calls() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.calls
}

// Finish ends the clients when they have read each key once more, which shows whether anything was lost.
// It returns the calls that have not returned within limit.
func (l *Load) Finish(limit time.Duration) (open []string) {
	close(l.stop)
	finished := make(chan struct{})
	go func() {
		defer close(finished)
		l.done.Wait()
	}()
	select {
	case <-finished:
	case <-time.After(limit):
	}
	return l.history.Open()
}

// Check checks the history.
func (l *Load) Check() *linear.Report { return l.history.Check() }

// keys returns the number of keys that the clients have used.
func (l *Load) keys() int { return (l.Calls()/fresh + 1) * keys }

func name(key int) string { return fmt.Sprint("k", key) }

// A client is one client of a Load.
type client struct {
	l      *Load
	do     clerk
	record *linear.Client[kvapi.Value, kvapi.Command, kvapi.Result]
	number int
	*rand.Rand
}

func (c *client) run() {
	versions := make(map[string]kvapi.Version) // that this client has seen
	for n := 1; ; n++ {
		select {
		case <-c.l.stop:
			for key, used := c.number-1, c.l.keys(); key < used; key += clients {
				c.call(kvtest.Get(name(key)))
			}
			return
		case <-time.After(time.Duration(c.Int64N(int64(2 * pause)))):
		}
		used := c.l.keys()
		key := name(used - 1 - c.IntN(keys))
		if c.IntN(8) == 0 {
			key = name(c.IntN(used))
		}
		token := fmt.Sprintf("%d.%d;", c.number, n)
		var command kvapi.Command
		switch p := c.IntN(20); {
		case c.number <= readers || p < 3:
			command = kvtest.Get(key)
		case p < 15:
			command = kvtest.Append(key, token)
		case p < 17:
			command = kvtest.Put(key, token)
		case p < 19:
			command = kvtest.Swap(key, versions[key], token)
		default:
			command = kvtest.Delete(key)
		}
		versions[key] = c.call(command).Version
	}
}

func (c *client) call(command kvapi.Command) kvapi.Result {
	c.l.enter()
	defer c.l.leave()
	op := c.record.Begin(command.Key, command)
	r := c.do(command)
	op.End(r)
	return r
}
