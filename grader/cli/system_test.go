package cli

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// On Windows, every command with a -sandbox flag asks for WSL 2, and commands that only read reports still work.
func TestRunningSubmissionsNeedsWSL(t *testing.T) {
	line := &commandLine{program: new(Program)}
	var sandboxed []string
	for _, node := range line.newParser().Model.Children {
		command := node.Target.Addr().Interface()
		require.NoError(t, checkSystem("darwin", command), node.Name)
		for _, flag := range node.Flags {
			if flag.Name == "sandbox" {
				sandboxed = append(sandboxed, node.Name)
				require.ErrorIs(t, checkSystem("windows", command), errNeedsWSL, node.Name)
			}
		}
	}
	require.Contains(t, sandboxed, "grade")
	require.NoError(t, checkSystem("windows", new(totalCommand)))
}
