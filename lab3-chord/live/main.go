// Command live runs a node of a Chord ring as a process, and has the client that stores and finds files there. "lab
// cluster" compiles and starts it.
package main

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/control"
)

// observed sees the messages of the student's code.
var observed watcher

func main() {
	cluster.Main(cluster.Program{
		Serve:    serve,
		Watch:    observed.event,
		Commands: map[string]cluster.Command{"kv": shellOf, "leave": leave},
	})
}

const (
	// successors is the length of the successor lists. So any four nodes may crash at the same time.
	successors = 5
	// stabilise is the average time between two rounds.
	stabilise = time.Second
	// pause is the time between two attempts to join.
	pause = 50 * time.Millisecond
	// patience is how long a node waits for others that should join first.
	patience = 10 * time.Second
)

// A Node is a node of a ring; see chord.Chord.
type Node interface {
	chordapi.DHT
	State() chordapi.RingState
	Form(members []chordapi.Contact)
	Join(known labrpc.NodeID) error
	Leave() error
}

// serve starts a node, which then joins the ring.
func serve(env *labrpc.Env, o cluster.Options) cluster.Server {
	n := chord.NewChord(env, chordapi.RingOptions{Bits: chordapi.MaxBits, Successors: successors, Stabilise: stabilise})
	f := &Files{me: env.ID(), node: n, watcher: &observed, open: make(map[int64]*execution)}
	env.Serve(n)
	env.Serve(f)
	go f.enter(env, o.First)
	return cluster.Server{Describe: f.describe}
}

// enter makes the node part of the ring, or forms a ring if there is none. The nodes join one after another, in the
// order of their numbers, because part 3C requires no more.
func (f *Files) enter(env *labrpc.Env, first bool) {
	printed := ""
	for began := time.Now(); ; {
		known := nobody
		if !first {
			known = f.search(env, time.Since(began) > patience)
		}
		if known != later {
			err := f.join(known)
			if err == nil {
				f.joined.Store(true)
				return
			}
			if text := err.Error(); text != printed {
				fmt.Fprintln(os.Stderr, text)
				printed = text
			}
		}
		if !env.Sleep(pause) {
			return
		}
	}
}

// These results of search are not nodes.
const (
	nobody labrpc.NodeID = -1 - iota // there is no ring
	later                            // other nodes must join first
)

// search returns a node of the ring, if possible the one with the next lower number. While that one is joining, this
// node has to wait, but not for ever.
func (f *Files) search(env *labrpc.Env, late bool) labrpc.NodeID {
	result := later
	if late {
		result = nobody
	}
	for i := range env.Peers() {
		node := f.me - 1 - labrpc.NodeID(i)
		if node < 0 {
			node = labrpc.NodeID(i)
		}
		var reply Stage
		if node == f.me || !env.Peer(node).Call("Files.Stage", &Stage{}, &reply) {
			continue
		}
		if reply.Joined {
			return node
		}
		if node < f.me {
			result = later
			if !late {
				break
			}
		}
	}
	return result
}

// join joins the ring of a node, or forms a new one.
func (f *Files) join(known labrpc.NodeID) error {
	method := "Join"
	if known == nobody {
		method = "Form"
		f.node.Form([]chordapi.Contact{f.node.State().Self})
	} else if err := f.node.Join(known); err != nil {
		return err
	}
	if len(f.node.State().Successors) == 0 {
		return fmt.Errorf("%s returned, but the node has no successor; lab cluster needs part 3C", method)
	}
	return nil
}

// A state is what the page shows of a node. Nodes are given by their numbers.
type state struct {
	ID          string   // hexadecimal; all have the same length
	Predecessor int      // or -1
	Successors  []int    // the nearest first; empty if the node is in no ring
	Fingers     []int    // the nodes in the finger table, each once
	Keys        []string // the names of the stored files, at most maxKeys
	Files       int      // their number
	Lookups     []lookup // the latest ones that clients have started at this node, the newest first
}

// maxKeys is the largest number of names in a state.
const maxKeys = 100

// describe reports the tables of the node.
func (f *Files) describe() control.Description {
	r := f.node.State()
	s := state{
		ID:          hex(r.Self.ID),
		Predecessor: -1,
		Successors:  machines(r.Successors),
		Files:       len(r.Keys),
		Keys:        r.Keys[:min(len(r.Keys), maxKeys)],
		Lookups:     f.lookups(),
	}
	if r.HasPredecessor {
		s.Predecessor = int(r.Predecessor.Machine)
	}
	s.Fingers = slices.Compact(slices.Sorted(slices.Values(machines(r.Fingers))))
	return control.Description{
		Ready: len(s.Successors) > 0,
		Files: r.Keys, // all of them, or those that move to a full node would seem lost
		Page:  s,
		Columns: []control.Value{
			{Name: "successors", Text: strings.Trim(fmt.Sprint(s.Successors), "[]")},
			{Name: "files", Text: strconv.Itoa(s.Files)},
		},
	}
}

func machines(contacts []chordapi.Contact) (numbers []int) {
	for _, c := range contacts {
		numbers = append(numbers, int(c.Machine))
	}
	return numbers
}

func hex(id chordapi.ID) string { return fmt.Sprintf("%08x%016x%016x", id.Hi, id.Mid, id.Lo) }
