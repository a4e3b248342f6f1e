package main

import (
	"flag"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// The help of "lab cluster" lists each action and each flag of this program.
func TestHelpIsComplete(t *testing.T) {
	help, err := os.ReadFile("../lab-main/testdata/scripts/help.txtar") // this script checks the real output
	require.NoError(t, err)
	require.Contains(t, string(help), "-- want/cluster --")
	const inClusterHelp = `(?ms)^-- want/cluster --$.*^  `
	for name := range orders {
		require.Regexp(t, inClusterHelp+name+" ", string(help))
	}
	fs := flag.NewFlagSet("", flag.ContinueOnError)
	new(settings).define(fs)
	fs.VisitAll(func(f *flag.Flag) {
		if setByLab := slices.Contains([]string{"self", "root", "out"}, f.Name); !setByLab {
			require.Regexp(t, inClusterHelp+"-"+f.Name+`\s`, string(help))
		}
	})
}
