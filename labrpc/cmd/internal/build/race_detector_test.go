package build

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// The advice fits the system. A distribution that is not known may name one that it is like.
func TestInstallCompiler(t *testing.T) {
	for _, tc := range []struct{ system, release, want string }{
		{"linux", "NAME=\"Debian GNU/Linux\"\nID=debian\n", "apt install"},
		{"linux", "ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", "apt install"},
		{"linux", "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n", "dnf install"},
		{"linux", "ID=\"opensuse-tumbleweed\"\nID_LIKE=\"opensuse suse\"\n", "zypper install"},
		{"linux", "ID=manjaro\r\nID_LIKE=arch\r\n", "pacman -S"},
		{"linux", "VERSION_ID=debian\n", "package manager to get gcc"},
		{"linux", "", "package manager to get gcc"},
		{"windows", "", "winget install"},
		{"darwin", "", "xcode-select --install"},
	} {
		require.Contains(t, installCompiler(tc.system, tc.release), tc.want, "%s with %q", tc.system, tc.release)
	}
}

func TestWhyNoDetector(t *testing.T) {
	const noCgo = "go: -race requires cgo; enable cgo by setting CGO_ENABLED=1"
	t.Setenv("PATH", t.TempDir())
	require.ErrorContains(t, whyNoDetector(noCgo), "needs a C compiler")
	require.ErrorContains(t, whyNoDetector("go: -race is not supported on windows/arm64"),
		"Go has no race detector for ")
	require.ErrorIs(t, whyNoDetector(noCgo), ErrNoDetector)
	require.NotErrorIs(t, errors.New("another error"), ErrNoDetector)
}

// A student who has a C compiler is told how to use it, not how to install it.
func TestAdviceForAnInstalledCompiler(t *testing.T) {
	const missing = "# runtime/cgo\n" + `cgo: C compiler "conda-cc" not found: exec: "conda-cc": not found in $PATH`
	for _, tc := range []struct{ installed, variable, out, want string }{
		{"gcc", "", missing, "conda-cc; to use gcc instead, run: go env -w CC=gcc"},
		{"clang", "", missing, "go env -w CC=clang"},
		{"gcc", "conda-cc", missing, "variable CC to gcc"},
		{"gcc", "icc", "no licence", "variable CC to gcc"},
		{"gcc", "gcc", "stdlib.h is missing", "to install one"},
		{"make", "", missing, "to install one"},
	} {
		dir := t.TempDir()
		for _, suffix := range []string{"", ".exe"} {
			require.NoError(t, os.WriteFile(filepath.Join(dir, tc.installed+suffix), nil, 0o777))
		}
		t.Setenv("PATH", dir)
		t.Setenv("CC", tc.variable)
		require.ErrorContains(t, whyNoDetector(tc.out), tc.want)
	}
}
