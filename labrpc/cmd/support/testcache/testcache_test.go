package testcache

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// module contains a test that declares a program and a folder as the inputs of its child processes.
var module = map[string]string{
	"go.mod":              "module example\n\ngo 1.27.0\n",
	"program/main.go":     "package main\n\nimport \"example/library\"\n\nfunc main() { print(library.Text) }\n",
	"library/library.go":  "package library\n\nimport _ \"embed\"\n\n//go:embed page/text\nvar Text string\n",
	"library/page/text":   "right",
	"unrelated/other.go":  "package unrelated\n",
	"data/below/file.txt": "right",
	"check/check_test.go": `package check

import (
	"testing"

	"example/testcache"
)

func Test(t *testing.T) {
	testcache.Packages(t, "../program")
	testcache.Folders(t, "../data")
}
`,
}

// The go command repeats a test after each change that its child processes could see, and after no other.
func TestChangesRepeatATest(t *testing.T) {
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("there is no go command")
	}
	root := t.TempDir()
	// The go command does not cache a test that has opened a very new file.
	changed := time.Now().Add(-time.Hour)
	write := func(name, text string) {
		path := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
		changed = changed.Add(time.Minute)
		require.NoError(t, os.Chtimes(path, changed, changed))
	}
	test := func() string {
		cmd := exec.Command("go", "test", "-vet=off", "./check")
		cmd.Dir = root
		cmd.Env = append(os.Environ(), "GOFLAGS=", "GOWORK=off")
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
		return string(out)
	}
	source, err := os.ReadFile("testcache.go")
	require.NoError(t, err)
	write("testcache/testcache.go", string(source))
	for name, text := range module {
		write(name, text)
	}
	test()

	for _, change := range []struct {
		file, text string
		repeats    bool
	}{
		{"unrelated/other.go", "package unrelated // changed\n", false},
		{"library/library.go", "package library\n\nimport _ \"embed\"\n\n//go:embed page/text\nvar Text []byte\n", true},
		{"library/new.go", "package library\n", true},
		{"library/page/text", "wrong", true},
		{"data/below/file.txt", "wrong", true},
	} {
		require.Contains(t, test(), "(cached)", "before the change of %s", change.file)
		write(change.file, change.text)
		if change.repeats {
			require.NotContains(t, test(), "(cached)", change.file)
		} else {
			require.Contains(t, test(), "(cached)", change.file)
		}
	}
}
