package fields

import (
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/stack"
)

// A mark is an assignment that has run. See [Wrote].
type mark struct {
	Moment
	root       any
	path       string
	isReceiver bool // root is the receiver of the method
	place      stack.Frame
	node       int // of the goroutine, or -1 if it has none or root identifies the struct
}

// lastMark returns the index of the last assignment that can have changed a field of a snapshot, or -1. It also returns
// as much of the change's place as is certain.
func lastMark(marks []mark, s *snapshot, field string) (int, stack.Frame) {
	isElement := s.Records && strings.HasSuffix(field, "]")
	if i, place := lastMatch(marks, isElement, func(m mark) bool { return m.leadsTo(s, field) }); i >= 0 {
		return i, place
	}
	// The left side may begin with a copy of a map or slice, or with another object, or name an embedded struct.
	name := lastName(withoutIndexes(field))
	return lastMatch(marks, isElement, func(m mark) bool {
		return (m.root == nil || s.isReachedFrom(m.root)) && lastName(m.path) == name
	})
}

// lastMatch returns the index and place of the last mark that matches. A mark does not record which element it has
// assigned to, so an earlier line may have made the change. The place then has only the function, or nothing if the
// lines are in different functions. With isElement, this also holds for lines that assign to the whole collection, as
// append does.
func lastMatch(marks []mark, isElement bool, matches func(mark) bool) (last int, place stack.Frame) {
	last = -1
	for i, m := range slices.Backward(marks) {
		switch {
		case !matches(m):
			continue
		case last < 0:
			last, place = i, m.place
		case m.place.Func != place.Func:
			return last, stack.Frame{}
		case m.place != place:
			place = stack.Frame{Func: place.Func}
		}
		if !strings.Contains(m.path, "[]") && !isElement {
			break // it overwrites all earlier assignments
		}
	}
	return last, place
}

// leadsTo reports whether the left side of the assignment is a field of a snapshot, a part of it, or contains it.
func (m mark) leadsTo(s *snapshot, field string) bool {
	rest, inside := m.pathTo(s, field)
	return inside && (within(rest, m.path) || within(m.path, rest))
}

// setsElementOf reports whether the left side of the assignment is an element of a field, or a part of an element.
func (m mark) setsElementOf(s *snapshot, field string) bool {
	rest, inside := m.pathTo(s, field)
	return inside && within(m.path, rest+"[]")
}

// pathTo returns the path from the root of the assignment to a field of a snapshot, without indexes, if there is one.
func (m mark) pathTo(s *snapshot, field string) (path string, inside bool) {
	base, inside := s.pathOf(m.root)
	if !inside || !within(field, base) {
		return "", false
	}
	return withoutIndexes(strings.TrimPrefix(field[len(base):], ".")), true
}

// within reports whether a path is the same as another one, or leads to a part of it.
func within(path, outer string) bool {
	rest, found := strings.CutPrefix(path, outer)
	return found && (outer == "" || rest == "" || rest[0] == '.' || rest[0] == '[')
}

// index matches an index or a key in a path. A key may be a string with brackets.
var index = regexp.MustCompile(`\[("(\\.|[^"\\])*"|[^\]])*\]`)

// withoutIndexes turns "next[2]" into "next[]".
func withoutIndexes(path string) string { return index.ReplaceAllString(path, "[]") }

// lastName returns the name of the last field in a path without indexes.
func lastName(path string) string {
	return strings.TrimRight(path[strings.LastIndexByte(path, '.')+1:], "[]")
}

// scratch finds scratch space: nested structs that are replaced whenever the node does anything, such as the output
// of a step. Single fields never count, because a wrong assignment may be in every step.
type scratch struct {
	turns  int            // the looks after assignments to an object
	resets map[string]int // by field: in how many of them the struct in this field was replaced
}

// leastTurns is the minimum number of looks before a struct can count as scratch space. With fewer looks, a struct may
// have been replaced in all of them by coincidence.
const leastTurns = 4

func (c *scratch) count(s *snapshot, marks []mark) {
	written := false
	var reset []string
	for _, m := range marks {
		base, inside := s.pathOf(m.root)
		written = written || inside
		if inside && base == "" && s.isStruct[m.path] && m.path != "" && !slices.Contains(reset, m.path) {
			reset = append(reset, m.path)
		}
	}
	if written {
		c.turns++
	}
	for _, field := range reset {
		if c.resets == nil {
			c.resets = make(map[string]int)
		}
		c.resets[field]++
	}
}

// contains reports whether a change is in scratch space.
func (c *scratch) contains(change Change) bool {
	field, _, nested := strings.Cut(change.Field, ".")
	return nested && c.turns >= leastTurns && c.resets[field] == c.turns
}

// remove returns groups without the changes of scratch space. If nothing else changes on a node, the replaced struct
// must be that node's state, so its changes stay.
func (c *scratch) remove(groups []Group) (lasting []Group) {
	hasOtherState := make(map[int]bool) // by node
	for _, g := range groups {
		if !g.First && slices.ContainsFunc(g.Changes, func(change Change) bool { return !c.contains(change) }) {
			hasOtherState[g.Node] = true
		}
	}
	for _, g := range groups {
		if hasOtherState[g.Node] {
			g.Changes = slices.DeleteFunc(slices.Clone(g.Changes), c.contains)
		}
		if len(g.Changes) > 0 {
			lasting = append(lasting, g)
		}
	}
	return lasting
}
