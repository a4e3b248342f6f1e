package labcheck

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
)

// A lessonRun is a run of the schedule of a lesson. Moment k follows the step k-1.
type lessonRun struct {
	order.Reply
	names   []string
	moments [][]stopNode
}

// A stop is the picture of an item of a lesson. The script lesson.js of package site draws it.
type stop struct {
	Facts    string        `json:"facts"`
	Messages []stopMessage `json:"messages,omitempty"`
	About    []stopState   `json:"about,omitempty"`  // the states that the facts name
	CutOff   []int         `json:"cutOff,omitempty"` // one side of a partition
	Nodes    []stopNode    `json:"nodes"`

	moment int
}

type stopMessage struct {
	From    int    `json:"from"`
	To      int    `json:"to"`
	Word    string `json:"word"`
	Delayed bool   `json:"delayed,omitempty"`
}

type stopState struct {
	Node int    `json:"node"`
	Key  string `json:"key"`
}

type stopNode struct {
	Down   bool              `json:"down,omitempty"`
	States map[string]string `json:"states,omitempty"`
	Data   map[string]string `json:"data,omitempty"` // of some of the states
}

func lessonRunOf(reply order.Reply) *lessonRun {
	r := &lessonRun{Reply: reply}
	for _, n := range reply.Nodes {
		r.names = append(r.names, n.Name)
	}
	nodes := make([]stopNode, len(r.names))
	for k := range len(reply.Steps) + 1 {
		m := reply.Film.Moments[min(k, len(reply.Film.Moments)-1)] // a step that fails the test has no moment
		for i := range nodes {
			nodes[i].Down = slices.Contains(m.Down, i)
			if states := m.States[i]; states != nil {
				nodes[i].States, nodes[i].Data = make(map[string]string), make(map[string]string)
				for _, s := range states {
					nodes[i].States[s.Key] = s.Value
					if s.Data != "" {
						nodes[i].Data[s.Key] = s.Data
					}
				}
			}
		}
		r.moments = append(r.moments, withDerivedStates(nodes, r.names, reply.Steps[:k], m.At))
	}
	return r
}

// Every picture shows the states in alwaysShown. It shows those in logStates if a fact of the run is about a log. Any
// other state of a node appears with the first fact that names it.
var (
	alwaysShown = []string{"role", "term", "lock", "successors", "stores", "time"}
	logStates   = []string{"log", "applied", "ids"}
)

// stops returns the pictures of items.
func (r *lessonRun) stops(items []string) (stops []stop, err error) {
	from := 0
	shown := alwaysShown
	for _, facts := range items {
		s, ok := r.find(facts, from)
		if !ok {
			return nil, fmt.Errorf("from moment %d on, this is never true: %s", from, facts)
		}
		if slices.ContainsFunc(s.About, func(state stopState) bool { return slices.Contains(logStates, state.Key) }) {
			shown = slices.Concat(alwaysShown, logStates)
		}
		stops = append(stops, s)
		from = s.moment + 1
	}
	var named []stopState
	for _, s := range stops {
		named = append(named, s.About...)
		for i := range s.Nodes {
			isHidden := func(key, _ string) bool {
				return !slices.Contains(shown, key) && !slices.Contains(named, stopState{i, key})
			}
			n := &s.Nodes[i]
			n.States, n.Data = maps.Clone(n.States), maps.Clone(n.Data)
			maps.DeleteFunc(n.States, isHidden)
			maps.DeleteFunc(n.Data, isHidden)
		}
	}
	return stops, nil
}

// find returns the first picture, from a moment on, in which facts are true. Semicolons separate the facts:
//
//	1 lock held              node 1 has this state, as in "until" of a schedule; also "1 down" and "1 up"
//	1 request 2              node 1 has this derived state; see [withDerivedStates]
//	0 to 1 GRANT 1           a message whose summary begins with these words has arrived since the item before
//	delayed 0 to 1 GRANT 1   such a message is in the network
//	0 4 cut off              since the item before, no message has arrived between these nodes and the others
func (r *lessonRun) find(facts string, from int) (stop, bool) {
	for k := from; k < len(r.moments); k++ {
		s := stop{Facts: facts, Nodes: slices.Clone(r.moments[k]), moment: k}
		arrived := slices.DeleteFunc(slices.Clone(r.Steps[max(from-1, 0):k]), func(step explore.Step) bool {
			return step.Kind != explore.Deliver && step.Kind != explore.Duplicate
		})
		isFalse := func(fact string) bool { return !r.add(&s, fact, arrived) }
		if !slices.ContainsFunc(strings.Split(facts, "; "), isFalse) {
			return s, true
		}
	}
	return stop{}, false
}

var (
	messageFact   = regexp.MustCompile(`^(delayed )?(\d+) to (\d+) (.+)`)
	partitionFact = regexp.MustCompile(`^([\d ]+) cut off$`)
	stateFact     = regexp.MustCompile(`^(\d+) (.+)`)
)

// add adds a fact to a stop, and reports whether it is true. The messages have arrived since the stop before.
func (r *lessonRun) add(s *stop, fact string, arrived []explore.Step) bool {
	number := func(digits string) int {
		n, _ := strconv.Atoi(digits) // a pattern has matched them
		return n
	}
	if m := messageFact.FindStringSubmatch(fact); m != nil {
		message := stopMessage{From: number(m[2]), To: number(m[3]), Word: m[4], Delayed: m[1] != ""}
		s.Messages = append(s.Messages, message)
		if !message.Delayed {
			return slices.ContainsFunc(arrived, message.fits)
		}
		return slices.ContainsFunc(r.Film.Choices, func(o explore.Offer) bool {
			return o.First <= s.moment && s.moment <= o.Last && message.fits(o.Step)
		})
	}
	if m := partitionFact.FindStringSubmatch(fact); m != nil {
		for node := range strings.FieldsSeq(m[1]) {
			s.CutOff = append(s.CutOff, number(node))
		}
		return !slices.ContainsFunc(arrived, func(step explore.Step) bool {
			return slices.Contains(s.CutOff, step.From) != slices.Contains(s.CutOff, step.To)
		})
	}
	m := stateFact.FindStringSubmatch(fact)
	return m != nil && s.addState(number(m[1]), m[2])
}

// addState adds a state of a node to those that the stop is about, and reports whether the node has it.
func (s *stop) addState(node int, state string) bool {
	if node >= len(s.Nodes) {
		return false
	}
	if state == "down" || state == "up" {
		return s.Nodes[node].Down == (state == "down")
	}
	for key, value := range s.Nodes[node].States {
		if key+" "+value == state {
			s.About = append(s.About, stopState{node, key})
			return true
		}
	}
	return false
}

// fits reports whether a step is about this message. "GRANT 1" does not fit "GRANT 12".
func (m stopMessage) fits(step explore.Step) bool {
	rest, begins := strings.CutPrefix(step.Summary, m.Word)
	endsWithAWord := rest == "" || strings.ContainsAny(rest[:1], " ,.:(")
	return step.From == m.From && step.To == m.To && begins && endsWithAWord
}

// String lists the steps and what they change, in the form of facts.
func (r *lessonRun) String() string {
	var text strings.Builder
	fmt.Fprintf(&text, "nodes, from 0 on: %s\n", strings.Join(r.names, ", "))
	for k, step := range r.Steps {
		what := cmp.Or(step.Summary, strings.TrimSpace(step.Method+" "+step.Arg))
		fmt.Fprintf(&text, "%3d %7.3fs %-9s %d to %d %s", k+1, step.At.Seconds(), step.Kind, step.From, step.To, what)
		for i, n := range r.moments[k+1] {
			for _, key := range slices.Sorted(maps.Keys(n.States)) {
				if n.States[key] != r.moments[k][i].States[key] {
					fmt.Fprintf(&text, "; %d %s %s", i, key, n.States[key])
				}
			}
		}
		text.WriteString("\n")
	}
	return text.String()
}

func TestFactsFindTheirMoment(t *testing.T) {
	held := map[int][]explore.State{1: {{Key: "lock", Value: "held"}}}
	grant := explore.Step{Kind: explore.Deliver, From: 0, To: 1, Summary: "GRANT 12"}
	run := lessonRunOf(order.Reply{
		Nodes: make([]order.NodeState, 3),
		Steps: []explore.Step{{Kind: explore.Act, From: 2, To: 2}, grant},
		Film: &explore.Film{
			Moments: []explore.Moment{{}, {Down: []int{2}}, {Down: []int{2}, States: held}},
			Choices: []explore.Offer{{Step: grant, First: 1, Last: 1}},
		},
	})
	const never = -1
	for facts, want := range map[string]int{
		"2 up":                                 0,
		"2 down":                               1,
		"delayed 0 to 1 GRANT 12":              1,
		"0 to 1 GRANT; 1 lock held":            2,
		"0 1 cut off; 1 lock held":             2,
		"0 cut off; 1 lock held":               never,
		"0 to 1 GRANT 1":                       never,
		"1 to 0 GRANT":                         never,
		"delayed 0 to 1 GRANT 12; 1 lock held": never,
		"3 up":                                 never,
		"lock held":                            never,
	} {
		s, found := run.find(facts, 0)
		if !found {
			s.moment = never
		}
		require.Equal(t, want, s.moment, facts)
	}
}
