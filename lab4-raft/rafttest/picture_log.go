package rafttest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
)

// The number of entries that a picture has of each log: the last ones.
const (
	fewEntries  = 12
	mostEntries = 1000 // in the last picture, which picks those that the violation names
)

// A ShownLog is a log for a picture.
type ShownLog struct {
	Base   raftapi.Index // the last index in the snapshot
	Last   raftapi.Index
	At     func(raftapi.Index) (term raftapi.Term, command string) // the term is 0 if the entry isn't known
	Source string                                                  // see [explore.State]
}

// States returns the two states that draw the log. The first is a text such as "snapshot up to 2, terms 1 1 2" or
// "entries up to 240, terms … 5 5 6". The second has the commands of the same entries as JSON.
func (l ShownLog) States(isLast bool) []explore.State {
	most := fewEntries
	if isLast {
		most = mostEntries
	}
	first := max(l.Base, l.Last-most) + 1
	var parts, terms []string
	commands := []string{}
	for i := first; i <= l.Last; i++ {
		term, command := l.At(i)
		terms, commands = append(terms, fmt.Sprint(term)), append(commands, command)
	}
	if l.Base > 0 {
		parts = append(parts, fmt.Sprintf("snapshot up to %d", l.Base))
	}
	switch list := strings.Join(terms, " "); {
	case first > l.Base+1:
		parts = append(parts, fmt.Sprintf("entries up to %d, terms … %s", l.Last, list))
	case len(terms) == 1:
		parts = append(parts, "term "+list)
	case len(terms) > 1:
		parts = append(parts, "terms "+list)
	}
	list, _ := json.Marshal(commands) // strings have no errors
	return []explore.State{
		{Key: "log", Value: cmp.Or(strings.Join(parts, ", "), "empty"), Known: true, Source: l.Source},
		{Key: "commands", Value: string(list), Known: true, Source: l.Source},
	}
}

// unreadLog returns the states of a log that can't be drawn. The picture shows why, unless it is "".
func unreadLog(why string) []explore.State {
	return []explore.State{{Key: "log", Value: why, Known: true}, {Key: "commands", Known: true}}
}

// text returns an entry's command for a picture. commandText may be nil.
func (a entry) text(commandText func(any) string) string {
	switch {
	case a.config != nil && isJoint(a.config):
		return "C_old,new"
	case a.config != nil:
		return "C_new"
	case a.command == nil:
		return ""
	case commandText != nil:
		return shortened(commandText(a.command))
	}
	return bareText(a.command)
}

// states returns the states of a saved log.
func (i *image) states(commandText func(any) string, isLast bool) []explore.State {
	at := func(index raftapi.Index) (raftapi.Term, string) {
		e, _ := i.at(index)
		return e.term, e.text(commandText)
	}
	log := ShownLog{Base: i.base, Last: i.base + len(i.log), At: at, Source: explore.OnDisk}
	if isLast {
		return log.States(true)
	}
	if i.shown == nil {
		i.shown = log.States(false)
	}
	return i.shown
}

// logInMemory returns the states of the log in a server's struct, or nil if it isn't clear which field holds it. The
// server must not have taken a snapshot.
func logInMemory(rf raftapi.Raft, isLast bool) []explore.State {
	field, ok := simtest.FindField(rf, "log", isLog)
	if !ok {
		return nil
	}
	var entries []reflect.Value
	for _, v := range inOrder(field.Value) {
		if v = reflect.Indirect(v); v.IsValid() {
			entries = append(entries, v)
		}
	}
	if len(entries) > 0 && entryIn(entries[0]).term <= 0 {
		entries = entries[1:] // a placeholder for index 0
	}
	at := func(i raftapi.Index) (raftapi.Term, string) {
		e := entryIn(entries[i-1])
		return e.term, e.text(nil)
	}
	return ShownLog{Last: len(entries), At: at, Source: field.Source()}.States(isLast)
}

// inOrder returns the elements of a slice, or those of a map in the order of their keys.
func inOrder(log reflect.Value) (elements []reflect.Value) {
	if log.Kind() == reflect.Slice {
		for _, v := range log.Seq2() {
			elements = append(elements, v)
		}
		return elements
	}
	byIndex := func(a, b reflect.Value) int { return cmp.Compare(a.Int(), b.Int()) }
	for _, key := range slices.SortedFunc(log.Seq(), byIndex) {
		elements = append(elements, log.MapIndex(key))
	}
	return elements
}

// isLog reports whether a type is a slice of entries, or a map from indexes to entries.
func isLog(t reflect.Type) bool {
	if t.Kind() != reflect.Slice && (t.Kind() != reflect.Map || t.Key().Kind() != reflect.Int) {
		return false
	}
	if t = t.Elem(); t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || t == reflect.TypeFor[raftapi.ApplyMsg]() {
		return false
	}
	term, command := entryFields(t)
	return term >= 0 && command >= 0
}

// entryFields returns the numbers of the fields in which a struct has an entry's term and command, or -1.
func entryFields(t reflect.Type) (term, command int) {
	term, command = -1, -1
	for field := range t.Fields() {
		switch {
		case strings.EqualFold(field.Name, "term") && reflect.Zero(field.Type).CanInt():
			term = field.Index[0]
		case field.Type == reflect.TypeFor[any]() && command < 0:
			command = field.Index[0]
		}
	}
	return term, command
}

// entryIn converts a student's entry.
func entryIn(v reflect.Value) entry {
	term, command := entryFields(v.Type())
	fields := simtest.StructFields(v)
	return entry{term: raftapi.Term(fields[term].Int()), command: fields[command].Interface()}
}
