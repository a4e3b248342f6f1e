package rafttest_test

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/rafttest"
)

// If this test were in package solotest, Go would compile rafttest once more for it.
func TestSolotestNamesTheLabsRules(t *testing.T) {
	source, err := os.ReadFile("../internal/solotest/names.go")
	require.NoError(t, err)
	names := regexp.MustCompile(`= "(\w+)"`).FindAllStringSubmatch(string(source), -1)
	require.NotEmpty(t, names)
	for _, name := range names {
		require.Contains(t, rafttest.Rules, name[1])
	}
}
