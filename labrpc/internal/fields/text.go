package fields

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc/stack"
)

// A Change is a field whose value differs from its value at the previous look.
type Change struct {
	Field    string      // "matchIndex[1]"
	Old, New string      // "" if the element does not exist
	IsLength bool        // the values are lengths; if they are equal, an element has changed
	IsTime   bool        // the values are times
	Place    stack.Frame // the first line of the assignment; zero if none fits

	IsTrivial bool // an element with the zero value was added or removed
}

// Name returns the name of the value: "len(log)" or "votedFor".
func (c Change) Name() string {
	if c.IsLength {
		return "len(" + c.Field + ")"
	}
	return c.Field
}

// String describes the change without its place.
func (c Change) String() string {
	switch {
	case c.IsLength && c.Old == c.New:
		return "an element of " + c.Field + " changed"
	case c.Old == c.New: // the beginning of a long string
		return c.Field + " changed"
	case c.IsLength:
		return fmt.Sprintf("%s %s → %s", c.Name(), cmp.Or(c.Old, "0"), cmp.Or(c.New, "0"))
	case c.Old == "":
		return c.Field + " = " + c.New
	}
	return fmt.Sprintf("%s %s → %s", c.Field, c.Old, cmp.Or(c.New, "none"))
}

// Last returns the last groups that are worth a line on the screen, at most n. The selection does not depend on the
// names of fields. If the same lines change the same fields again and again, as in a counter of ticks, only the last
// two times count.
func Last(groups []Group, n int) []Group {
	const repeats = 2
	seen := make(map[string]int)
	return lastOf(groups, n, func(g Group) []Change {
		kind := fmt.Sprint(g.Node)
		for _, c := range g.Changes {
			kind += " " + c.Field + " " + c.Place.Position()
		}
		if seen[kind]++; seen[kind] > repeats {
			return nil
		}
		return g.Changes
	})
}

// Final is like [Last], but returns only the last change that each line has made to each field. A long wait then
// cannot push a flag that has stayed set from the screen.
func Final(groups []Group, n int) []Group {
	type assignment struct {
		node  int
		field string
		place stack.Frame
	}
	seen := make(map[assignment]bool)
	assignmentOf := func(g Group, c Change) assignment {
		name, _, _ := strings.Cut(c.Field, "[") // the line identifies the rest
		return assignment{node: g.Node, field: name, place: c.Place}
	}
	return lastOf(groups, n, func(g Group) []Change {
		final := slices.DeleteFunc(g.Changes, func(c Change) bool { return seen[assignmentOf(g, c)] })
		for _, c := range final {
			seen[assignmentOf(g, c)] = true
		}
		return final
	})
}

// lastOf returns the last n groups of which keep returns some changes. It calls keep for the last group first, with a
// copy of the changes that are not trivial.
func lastOf(groups []Group, n int, keep func(Group) []Change) (last []Group) {
	for _, g := range slices.Backward(groups) {
		if len(last) >= n {
			break
		}
		if !g.IsVisible() {
			continue
		}
		g.Changes = slices.DeleteFunc(slices.Clone(g.Changes), func(c Change) bool { return c.IsTrivial })
		if g.Changes = keep(g); len(g.Changes) > 0 {
			last = append(last, g)
		}
	}
	slices.Reverse(last)
	return last
}

// IsVisible reports whether the group has a change that the screen may show.
func (g Group) IsVisible() bool {
	return !g.First && slices.ContainsFunc(g.Changes, func(c Change) bool { return !c.IsTrivial })
}

// mostShown is the number of changes in a line.
const mostShown = 4

// String returns some of the changes on one line. A file or a function that is the same as before is not repeated:
// "matchIndex[1] 0 → 1 (raft.go:60, in (*Raft).matches), nextIndex[1] 1 → 2 (:61)".
func (g Group) String() string {
	all := g.merged()
	var parts []string
	var before stack.Frame
	for _, c := range selected(all) {
		text := c.String()
		switch {
		case c.Place.Line == 0:
			parts = append(parts, text)
			continue
		case c.Place.File != before.File:
			text += fmt.Sprintf(" (%s)", c.Place)
		case c.Place.Func != before.Func:
			text += fmt.Sprintf(" (:%d, in %s)", c.Place.Line, c.Place.Name())
		default:
			text += fmt.Sprintf(" (:%d)", c.Place.Line)
		}
		before = c.Place
		parts = append(parts, text)
	}
	if more := len(all) - len(parts); more > 0 {
		parts = append(parts, fmt.Sprintf("%d more", more))
	}
	if g.Restart {
		return "after the restart, " + strings.Join(parts, ", ")
	}
	return strings.Join(parts, ", ")
}

// selected returns the changes that fit into a line. If there are too many, each line of the program gets only one,
// and times are left out first, because they change in most steps.
func selected(all []Change) []Change {
	if len(all) <= mostShown {
		return all
	}
	some := slices.CompactFunc(slices.Clone(all), func(a, b Change) bool { return a.Place.Line != 0 && a.Place == b.Place })
	for i := len(some) - 1; i >= 0 && len(some) > mostShown; i-- {
		if some[i].IsTime {
			some = slices.Delete(some, i, i+1)
		}
	}
	return some[:min(len(some), mostShown)]
}

// merged returns the changes with one for all elements that a line has changed in the same way.
func (g Group) merged() (all []Change) {
	for _, c := range g.Changes {
		if n := len(all); n > 0 {
			last := &all[n-1]
			alike := last.Place == c.Place && last.Old == c.Old && last.New == c.New
			if alike && withoutIndexes(last.Field) == withoutIndexes(c.Field) {
				last.Field = index.ReplaceAllString(c.Field, "[…]")
				continue
			}
		}
		all = append(all, c)
	}
	return all
}
