package facts

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/trace"
)

// A holding is a value that a server has had in a variable for some time. An element of a slice stays the same holding
// when the elements before it are removed.
type holding struct {
	fields.Change // that began it
	node          int
	variable      string // see fields.Change.Variable
	since, until  fields.Moment
	endPlace      stack.Frame // the line that removed or replaced it

	isFirst    bool // the server began with it
	isReplaced bool // it ended because its field got another value
	isHidden   bool // it may not have ended; see fields.Change.IsHidden
	isLeftover bool // it is shown as one; see [ledger.leftovers]
	diedWith   bool // it ended with a crash
}

// never is the end of a holding that has lasted until the failure.
var never = fields.Moment{At: math.MaxInt64, Event: math.MaxInt64}

// An identity is what equal holdings of different servers share.
type identity struct{ field, value string }

// fieldOf returns the field of a change, which for an element of a slice is the whole slice.
func fieldOf(c fields.Change) string {
	if c.InSlice {
		return c.Collection()
	}
	return c.Name()
}

func (h *holding) identity() identity { return identity{fieldOf(h.Change), h.New} }

// spans reports whether the server had the value just before an event.
func (h *holding) spans(event int64) bool { return h.since.Event < event && event <= h.until.Event }

// longValue is the length of a value that may be cut on the screen, so that its variable's name must come first.
const longValue = 60

func (h *holding) String() string {
	switch {
	case h.InSlice && len(h.New) > longValue:
		return h.Collection() + "[…] = " + h.New
	case h.InSlice:
		return h.New + " in " + h.Collection()
	}
	return h.Name() + " = " + h.New
}

// isFilledIn reports whether the holding only stands for an empty element, in which a state has values.
func (h *holding) isFilledIn(state []*holding) bool {
	isInside := func(other *holding) bool { return strings.HasPrefix(other.Field, h.Field+".") }
	return h.New == fields.Present && slices.ContainsFunc(state, isInside)
}

// element returns the outermost element that contains the holding, such as "shards[1]", or "".
func (h *holding) element() string {
	if outer, _, isInside := strings.Cut(h.Field, "]."); isInside {
		return outer + "]"
	}
	return ""
}

// A step holds the values that a server has gained and lost between two looks.
type step struct {
	fields.Moment
	node         int
	gained, lost []*holding
}

// A ledger holds the values of a scene's servers.
type ledger struct {
	*trace.Scene
	names  []string
	byNode map[int][]*holding // in the order of their beginnings
	steps  []step             // those of leaders, without restarts

	// isReplicated holds the fields with a variable that changes in the same way on the servers of a group. The others,
	// such as the handlers that are waiting, differ between servers for good reasons.
	isReplicated map[string]bool
}

func (r *Run) ledger() *ledger {
	l := &ledger{Scene: r.Failure.Scene, names: r.Names, byNode: make(map[int][]*holding)}
	open := make(map[int]map[identity][]*holding)
	for _, g := range r.groups() {
		if g.At > r.Failure.At || l.groupOf(g.Node) < 0 {
			continue
		}
		if open[g.Node] == nil {
			open[g.Node] = make(map[identity][]*holding)
		}
		s := stepOf(g, open[g.Node])
		l.byNode[g.Node] = append(l.byNode[g.Node], s.gained...)
		if !g.First && !g.Restart && l.mayLead(g.Node, g.Event) {
			lost := slices.Clone(s.lost)
			s.lost = slices.DeleteFunc(s.lost, func(h *holding) bool { return h.isFilledIn(s.gained) })
			s.gained = slices.DeleteFunc(s.gained, func(h *holding) bool { return h.isFilledIn(lost) })
			l.steps = append(l.steps, s)
		}
	}
	l.isReplicated = l.replicatedFields()
	return l
}

// stepOf applies a server's changes to the values that it has now.
func stepOf(g fields.Group, open map[identity][]*holding) step {
	s := step{Moment: g.Moment, node: g.Node}
	balance := make(map[identity]int) // 0 for an element that has only shifted
	for _, c := range g.Changes {
		balance[identity{fieldOf(c), c.Old}]--
		balance[identity{fieldOf(c), c.New}]++
	}
	for _, c := range g.Changes {
		if old := (identity{fieldOf(c), c.Old}); balance[old] < 0 && len(open[old]) > 0 {
			balance[old]++
			h := open[old][0]
			open[old] = open[old][1:]
			h.until, h.endPlace, h.diedWith, h.isHidden = g.Moment, c.Place, g.Restart, c.IsHidden()
			h.isReplaced = !c.InSlice && c.New != ""
			if !h.isHidden {
				s.lost = append(s.lost, h)
			}
		}
		if now := (identity{fieldOf(c), c.New}); balance[now] > 0 && c.New != "" && !c.IsHidden() {
			balance[now]--
			h := &holding{Change: c, node: g.Node, variable: c.Variable(), since: g.Moment, until: never}
			h.isFirst = g.First || g.Restart
			open[now] = append(open[now], h)
			s.gained = append(s.gained, h)
		}
	}
	return s
}

// groupOf returns the group of a node, or -1.
func (l *ledger) groupOf(node int) int {
	return slices.IndexFunc(l.Groups, func(nodes []int) bool { return slices.Contains(nodes, node) })
}

// leaderAt returns the server that a group has elected last until an event, or [trace.Nobody].
func (l *ledger) leaderAt(group int, event int64) int {
	for _, t := range slices.Backward(l.Terms) {
		if t.Group == group && t.Began.ID <= event {
			return t.Leader
		}
	}
	return trace.Nobody
}

// mayLead reports whether a server leads at an event, or is the former leader whose reply the scene singles out.
func (l *ledger) mayLead(node int, event int64) bool {
	isReplying := l.Reply != nil && l.Reply.From == node && l.Reply.Cause <= event+1 && event <= l.Reply.ID
	return isReplying || l.leaderAt(l.groupOf(node), event) == node
}

// echoTime is the time within which a follower repeats a change of its leader.
const echoTime = time.Second

// replicatedFields returns the fields with a variable of which a follower has repeated at least a third of the leaders'
// changes. A follower may execute several commands between two looks, so it doesn't show all of them.
func (l *ledger) replicatedFields() map[string]bool {
	byIdentity := make(map[identity][]*holding)
	for _, all := range l.byNode {
		for _, h := range all {
			byIdentity[h.identity()] = append(byIdentity[h.identity()], h)
		}
	}
	balance := make(map[string]int)
	for _, s := range l.steps {
		for _, h := range s.gained {
			isEcho := func(other *holding) bool {
				isSoon := (other.since.At - h.since.At).Abs() < echoTime
				return isSoon && other.node != h.node && !other.isFirst && l.groupOf(other.node) == l.groupOf(h.node) &&
					!l.mayLead(other.node, other.since.Event)
			}
			if balance[h.variable]--; slices.ContainsFunc(byIdentity[h.identity()], isEcho) {
				balance[h.variable] += 3
			}
		}
	}
	isReplicated := make(map[string]bool)
	for variable, n := range balance {
		isReplicated[outerField(variable)] = isReplicated[outerField(variable)] || n >= 0
	}
	return isReplicated
}

// outerField returns the field of the server's struct that holds a variable.
func outerField(variable string) string {
	field, _, _ := strings.Cut(variable, ".")
	return field
}

// isShared reports whether a holding belongs to the replicated state.
func (l *ledger) isShared(h *holding) bool { return l.isReplicated[outerField(h.variable)] }

// stateAt returns the values that a server had just before an event, the newest first.
func (l *ledger) stateAt(node int, event int64) (state []*holding) {
	for _, h := range slices.Backward(l.byNode[node]) {
		if h.spans(event) {
			state = append(state, h)
		}
	}
	return state
}

// shared returns those of some holdings that belong to the replicated state and aren't zero.
func (l *ledger) shared(all []*holding) []*holding {
	return slices.DeleteFunc(slices.Clone(all), func(h *holding) bool { return h.IsTrivial || !l.isShared(h) })
}

// byVariable divides holdings by their variables, in the order of each variable's first one.
func byVariable(all []*holding) (parts [][]*holding) {
	for _, h := range all {
		if i := slices.IndexFunc(parts, func(part []*holding) bool { return part[0].variable == h.variable }); i >= 0 {
			parts[i] = append(parts[i], h)
		} else {
			parts = append(parts, []*holding{h})
		}
	}
	return parts
}

func newestFirst(a, b *holding) int { return cmp.Compare(b.since.Event, a.since.Event) }
