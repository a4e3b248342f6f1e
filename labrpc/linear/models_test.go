package linear_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/labrpc/linear"
)

// A machine is a model whose states, inputs and outputs are strings, with the inputs that a history may use. Values
// repeat often, and most changes return nothing, so the outputs say little about the order.
type machine struct {
	linear.Model[string, string, string]
	inputs []string
}

// machines holds functions that return a machine of each kind.
var machines = map[string]func(*rand.Rand) machine{
	"register": func(*rand.Rand) machine { return register("read", "read", "write a", "write b", "write c") },
	"register with ReadOnly": func(*rand.Rand) machine {
		m := register("read", "read", "write a", "write b", "swap a b")
		m.ReadOnly = func(in, out string) bool { return in == "read" || out == "no" }
		return m
	},
	"compare-and-swap": func(*rand.Rand) machine {
		return register("read", "write a", "write b", "swap a b", "swap b a", "swap a a", "swap b c")
	},
	"set":    func(*rand.Rand) machine { return stringSet() },
	"queue":  func(*rand.Rand) machine { return queue() },
	"random": randomMachine,
}

func register(inputs ...string) machine {
	m := machine{inputs: inputs}
	m.Init = "a"
	m.Step = func(state, in string) (next, out string) {
		switch words := strings.Fields(in); {
		case words[0] == "read":
			return state, state
		case words[0] == "write":
			return words[1], "ok"
		case words[1] == state:
			return words[2], "ok"
		}
		return state, "no"
	}
	return m
}

// stringSet returns a set whose state has a place for each of the elements 0 and 1.
func stringSet() machine {
	m := machine{inputs: []string{"add 0", "add 1", "remove 0", "remove 1", "has 0", "has 1", "list 0"}}
	m.Init = "--"
	m.Step = func(state, in string) (next, out string) {
		op, element, _ := strings.Cut(in, " ")
		i := element[0] - '0'
		switch op {
		case "add":
			return state[:i] + element + state[i+1:], "ok"
		case "remove":
			return state[:i] + "-" + state[i+1:], "ok"
		case "has":
			return state, strconv.FormatBool(state[i] != '-')
		}
		return state, state
	}
	return m
}

// queue returns a queue that silently discards an element if it already holds three.
func queue() machine {
	m := machine{inputs: []string{"put a", "put b", "take", "take"}}
	m.Init = ">"
	m.Step = func(state, in string) (next, out string) {
		if element, ok := strings.CutPrefix(in, "put "); ok {
			return (state + element)[:min(len(state)+1, 4)], "ok"
		}
		if state == ">" {
			return state, "empty"
		}
		return ">" + state[2:], state[1:2]
	}
	return m
}

// randomMachine draws the next state and the output for each state and input.
func randomMachine(r *rand.Rand) machine {
	m := machine{inputs: []string{"i", "j", "k", "l"}[:2+r.IntN(3)]}
	states, outputs := 2+r.IntN(4), 2+r.IntN(2)
	table := make(map[[2]string][2]string)
	for state := range states {
		for _, in := range m.inputs {
			next := []int{state, r.IntN(states), r.IntN(states)}[r.IntN(3)]
			table[[2]string{fmt.Sprint("s", state), in}] = [2]string{fmt.Sprint("s", next), fmt.Sprint("o", r.IntN(outputs))}
		}
	}
	m.Init = "s0"
	m.Step = func(state, in string) (next, out string) {
		entry := table[[2]string{state, in}]
		return entry[0], entry[1]
	}
	return m
}

// A span is a call of a machine. Its client has the same number as the call, and no two events have the same time.
type span struct {
	number    int
	in, out   string
	call, ret time.Duration
}

// draw returns a history of a correct machine with at most width calls running at once. Some calls stay open, with or
// without an effect, and up to two outputs are then replaced.
func (m machine) draw(r *rand.Rand, width, calls int) (spans []span) {
	state, at := m.Init, time.Duration(0)
	var running []int
	for len(spans) < calls || len(running) > 0 {
		at += time.Millisecond
		i := r.IntN(width)
		if i >= len(running) {
			if len(spans) < calls {
				running = append(running, len(spans))
				spans = append(spans, span{number: len(spans), in: m.inputs[r.IntN(len(m.inputs))], call: at, ret: never})
			}
			continue
		}
		switch s := &spans[running[i]]; {
		case r.IntN(2*calls) == 0:
			running = slices.Delete(running, i, i+1)
		case s.out == "":
			state, s.out = m.Step(state, s.in)
		default:
			s.ret = at
			running = slices.Delete(running, i, i+1)
		}
	}
	for range r.IntN(3) {
		s, other := &spans[r.IntN(calls)], m.Init
		for range r.IntN(4) {
			other, _ = m.Step(other, m.inputs[r.IntN(len(m.inputs))])
		}
		_, s.out = m.Step(other, s.in)
	}
	return spans
}

// check records the calls in a history and checks it.
func (m machine) check(spans []span) *linear.Report {
	var now time.Duration
	h := linear.NewHistory(m.Model, func() time.Duration { return now })
	events := make(map[time.Duration]func())
	for _, s := range spans {
		events[s.call] = func() {
			op := h.Client(s.number).Begin("x", s.in)
			if s.ret != never {
				events[s.ret] = func() { op.End(s.out) }
			}
		}
	}
	for ; len(events) > 0; now += time.Millisecond {
		if event := events[now]; event != nil {
			event()
			delete(events, now)
		}
	}
	return h.Check()
}

// hasOrder tries all orders of the calls, starting from a state.
func (m machine) hasOrder(state string, spans []span) bool {
	if !slices.ContainsFunc(spans, func(s span) bool { return s.ret != never }) {
		return true
	}
	for i, s := range spans {
		if slices.ContainsFunc(spans, func(earlier span) bool { return earlier.ret < s.call }) {
			continue
		}
		next, out := m.Step(state, s.in)
		if (s.ret == never || out == s.out) && m.hasOrder(next, slices.Concat(spans[:i], spans[i+1:])) {
			return true
		}
	}
	return false
}
