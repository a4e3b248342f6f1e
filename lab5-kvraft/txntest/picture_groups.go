package txntest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// byMoves is the source of the shards' places. The test never reads a server to see what it really has.
const byMoves = "according to the calls of Move"

// drawnGroups returns the groups for diagrams and pictures, or nil in part 5T.
func (l layout) drawnGroups() *trace.Groups {
	if !l.isReplicated() {
		return nil
	}
	groups := &trace.Groups{Protocol: "Raft"}
	for _, site := range Sites() {
		groups.All = append(groups.All, trace.Group{Name: groupItem(site).Name, Nodes: l.serversOf(site)})
	}
	return groups
}

func groupItem(site labrpc.NodeID) explore.Item { return explore.Named(fmt.Sprint("group ", site)) }

func shardItem(shard labrpc.NodeID) explore.Item { return explore.Named(string(rune('a' + shard))) }

// raftStates returns what a server's Raft tells its service about its role.
func (g *Groups) raftStates(id labrpc.NodeID) []explore.State {
	rf := g.rafts[id].Load()
	if rf == nil {
		return nil
	}
	term, isLeader := rf.GetState()
	return []explore.State{{Key: "leads", Value: fmt.Sprint(isLeader)}, {Key: "term", Value: fmt.Sprint(term)}}
}

// recall returns the changes of the states that only the test knows: where the shards are, what the open calls need,
// and who is cut off. events are the last ones of the run, which is over.
func (g *Groups) recall(events []trace.Event) []trace.Event {
	g.mu.Lock()
	defer g.mu.Unlock()
	return append(g.recallCalls(g.calls, g.outages), g.recallCuts(g.outages, len(g.names), events)...)
}

// A chronicle collects the changes of the nodes' states.
type chronicle struct {
	states  map[labrpc.NodeID][]explore.State
	changes []trace.Event
}

// set replaces the states of some nodes after an event.
func (c *chronicle) set(after int64, ids []labrpc.NodeID, states ...explore.State) {
	if c.states == nil {
		c.states = make(map[labrpc.NodeID][]explore.State)
	}
	for _, id := range ids {
		c.changes = append(c.changes, explore.Changes(c.states[id], states, int(id), after)...)
		c.states[id] = states
	}
}

// recallCuts returns the changes of the state [trace.NetworkKey]. A node gets this state with its first cut.
func (l layout) recallCuts(outages []outage, nodes int, events []trace.Event) []trace.Event {
	var times []time.Duration
	for _, o := range outages {
		if o.kind != down {
			times = append(times, o.from, o.until)
		}
	}
	slices.Sort(times)
	var c chronicle
	for _, now := range slices.Compact(times) {
		at, _ := slices.BinarySearchFunc(events, now, func(e trace.Event, t time.Duration) int { return cmp.Compare(e.At, t) })
		var after int64 // stays 0 if the event is no longer in memory
		for i := at; i < len(events) && events[i].At == now && after == 0; i++ {
			if events[i].Kind == trace.Partition {
				after = events[i].ID
			}
		}
		if after == 0 && at > 0 {
			after = events[at-1].ID
		}
		for id := range labrpc.NodeID(nodes) {
			if value := l.networkAt(outages, id, now); value != trace.Connected || c.states[id] != nil {
				c.set(after, []labrpc.NodeID{id}, explore.State{Key: trace.NetworkKey, Value: value})
			}
		}
	}
	return c.changes
}

// networkAt returns a node's state [trace.NetworkKey] after all changes at a time.
func (l layout) networkAt(outages []outage, id labrpc.NodeID, now time.Duration) string {
	value := trace.Connected
	for _, o := range outages {
		switch {
		case o.from > now || o.isOver && o.until <= now:
		case o.kind == cutOff && l.siteOf(o.node) == l.siteOf(id):
			return trace.CutOff
		case o.kind == apart && o.node == id:
			value = trace.Deposed
		}
	}
	return value
}

// recallCalls returns the changes of the groups' shards and of the clients' open calls.
func (l layout) recallCalls(calls []*Call, outages []outage) []trace.Event {
	type turn struct {
		event *trace.Event
		call  *Call // nil for a crash
	}
	var turns []turn
	for _, call := range calls {
		turns = append(turns, turn{call.began, call}, turn{call.ended, call})
	}
	for _, o := range outages {
		if !l.isServer(o.node) {
			turns = append(turns, turn{event: o.crash})
		}
	}
	turns = slices.DeleteFunc(turns, func(t turn) bool { return t.event == nil })
	slices.SortFunc(turns, func(a, b turn) int { return cmp.Compare(a.event.ID, b.event.ID) })

	p := past{layout: l, open: make(map[labrpc.NodeID]*Call)}
	p.showShards(0)
	for _, t := range turns {
		client, after := labrpc.NodeID(t.event.Node), t.event.ID
		call := p.open[client]
		switch {
		case t.call != nil && t.event == t.call.began:
			call = &Call{Txn: t.call.Txn, move: t.call.move, node: client, began: t.event}
			p.open[client] = call
			if call.move != nil {
				p.moves = append(p.moves, call)
			}
		case call == nil: // an idle client has crashed
			continue
		case t.call != nil:
			call.ended = t.event
			fallthrough
		default:
			delete(p.open, client)
			p.set(after, []labrpc.NodeID{client})
		}
		if call.move != nil {
			p.showShards(after)
		}
		p.showCalls(after)
	}
	return p.changes
}

// A past holds copies of the calls as they were after some event.
type past struct {
	layout
	chronicle
	moves  []*Call                 // in the order in which they began
	open   map[labrpc.NodeID]*Call // by client
	places [][]labrpc.NodeID       // by shard: the groups that may have it
}

// showShards updates the places of the shards, and the groups' states.
func (p *past) showShards(after int64) {
	p.places = nil
	for _, shard := range Sites() {
		p.places = append(p.places, placesAfter(p.moves, shard))
	}
	for _, group := range Sites() {
		var shards, moves []explore.Item
		for _, shard := range Sites() {
			if !slices.Contains(p.places[shard], group) {
				continue
			}
			item, targets := shardItem(shard), p.targetsOf(shard)
			switch {
			case len(p.places[shard]) == 1:
			case slices.Contains(targets, group):
				item.Remark = "arriving"
			case len(targets) > 0:
				item.Remark = "leaving"
				for _, target := range targets {
					moves = append(moves, explore.Item{Name: groupItem(target).Name, Remark: item.Name})
				}
			default: // a client has crashed during a move, or two moves have overlapped
				item.Remark = "perhaps"
			}
			shards = append(shards, item)
		}
		states := []explore.State{listed(explore.State{Key: trace.ShardsKey, Value: "none", Source: byMoves}, shards)}
		if moves != nil {
			states = append(states, listed(explore.State{Key: trace.MovesKey}, moves))
		}
		if text := p.lastMoveTo(group); text != "" {
			states = append(states, explore.State{Key: trace.LastMoveKey, Value: text})
		}
		p.set(after, p.nodesOf(group), states...)
	}
}

// lastMoveTo returns a text such as "M4: shard a, 1.200s to 1.350s", or "" if none of a group's shards was moved there.
func (p *past) lastMoveTo(group labrpc.NodeID) string {
	for _, call := range slices.Backward(p.moves) {
		if call.move.group != int(group) || !slices.Contains(p.places[call.move.shard], group) {
			continue
		}
		times := "since " + call.began.Time()
		if call.ended != nil {
			times = call.began.Time() + " to " + call.ended.Time()
		} else if p.open[call.node] != call {
			times += ", but its client crashed"
		}
		return fmt.Sprintf("%s: shard %c, %s", call.Name, 'a'+call.move.shard, times)
	}
	return ""
}

// targetsOf returns the groups to which open calls are moving a shard.
func (p *past) targetsOf(shard labrpc.NodeID) (groups []labrpc.NodeID) {
	for _, call := range p.open {
		if call.move != nil && call.move.shard == int(shard) {
			groups = append(groups, labrpc.NodeID(call.move.group))
		}
	}
	slices.Sort(groups)
	return slices.Compact(groups)
}

// showCalls updates the states of the clients that have open calls.
func (p *past) showCalls(after int64) {
	for _, client := range slices.Sorted(maps.Keys(p.open)) {
		call := p.open[client]
		var groups []explore.Item
		for _, group := range Sites() {
			if slices.ContainsFunc(call.shards(), func(s labrpc.NodeID) bool { return slices.Contains(p.places[s], group) }) {
				groups = append(groups, groupItem(group))
			}
		}
		p.set(after, []labrpc.NodeID{client}, explore.State{Key: trace.OpenCallKey, Value: call.Name},
			listed(explore.State{Key: trace.NeedsKey}, groups))
	}
}

func listed(s explore.State, items []explore.Item) explore.State {
	return explore.List(s, items, len(items), func(item explore.Item) explore.Item { return item })
}
