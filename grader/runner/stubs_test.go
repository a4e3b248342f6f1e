package runner

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

// A stub that is solved in part is found, also if it still has the comment of a stub.
func TestSolved(t *testing.T) {
	course := toyCourse(t)
	root := t.TempDir()
	require.NoError(t, os.CopyFS(root, os.DirFS(course.Root)))
	course.Root = root
	files, err := course.Solved(&course.Labs[1])
	require.NoError(t, err)
	require.Empty(t, files)
	text := "package toy\n\nfunc Greet(name string) string {\n\t// Your code here (0B).\n" +
		"\tgreeting := Greeting + name\n\treturn greeting\n}\n"
	require.NoError(t, os.WriteFile(course.Path("lab0-toy/greet.go"), []byte(text), 0o644))
	files, err = course.Solved(&course.Labs[1])
	require.NoError(t, err)
	require.Equal(t, []string{"lab0-toy/greet.go"}, files)
}
