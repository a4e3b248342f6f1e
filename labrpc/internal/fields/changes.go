package fields

import (
	"slices"
	"strconv"
)

// notShown replaces a value that may still exist but is no longer in the snapshots. The pages rebuild the variables from
// their changes, so they would otherwise keep showing the old value. stage/page/fields.js has the same constant.
const notShown = "(not shown)"

// changes compares two snapshots. old may be nil.
func changes(old, now *snapshot) (all []Change) {
	if old == nil {
		old = new(snapshot)
	}
	for _, path := range now.paths {
		is := now.values[path]
		if was, existed := old.counterpart(path, is); !existed || was != is {
			all = append(all, Change{
				Field:     path,
				Old:       was.text,
				New:       is.text,
				IsLength:  is.isLength,
				IsTime:    is.isTime,
				InSlice:   is.inSlice,
				IsTrivial: !existed && (is.isZero || old.mayOmit(path)),
			})
		}
	}
	for _, path := range old.paths {
		was := old.values[path]
		if _, compared := now.values[path]; compared {
			continue
		}
		removal := Change{
			Field:     path,
			Old:       was.text,
			IsLength:  was.isLength,
			IsTime:    was.isTime,
			InSlice:   was.inSlice,
			IsTrivial: was.isZero,
		}
		is, hasShrunk := now.counterpart(path, was)
		if hasShrunk {
			all = append(all, Change{Field: path, Old: was.text, New: is.text, IsLength: true})
		}
		if hasShrunk || now.mayOmit(path) || hasMoved(path, old, now) {
			removal.New = notShown
			removal.IsTrivial = true
		}
		all = append(all, removal)
	}
	return all
}

// unseenChanges returns a change for each map or slice that looks the same in two snapshots, although a mark has assigned
// to one of its elements and it is too long to compare them all. old may be nil.
func unseenChanges(old, now *snapshot, marks []mark) (all []Change) {
	if old == nil {
		return nil
	}
	for _, path := range now.paths {
		is := now.values[path]
		setsElement := func(m mark) bool { return m.setsElementOf(now, path) }
		if is.isPartial && old.values[path] == is && slices.ContainsFunc(marks, setsElement) {
			all = append(all, Change{Field: path, Old: is.text, New: is.text, IsLength: true, IsUnseen: true})
		}
	}
	return all
}

// hasMoved reports whether a value of the old snapshot belongs to a struct that has a snapshot of its own now.
func hasMoved(path string, old, now *snapshot) bool {
	return slices.ContainsFunc(now.apart, func(at address) bool {
		base, inside := old.structs[at]
		return inside && within(path, base)
	})
}

// counterpart returns the value to compare with another snapshot's value at a path. If a map or slice is too long to be
// listed in the other snapshot, only the lengths can be compared.
func (s *snapshot) counterpart(path string, other value) (v value, exists bool) {
	if n, isListed := s.listed[path]; isListed && other.isLength {
		return value{text: strconv.Itoa(n), isLength: true}, true
	}
	v, exists = s.values[path]
	return v, exists
}

// mayOmit reports whether a value could be missing only because of the snapshot's limits.
func (s *snapshot) mayOmit(path string) bool {
	for i := range len(path) {
		if path[i] == '[' && s.values[path[:i]].isLength {
			return true
		}
	}
	return s.isFull()
}
