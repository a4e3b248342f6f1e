package kvtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/rafttest"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc/trace"
)

// The tests of this lab import the rules of Raft, and some rules of the two labs have the same name.
func TestEachRuleHasItsKind(t *testing.T) {
	check := func(all []trace.Rule, rules trace.Rules) {
		for _, r := range all {
			violation := rules.Broken(r.Name, "")
			require.Equal(t, r.Kind, violation.Kind(), r.Name)
			require.Equal(t, r.Async, violation.Async(), r.Name)
		}
	}
	check(kvtest.AllRules, kvtest.Rules)
	check(rafttest.AllRules, rafttest.Rules)
}
