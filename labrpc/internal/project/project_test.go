package project

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestAProjectBuildsOnTheLabsThatItImports(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, os.CopyFS(root, fstest.MapFS{
		"lab1-clocks/lamport.go": {Data: []byte(`import "distlabs/lab3-chord"`)},
		"lab2-election/bully.go": {},
		"lab3-chord/chord.go":    {},
		"lab4-raft/raft.go":      {},
		"lab5-kvraft/server.go":  {},
		"project/bank.go":        {Data: []byte(`import "distlabs/lab1-clocks/clocksapi"`)},
		"project/bank_test.go":   {Data: []byte(`import election "distlabs/lab2-election"`)},
		"project/store/store.go": {Data: []byte(`import "distlabs/lab5-kvraft"`)},
	}))
	require.Equal(t, []string{"project", "lab2-election", "lab4-raft", "lab5-kvraft"}, Folders(filepath.Join(root, Folder)))
	require.Equal(t, []string{"lab1-clocks"}, Folders(filepath.Join(root, "lab1-clocks")))
}
