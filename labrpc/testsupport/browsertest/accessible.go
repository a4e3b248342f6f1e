package browsertest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
)

// An Accessible is an element as a screen reader receives it from the browser's accessibility tree.
type Accessible struct {
	Role    string // "none" if screen readers ignore the element
	Name    string
	Value   string // for a slider, the number; Chromium doesn't report aria-valuetext
	Text    string // the text that can be read inside the element, without tooltips
	Focused bool
}

// Accessible returns the first element that matches a selector.
func (p *Tab) Accessible(selector string) Accessible {
	p.t.Helper()
	require.NotZero(p.t, p.Count(selector), "no element matches %s", selector)
	var object struct{ Result struct{ ObjectID string } }
	var element struct{ Node struct{ BackendNodeID int } }
	var tree struct{ Nodes axTree }
	ask := func(reply any, method string, params map[string]any) {
		require.NoError(p.t, json.Unmarshal(p.Do(method, params), reply))
	}
	ask(&object, "Runtime.evaluate", map[string]any{"expression": fmt.Sprintf("document.querySelector(%q)", selector)})
	ask(&element, "DOM.describeNode", map[string]any{"objectId": object.Result.ObjectID})
	ask(&tree, "Accessibility.getFullAXTree", map[string]any{})

	i := slices.IndexFunc(tree.Nodes, func(n axNode) bool { return n.BackendDOMNodeID == element.Node.BackendNodeID })
	if i < 0 {
		return Accessible{Role: "none"}
	}
	n := tree.Nodes[i]
	return Accessible{
		Role:    n.Role.String(),
		Name:    n.Name.String(),
		Value:   n.Value.String(),
		Text:    strings.Join(strings.Fields(tree.Nodes.textOf(n)), " "),
		Focused: n.property("focused") == "true",
	}
}

// An axTree lists the nodes of the accessibility tree, in the format of the DevTools protocol.
type axTree []axNode

func (t axTree) textOf(n axNode) string {
	if n.Role.String() == "StaticText" {
		return n.Name.String()
	}
	var parts []string
	for _, id := range n.ChildIDs {
		if i := slices.IndexFunc(t, func(child axNode) bool { return child.NodeID == id }); i >= 0 {
			parts = append(parts, t.textOf(t[i]))
		}
	}
	return strings.Join(parts, " ")
}

type axNode struct {
	NodeID            string
	BackendDOMNodeID  int
	ChildIDs          []string
	Role, Name, Value axValue
	Properties        []struct {
		Name  string
		Value axValue
	}
}

func (n axNode) property(name string) string {
	for _, p := range n.Properties {
		if p.Name == name {
			return p.Value.String()
		}
	}
	return ""
}

type axValue struct{ Value any }

func (v axValue) String() string {
	if v.Value == nil {
		return ""
	}
	return fmt.Sprint(v.Value)
}
