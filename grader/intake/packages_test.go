package intake

import (
	"fmt"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// The files of labs 4 and 5 are told apart by their package lines. Both labs have a members.go.
func TestLabsInFoldersOfAnyName(t *testing.T) {
	const raft, kv = "package raft\n", "package kvraft\n"
	archive := func(files ...string) string {
		var entries []intaketest.Entry
		for i := 0; i < len(files); i += 2 {
			entries = append(entries, intaketest.Entry{Name: files[i], Text: files[i+1], Kind: intaketest.File("").Kind})
		}
		return intaketest.Packed(t, "a.zip", entries...)
	}
	forms := map[string]map[string]string{
		"folders":    {"lab4/members.go": raft, "lab5/members.go": kv},
		"one named":  {"lab4-raft/members.go": raft, "kv/members.go": kv, "tool/main.go": "package main\n"},
		"nested":     {"members.go": kv, "lab4-final/members.go": raft},
		"together":   {"raft.go": raft, "server.go": kv},
		"in lab 4":   {"lab4-raft/raft.go": raft, "lab4-raft/server.go": kv},
		"swapped":    {"lab5-kvraft/members.go": raft, "lab4-raft/members.go": kv},
		"misnamed":   {"raft/members.go": raft, "lab4-raft/members.go": kv},
		"archives":   {"a.zip": archive("members.go", raft), "b.zip": archive("x/members.go", kv)},
		"an archive": {"all.zip": archive("a/members.go", raft, "b/members.go", kv)},
	}
	for form, files := range forms {
		class := t.TempDir()
		intaketest.Write(t, filepath.Join(class, "ada"), files)
		intaketest.Write(t, filepath.Join(class, "ben"), files)
		for _, labs := range [][]string{{"lab5-kvraft", "lab4-raft"}, {"lab4-raft"}} {
			for at, students := range map[string]int{class: 2, filepath.Join(class, "ada"): 1} {
				found, _, err := Discover([]string{at}, labs)
				require.NoError(t, err, form)
				require.Len(t, found, students, form)
				tree, _, err := found[0].Read(nil)
				require.NoError(t, err, form)
				require.Len(t, tree.Go, len(labs), form)
				for name, text := range tree.Go {
					require.Equal(t, "package "+packageOf(tree.Labs[path.Dir(name)])+"\n", string(text), form)
				}
			}
		}
	}
}

// A solution that a release has handed out is not the student's work, even if no other file has the lab's package.
func TestOurSolutionIsNotFoundByItsPackage(t *testing.T) {
	for _, own := range []string{"server.go", "lab4-raft/server.go"} {
		dir := t.TempDir()
		intaketest.Write(t, dir, map[string]string{own: "package kvraft\n", "reference/lab4-raft/raft.go": "package raft\n"})
		tree, err := readTree([]string{"lab4-raft"}, dir)
		require.NoError(t, err)
		require.Empty(t, tree.Go, own)
	}
}

// Large files outside the lab's folder do not cut off a file of the lab.
func TestSearchForPackagesLeavesFilesWhole(t *testing.T) {
	large := "package raft\n" + strings.Repeat("\n", maxFile-1000)
	files := map[string]string{"lab4-raft/raft.go": large}
	for i := range maxAllFiles / maxFile {
		files[fmt.Sprintf("a/%d.go", i)] = large
	}
	dir := t.TempDir()
	intaketest.Write(t, dir, files)
	tree, err := readTree([]string{"lab4-raft"}, dir)
	require.NoError(t, err)
	require.Equal(t, len(large), len(tree.Go["lab4-raft/raft.go"]))
}

// A copy of the lab in the student's project counts only if there is no other.
func TestAProjectDoesNotHideTheLab(t *testing.T) {
	for _, want := range []string{"myraft/raft.go", "project/raft.go"} {
		dir := t.TempDir()
		intaketest.Write(t, dir, map[string]string{"project/raft.go": "package raft\n", want: "package raft\n"})
		tree, err := readTree([]string{"lab4-raft"}, dir)
		require.NoError(t, err)
		require.Len(t, tree.Go, 1)
		require.Contains(t, tree.Go, want)
	}
}

// Canvas numbers the second members.go as if it were a newer version of the first.
func TestCanvasKeepsBothLabsFilesOfOneName(t *testing.T) {
	const raft, kv, old = "package raft\n", "package kvraft\n", "// old\n"
	notes := intaketest.Packed(t, "notes.zip", intaketest.File("notes.txt"))
	for form, uploads := range map[string][]string{
		"lab 4 first":     {"members.go", raft, "members-1.go", kv},
		"lab 5 first":     {"members.go", kv, "members-1.go", raft},
		"both numbered":   {"members-1.go", raft, "members-2.go", kv},
		"a newer version": {"members.go", raft + old, "members-1.go", kv, "members-2.go", raft},
		"with an archive": {"members.go", raft, "members-1.go", kv, "notes.zip", notes},
	} {
		export := t.TempDir()
		for i := 0; i < len(uploads); i += 2 {
			intaketest.Write(t, export, map[string]string{fmt.Sprintf("adlerada_7001_%d_%s", 9000+i, uploads[i]): uploads[i+1]})
		}
		for _, labs := range [][]string{{"lab5-kvraft", "lab4-raft"}, {"lab4-raft"}} {
			found, _, err := Discover([]string{export}, labs)
			require.NoError(t, err, form)
			tree, _, err := found[0].Read(nil)
			require.NoError(t, err, form)
			require.Len(t, tree.Go, len(labs), form)
			for name, text := range tree.Go {
				require.Equal(t, "members.go", path.Base(name), form)
				require.Equal(t, "package "+packageOf(tree.Labs[path.Dir(name)])+"\n", string(text), form)
			}
		}
	}
}
