package facts

import (
	"cmp"
	"slices"

	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/trace"
)

// mostFieldChanges is the number of the latest changes that a diagram shows. They take about 300 KB.
const mostFieldChanges = 3000

// Variables returns the variables of a watched run for a page, or nil. position returns where a change belongs there.
func (r *Run) Variables(position func(fields.Moment) int64) *trace.Fields {
	return r.fieldsAt(func(moments []fields.Moment) (positions []int64) {
		for _, m := range moments {
			positions = append(positions, position(m))
		}
		return positions
	})
}

// VariablesInShortTrace returns the variables of a watched run for the diagram of its short trace, or nil.
func (r *Run) VariablesInShortTrace(evidence []int64) *trace.Fields {
	return r.fieldsAt(func(moments []fields.Moment) []int64 {
		_, positions := r.inShortTrace(moments, evidence)
		return positions
	})
}

// replyPlaces returns the lines that have set the replies of a watched run, by call. If a request has arrived twice,
// the first reply counts.
func (r *Run) replyPlaces() map[int64]stack.Frame {
	places := make(map[int64]stack.Frame)
	for _, reply := range slices.Backward(r.Replies) {
		places[reply.Call] = reply.Place
	}
	return places
}

// groups returns the changes of a watched run, in the order of its events.
func (r *Run) groups() []fields.Group {
	groups := slices.Clone(r.Changes)
	slices.SortStableFunc(groups, func(a, b fields.Group) int { return cmp.Compare(a.Event, b.Event) })
	for i := range groups {
		groups[i].Step = groups[i].Seen.Step // an action can begin before its step is counted
	}
	return groups
}

// fieldsAt returns the variables of a watched run for a page, or nil. positions returns the positions of changes there.
func (r *Run) fieldsAt(positions func([]fields.Moment) []int64) *trace.Fields {
	groups := r.groups()
	if groups == nil {
		return nil
	}
	moments := make([]fields.Moment, len(groups))
	for i, g := range groups {
		moments[i] = g.Moment
	}
	f := &trace.Fields{Replies: make(map[int64]string), Functions: make(map[string]string)}
	placeOf := func(frame stack.Frame) string {
		place := frame.Position()
		f.Functions[place] = frame.Name()
		return place
	}
	for i, after := range positions(moments) {
		g := groups[i]
		for _, c := range g.Changes {
			change := trace.FieldChange{After: after, At: g.At, Node: g.Node, Field: c.Name(), Value: c.New}
			if !g.First && c.Place.Line != 0 {
				change.Place = placeOf(c.Place)
			}
			f.Changes = append(f.Changes, change)
		}
	}
	slices.SortStableFunc(f.Changes, func(a, b trace.FieldChange) int { return cmp.Compare(a.After, b.After) })
	f.Changes = lastChanges(f.Changes)
	for call, frame := range r.replyPlaces() {
		f.Replies[call] = placeOf(frame)
	}
	if r.Failure != nil {
		f.Nodes = r.nodesOnThePage()
	}
	return f
}

// nodesOnThePage returns the nodes whose variables a page shows at the violation. If that is about groups, these are
// their leaders and a client, because followers only repeat their leader's changes.
func (r *Run) nodesOnThePage() (nodes []int) {
	scene := r.Failure.Scene
	if scene == nil || len(scene.Focus) == 0 {
		return r.shownNodes()
	}
	if scene.Reply != nil { // of a deposed leader
		nodes = append(nodes, scene.Reply.From)
	}
	for _, leader := range (&ledger{Scene: scene}).leaders()[:len(scene.Focus)] {
		if leader != trace.Nobody && len(nodes) < mostShown-1 && !slices.Contains(nodes, leader) {
			nodes = append(nodes, leader)
		}
	}
	servers := slices.Concat(scene.Groups...)
	if i := slices.IndexFunc(r.Failure.Nodes, func(node int) bool { return !slices.Contains(servers, node) }); i >= 0 {
		nodes = append(nodes, r.Failure.Nodes[i])
	}
	return nodes
}

// lastChanges returns the last changes of a long run, and before them the last earlier change of each field.
func lastChanges(all []trace.FieldChange) []trace.FieldChange {
	type field struct {
		node int
		name string
	}
	var earlier []trace.FieldChange
	cut := max(0, len(all)-mostFieldChanges)
	seen := make(map[field]bool)
	for _, c := range slices.Backward(all[:cut]) {
		if key := (field{c.Node, c.Field}); !seen[key] && len(earlier) < mostFieldChanges {
			seen[key] = true
			earlier = append(earlier, c)
		}
	}
	slices.Reverse(earlier)
	return append(earlier, all[cut:]...)
}
