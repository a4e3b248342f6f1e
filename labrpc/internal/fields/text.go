package fields

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"distlabs/labrpc/stack"
)

// A Change is a field whose value differs from its value at the previous look.
type Change struct {
	Field    string      // "matchIndex[1]"
	Old, New string      // "" if the element does not exist
	IsLength bool        // the values are lengths; if they are equal, an element has changed
	IsTime   bool        // the values are times
	Place    stack.Frame // the first line of the assignment; Line is 0 if none or several fit

	IsTrivial bool // an element with the zero value was added or removed, or a value crossed a snapshot's limits
	IsUnseen  bool // an element of a long map or slice was assigned to, but its value may be the same as before
	InSlice   bool `json:"-"` // the field is an element of a slice, so its value may have shifted from another index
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
	case c.IsUnseen:
		return "an element of " + c.Field + " was set"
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

func (c Change) isRemoval() bool { return c.New == "" }

// IsSetback reports whether the change has cleared a value, or made a number or a length smaller.
func (c Change) IsSetback() bool {
	if c.IsTime || c.IsTrivial || c.Old == c.New || c.Old == "" {
		return false
	}
	from, fromErr := strconv.ParseInt(c.Old, 10, 64)
	to, toErr := strconv.ParseInt(c.New, 10, 64)
	if fromErr == nil && (toErr == nil || c.IsLength) {
		return to < from
	}
	return c.New == "false" || c.New == "nil" || c.New == `""`
}

// Variable returns the field without its indexes: "next[]".
func (c Change) Variable() string { return withoutIndexes(c.Field) }

// LastName returns the name of the innermost field: "next" for "progress[2].next".
func (c Change) LastName() string { return lastName(index.ReplaceAllString(c.Field, "")) }

// LastOfEach returns the groups of one node with only the last change of each variable. If a group has changed several
// elements of a variable, it keeps them all. The removal of an element does not hide the change before it, because an
// operation that ends would otherwise erase what it has done. Nor does a change hide the setback just before it, which
// may have made it possible, or the last setback of a variable that otherwise grows. The selection does not depend on
// the names of fields.
func LastOfEach(groups []Group) (last []Group) {
	changed := make(map[string]bool)
	removed := make(map[string]bool)
	setBack := make(map[string]bool)
	later := make(map[string]int) // the number of later changes, by field
	grows := growing(groups)
	for _, g := range slices.Backward(groups) {
		if !g.IsVisible() {
			continue
		}
		all := g.Changes
		g.Changes = slices.DeleteFunc(slices.Clone(all), func(c Change) bool {
			if c.IsSetback() && !setBack[c.Variable()] && (later[c.Field] == 1 || grows[c.Variable()] && !g.Restart) {
				return false
			}
			return c.IsTrivial || changed[c.Variable()] || c.isRemoval() && removed[c.Variable()]
		})
		for _, c := range all {
			later[c.Field]++
		}
		for _, c := range g.Changes {
			setBack[c.Variable()] = setBack[c.Variable()] || c.IsSetback()
			if c.isRemoval() {
				removed[c.Variable()] = true
			} else {
				changed[c.Variable()] = true
			}
		}
		if g.Changes = g.merged(); g.Changes != nil {
			last = append(last, g)
		}
	}
	slices.Reverse(last)
	return last
}

// growthPerSetback is how many other changes a growing variable has for each setback, at least.
const growthPerSetback = 3

// growing returns the variables that rarely have a setback, except at a restart.
func growing(groups []Group) map[string]bool {
	balance := make(map[string]int)
	for _, g := range groups {
		for _, c := range g.Changes {
			switch {
			case g.Restart || g.First || c.IsTrivial:
			case c.IsSetback():
				balance[c.Variable()] -= growthPerSetback
			default:
				balance[c.Variable()]++
			}
		}
	}
	grows := make(map[string]bool)
	for variable, n := range balance {
		grows[variable] = n >= 0
	}
	return grows
}

// IsVisible reports whether the group has a change that the screen may show.
func (g Group) IsVisible() bool {
	return !g.First && !g.Replaced && slices.ContainsFunc(g.Changes, func(c Change) bool { return !c.IsTrivial })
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
