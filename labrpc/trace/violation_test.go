package trace_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

func TestBecause(t *testing.T) {
	rule := trace.Rule{Name: "Order", Statement: "Events are ordered.", Explanation: "Others rely on it.", Source: "§3"}
	rules := trace.Explained(rule)
	rule.Statement = "Another lab has a rule of this name."
	trace.Explained(rule)
	require.Equal(t, "Events are ordered. Sort them. (§3)", rules.Broken("Order", "no").Because("Sort them.").Why)
	require.Equal(t, "Events are ordered. Others rely on it. (§3)", rules.Broken("Order", "no").Why)
	require.Equal(t, "Sort them.", rules.Broken("Order", "no").Because("Sort them.").Advice)

	require.Equal(t, "Count. Add 1.", trace.Rules{"Own": "Count."}.Broken("Own", "no").Because("Add 1.").Why)
	require.Equal(t, "Add 1.", rules.Broken("Unknown", "no").Because("Add 1.").Why)
}

func TestShow(t *testing.T) {
	v := trace.Rules{}.BrokenAt("Rule", &trace.Event{ID: 7, Node: 1}, "no")
	v.Show(&trace.Event{ID: 3}, "node %d was first", 2)
	v.Show(&trace.Event{ID: 3}, "node %d was first", 2)
	v.Show(nil, "nothing else happened")
	v.Cite(5, 0, 7)
	require.Equal(t, []string{"node 2 was first", "nothing else happened"}, v.Detail)
	require.Equal(t, []int64{3, 5, 7}, v.Evidence)
}
