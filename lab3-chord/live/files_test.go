package main

import (
	"crypto/sha1"
	"errors"
	"maps"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labgob/wire"
	"distlabs/labrpc/trace"
)

func sent(t *testing.T, call int64, from, to int, method string, args any) trace.Event {
	t.Helper()
	m, err := wire.Marshal(args)
	require.NoError(t, err)
	return trace.Event{Kind: trace.Send, Call: call, From: from, To: to, Method: method, Payload: m}
}

// The path of a lookup has the questions of this node about this key, and no others.
func TestWatcher(t *testing.T) {
	id := chordapi.FromSum(sha1.Sum([]byte("song")))
	w := new(watcher)
	events := []trace.Event{
		sent(t, 1, 0, 4, "Chord.Next", &chordapi.NextArgs{ID: id}),
		{Kind: trace.Deliver, Reply: true, Call: 1},
		sent(t, 2, 0, 5, "Chord.Next", &chordapi.NextArgs{}),       // for the finger table
		sent(t, 3, 7, 0, "Chord.Next", &chordapi.NextArgs{ID: id}), // of another node
		sent(t, 4, 0, 8, "Chord.Next", &chordapi.NextArgs{ID: id}),
		{Kind: trace.Timeout, Call: 4},
		sent(t, 5, 0, 9, "Chord.Next", &chordapi.NextArgs{ID: id}),
		{Kind: trace.Deliver, Reply: true, Call: 5},
		sent(t, 6, 0, 2, "Chord.Store", &chordapi.StoreArgs{Key: "other"}),
		sent(t, 7, 0, 3, "Chord.Store", &chordapi.StoreArgs{Key: "song", Value: "la"}),
	}
	w.event(events[0])
	w.begin(0, "song")
	for _, e := range events {
		w.event(e)
	}
	steps, owner := w.end()
	require.Equal(t, []step{{Node: 4, Replied: true}, {Node: 8}, {Node: 9, Replied: true}}, steps)
	require.Equal(t, 3, owner)
	require.Equal(t, "Node 0 has asked: 4, 8 (no reply), 9.", pathOf(lookup{Steps: steps}))
	require.Equal(t, "Node 6 didn't need to ask any other nodes.", pathOf(lookup{From: 6}))
}

// The shells of Windows do not replace patterns.
func TestStoredFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"a.md", "b.md", "c.txt", "song [1].txt"} {
		require.NoError(t, os.WriteFile(name, nil, 0o666))
	}
	for arg, want := range map[string][]string{
		"*.md":         {"a.md", "b.md"},
		"c.txt":        {"c.txt"},
		"song [1].txt": {"song [1].txt"},
		"song*":        {"song [1].txt"},
		"*.go":         {"*.go"}, // then the error names it
		"[":            {"["},
	} {
		require.Equal(t, want, matching([]string{arg}), arg)
	}
	require.Equal(t, []string{"c.txt", "a.md", "b.md"}, matching([]string{"c.txt", "?.md"}))
}

// A shelf is a node that has all files.
type shelf struct {
	Node
	files map[string]string
	puts  int
}

func (s *shelf) Put(key, value string) error {
	s.puts++
	if key == "" {
		return errors.New("there is no owner")
	}
	s.files[key] = value
	return nil
}

func (s *shelf) Get(key string) (value string, found bool, err error) {
	value, found = s.files[key]
	return value, found, nil
}

func (s *shelf) State() chordapi.RingState {
	return chordapi.RingState{Keys: slices.Sorted(maps.Keys(s.files))}
}

// The page names only some files, but the cluster needs all of them to tell which ones are lost.
func TestANodeReportsAllItsFiles(t *testing.T) {
	s := &shelf{files: make(map[string]string)}
	for i := range maxKeys + 1 {
		s.files[strconv.Itoa(i)] = ""
	}
	d := (&Files{node: s}).describe()
	require.Len(t, d.Files, maxKeys+1)
	require.Len(t, d.Page.(state).Keys, maxKeys)
}

// A repeated request is executed only once, and the latest lookups are kept.
func TestRequests(t *testing.T) {
	s := &shelf{files: make(map[string]string)}
	f := &Files{me: 5, node: s, watcher: new(watcher), open: make(map[int64]*execution)}
	do := func(id int64, op Op, key, value string) (r Result) {
		f.Do(&Request{ID: id, Op: op, Key: key, Value: value}, &r)
		r.Lookup.Time = time.Time{}
		return r
	}
	require.Contains(t, do(1, Put, "song", "la").Err, "has not joined")
	f.joined.Store(true)
	require.Equal(t, Result{Lookup: lookup{What: "put song", From: 5, Owner: 5}}, do(2, Put, "song", "la"))
	do(2, Put, "song", "la")
	require.Equal(t, 1, s.puts)
	require.Equal(t, Result{Value: "la", Found: true, Lookup: lookup{What: "get song", From: 5, Owner: 5}},
		do(3, Get, "song", ""))
	require.Equal(t, Result{Err: "there is no owner", Lookup: lookup{What: "put ", From: 5, Owner: -1}},
		do(4, Put, "", ""))
	for id := range int64(20) {
		do(100+id, Get, "song", "")
	}
	require.Len(t, f.lookups(), maxLookups)
}
