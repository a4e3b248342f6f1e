package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/store"
)

var graderLine = regexp.MustCompile(`(?m)^(?:exec "\S*/|ExecStart=\S*/)?grader"? ([a-z].*)$`)

// The commands on the page about several computers exist, with these flags.
func TestThePageOnManyMachines(t *testing.T) {
	page, err := os.ReadFile("docs/many-machines.md")
	require.NoError(t, err)
	t.Setenv(store.AddressVariable, "postgres://db/grades")
	lines := graderLine.FindAllStringSubmatch(string(page), -1)
	require.Len(t, lines, 6)
	for _, m := range lines {
		line, _, _ := strings.Cut(m[1], "#")
		parsed := new(commandLine)
		require.NoError(t, parsed.parse(newParser(&parsed.commands), strings.Fields(line)), line)
	}
}

// The address of the database is not printed if the commands read it from the variable.
func TestAddressFlag(t *testing.T) {
	const address = "postgres://grader:secret@db/grades"
	require.Equal(t, " -db postgres://grader:xxxxx@db/grades", addressFlag(address))
	t.Setenv(store.AddressVariable, address)
	require.Empty(t, addressFlag(address))
}
