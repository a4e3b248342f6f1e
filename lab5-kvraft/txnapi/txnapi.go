// Package txnapi defines the transactions of parts 5T and 5R. It defines no messages, because you design those yourself.
//
//	t := txnapi.Txn{Name: "T3", Keys: []string{"a1", "b1"}, Writes: []string{"a1"}}
//	written := t.Run(read) // read has the values of a1 and b1, and written has the new value of a1
package txnapi

import (
	"slices"
	"strings"

	"distlabs/labrpc"
)

// Shards is the number of shards. In part 5T, their servers are the nodes 0 to Shards-1, and all other nodes are clients.
const Shards = 4

// ServerOf returns the server that stores a key: "a1" is on node 0, "b1" on node 1, and so on.
func ServerOf(key string) labrpc.NodeID { return labrpc.NodeID(key[0]-'a') % Shards }

// Values maps keys to their values. A key that was never written has the value "".
type Values map[string]string

// A Txn is a transaction, which reads some keys and then writes some of them. It is plain data, so you can send it in
// a message or save it.
type Txn struct {
	Name   string   // no other transaction in the run has this name
	Keys   []string // the keys that it reads: at least one, all different, in any order
	Writes []string // those of Keys that it also writes; may be empty
}

// Run returns the new values of t.Writes, given the values of all t.Keys. It has no side effects, so any node may call
// it any number of times.
//
// A new value records where it came from, which lets the tests work out the order of the transactions. For example,
// "T8(T7,-)" was written by T8, which read T7's value of its first key and found its second key empty.
func (t Txn) Run(read Values) Values {
	var sources []string
	for _, key := range t.Keys {
		sources = append(sources, Writer(read[key]))
	}
	written := make(Values)
	for _, key := range t.Writes {
		written[key] = t.Name + "(" + strings.Join(sources, ",") + ")"
	}
	return written
}

// String returns a text such as "T3 a1* b1", in which a star marks a key that is written.
func (t Txn) String() string {
	text := t.Name
	for _, key := range t.Keys {
		text += " " + key
		if slices.Contains(t.Writes, key) {
			text += "*"
		}
	}
	return text
}

// Nobody is the writer of the value "".
const Nobody = "-"

// Writer returns the name of the transaction that wrote a value.
func Writer(value string) string {
	if value == "" {
		return Nobody
	}
	name, _, _ := strings.Cut(value, "(")
	return name
}
