package main

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// A release may contain only some of the labs. Each lab describes itself.
func TestLabsThatCanRun(t *testing.T) {
	labs, err := readLabs(root)
	require.NoError(t, err)
	names := slices.Sorted(maps.Keys(labs))
	require.Equal(t, []string{"lab2-election", "lab3-chord", "lab4-raft", "lab5-kvraft"}, names)
	for name, a := range labs {
		require.NotEmpty(t, a.Goal, name)
		require.NotEmpty(t, a.Test, name)
	}

	dir := t.TempDir()
	write := func(lab, text string) {
		path := filepath.Join(dir, lab, aboutFile)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	}
	write("lab6-echo", `{"Goal": "leader", "Keeps": true}`)
	labs, err = readLabs(dir)
	require.NoError(t, err)
	require.Equal(t, map[string]about{"lab6-echo": {Goal: "leader", Keeps: true}}, labs)
	write("lab7-typo", `{"Gaol": "leader"}`)
	_, err = readLabs(dir)
	require.ErrorContains(t, err, "lab7-typo")
}

func TestParts(t *testing.T) {
	for _, c := range []struct{ lab, part, chosen, err string }{
		{"lab2-election", "", "2B", ""},
		{"lab2-election", "2c", "2C", ""},
		{"lab2-election", "2A", "", "these parts can: 2B, 2C, 2D"},
		{"lab5-kvraft", "", "", ""},
		{"lab5-kvraft", "5A", "", "labs with several programs"},
	} {
		chosen, err := aboutOf(t, c.lab).choose(c.part)
		require.Equal(t, c.chosen, chosen)
		if c.err == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, c.err)
		}
	}
}
