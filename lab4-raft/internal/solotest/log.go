package solotest

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
)

// An entry is an entry of a log. It also represents the log that ends with it. All logs of a run form one tree, so two
// logs are equal if the pointers are. An entry is immutable.
type entry struct {
	index   int
	term    int
	command any // nil if the entry has none
	prev    *entry
}

// empty is the log without entries, and the root of the tree.
var empty = &entry{}

// upTo returns the log up to an index, or the whole log if it is shorter.
func (l *entry) upTo(index int) *entry {
	for l.index > max(index, 0) {
		l = l.prev
	}
	return l
}

// has reports whether the log begins with another one.
func (l *entry) has(prefix *entry) bool { return l.upTo(prefix.index) == prefix }

// hasCommand reports whether the log has this command at an index.
func (l *entry) hasCommand(index int, command any) bool {
	e := l.upTo(index)
	return e.index == index && e.command != nil && reflect.DeepEqual(e.command, command)
}

// newer reports whether the log is more up to date than another one.
func (l *entry) newer(other *entry) bool {
	if l.term != other.term {
		return l.term > other.term
	}
	return l.index > other.index
}

// with returns the log after it has accepted entries, or a snapshot, that end with last.
func (l *entry) with(last *entry) *entry {
	if l.has(last) {
		return l
	}
	return last
}

// common returns the longest log with which both logs begin.
func (l *entry) common(other *entry) *entry {
	l, other = l.upTo(other.index), other.upTo(l.index)
	for l != other {
		l, other = l.prev, other.prev
	}
	return l
}

// without returns the log without the entries that conflict with another log.
func (l *entry) without(other *entry) *entry {
	if l.has(other) {
		return l
	}
	return l.common(other)
}

// lastCommand returns the log up to its last entry with a command.
func (l *entry) lastCommand() *entry {
	for l != empty && l.command == nil {
		l = l.prev
	}
	return l
}

// snapshot returns the snapshot of a service that has executed the log.
func (l *entry) snapshot() string {
	if l == empty {
		return ""
	}
	return "state after index " + strconv.Itoa(l.index) + " of term " + strconv.Itoa(l.term)
}

// mostTerms is the number of entries that the text of a log shows.
const mostTerms = 16

// String returns the terms of the entries, such as "[1 1 3]".
func (l *entry) String() string {
	var terms []int
	for e := l; e != empty && len(terms) < mostTerms; e = e.prev {
		terms = append(terms, e.term)
	}
	slices.Reverse(terms)
	if omitted := l.index - len(terms); omitted > 0 {
		return fmt.Sprintf("[(%d entries) %s", omitted, fmt.Sprint(terms)[1:])
	}
	return fmt.Sprint(terms)
}

// A place identifies an entry.
type place struct{ index, term int }

// A tree holds all entries that the leaders of a run have created.
type tree map[place]*entry

func newTree() tree { return tree{{}: empty} }

// add returns a log with a new entry.
func (t tree) add(log *entry, term int, command any) *entry {
	e := &entry{index: log.index + 1, term: term, command: command, prev: log}
	t[place{e.index, term}] = e
	return e
}

// quorum returns the largest value that a majority of the servers has reached. It sorts the values.
func quorum[T ~int | ~int64](values []T) T {
	slices.Sort(values)
	return values[(len(values)-1)/2]
}
