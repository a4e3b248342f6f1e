package swarmtest

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// An Oracle is a hash table that sends no messages. The test determines the owners.
type Oracle struct {
	mu     sync.Mutex // protects the fields below
	owners map[string]labrpc.NodeID
	values map[string]string
	strays []string // keys without an owner that have been looked up
}

// NewOracle returns an oracle without owners.
func NewOracle() *Oracle {
	return &Oracle{owners: make(map[string]labrpc.NodeID), values: make(map[string]string)}
}

// InCharge makes node p the owner of a key.
func (o *Oracle) InCharge(key string, p labrpc.NodeID) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.owners[key] = p
}

// keys returns the keys that have an owner.
func (o *Oracle) keys() []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Sorted(maps.Keys(o.owners))
}

// keysOf returns the keys that node p owns.
func (o *Oracle) keysOf(p labrpc.NodeID) []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(o.owners)), func(key string) bool { return o.owners[key] != p })
}

// stray returns a key without an owner that a node has looked up.
func (o *Oracle) stray() (key string, asked bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.strays) == 0 {
		return "", false
	}
	return o.strays[0], true
}

// At returns a node's access to the table.
func (o *Oracle) At(env *labrpc.Env) chordapi.DHT { return &oracleAt{o, env} }

// oracleAt is a node's access to an Oracle.
type oracleAt struct {
	*Oracle
	env *labrpc.Env
}

// Put stores a value.
func (o *oracleAt) Put(key, value string) error {
	o.env.Clock().Sleep(oracleTakes)
	o.mu.Lock()
	defer o.mu.Unlock()
	o.values[key] = value
	return nil
}

// Get returns a value.
func (o *oracleAt) Get(key string) (value string, found bool, err error) {
	o.env.Clock().Sleep(oracleTakes)
	o.mu.Lock()
	defer o.mu.Unlock()
	value, found = o.values[key]
	return value, found, nil
}

// Owner returns the owner of a key.
func (o *oracleAt) Owner(key string) (labrpc.NodeID, error) {
	o.env.Clock().Sleep(oracleTakes)
	o.mu.Lock()
	defer o.mu.Unlock()
	p, known := o.owners[key]
	if !known {
		o.strays = append(o.strays, key)
		return 0, fmt.Errorf("the key %q has no owner", key)
	}
	return p, nil
}

// oracleTakes is the time that an operation of an Oracle takes.
const oracleTakes = 20 * time.Millisecond
