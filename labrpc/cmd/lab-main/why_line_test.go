package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/why"
)

// What a heading announces follows it.
func TestPartsHaveTheirTables(t *testing.T) {
	c := votes(t, nil)
	var out strings.Builder
	c.term.Out = &out
	st, ok := c.code.At("vote.go", 5, 0)
	require.True(t, ok)
	violated := &result.Failure{
		Cause: result.Violation,
		Rule:  "OneVote",
		Text:  "two votes",
		Why:   "A node votes once.",
	}
	raced := &result.Failure{
		Cause:  result.Raced,
		Text:   "two goroutines use votes at the same time",
		Detail: []string{"vote.go:5 changes it"},
	}
	c.printParts([]why.Answer{
		{Statement: st, Kind: why.Race, Failure: raced},
		{Statement: st, Kind: why.Safety, Test: "TestVote9A", Failure: violated},
		{Statement: st, Kind: why.Nothing, Tried: why.Tried{Tests: 3}},
		{Statement: st, Kind: why.Unreached},
	}, false)
	for paragraph := range strings.SplitSeq(strings.TrimSpace(out.String()), "\n\n") {
		heading, rest, _ := strings.Cut(paragraph, "\n")
		require.Equal(t, strings.HasSuffix(heading, ":"), rest != "", paragraph)
	}
	require.NotContains(t, out.String(), violated.Why, "it is the same for several parts")
}
