package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// The grader may have the version of Go in go.mod, where newer functions do not exist.
func TestNewerFunctions(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles programs")
	}
	root := testCourse(t)
	require.NoError(t, os.Mkdir(filepath.Join(root, "lab6-new"), 0o755))
	for name, text := range map[string]string{
		"go.mod":               "module course\n\ngo 1.24.1\n",
		"lab6-new/new.go":      "package new\n\nimport \"sync\"\n\nfunc Start(w *sync.WaitGroup) { w.Go(func() {}) }\n",
		"lab6-new/new_test.go": "package new\n\nimport (\n\t\"sync\"\n\t\"testing\"\n)\n\nfunc TestNew6A(t *testing.T) {\n\tvar w sync.WaitGroup\n\tw.Go(func() {})\n}\n",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(text), 0o666))
	}
	const want = `lab6-new does not compile with go1.24, the version of the course, which the grader may have:\n` +
		`lab6-new/new.go:5:35: sync\.\S*Go requires go1.25 or later .*\n$`
	for _, command := range []string{"test", "lint"} {
		status, printed := runLab(t.Context(), root, command+" lab6-new")
		require.Equal(t, 2, status)
		require.Regexp(t, "^lab "+command+": "+want, printed)
	}
	require.NoError(t, os.WriteFile(filepath.Join(root, "go.mod"), []byte("module course\n\ngo 1.25\n"), 0o666))
	status, printed := runLab(t.Context(), root, "lint lab6-new")
	require.Zero(t, status, printed)
}
