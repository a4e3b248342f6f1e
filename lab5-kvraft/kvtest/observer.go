package kvtest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// An observer follows the states of the servers in an ordinary run. The events do not show what the services apply,
// so what the servers know to be committed takes its place.
type observer struct {
	rafttest.Observer
	committed []raftapi.Index // by server; an entry that is committed remains so
}

// States implements [simtest.Observer].
func (o *observer) States() [][]explore.State {
	all := o.Observer.States()
	for i, states := range all {
		o.committed[i] = max(o.committed[i], o.Committed(i))
		for n := range states {
			if states[n].Key == "applied" {
				states[n].Value = fmt.Sprint(o.committed[i])
			}
		}
	}
	return all
}

// addLogs adds what the messages and disks of the servers show.
func (x *explored) addLogs(all [][]explore.State) {
	for i, states := range x.logs.States() {
		for _, s := range states {
			switch s.Key {
			case "role":
				if s.Value == "candidate" && all[i][0].Value == "follower" {
					all[i][0] = s
				}
			case "log", "commands":
				all[i] = append(all[i], s)
			}
		}
	}
}

// keys returns the keys of a server as a state. Those of the placement service are the places of shards.
func (x *explored) keys(p labrpc.NodeID, data map[string]kvapi.Value) explore.State {
	state := "keys"
	var texts []string
	if x.o.Groups > 0 && x.service(p) == 0 {
		state = "places of shards, with versions"
	}
	for _, key := range slices.Sorted(maps.Keys(data)) {
		text := key + " = " + held(data[key])
		if state != "keys" {
			text = fmt.Sprintf("%s: %s (%d)", strings.TrimPrefix(key, "shard"), data[key].Value, data[key].Version)
		}
		texts = append(texts, text)
	}
	return explore.State{Key: state, Value: cmp.Or(strings.Join(texts, ", "), "none")}
}

// observe returns what can be observed about the servers, and the calls that clients wait for.
func (x *explored) observe() [][]explore.State {
	all := make([][]explore.State, x.Host(x.o.Clients))
	for i := range x.nodes {
		p := labrpc.NodeID(i)
		role := "follower"
		var term raftapi.Term
		var state kvapi.State
		if x.Up(p) {
			var leads bool
			term, leads = x.GetState(p)
			if leads {
				role = "leader"
			}
			state = x.stateOf(p)
		}
		all[i] = []explore.State{
			{Key: "role", Value: role},
			{Key: "term", Value: fmt.Sprint(term)},
			{Key: "commit index", Value: fmt.Sprint(max(state.Index, x.commits.known[i])), Known: true},
			{Key: "applied", Value: fmt.Sprint(state.Index)},
			x.keys(p, state.Data),
		}
	}
	if x.logs != nil {
		x.addLogs(all)
	}
	for host, clients := range x.clients {
		calls := []string{"none"}
		for _, k := range clients {
			if running := k.call.Load(); running != nil {
				calls = append(calls, running.what)
			}
		}
		if len(calls) > 1 {
			calls = calls[1:]
		}
		all[x.Host(host)] = []explore.State{{Key: "waits for", Value: strings.Join(calls, ", ")}}
	}
	return all
}
