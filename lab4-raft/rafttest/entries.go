package rafttest

import (
	"fmt"
	"hash/maphash"
	"reflect"
	"strings"

	"distlabs/lab4-raft/raftapi"
	labwire "distlabs/labgob/wire"
	"distlabs/labrpc/trace"
)

// An entry is an entry of a log as the checkers store it. Equal commands have
// equal hashes.
type entry struct {
	index   raftapi.Index
	term    raftapi.Term
	hash    uint64
	command any
	config  *raftapi.Config
}

func (a entry) String() string {
	if a.config != nil {
		return configText(a.config)
	}
	if a.command == nil {
		return "no command"
	}
	return commandText(a.command)
}

// commandText returns a command as text for a message.
func commandText(command any) string {
	if text, ok := command.(string); ok {
		return shortened(fmt.Sprintf("%q", text))
	}
	return shortened(fmt.Sprintf("%+v", command))
}

// bareText is like commandText, but without quotes, unless the text consists of spaces or nothing.
func bareText(command any) string {
	text := fmt.Sprintf("%v", command)
	if strings.TrimSpace(text) == "" {
		return fmt.Sprintf("%q", text)
	}
	return shortened(text)
}

func shortened(s string) string {
	if short := fmt.Sprintf("%.60s", s); short != s {
		return short + "…"
	}
	return s
}

// configText returns a configuration as text for a message.
func configText(c *raftapi.Config) string {
	if c == nil || len(c.Old) == 0 {
		return "no configuration"
	}
	if len(c.New) == 0 {
		return fmt.Sprintf("the configuration of %v", Group(c.Old))
	}
	return fmt.Sprintf("the joint configuration of %v and of %v", Group(c.Old), Group(c.New))
}

// hashSeed is the same for all hashes of a process.
var hashSeed = maphash.MakeSeed()

// noCommandHash is the hash of an entry without a command.
const noCommandHash = 1

// entryOf converts an entry.
func entryOf(e raftapi.Entry) (entry, error) {
	content := e.Command
	if e.Config != nil {
		content = e.Config
	}
	hash, err := hashOfCommand(content)
	return entry{index: e.Index, term: e.Term, hash: hash, command: e.Command, config: e.Config}, err
}

// hashOfCommand compares values in the same way as gob: it follows pointers, and
// ignores unexported fields and the order of a map.
func hashOfCommand(command any) (uint64, error) {
	switch c := command.(type) {
	case nil:
		return noCommandHash, nil
	case int:
		return maphash.Comparable(hashSeed, c), nil
	case string:
		return maphash.String(hashSeed, c), nil
	}
	v := reflect.ValueOf(command)
	for v.Kind() == reflect.Pointer {
		if v.IsNil() {
			return noCommandHash, nil
		}
		v = v.Elem()
	}
	if v.Type() != reflect.TypeOf(command) {
		return hashOfCommand(v.Interface())
	}
	m, err := labwire.Marshal(command)
	if err != nil {
		return 0, err
	}
	return m.Hash(), nil
}

// commandOf returns the command that a service has received.
func commandOf(e *trace.Event) (any, error) {
	if e.Payload == nil {
		return nil, nil
	}
	m, ok := e.Payload.(labwire.Message)
	if !ok {
		return nil, fmt.Errorf("the command is a %T", e.Payload)
	}
	t := m.Type()
	if t == nil {
		return nil, nil
	}
	v := reflect.New(t)
	if err := m.UnmarshalValue(v); err != nil {
		return nil, err
	}
	return v.Elem().Interface(), nil
}
