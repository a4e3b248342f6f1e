package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/tool/why"
)

func TestHasPart(t *testing.T) {
	l, parts := lab.Lab{Name: "lab4-raft"}, []why.Part{{Name: "4A"}, {Name: "4B"}}
	require.NoError(t, checkPart(l, parts, "4B"))
	require.EqualError(t, checkPart(l, parts, "4Z"), "lab4-raft has no part 4Z; the parts are: 4A, 4B")
}
