package lint

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Only what a standard package lacks may be newer than the compiler.
func TestExplainVersion(t *testing.T) {
	want := []string{"The grader compiles with go1.26.8, which does not have strings.Newer, sync.WaitGroup.Gone, " +
		"rand.Later. Rewrite any code that relies on a newer version of Go."}
	require.Equal(t, want,
		ExplainVersion([]string{
			"lab1-clocks/a.go:3:1: undefined: strings.Newer",
			"lab1-clocks/a.go:4:1: undefined: strings.Newer",
			"lab1-clocks/a.go:5:1: wg.Gone undefined (type *sync.WaitGroup has no field or method Gone)",
			"lab1-clocks/a.go:6:1: undefined: rand.Later",
			"lab1-clocks/a.go:7:1: undefined: own",
			"lab1-clocks/a.go:8:1: undefined: labrpc.Newer",
			"lab1-clocks/a.go:9:1: undefined: clocksapi.Newer",
		}, "go1.26.8"))
	require.Nil(t, ExplainVersion([]string{"lab1-clocks/a.go:7:1: undefined: own"}, "go1.26.8"))
}
