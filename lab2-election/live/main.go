// Command live runs a process of lab 2 as a real one, to watch its elections. "lab cluster" compiles and starts it.
package main

import (
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	election "distlabs/lab2-election"
	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/trace"
)

func main() { cluster.Main(cluster.Program{Serve: serve, Shows: shows}) }

// shows reports whether a message is one of the student's code. Replies are omitted, because they only acknowledge it.
func shows(message trace.Event, _ cluster.Options) bool {
	return !message.Reply && !strings.HasPrefix(message.Method, "Opinion.")
}

// boundOf returns the Bound for which the network has the call timeout that the processes expect.
func boundOf(o cluster.Options) time.Duration { return o.CallTimeout() * 2 / 5 }

// serve starts the process of a part.
func serve(env *labrpc.Env, o cluster.Options) cluster.Server {
	cfg := electionapi.Config{Bound: boundOf(o)}
	for i := range env.Peers() {
		cfg.Weights = append(cfg.Weights, i)
	}
	switch o.Part {
	case "2C":
		return elections(env, election.NewRing(env, cfg), cfg)
	case "2D":
		return lock(env, election.NewMember(env, cfg), cfg)
	}
	return elections(env, election.NewBully(env, cfg), cfg)
}

// A process has a coordinator.
type process interface {
	Start()
	Chosen() (labrpc.NodeID, bool)
}

// An elector takes part in the elections of part 2B or 2C; see election.Bully and election.Ring.
type elector interface {
	process
	Elect()
}

// elections runs a process that has to be told when the coordinator has crashed.
func elections(env *labrpc.Env, e elector, cfg electionapi.Config) cluster.Server {
	env.Serve(e)
	env.Serve(&Opinion{e})
	go func() {
		begin(env, e, cfg)
		detect(env, e, cfg)
	}()
	return server(env, e, func() string { return "" })
}

// begin calls Start when the other processes know the address of this one.
func begin(env *labrpc.Env, p process, cfg electionapi.Config) {
	env.Sleep(cfg.Bound)
	p.Start()
}

// A state is what the page shows of a process.
type state struct {
	Coordinator int    // in the opinion of this process, or -1
	Lock        string // "holds it", "waits for it" or "", if the processes share a lock
}

// server describes a process.
func server(env *labrpc.Env, p process, lock func() string) cluster.Server {
	return cluster.Server{
		Leads: func() (term int, leader bool) { return 0, coordinator(p) == int(env.ID()) },
		Describe: func() control.Description {
			s := state{Coordinator: coordinator(p), Lock: lock()}
			known := ""
			if s.Coordinator >= 0 {
				known = strconv.Itoa(s.Coordinator)
			}
			return control.Description{
				Columns: []control.Value{{Name: "its coordinator", Text: known}, {Name: "lock", Text: s.Lock}},
				Page:    s,
			}
		},
	}
}

func coordinator(p process) int {
	if chosen, known := p.Chosen(); known {
		return int(chosen)
	}
	return -1
}

// An Opinion is a service with which the processes compare their coordinators.
type Opinion struct{ elector elector }

// A Choice is a process, or -1.
type Choice struct{ Coordinator int }

// Ask replies with the coordinator of this process.
func (o *Opinion) Ask(_, reply *Choice) { reply.Coordinator = coordinator(o.elector) }

// detect starts an election whenever the coordinator does not reply. The tests do this with Elect. A process
// also starts one if another process has a different opinion, because after a partition there are two coordinators.
// If its coordinator has changed before the reply arrives, the reply means nothing.
func detect(env *labrpc.Env, e elector, cfg electionapi.Config) {
	pause := cfg.CallTimeout()
	for env.Sleep(pause/2 + time.Duration(env.Rand().Int64N(int64(pause)))) {
		chosen := coordinator(e)
		ask := chosen
		if ask == int(env.ID()) {
			ask = env.Rand().IntN(len(env.Peers()))
		}
		var other Choice
		replied := ask >= 0 && env.Peer(labrpc.NodeID(ask)).Call("Opinion.Ask", &Choice{}, &other)
		if coordinator(e) != chosen {
			continue
		}
		disagrees := replied && other.Coordinator != chosen
		coordinatorIsSilent := !replied && ask == chosen
		if disagrees || coordinatorIsSilent {
			e.Elect()
		}
	}
}

// lock runs a process that uses the lock again and again.
func lock(env *labrpc.Env, member *election.Member, cfg electionapi.Config) cluster.Server {
	env.Serve(member)
	var held atomic.Value
	held.Store("")
	go func() {
		begin(env, member, cfg)
		for env.Sleep(time.Second + time.Duration(env.Rand().Int64N(int64(2*time.Second)))) {
			held.Store("waits for it")
			if !member.Lock() {
				return
			}
			held.Store("holds it")
			env.Sleep(2 * time.Second)
			held.Store("")
			env.Sleep(cfg.Bound) // until this has been reported, so that no two nodes seem to hold the lock
			member.Unlock()
		}
	}()
	return server(env, member, func() string { return held.Load().(string) })
}
