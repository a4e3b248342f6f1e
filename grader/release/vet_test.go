package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/goversion"
)

// Only a finding that stops go test in a tested version of Go stops a release.
func TestVetStopsOnlyForGoTest(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	installed, err := exec.LookPath("go")
	require.NoError(t, err)
	bin := t.TempDir()
	script := "#!/bin/sh\n[ $1 != env ] || exec echo $VERSION\nexec '" + installed + "' \"$@\"\n"
	require.NoError(t, os.WriteFile(filepath.Join(bin, "go"), []byte(script), 0o755))
	t.Setenv("PATH", bin+":"+os.Getenv("PATH"))
	const (
		correct     = "package a\n"
		unreachable = "package a\n\nfunc F() { return; F() }\n"
		alwaysTrue  = "package a\n\nfunc F() bool { return F != nil }\n"
		wrongType   = "package a\n\nvar A int = true\n"
	)
	tested := computer.Tested
	for _, c := range []struct {
		code, version, says string
		stops, advises      bool
	}{
		{code: correct, version: "go1.99.0"},
		{code: unreachable, version: tested, says: "\n  a.go:3:20: "},
		{code: alwaysTrue, version: tested, says: "\n  a.go:3:24: ", stops: true},
		{code: alwaysTrue, version: "go1.99.0", says: "\n  a.go:3:24: ", advises: true},
		{code: wrongType, version: "go1.99.0", says: "could not check", advises: true},
	} {
		t.Setenv("VERSION", c.version)
		dir := t.TempDir()
		require.NoError(t, disk.WriteAll(dir, Tree{"go.mod": []byte("module a\n\ngo 1.27.0\n"), "a.go": []byte(c.code)}))
		var out strings.Builder
		err := vet(t.Context(), dir, &out)
		require.Equal(t, c.stops, err != nil, "%+v: %v", c, err)
		if err != nil {
			out.WriteString(err.Error())
		}
		require.Contains(t, out.String(), c.says)
		require.Equal(t, c.says == "", out.Len() == 0, out.String())
		require.Equal(t, c.advises, strings.Contains(out.String(), goversion.PinCommand()), out.String())
	}

	t.Setenv("VERSION", "go1.99.0")
	require.ErrorContains(t, goCommand(t.Context(), t.TempDir(), "build"), goversion.PinCommand())
}
