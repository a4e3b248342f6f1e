package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const firstSuite = `package lab

const servers = 3

func start() { run(servers) }

func TestA(t *testing.T) { start(); crash(1) }
func TestB(t *testing.T) { start(); crash(2) }
func TestC(t *testing.T) { crash(3) }
func TestWithoutARow(t *testing.T) { crash(4) }
`

func TestEachVersionOfADeclarationRunsOnce(t *testing.T) {
	dir := t.TempDir()
	table := filepath.Join(dir, "labs.go")
	require.NoError(t, os.WriteFile(table, []byte(`"TestA", "TestB", "TestC"`), 0o644))
	for _, tc := range []struct {
		name     string
		old, new string
		want     []string
	}{
		{name: "the first suite", want: []string{"TestA", "TestB", "TestC"}},
		{name: "the same suite"},
		{name: "a comment and an empty line", old: "crash(3)", new: "\n\n// Why.\ncrash(3)\n"},
		{name: "a changed test", old: "crash(2)", new: "crash(5)", want: []string{"TestB"}},
		{name: "a constant that a helper uses", old: "servers = 3", new: "servers = 5", want: []string{"TestA"}},
		{name: "a test that the table lacks", old: "crash(4)", new: "crash(5)"},
	} {
		file := filepath.Join(dir, "lab_test.go")
		require.NoError(t, os.WriteFile(file, []byte(strings.Replace(firstSuite, tc.old, tc.new, 1)), 0o644))
		selected, err := newTests(filepath.Join(dir, "seen.json"), table, []string{file})
		require.NoError(t, err)
		require.Equal(t, tc.want, selected, tc.name)
	}
}
