package main

import (
	"crypto/sha1"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A lookup is the path to a file.
type lookup struct {
	Time  time.Time
	What  string // such as "get notes.txt"
	From  int    // the node that a client has asked
	Steps []step
	Owner int // the node that has stored or returned the file, or -1
}

// A step is a question to a node on the path.
type step struct {
	Node    int
	Replied bool
}

// Files is a service of each node, with which clients use the student's code.
type Files struct {
	me      labrpc.NodeID
	node    Node
	watcher *watcher
	joined  atomic.Bool

	one sync.Mutex // held during an operation, so that the watcher observes only one

	mu     sync.Mutex // protects the fields below
	open   map[int64]*execution
	latest []lookup // the newest first; replaced, never changed
}

// A Stage is how far a node is.
type Stage struct{ Joined bool }

// Stage reports whether the node has joined the ring.
func (f *Files) Stage(_, reply *Stage) { reply.Joined = f.joined.Load() }

// An Op is what a client requests.
type Op string

const (
	Put   Op = "put"
	Get   Op = "get"
	Leave Op = "leave"
)

// A Request is an operation of a client. It may take longer than the call timeout, so the client repeats the
// request until there is a reply.
type Request struct {
	ID         int64 // random
	Op         Op
	Key, Value string
}

// A Result is the result of an operation.
type Result struct {
	Value  string
	Found  bool
	Err    string
	Lookup lookup
}

// An execution is an operation that has begun.
type execution struct {
	done   chan struct{}
	result Result
}

// kept is how long a result is kept for a repeated request.
const kept = time.Minute

// Do executes an operation once and replies with its result.
func (f *Files) Do(args *Request, reply *Result) {
	f.mu.Lock()
	e := f.open[args.ID]
	if e == nil {
		e = &execution{done: make(chan struct{})}
		f.open[args.ID] = e
		go func() {
			e.result = f.execute(args)
			close(e.done)
			time.Sleep(kept)
			f.mu.Lock()
			defer f.mu.Unlock()
			delete(f.open, args.ID)
		}()
	}
	f.mu.Unlock()
	<-e.done
	*reply = e.result
}

func (f *Files) execute(r *Request) (result Result) {
	f.one.Lock()
	defer f.one.Unlock()
	err := errors.New("this node has not joined the ring yet")
	if f.joined.Load() {
		f.watcher.begin(f.me, r.Key)
		switch r.Op {
		case Put:
			err = f.node.Put(r.Key, r.Value)
		case Get:
			result.Value, result.Found, err = f.node.Get(r.Key)
		case Leave:
			err = f.node.Leave()
		}
	}
	if err != nil {
		result.Err = err.Error()
	}
	if r.Op == Leave || !f.joined.Load() {
		return result
	}
	l := lookup{Time: time.Now(), What: string(r.Op) + " " + r.Key, From: int(f.me), Owner: -1}
	l.Steps, l.Owner = f.watcher.end()
	if err != nil {
		l.Owner = -1
	} else if l.Owner < 0 {
		l.Owner = l.From // it has called nobody
	}
	result.Lookup = l
	f.mu.Lock()
	defer f.mu.Unlock()
	f.latest = append([]lookup{l}, f.latest[:min(len(f.latest), maxLookups-1)]...)
	return result
}

// maxLookups is the number of lookups of a node that the page can show.
const maxLookups = 8

func (f *Files) lookups() []lookup {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.latest
}

// A watcher observes which nodes the student's code asks for the owner of a key.
type watcher struct {
	mu    sync.Mutex // protects the fields below
	on    bool
	node  labrpc.NodeID // that asks
	key   string
	id    chordapi.ID
	calls []int64 // the numbers of the calls, by step
	steps []step
	owner int // the receiver of the last Store or Fetch, or -1
}

// maxSteps limits a path, because Put and Get try again while a key has no owner.
const maxSteps = 100

func (w *watcher) begin(node labrpc.NodeID, key string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.on = true
	w.node = node
	w.key = key
	w.id = chordapi.FromSum(sha1.Sum([]byte(key)))
	w.calls = nil
	w.steps = nil
	w.owner = -1
}

func (w *watcher) end() (steps []step, owner int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.on = false
	return w.steps, w.owner
}

func (w *watcher) event(e trace.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.on {
		return
	}
	switch {
	case e.Kind == trace.Send && e.From != int(w.node): // a request to this node
	case e.Sends("Chord.Next"):
		var args chordapi.NextArgs
		if e.Payload.Unmarshal(&args) == nil && args.ID == w.id && len(w.steps) < maxSteps {
			w.calls = append(w.calls, e.Call)
			w.steps = append(w.steps, step{Node: e.To})
		}
	case e.Sends("Chord.Store"), e.Sends("Chord.Fetch"):
		var args chordapi.FetchArgs
		if e.Payload.Unmarshal(&args) == nil && args.Key == w.key {
			w.owner = e.To
		}
	case e.Kind == trace.Deliver && e.Reply:
		if i := slices.Index(w.calls, e.Call); i >= 0 {
			w.steps[i].Replied = true
		}
	}
}
