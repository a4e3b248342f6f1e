// Package choices has constructs that WithSeededChoices rewrites. Its tests must pass with and without the rewriting.
package choices

import (
	"fmt"
	"maps"
	"math/rand"
	dice "math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"time"
)

type log struct{ words []string }

func (l *log) add(what ...any) { l.words = append(l.words, fmt.Sprint(what...)) }

func logged[T any](l *log, word string, v T) T {
	l.add(word)
	return v
}

func ready[T any](values ...T) chan T {
	c := make(chan T, len(values)+1)
	for _, v := range values {
		c <- v
	}
	return c
}

// line returns the comment at the end of the caller's line.
func line() string {
	_, file, number, _ := runtime.Caller(1)
	return commentAt(file, number)
}

var commentAt func(file string, line int) string

type (
	numbers chan int
	table   map[string]int
	truth   bool
	node    struct {
		*time.Timer
		beat time.Ticker
	}
)

func first[T any](a, b <-chan T) T {
	select {
	case v := <-a:
		return v
	case v := <-b:
		return v
	}
}

func (l *log) addFirst[T any](a, b <-chan T) {
	select {
	case v := <-a:
		l.add(v)
	case v := <-b:
		l.add(v)
	}
}

func sum[K comparable](m map[K]int) (n int) {
	for _, v := range m {
		n += v
	}
	return n
}

// fixed are programs with only one possible result.
var fixed = []struct {
	want string
	run  func(*log)
}{
	{"a b value c key 7", func(l *log) { // operands in order, and the left side only for the chosen case
		m := make(map[int]int)
		select {
		case m[logged(l, "never", 0)] = <-logged(l, "a", make(chan int)):
		case logged(l, "b", make(chan int)) <- logged(l, "value", 1):
		case m[logged(l, "key", 1)] = <-logged(l, "c", ready(7)):
		}
		l.add(m[1])
	}},
	{"1", func(l *log) { // only one case communicates
		a, b := ready(1), ready(2)
		first(a, b)
		l.add(len(a) + len(b))
	}},
	{"0 false 1 true", func(l *log) {
		closed := make(numbers)
		close(closed)
		for _, c := range []numbers{closed, ready(1)} {
			var n int
			var open truth
			select {
			case n, open = <-c:
			case <-(chan int)(nil):
			}
			l.add(n, open)
		}
	}},
	{"<nil> 4 default", func(l *log) { // the value has the type of the channel's elements
		errs, wide := make(chan error, 1), make(chan float64, 1)
		for range 3 {
			select {
			case errs <- nil:
			case wide <- 1 << 2:
			default:
				l.add(<-errs, <-wide)
				l.add("default")
			}
		}
	}},
	{"send on closed channel", func(l *log) {
		defer func() { l.add(recover()) }()
		c := make(chan int)
		close(c)
		select {
		case c <- 1:
		case <-time.After(1):
		}
	}},
	{"1 2 after end", func(l *log) {
		c := ready(1, 2)
	again:
		select {
		case n := <-c:
			l.add(n)
			if n == 1 {
				goto again
			}
			for {
				break again
			}
		case <-time.After(time.Second):
		}
		l.add("after")
		for {
			select {
			case <-c:
				continue
			case <-time.After(time.Second):
				break
			}
			break
		}
		l.add("end")
	}},
	{"5", func(l *log) { // a select and a receive in an operand
		out := make(chan int, 1)
		select {
		case out <- func() int {
			select {
			case n := <-<-ready(ready(5)):
				return n
			case <-time.After(1):
				return 0
			}
		}():
		case <-time.After(1):
		}
		l.add(<-out)
	}},
	{"operand body after", func(l *log) {
		select {
		case <-time.After(
			time.Second,
		):
		case word := <-ready(
			line(), // operand
		):
			l.add(word)
			l.add(line()) // body
		}
		l.add(line()) // after
	}},
	{"3 3", func(l *log) { // each iteration has its own variables, and the body may declare them again
		var later []func() int
		for key, value := range (table{"a": 1, "b": 2}) {
			key, value := key+"", value+0
			later = append(later, func() int { return len(key) * value })
		}
		l.add(later[0]() + later[1]())
		l.add(sum(map[*int]int{new(int): 1, new(int): 2}))
	}},
	{"a 1 once", func(l *log) {
		var key string
		var value int
		for key, value = range logged(new(log), "", table{"a": 1}) {
		}
		for key = range table(nil) {
		}
		l.add(key, " ", value)
		m := table{"a": 1, "b": 2}
		for m := range m {
			_ = m
		}
		for range m {
		}
		for key := range m {
			clear(m)
			l.add(strings.Replace(key, key, "once", 1))
		}
	}},
	{"2 deferred deferred", func(l *log) {
		n := 0
	outer:
		for _, inner := range map[int]table{1: {"a": 1, "b": 1}, 2: {"c": 1}} {
			defer l.add("deferred")
			for _, v := range inner {
				n += v
				continue outer
			}
		}
		l.add(n)
	}},
	{"[1 2] [a b] 2", func(l *log) {
		m := table{"a": 1, "b": 2}
		values := slices.Collect(maps.Values(m))
		slices.Sort(values)
		l.add(values, slices.Sorted(maps.Keys[table](m)), len(maps.Collect(maps.All(m))))
	}},
	{"7 0s", func(l *log) {
		draw := dice.N[time.Duration]
		l.addFirst[int](nil, ready(7))
		l.add(draw(1))
	}},
	{"0 0s 0 [0]", func(l *log) {
		draw := dice.Int64N
		l.add(draw(1), dice.N(time.Nanosecond), dice.N[uint8](1), dice.Perm(1))
	}},
	{"true false 3s true", func(l *log) {
		start := time.Now()
		n := node{Timer: time.NewTimer(time.Hour)}
		l.add(n.Reset(time.Second))
		time := <-n.C
		l.add(n.Timer.Stop())
		sleep(2)
		l.add(since(start), time.After(start))
	}},
}

var since = time.Since

func sleep(seconds int) {
	for range time.Tick(time.Second) {
		if seconds--; seconds == 0 {
			return
		}
	}
}

// random are programs whose result Go chooses.
var random = map[string]func() any{
	"select": func() any { return first(ready(1), ready(2)) },
	"rand":   func() any { return []any{dice.IntN(9), dice.N(9)} },
	"old":    func() any { return []any{rand.Intn(9), rand.Int63(), rand.Float64(), rand.Perm(3)} },
	"keys":   func() any { return slices.Collect(maps.Keys(table{"a": 1, "b": 2, "c": 3})) },
	"range": func() any {
		for key := range (table{"a": 1, "b": 2, "c": 3}) {
			return key
		}
		return ""
	},
	"timers": func() any {
		select {
		case <-time.After(time.Second):
			return 1
		case <-time.NewTimer(time.Second).C:
			return 2
		}
	},
}
