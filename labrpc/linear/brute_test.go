package linear_test

import (
	"flag"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/linear"
)

var small = flag.Int("linear.small", 20_000, "the number of small histories to check")

// An interval is a call of a small history. No two events have the same time.
type interval struct {
	client    int
	in        command
	out       result
	call, ret time.Duration
}

const never = math.MaxInt64 // the return of an open call

// random returns a history of a correct store, in which up to two outputs are
// then changed.
func random(r *rand.Rand, clients, calls int) []interval {
	var hs []interval
	state, at := held{}, time.Duration(0)
	open := make(map[int]int) // the index of each client's running call
	happened := make(map[int]bool)
	for calls > 0 || len(open) > 0 {
		at += time.Millisecond
		client := r.IntN(clients)
		i, busy := open[client]
		switch {
		case !busy && calls > 0:
			calls--
			open[client] = len(hs)
			letter := string(rune('a' + calls%26))
			ops := []command{getX(), getX(), putX(letter), appendX(letter), swapX(int64(r.IntN(3)), "s"), deleteX()}
			hs = append(hs, interval{client: client, in: ops[r.IntN(len(ops))], call: at, ret: never})
		case busy && !happened[i]:
			state, hs[i].out = kv.Step(state, hs[i].in)
			happened[i] = true
		case busy && r.IntN(8) == 0:
			delete(open, client) // the call never returns
		case busy:
			hs[i].ret = at
			delete(open, client)
		}
	}
	for range r.IntN(3) {
		h := &hs[r.IntN(len(hs))]
		switch r.IntN(3) {
		case 0:
			h.out.version = int64(r.IntN(4))
		case 1:
			h.out = hs[r.IntN(len(hs))].out
		case 2:
			h.out.ok = !h.out.ok
		}
	}
	return hs
}

// orders tries all orders of the calls that have begun by a time, and calls found with
// the outputs of each valid one. The output of the call with the index any does not
// matter; -1 is none.
func orders(hs []interval, by time.Duration, any int, found func(outputs []result)) {
	outputs := make([]result, len(hs))
	var place func(state held, done uint)
	place = func(state held, done uint) {
		left := false
		for i, h := range hs {
			left = left || done&(1<<i) == 0 && h.ret <= by
		}
		if !left {
			found(outputs)
			return
		}
	next:
		for i, h := range hs {
			if done&(1<<i) != 0 || h.call > by {
				continue
			}
			for j, g := range hs {
				if done&(1<<j) == 0 && g.ret < h.call {
					continue next // call j has to come first
				}
			}
			then, out := kv.Step(state, h.in)
			if h.ret > by || out == h.out || i == any {
				outputs[i] = out
				place(then, done|1<<i)
			}
		}
	}
	place(held{}, 0)
}

// fits reports whether there is a valid order.
func fits(hs []interval, by time.Duration) (ok bool) {
	orders(hs, by, -1, func([]result) { ok = true })
	return ok
}

// firstWrong returns the index of the call with the first return that fits no order,
// or -1.
func firstWrong(hs []interval) int {
	first := -1
	for i, h := range hs {
		if h.ret != never && (first < 0 || h.ret < hs[first].ret) && !fits(hs, h.ret) {
			first = i
		}
	}
	return first
}

// right returns the outputs with which the wrong call would fit.
func right(hs []interval, wrong int) map[string]bool {
	texts := make(map[string]bool)
	orders(hs, hs[wrong].ret, wrong, func(outputs []result) {
		texts[kv.Output(hs[wrong].in, outputs[wrong])] = true
	})
	return texts
}

// missed returns the latest return before which the wrong call would have had to begin
// in order to fit, or never.
func missed(hs []interval, wrong int) time.Duration {
	late := time.Duration(never)
	for _, h := range hs {
		if h.ret > hs[wrong].call || late != never && h.ret < late {
			continue
		}
		earlier := slices.Clone(hs)
		earlier[wrong].call = h.ret - time.Microsecond
		if fits(earlier, hs[wrong].ret) {
			late = h.ret
		}
	}
	return late
}

// record records a small history.
func record(hs []interval) *scene {
	s := newScene()
	ops := make([]linear.Op[held, command, result], len(hs))
	last := time.Duration(0)
	for _, h := range hs {
		last = max(last, h.call)
		if h.ret != never {
			last = max(last, h.ret)
		}
	}
	for s.at = 0; s.at <= last; s.at += time.Millisecond {
		for i, h := range hs {
			switch s.at {
			case h.call:
				ops[i] = s.Client(h.client).Begin(h.in.key, h.in)
			case h.ret:
				ops[i].End(h.out)
			}
		}
	}
	return s
}

// explained matches the text of a violation. Its groups are the end of the call that
// contradicts the wrong one, if there is one, and the expected outputs.
var explained = regexp.MustCompile(`^.*?(?: although .* at ([0-9.]+s)\. )?Expected (.*)\.$`)

// For small histories, the check finds the same as a test of all orders: the same
// wrong return, expected outputs and missed call.
func TestAsAllOrders(t *testing.T) {
	oneGoroutine(t)
	r := rand.New(rand.NewPCG(1, 2))
	legal, illegal, open := 0, 0, 0
	for n := range *small {
		hs := random(r, 1+r.IntN(4), 1+r.IntN(7))
		wrong, report := firstWrong(hs), record(hs).Check()
		for _, h := range hs {
			if h.ret == never {
				open++
				break
			}
		}
		if wrong < 0 {
			legal++
			require.Equal(t, linear.Legal, report.Verdict, "history %d: %+v", n, hs)
			continue
		}
		illegal++
		require.Equal(t, linear.Illegal, report.Verdict, "history %d: %+v", n, hs)
		require.Equal(t, hs[wrong].ret, report.Breach.At, "history %d: %+v", n, hs)
		match := explained.FindStringSubmatch(report.Breach.Text)
		require.NotNil(t, match, report.Breach.Text)
		if at := missed(hs, wrong); at != never {
			require.Equal(t, fmt.Sprintf("%.3fs", at.Seconds()), match[1],
				"history %d: %s: %+v", n, report.Breach.Text, hs)
		}
		must, named := right(hs, wrong), make(map[string]bool)
		for text := range strings.SplitSeq(match[2], " or ") {
			named[text] = true
		}
		if named["another result"] {
			require.Greater(t, len(must), 3)
			delete(named, "another result")
			maps.DeleteFunc(must, func(text string, _ bool) bool { return !named[text] })
		}
		require.Equal(t, must, named, "history %d: %s: %+v", n, report.Breach.Text, hs)
	}
	t.Logf("%d legal, %d illegal, %d with open calls", legal, illegal, open)
	require.Greater(t, min(legal, illegal, open), *small/10)
}
