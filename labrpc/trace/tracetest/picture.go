package tracetest

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"

	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// A Node is a node in the last picture of a diagram.
type Node struct {
	Name    string
	Down    bool
	Played  bool              // the test plays the node
	NotRead string            // why the states may be missing or out of date, or ""
	States  map[string]string // by key
	Sources map[string]string // by key; a state that was read from the node has none
}

var pageData = regexp.MustCompile(`(?s)<script[^>]* id="data"[^>]*>(.*?)</script>`)

// LastPicture returns the nodes as a diagram shows them at its violation, or at the end of a run that has passed. It
// leaves out the states that the nodes report themselves through Env.State.
func LastPicture(diagram []byte) ([]Node, error) {
	var page struct {
		Nodes, Words []string
		Violation    int
		States       [][6]int
		Down         []int
		Events       []struct {
			ID   int
			Node *int
			Kind string
		}
	}
	if err := readData(diagram, &page); err != nil {
		return nil, err
	}
	nodes := make([]Node, len(page.Nodes))
	for i, name := range page.Nodes {
		nodes[i] = Node{Name: name, States: make(map[string]string), Sources: make(map[string]string)}
	}
	setDown := func(node int, down bool) {
		if node >= 0 && node < len(nodes) {
			nodes[node].Down = down
		}
	}
	for _, node := range page.Down {
		setDown(node, true)
	}
	if page.Violation >= 0 {
		page.Events = page.Events[:page.Violation+1]
	}
	last := 0
	for _, e := range page.Events {
		last = max(last, e.ID)
		if e.Node != nil && (e.Kind == "crash" || e.Kind == "restart") {
			setDown(*e.Node, e.Kind == "crash")
		}
	}
	for _, s := range page.States {
		if s[0] <= last && s[1] < len(nodes) {
			nodes[s[1]].set(page.Words[s[2]], page.Words[s[3]], page.Words[s[4]])
		}
	}
	return nodes, nil
}

// Marks returns what the picture of a diagram's violation points at.
func Marks(diagram []byte) ([]about.Mark, error) {
	var page struct{ Marks []about.Mark }
	err := readData(diagram, &page)
	return page.Marks, err
}

func readData(diagram []byte, page any) error {
	match := pageData.FindSubmatch(diagram)
	if match == nil {
		return errors.New("the page is not a diagram")
	}
	if err := json.Unmarshal(match[1], page); err != nil {
		return fmt.Errorf("read the diagram's data: %w", err)
	}
	return nil
}

func (n *Node) set(key, value, source string) {
	delete(n.Sources, key)
	switch {
	case key == trace.PlayedKey:
		n.Played = true
	case key == trace.NotReadKey:
		n.NotRead = value
	case value == "":
		delete(n.States, key)
	default:
		n.States[key] = value
		if source != "" {
			n.Sources[key] = source
		}
	}
}
