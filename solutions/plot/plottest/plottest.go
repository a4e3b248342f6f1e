// Package plottest compares measurements and figures with their files in the repository.
package plottest

import (
	"flag"
	"os"
	"runtime"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/require"

	"distlabs/solutions/plot"
)

// Update makes the tests write the files instead of only comparing them.
var Update = flag.Bool("update", false, "write the files of measurements and figures")

// Current fails the test unless a file has the given text. The path is relative to the
// package under test. again is the command that updates the file.
func Current(t *testing.T, file, text, again string) {
	t.Helper()
	if *Update {
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	}
	old, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Empty(t, cmp.Diff(text, string(old)), "%s is out of date: %s", file, again)
}

// Record returns an empty record for a run that the test draws. Until the end of the test it
// allows only one processor, because on two the order of nearly simultaneous events can
// change.
func Record(t *testing.T) *plot.Record {
	before := runtime.GOMAXPROCS(1)
	t.Cleanup(func() { runtime.GOMAXPROCS(before) })
	return new(plot.Record)
}

// Figure fails the test unless a figure of the handouts is up to date. name is the name of
// its file without the extension. The test must be in the folder figures of the lab.
func Figure(t *testing.T, lab, name, svg string) {
	t.Helper()
	again := "go test ./solutions/" + lab + "/figures -run Handout -update"
	Current(t, "../../../handouts/figures/"+name+".svg", svg, again)
}
