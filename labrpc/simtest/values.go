package simtest

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"
)

// Authors of tests easily use the values that come to mind first. A program with a mistake then
// passes, because the mistake needs an empty key or another option. This file defines the unusual
// values, and [Unused] names those that no test uses.

// Texts returns unusual keys, names, contents and commands. All of them differ.
func Texts() []string {
	return []string{
		"", "x", "X", "/x", "x/", "a/../x", " x", "x ", "x,y;z=1:\"2\"|3", "x\ny\tz", "x\x00", "\xff\xfe", "ä",
		"a\u0308", strings.Repeat("long", 20_000),
	}
}

// Numbers returns unusual numbers, in ascending order.
func Numbers() []int { return []int{math.MinInt, -1, 0, 1, math.MaxInt} }

// Vary returns one of at most 20 values. The number of the run selects it, so that 20 runs use all of them: the
// first run of a test uses the first value. The last two digits of the run's seed are this number.
func Vary[V any](t *testing.T, values ...V) V {
	t.Helper()
	return values[processOf(t).seedFor(t)%100%uint64(len(values))]
}

// Rarely returns the first value in the first run of a test and in every fourth one after it, and otherwise the
// second value. It is for hundreds of processes and minutes of waiting, which need much processor time. A
// mistake that depends on them fails in each of these runs, and none of 20 is under the race detector.
func Rarely[V any](t *testing.T, unusual, usual V) V {
	t.Helper()
	return Vary(t, unusual, usual, usual, usual)
}

// An Amount is a number of things, such as clients or keys; see [World.Uses].
type Amount int

// Voters is the size of a group that decides by majority; see [World.Uses]. Among three servers, any other server
// completes a majority, which hides many mistakes.
type Voters int

// A kind is a set of unusual values of one type.
type kind[V any] struct {
	name string
	has  func(V) bool
}

var (
	texts = []kind[string]{
		{"empty", func(s string) bool { return s == "" }},
		{"one byte", func(s string) bool { return len(s) == 1 }},
		{"in capitals", func(s string) bool { return strings.ContainsFunc(s[:min(len(s), 100)], unicode.IsUpper) }},
		{"with separators", func(s string) bool { return strings.ContainsAny(s, " /,;\n") }},
		{"not text", func(s string) bool { return !utf8.ValidString(s) }},
		{"longer than 64 KiB", func(s string) bool { return len(s) > 64<<10 }},
	}
	numbers = []kind[int]{
		{"zero", func(n int) bool { return n == 0 }},
		{"negative", func(n int) bool { return n < 0 }},
		{"the largest", func(n int) bool { return n == math.MaxInt }},
	}
	times = []kind[time.Duration]{
		{"zero", func(d time.Duration) bool { return d == 0 }},
		{"negative", func(d time.Duration) bool { return d < 0 }},
		{"far away", func(d time.Duration) bool { return d.Abs() >= time.Hour }},
	}
	durations = []kind[time.Duration]{
		{"minutes long", func(d time.Duration) bool { return d >= 2*time.Minute }},
	}
	amounts = []kind[Amount]{
		{"one", func(n Amount) bool { return n == 1 }},
		{"hundreds", func(n Amount) bool { return n >= 200 }},
	}
	voters = []kind[Voters]{
		{"one", func(n Voters) bool { return n == 1 }},
		{"five or more", func(n Voters) bool { return n >= 5 }},
	}
)

// Uses records a value that a test uses, so that [Unused] can name the kinds of values that no test uses. The type of
// the value determines its kinds: string, int, time.Duration, [Amount] or [Voters]. what names the value, for example
// "key". For a struct, such as the options of a node, the tests should use at least two values of each exported field.
// The same holds for an Amount and for Voters.
func (w *World) Uses(what string, value any) {
	switch v := value.(type) {
	case string:
		uses(w, what, v, texts)
	case int:
		uses(w, what, v, numbers)
	case time.Duration:
		uses(w, what, v, times)
	case Amount:
		uses(w, what, v, amounts)
		w.Count(fmt.Sprint(usesField, what, ": ", v), 1)
	case Voters:
		uses(w, what, v, voters)
		w.Count(fmt.Sprint(usesField, what, ": ", v), 1)
	default:
		for field, v := range reflect.ValueOf(value).Fields() {
			if !field.IsExported() {
				continue
			}
			text := fmt.Sprint(v)
			if k := v.Kind(); k == reflect.Pointer || k == reflect.Interface {
				text = fmt.Sprint("nil: ", v.IsNil())
			}
			w.Count(usesField+what+"."+field.Name+": "+text, 1)
		}
	}
}

// The beginnings of the names of the counts in a result, as in "uses value key: empty" and
// "uses field Options.Slots: 3".
const (
	usesValue = "uses value "
	usesField = "uses field "
)

func uses[V any](w *World, what string, value V, kinds []kind[V]) {
	first := w.first(use{what, ""})
	for _, k := range kinds {
		if has := k.has(value); has && w.first(use{what, k.name}) {
			w.Count(usesValue+what+": "+k.name, 1)
		} else if first {
			w.Count(usesValue+what+": "+k.name, 0)
		}
	}
}

// A use records that a test has used a value of some kind, or any value if kind is "".
type use struct{ what, kind string }

// first reports whether the run had no such use before.
func (w *World) first(u use) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	before := w.uses[u]
	w.uses[u] = true
	return !before
}

// Unused returns what the tests have not covered, given the counts of their results (see [World.Uses]): the kinds of
// values that were not used, and the fields that never varied. If no field of a struct varied, it returns only the
// struct's name.
func Unused(counts map[string]int64) (missing []string) {
	fields := make(map[string][]string) // the values of each field
	for name, n := range counts {
		if value, ok := strings.CutPrefix(name, usesValue); ok && n == 0 {
			missing = append(missing, value)
		}
		if field, ok := strings.CutPrefix(name, usesField); ok {
			field, value, _ := strings.Cut(field, ": ")
			fields[field] = append(fields[field], value)
		}
	}
	varied := make(map[string]bool) // the structs with a field that had several values
	for field, values := range fields {
		of, _, _ := strings.Cut(field, ".")
		varied[of] = varied[of] || len(values) > 1
	}
	for field, values := range fields {
		if of, _, inStruct := strings.Cut(field, "."); inStruct && !varied[of] {
			missing = append(missing, "other "+of)
		} else if len(values) == 1 {
			missing = append(missing, fmt.Sprintf("%s other than %s", field, values[0]))
		}
	}
	slices.Sort(missing)
	return slices.Compact(missing)
}
