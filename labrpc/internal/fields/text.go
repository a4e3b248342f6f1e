package fields

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// A Change is a field whose value differs from its value at the previous look.
type Change struct {
	Field    string // "matchIndex[1]"
	Old, New string // "" if the element does not exist
	IsLength bool   // the values are lengths; if they are equal, an element has changed
	Place    string // "replication.go:60", or "" if no assignment fits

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
func Last(groups []Group, n int) (last []Group) {
	const repeats = 2
	seen := make(map[string]int)
	for _, g := range slices.Backward(groups) {
		g.Changes = slices.DeleteFunc(slices.Clone(g.Changes), func(c Change) bool { return c.IsTrivial })
		if g.First || len(g.Changes) == 0 {
			continue
		}
		kind := fmt.Sprint(g.Node)
		for _, c := range g.Changes {
			kind += " " + c.Field + " " + c.Place
		}
		if seen[kind]++; seen[kind] <= repeats && len(last) < n {
			last = append(last, g)
		}
	}
	slices.Reverse(last)
	return last
}

// mostShown is the number of changes in a line.
const mostShown = 4

// String returns some of the changes on one line: "matchIndex[1] 0 → 1 (raft.go:60), nextIndex[1] 1 → 2 (:61)".
func (g Group) String() string {
	all := g.merged()
	var parts []string
	file := ""
	for i, c := range all {
		// If there are too many, each line of the program gets only one.
		sameLine := i > 0 && c.Place != "" && c.Place == all[i-1].Place
		if len(parts) == mostShown || sameLine && len(all) > mostShown {
			continue
		}
		text := c.String()
		if name, line, found := strings.Cut(c.Place, ":"); found && name == file {
			text += " (:" + line + ")"
		} else if found {
			text += " (" + c.Place + ")"
			file = name
		}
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
