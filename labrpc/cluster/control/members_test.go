package control_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cluster/control"
)

// member returns a node whose log has these terms, and this configuration.
func member(up bool, terms, servers, former []int) control.Node {
	saved := &control.Saved{Servers: servers, Former: former, Log: &control.Log{Terms: terms}}
	return control.Node{Here: true, Up: up, Measured: &control.Measured{Saved: saved}}
}

func TestMissingMajorities(t *testing.T) {
	const up, down = true, false
	old, recent := []int{1, 1, 1}, []int{1, 2}
	unchanged := func(up bool) control.Node { return member(up, old, nil, nil) }
	for name, c := range map[string]struct {
		nodes []control.Node
		want  []string
	}{
		"two of three": {nodes: []control.Node{unchanged(up), unchanged(down), unchanged(up)}},
		"no log":       {nodes: []control.Node{{Here: true}, {Here: true}, {Here: true, Up: true}}},
		"the only member": {
			nodes: []control.Node{unchanged(down), unchanged(down), member(up, recent, []int{2}, nil)},
		},
		"one of two members": {
			nodes: []control.Node{unchanged(up), unchanged(down), member(up, recent, []int{1, 2}, nil)},
			want: []string{
				"there is no majority of the service's members {1, 2} (2 of 2 nodes needed, 1 running and connected)",
			},
		},
		"during a change": {
			nodes: []control.Node{unchanged(down), unchanged(up), member(up, recent, []int{1, 2}, []int{0, 1})},
			want: []string{"there is no majority of the former members {0, 1}, which the change still needs " +
				"(2 of 2 nodes needed, 1 running and connected)"},
		},
	} {
		s := control.Status{Nodes: c.nodes, Services: control.Divide(3, 0)}
		require.Equal(t, c.want, s.MissingMajorities(), name)
	}
}
