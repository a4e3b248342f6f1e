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
	mostEntries = 1000 // in the last picture, which picks those that the violation marks
)

// A ShownLog is a log for a picture.
type ShownLog struct {
	Base     raftapi.Index // the last index in the snapshot
	BaseTerm raftapi.Term  // 0 if it isn't known
	Last     raftapi.Index
	At       func(raftapi.Index) (term raftapi.Term, commands []string) // the term is 0 if the entry isn't known
	Source   string                                                     // see [explore.State]
}

// LogData is the data of the state "log", from which a picture draws the log.
type LogData struct {
	Base     raftapi.Index  `json:"base"`
	BaseTerm raftapi.Term   `json:"baseTerm,omitempty"`
	From     raftapi.Index  `json:"from"` // the index before the first of Terms
	Terms    []raftapi.Term `json:"terms"`
	Commands [][]string     `json:"commands"` // of the same entries
}

// State returns the state that draws the log. Its value is a text such as "snapshot up to 2, terms 1 1 2" or "entries up
// to 240, terms … 5 5 6".
func (l ShownLog) State(isLast bool) explore.State {
	most := fewEntries
	if isLast {
		most = mostEntries
	}
	log := LogData{Base: l.Base, BaseTerm: l.BaseTerm, From: max(l.Base, l.Last-most), Terms: []raftapi.Term{}}
	for i := log.From + 1; i <= l.Last; i++ {
		term, commands := l.At(i)
		log.Terms, log.Commands = append(log.Terms, term), append(log.Commands, commands)
	}
	data, _ := json.Marshal(log) // strings and numbers have no errors
	return explore.State{Key: "log", Value: log.String(), Data: string(data), Known: true, Source: l.Source}
}

func (l LogData) String() string {
	var parts []string
	if l.Base > 0 {
		parts = append(parts, fmt.Sprintf("snapshot up to %d", l.Base))
	}
	switch list := strings.Trim(fmt.Sprint(l.Terms), "[]"); {
	case l.From > l.Base:
		parts = append(parts, fmt.Sprintf("entries up to %d, terms … %s", l.From+len(l.Terms), list))
	case len(l.Terms) == 1:
		parts = append(parts, "term "+list)
	case len(l.Terms) > 1:
		parts = append(parts, "terms "+list)
	}
	return cmp.Or(strings.Join(parts, ", "), "empty")
}

// unreadLog returns the state of a log that can't be drawn. The picture shows why, unless it is "".
func unreadLog(why string) explore.State { return explore.State{Key: "log", Value: why, Known: true} }

// texts returns an entry's commands for a picture. commandTexts may be nil.
func (a entry) texts(commandTexts func(any) []string) []string {
	switch {
	case a.config != nil && isJoint(a.config):
		return []string{"C_old,new"}
	case a.config != nil:
		return []string{"C_new"}
	case a.command == nil:
		return nil
	case commandTexts != nil:
		return commandTexts(a.command)
	}
	return []string{bareText(a.command)}
}

// state returns the state of a saved log.
func (i *image) state(commandTexts func(any) []string, isLast bool) explore.State {
	at := func(index raftapi.Index) (raftapi.Term, []string) {
		e, _ := i.at(index)
		return e.term, e.texts(commandTexts)
	}
	log := ShownLog{Base: i.base, BaseTerm: i.baseTerm, Last: i.base + len(i.log), At: at, Source: explore.OnDisk}
	if isLast {
		return log.State(true)
	}
	if i.shown == nil {
		i.shown = new(log.State(false))
	}
	return *i.shown
}

// logInMemory returns the state of the log in a server's struct, or false if it isn't clear which field holds it. The
// server must not have taken a snapshot.
func logInMemory(rf raftapi.Raft, isLast bool) (_ explore.State, ok bool) {
	field, ok := simtest.FindField(rf, "log", isLog)
	if !ok {
		return explore.State{}, false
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
	at := func(i raftapi.Index) (raftapi.Term, []string) {
		e := entryIn(entries[i-1])
		return e.term, e.texts(nil)
	}
	return ShownLog{Last: len(entries), At: at, Source: field.Source()}.State(isLast), true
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
