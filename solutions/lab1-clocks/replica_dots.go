package clocks

import (
	"slices"
	"strconv"
	"strings"
)

const replicas = 5

// A dot names a write: the server that accepted it, and its number there, from 1 on.
type dot struct{ Server, Number int }

// A dotSet holds the first writes of each server, so it needs only their counts. It is a vector
// clock in which only writes are events.
type dotSet [replicas]int

func (s dotSet) has(d dot) bool { return d.Number <= s[d.Server] }

func (s dotSet) covers(other dotSet) bool { return s.union(other) == s }

func (s dotSet) union(other dotSet) dotSet {
	for server := range s {
		s[server] = max(s[server], other[server])
	}
	return s
}

// token returns a text such as "3 0 1 0 0".
func (s dotSet) token() string {
	var counts [replicas]string
	for server, count := range s {
		counts[server] = strconv.Itoa(count)
	}
	return strings.Join(counts[:], " ")
}

// parseToken is the inverse of token. The empty token is the empty set.
func parseToken(token string) (s dotSet) {
	for server, count := range strings.Fields(token) {
		s[server], _ = strconv.Atoi(count) // clients never change a token
	}
	return s
}

// A sibling is a value that no write has replaced.
type sibling struct {
	Dot   dot
	Value string
}

// siblingsByKey holds the values of a store. A key without values has no entry.
type siblingsByKey map[string][]sibling

func (all siblingsByKey) values(key string) (values []string) {
	for _, s := range all[key] {
		values = append(values, s.Value)
	}
	return values
}

// holds reports whether a key has the value of a write.
func (all siblingsByKey) holds(key string, d dot) bool {
	return slices.ContainsFunc(all[key], func(s sibling) bool { return s.Dot == d })
}

// add adds the value of a write to a key. A delete has no value.
func (all siblingsByKey) add(key string, s sibling) {
	if s.Value != "" {
		all[key] = append(all[key], s)
	}
}

// remove removes the values of a key for whose writes isGone returns true.
func (all siblingsByKey) remove(key string, isGone func(dot) bool) {
	all[key] = slices.DeleteFunc(all[key], func(s sibling) bool { return isGone(s.Dot) })
	if len(all[key]) == 0 {
		delete(all, key)
	}
}
