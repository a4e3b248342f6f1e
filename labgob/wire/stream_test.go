//go:build !race

// See fuzz_test.go.

package wire_test

import (
	"bytes"
	"encoding/gob"
	"errors"
	"hash/crc32"
	"io"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labgob"
	"distlabs/labgob/wire"
)

// compareStream writes random values, some of them of the same type, to a stream of gob and to one of wire. A gob decoder
// must read the same values from both. It returns the number of these values.
func compareStream(t *testing.T, seed uint64) (compared int) {
	m := maker{rand.New(rand.NewPCG(seed, 3))}
	var theirs, ours bytes.Buffer
	reference, product := gob.NewEncoder(&theirs), labgob.NewEncoder(&ours)
	fromTheirs, fromOurs := gob.NewDecoder(&theirs), gob.NewDecoder(&ours)
	var typ reflect.Type
	for range 4 {
		if typ == nil || m.oneIn(2) {
			typ = m.typ(3)
		}
		v := reflect.New(typ)
		m.fill(v.Elem(), 6)
		fillPointers(v.Elem())
		if guarded(func() error { return gob.NewEncoder(io.Discard).EncodeValue(v) }) != nil {
			continue // gob writes a part of a value that it refuses
		}
		require.NoError(t, reference.EncodeValue(v))
		require.NoError(t, product.EncodeValue(v), "seed %d: %s", seed, typ)
		want, got := reflect.New(typ), reflect.New(typ)
		if guarded(func() error { return fromTheirs.DecodeValue(want) }) != nil {
			return compared
		}
		require.NoError(t, fromOurs.DecodeValue(got), "seed %d: %s", seed, typ)
		require.Equal(t, hashOf(t, want), hashOf(t, got), "seed %d: %s", seed, typ)
		compared++
	}
	return compared
}

// hashOf returns a hash by which values can be compared, even if they contain NaN.
func hashOf(t *testing.T, v reflect.Value) uint64 {
	m, err := wire.Marshal(v.Interface())
	require.NoError(t, err)
	return m.Hash()
}

func TestGobReadsAStream(t *testing.T) {
	quiet(t)
	compared := 0
	for seed := range uint64(400) {
		compared += compareStream(t, seed)
	}
	require.Greater(t, compared, 1000, "gob refuses too many values")
}

type (
	savedPut struct{ Key, Value string }
	savedGet struct{ Inner any }
	saved    struct {
		At       time.Time
		Commands map[int]any
	}
)

// The bytes depend neither on the types that the process has used before, nor on the order of a map.
func TestEqualValuesHaveTheSameBytes(t *testing.T) {
	labgob.Register(savedPut{})
	labgob.Register(savedGet{})
	state := saved{
		At:       time.Unix(7, 0).UTC(),
		Commands: map[int]any{1: savedPut{"k", "v"}, 2: savedGet{Inner: []string{"k"}}, 3: []int{4}},
	}
	for range 20 {
		var b bytes.Buffer
		require.NoError(t, labgob.NewEncoder(&b).Encode(state))
		require.Equal(t, uint32(0xdf446d49), crc32.ChecksumIEEE(b.Bytes()))
		var read saved
		require.NoError(t, gob.NewDecoder(&b).Decode(&read))
		require.Equal(t, state, read)
	}
}

// A value in an interface is preceded by its length, which takes one, two or three bytes here.
func TestGobReadsCommandsOfAnyLength(t *testing.T) {
	labgob.Register(savedPut{})
	labgob.Register(savedGet{})
	var log []any
	for size := range 300 {
		put := savedPut{Value: strings.Repeat("v", size)}
		log = append(log, put, savedGet{Inner: put})
	}
	var b bytes.Buffer
	require.NoError(t, labgob.NewEncoder(&b).Encode(log))
	var read []any
	require.NoError(t, gob.NewDecoder(&b).Decode(&read))
	require.Equal(t, log, read)
}

// As in package gob, one decoder can read what several encoders have written, if their types differ.
func TestEncodersShareAWriter(t *testing.T) {
	var b bytes.Buffer
	require.NoError(t, labgob.NewEncoder(&b).Encode(savedPut{Key: "k"}))
	require.NoError(t, labgob.NewEncoder(&b).Encode(map[string]int{"k": 1}))
	require.NoError(t, gob.NewEncoder(&b).Encode([]savedPut{{Key: "l"}}))
	var put savedPut
	var versions map[string]int
	var log []savedPut
	decoder := gob.NewDecoder(&b)
	require.NoError(t, errors.Join(decoder.Decode(&put), decoder.Decode(&versions), decoder.Decode(&log)))
	require.Equal(t, "k", put.Key)
	require.Equal(t, 1, versions["k"])
	require.Equal(t, "l", log[0].Key)
}

func TestTypesOfTheSameNameGetDifferentNumbers(t *testing.T) {
	type outer = savedPut
	type savedPut struct{ Inner outer }
	var b bytes.Buffer
	require.NoError(t, labgob.NewEncoder(&b).Encode(savedPut{outer{Key: "k"}}))
	var read savedPut
	require.NoError(t, gob.NewDecoder(&b).Decode(&read))
	require.Equal(t, "k", read.Inner.Key)
}

// A value that cannot be encoded leaves no types behind whose definitions were not written.
func TestAStreamContinuesAfterAnError(t *testing.T) {
	var b bytes.Buffer
	encoder := labgob.NewEncoder(&b)
	require.Error(t, encoder.Encode([]*savedPut{nil}))
	require.Zero(t, b.Len())
	require.NoError(t, encoder.Encode([]*savedPut{{Key: "k"}}))
	var read []savedPut
	require.NoError(t, gob.NewDecoder(&b).Decode(&read))
	require.Equal(t, []savedPut{{Key: "k"}}, read)
}

func FuzzStream(f *testing.F) {
	quiet(f)
	f.Add(uint64(1))
	f.Fuzz(func(t *testing.T, seed uint64) { compareStream(t, seed) })
}

// A state as programs save it: a list of commands in interfaces.
func BenchmarkStreamOfAState(b *testing.B) {
	entries := slices.Repeat(largeArgs.Entries, 40)
	b.Run("wire", func(b *testing.B) {
		for range b.N {
			if ok, err := new(wire.Stream).Write(new(bytes.Buffer), &entries); !ok || err != nil {
				b.Fatal("not encoded")
			}
		}
	})
	b.Run("gob", func(b *testing.B) {
		for range b.N {
			if err := gob.NewEncoder(new(bytes.Buffer)).Encode(&entries); err != nil {
				b.Fatal(err)
			}
		}
	})
}
