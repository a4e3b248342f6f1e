package handin

import (
	"path"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin/handintest"
)

// The files of labs 4 and 5 are told apart by their package lines. Both labs have a members.go.
func TestLabsInFoldersOfAnyName(t *testing.T) {
	const raft, kv = "package raft\n", "package kvraft\n"
	archive := func(files ...string) string {
		var entries []handintest.Entry
		for i := 0; i < len(files); i += 2 {
			entries = append(entries, handintest.Entry{Name: files[i], Text: files[i+1], Kind: handintest.File("").Kind})
		}
		return handintest.Packed(t, "a.zip", entries...)
	}
	forms := map[string]map[string]string{
		"folders":    {"lab4/members.go": raft, "lab5/members.go": kv},
		"one named":  {"lab4-raft/members.go": raft, "kv/members.go": kv, "tool/main.go": "package main\n"},
		"nested":     {"members.go": kv, "lab4-final/members.go": raft},
		"together":   {"raft.go": raft, "server.go": kv},
		"archives":   {"a.zip": archive("members.go", raft), "b.zip": archive("x/members.go", kv)},
		"an archive": {"all.zip": archive("a/members.go", raft, "b/members.go", kv)},
	}
	for form, files := range forms {
		class := t.TempDir()
		handintest.Write(t, filepath.Join(class, "ada"), files)
		handintest.Write(t, filepath.Join(class, "ben"), files)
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
