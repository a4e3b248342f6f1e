package kvtest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
)

// The number of keys that a picture lists for each server.
const (
	fewKeys  = 12
	mostKeys = 1000 // in the last picture, which picks those that the violation marks
)

// The number of clients on a host whose calls a picture shows.
const (
	fewCalls    = 6 // that haven't returned; the last picture has all of them
	mostResults = 3
)

// The states that violations mark.
const (
	keysState   = "keys"
	placesState = "places of shards, with versions"
)

// The sources of states that the test sets.
const (
	playsRaft    = "the test plays Raft"
	playsServers = "the test plays the servers"
)

// show sets up the pictures of a run. It must add the first checker, which also sees the event that violates a rule.
func (c *Cluster) show(isWatched bool) {
	var logs *rafttest.Observer
	if isWatched && c.o.Groups == 0 {
		logs = c.o.observer()
		c.Check(logs)
	}
	c.Show(func(p labrpc.NodeID) []explore.State { return c.picture(logs, p) })
}

// picture returns a server's states, or the calls of the clerks on a host. logs may be nil.
func (c *Cluster) picture(logs *rafttest.Observer, p labrpc.NodeID) []explore.State {
	if int(p) >= len(c.nodes) {
		return c.calls(int(p) - len(c.nodes))
	}
	c.mu.Lock()
	n := c.nodes[p]
	c.mu.Unlock()
	if n == nil || !n.up {
		return nil
	}
	states := c.raftStates(logs, p, n.raft)
	defer c.limitInSchedule(p, "State")()
	arePlaces := c.o.Groups > 0 && c.service(p) == 0
	return append(states, serviceStates(n.kv.State(), arePlaces, c.IsLastLook())...)
}

// raftStates returns a server's role and term, and its log unless logs is nil.
func (c *Cluster) raftStates(logs *rafttest.Observer, p labrpc.NodeID, rf raftapi.Raft) []explore.State {
	defer c.limitInSchedule(p, "GetState")()
	if logs == nil {
		return rafttest.ReadRole(rf)
	}
	// A short run's story is about the service, so it leaves out the changes of the logs.
	isInStory := func(s explore.State) bool { return s.Key == "last entry" || s.Key == "last command" }
	return slices.DeleteFunc(logs.Read(p, rf, c.IsLastLook()), isInStory)
}

// limitInSchedule is like [simtest.World.Limit]. A recording needs no limit, because [simtest.World.Show] copes with a
// method that doesn't return.
func (c *Cluster) limitInSchedule(p labrpc.NodeID, method string) (returned func()) {
	if !c.FollowsSchedule() {
		return func() {}
	}
	return c.Limit(simtest.Call{Node: p, Method: method})
}

// observer returns the observer of the servers' logs. The service must have no groups, because an observer follows one
// Raft.
func (o Options) observer() *rafttest.Observer {
	var servers []labrpc.NodeID
	for p := range labrpc.NodeID(o.Servers) {
		servers = append(servers, p)
	}
	observer := rafttest.NewObserver(rafttest.CheckerOptions{Servers: servers, Machines: o.Servers + o.More})
	observer.CommandTexts, observer.ShowsConfigs, observer.OmitsApplied = entryTexts, o.changes, true
	observer.SkipsLongLogs = true // lab 4's checkers decode each Save anyway, but lab 5's don't
	return observer
}

// entryTexts returns the clients' commands in an entry, whatever type the student has wrapped them in.
func entryTexts(entry any) (texts []string) {
	for _, c := range commandsIn(entry) {
		texts = append(texts, loggedText(c))
	}
	if texts == nil && entry != nil {
		return []string{loggedText(entry)}
	}
	return texts
}

// loggedText returns a command as the picture of a log shows it.
func loggedText(command any) string {
	text := fmt.Sprint(command)
	if short := fmt.Sprintf("%.60s", text); short != text {
		return short + "…"
	}
	return text
}

// keyOn prints a key, and marks it in the list of a server's keys.
func keyOn(server labrpc.NodeID, key string) *about.Arg {
	return about.Item(server, keysState, kvapi.KeyText(key))
}

// inLogs prints a command, and marks the entries that hold it.
func inLogs(server labrpc.NodeID, c kvapi.Command) *about.Arg {
	return about.With(c, about.Command(server, loggedText(c)))
}

// Marks lets the picture of a sentence about a request show its command in the server's log, and its key.
func (a *Asked) Marks() []about.Mark {
	return about.MarksOf(inLogs(a.Server, a.Command), keyOn(a.Server, a.Command.Key))
}

// got and want print the results that a test has compared.
func (a *Asked) got(r kvapi.Result) *about.Arg  { return about.Value(a.Server, "replied", a.text(r)) }
func (a *Asked) want(r kvapi.Result) *about.Arg { return about.Value(a.Server, "expected", a.text(r)) }

// caller prints a client's call, and shows it in the row of the client's host.
func (k *User) caller(call any) *about.Arg {
	return about.Value(k.host, fmt.Sprintf("client %d's call", k.number), call)
}

// serviceStates describes what a server's State has returned. The keys of the placement service are the places of shards.
func serviceStates(state kvapi.State, arePlaces, isLast bool) []explore.State {
	keys, most := explore.State{Key: keysState, Value: "none"}, fewKeys
	if arePlaces {
		keys.Key = placesState
	}
	if isLast {
		most = mostKeys
	}
	describe := func(key string) explore.Item {
		v := state.Data[key]
		if arePlaces {
			text := strings.TrimPrefix(key, "shard") + ": " + v.Value
			return explore.Item{Name: key, Text: text, Remark: fmt.Sprint(v.Version)}
		}
		name := kvapi.KeyText(key)
		if v.Version == 0 {
			return explore.Item{Name: name, Text: name + " = " + held(v)}
		}
		text := fmt.Sprintf("%s = %q", name, shortened(v.Value))
		return explore.Item{Name: name, Text: text, Remark: fmt.Sprint("version ", v.Version)}
	}
	return []explore.State{
		{Key: "applied", Value: fmt.Sprint(state.Index)},
		explore.List(keys, slices.Sorted(maps.Keys(state.Data)), most, describe),
	}
}

// A returnedCall is a client's last call that has a result.
type returnedCall struct {
	command kvapi.Command
	result  kvapi.Result
	at      time.Duration
}

// calls returns the calls that the clerks on a host wait for, and their last results.
func (c *Cluster) calls(host int) []explore.State {
	c.mu.Lock()
	isGone := func(k *User) bool { return k.env != c.hosts[host] } // or on another host
	users := slices.DeleteFunc(slices.Clone(c.clerks), isGone)
	c.mu.Unlock()
	var running, results []string
	for _, k := range users {
		if call := k.call.Load(); call != nil {
			running = append(running, fmt.Sprintf("%.60s", call.what))
		}
	}
	if len(running) > fewCalls && !c.IsLastLook() {
		running = append(running[:fewCalls], "…")
	}
	users = slices.DeleteFunc(users, func(k *User) bool { return k.returned == nil })
	slices.SortStableFunc(users, func(a, b *User) int { return cmp.Compare(a.returned.at, b.returned.at) })
	for _, k := range users[max(0, len(users)-mostResults):] {
		command, result := k.returned.command, k.returned.result
		results = append(results, fmt.Sprintf("client %d's %.60v → %s", k.number, command, resultOf(command, result)))
	}
	return []explore.State{
		{Key: "waits for", Value: cmp.Or(strings.Join(running, ", "), "none")},
		{Key: "last results", Value: strings.Join(results, ", "), Known: true},
	}
}

// resultOf describes the result of a command.
func resultOf(command kvapi.Command, r kvapi.Result) string {
	switch command.Op {
	case kvapi.Get:
		return held(kvapi.Value{Value: r.Value, Version: r.Version})
	case kvapi.Delete:
		return fmt.Sprint(r.OK)
	case kvapi.CompareAndSwap:
		return fmt.Sprintf("%t (version %d)", r.OK, r.Version)
	}
	return fmt.Sprint("version ", r.Version)
}

// picture returns a server's keys, and the log that the test has given it.
func (s *Stage) picture(p labrpc.NodeID) []explore.State {
	if int(p) >= len(s.servers) || s.servers[p] == nil {
		return nil
	}
	isLast := s.IsLastLook()
	return append(s.logs[p].states(isLast), serviceStates(s.servers[p].State(), false, isLast)...)
}

// states returns the states of a scripted Raft. All goroutines must be waiting. One of them may hold l.mu while it
// saves the log, so states doesn't lock it.
func (l *Log) states(isLast bool) []explore.State {
	role := "follower"
	if l.leader == l.id {
		role = "leader"
	}
	at := func(i raftapi.Index) (raftapi.Term, []string) {
		e := l.entries[i-l.base-1]
		return e.Term, entryTexts(e.Command)
	}
	return []explore.State{
		{Key: "role", Value: role, Source: playsRaft},
		{Key: "term", Value: fmt.Sprint(l.term), Source: playsRaft},
		rafttest.ShownLog{Base: l.base, Last: l.last(), At: at, Source: playsRaft}.State(isLast),
	}
}

// picture returns the calls of the clerks, or what a scripted server has received and replied. All goroutines must be
// waiting.
func (p *Play) picture(node labrpc.NodeID) []explore.State {
	if int(node) == len(p.servers) {
		return p.calls()
	}
	count, last := 0, "none"
	for i := len(p.requests) - 1; i >= 0; i-- {
		if r := &p.requests[i]; r.Server == node {
			if count++; count == 1 {
				last = fmt.Sprintf("%.100v", &kvapi.DoArgs{Command: r.Command})
			}
		}
	}
	for _, c := range p.changes {
		if c.Server == node {
			count++
			last = fmt.Sprintf("ChangeServers(%v)", c.Servers)
		}
	}
	keys := serviceStates(kvapi.State{Data: p.keys}, false, p.IsLastLook())[1]
	keys.Source = playsServers
	return []explore.State{
		{Key: "requests", Value: fmt.Sprint(count), Source: playsServers},
		{Key: "last request", Value: last, Source: playsServers},
		keys,
	}
}

// calls returns the calls that the clerks wait for, and the last one that has returned.
func (p *Play) calls() []explore.State {
	var running []string
	returned := "none"
	for _, c := range p.callings {
		if c.Ended() {
			returned = c.what
		} else {
			running = append(running, c.what)
		}
	}
	return []explore.State{
		{Key: "waits for", Value: cmp.Or(strings.Join(running, ", "), "none")},
		{Key: "last call that returned", Value: returned},
	}
}
