package seeded

import (
	"cmp"
	"iter"
	"math"
	"reflect"
	"slices"
)

// mostKeys is the size of the largest map whose order is seeded. A loop that takes only the first entry of a larger
// one would become much slower, because all keys are sorted first.
const mostKeys = 1024

// Entries is an iteration over a map. As in Go, it skips an entry that is deleted before it is reached, and produces
// the latest value of each entry. It may skip an entry that is added meanwhile.
type Entries[K comparable, V any] struct {
	Key   K
	Value V

	m      map[K]V
	keys   []rankedKey[K]   // the keys that have not been reached
	native *reflect.MapIter // used instead of keys if Go chooses the order
}

type rankedKey[K comparable] struct {
	key  K
	rank uint64
}

// Range begins an iteration. It is not an iterator function, because the body of the loop would then be a function of
// its own in stack traces.
func Range[M ~map[K]V, K comparable, V any](at Place, m M) *Entries[K, V] {
	e := &Entries[K, V]{m: m}
	if current.Load() == nil || len(m) > mostKeys || !e.sort(at) {
		e.native = reflect.ValueOf(m).MapRange()
	}
	return e
}

// sort sets e.keys. It returns false if a key cannot be looked up, because it contains a NaN.
func (e *Entries[K, V]) sort(at Place) bool {
	e.keys = make([]rankedKey[K], 0, len(e.m))
	for key := range e.m {
		if same := key; same != key {
			return false
		}
		e.keys = append(e.keys, rankedKey[K]{key: key})
	}
	if len(e.keys) < 2 {
		return true
	}
	salt := at.Uint64()
	for i := range e.keys {
		e.keys[i].rank = hash(salt, reflect.ValueOf(&e.keys[i].key).Elem())
	}
	slices.SortFunc(e.keys, func(a, b rankedKey[K]) int { return cmp.Compare(a.rank, b.rank) })
	return true
}

// Next sets Key and Value to the next entry. It returns false if there is none.
func (e *Entries[K, V]) Next() bool {
	if e.native != nil {
		if !e.native.Next() {
			return false
		}
		reflect.ValueOf(&e.Key).Elem().SetIterKey(e.native)
		reflect.ValueOf(&e.Value).Elem().SetIterValue(e.native)
		return true
	}
	for len(e.keys) > 0 {
		e.Key = e.keys[0].key
		e.keys = e.keys[1:]
		var exists bool
		if e.Value, exists = e.m[e.Key]; exists {
			return true
		}
	}
	return false
}

// hash adds a key to a hash. It ignores pointers and channels, whose addresses differ between runs. So Go chooses the
// order of keys that differ only in these.
func hash(h uint64, v reflect.Value) uint64 {
	switch kind := v.Kind(); {
	case v.CanInt():
		return mix(h, uint64(v.Int()))
	case v.CanUint():
		return mix(h, v.Uint())
	case v.CanFloat():
		return mix(h, math.Float64bits(v.Float()))
	case kind == reflect.Bool && v.Bool():
		return mix(h, 1)
	case kind == reflect.String:
		for _, b := range []byte(v.String()) {
			h = mix(h, uint64(b))
		}
	case kind == reflect.Array:
		for i := range v.Len() {
			h = hash(h, v.Index(i))
		}
	case kind == reflect.Struct:
		for i := range v.NumField() {
			h = hash(h, v.Field(i))
		}
	case kind == reflect.Interface && !v.IsNil():
		h = hash(h, reflect.ValueOf(v.Elem().Type().String()))
		return hash(h, v.Elem())
	}
	return mix(h, 0)
}

// All replaces [maps.All].
func All[M ~map[K]V, K comparable, V any](at Place, m M) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for e := Range(at, m); e.Next(); {
			if !yield(e.Key, e.Value) {
				return
			}
		}
	}
}

// Keys replaces [maps.Keys].
func Keys[M ~map[K]V, K comparable, V any](at Place, m M) iter.Seq[K] {
	return func(yield func(K) bool) {
		All(at, m)(func(key K, _ V) bool { return yield(key) })
	}
}

// Values replaces [maps.Values].
func Values[M ~map[K]V, K comparable, V any](at Place, m M) iter.Seq[V] {
	return func(yield func(V) bool) {
		All(at, m)(func(_ K, value V) bool { return yield(value) })
	}
}
