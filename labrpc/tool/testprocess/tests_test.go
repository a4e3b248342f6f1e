package testprocess_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/simtest"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/switches"
	"distlabs/labrpc/tool/testprocess"
)

// here returns the binary of these tests.
func here(t *testing.T) testprocess.Binary {
	path, err := os.Executable()
	require.NoError(t, err)
	return testprocess.Binary{Path: path}
}

// A process for which no time is left does not start.
func TestNoTimeLeft(t *testing.T) {
	for _, limit := range []time.Duration{-time.Second, 0, 1} {
		tests := testprocess.Tests{Tests: []string{"TestThatIsSkipped"}, Limit: limit, Reach: true}
		r, err := here(t).Test(t.Context(), tests)
		require.NoError(t, err)
		require.True(t, r.Slow)
		require.Equal(t, stack.Timeout, r.Death(testprocess.Code{}).Rule)
	}
}

// child has the name of what a test does in a process that another test has started.
const child = "DISTLABS_TESTRUN"

// TestChild is for the next tests.
func TestChild(t *testing.T) {
	switch os.Getenv(child) {
	case "prints":
		for range 100_000 {
			fmt.Println(strings.Repeat("x", 100))
		}
		fmt.Println("the end")
	case "fails":
		for _, name := range []string{"m", "a", "z"} {
			t.Run(name, func(t *testing.T) {
				simtest.Run(t, simtest.Options{Nodes: 1}, func(w *simtest.World) { w.Failf("Agreement", "subtest %s", name) })
			})
		}
	case "loses":
		require.NoError(t, os.Remove(os.Getenv(switches.Reached)))
	}
}

func runChild(t *testing.T, what string, tests testprocess.Tests) (*testprocess.Record, error) {
	t.Setenv(child, what)
	tests.Tests, tests.Limit = []string{"TestChild"}, time.Minute
	return here(t).Test(t.Context(), tests)
}

// Callers show the diagram beside the first failure, although later subtests have failed too.
func TestTheDiagramIsThatOfTheFirstFailure(t *testing.T) {
	r, err := runChild(t, "fails", testprocess.Tests{Diagram: true, Seeds: []uint64{2, 1, 3}})
	require.NoError(t, err)
	require.Equal(t, "subtest m", r.Results[0].Failure.Text)
	require.Contains(t, string(r.Diagram), "subtest m")
	require.Contains(t, string(r.Trace), "subtest m")
	require.Contains(t, string(r.Trace), `"seed":2,`)
}

// The beginning and the end of a long output remain.
func TestLongOutput(t *testing.T) {
	r, err := runChild(t, "prints", testprocess.Tests{})
	require.NoError(t, err)
	require.Less(t, len(r.Output), 4<<20)
	require.Regexp(t, `^=== RUN   TestChild\nxxx`, r.Output)
	require.Contains(t, r.Output, " bytes omitted ")
	require.Regexp(t, `\nthe end\n--- PASS: TestChild .*\nPASS\n$`, r.Output)
	require.Nil(t, r.Death(testprocess.Code{}))
}

// If it is unknown which statements the tests have reached, this is an error, and not the answer that they have
// reached none.
func TestUnknownStatements(t *testing.T) {
	_, err := runChild(t, "loses", testprocess.Tests{Reach: true})
	require.ErrorIs(t, err, os.ErrNotExist)
	r, err := runChild(t, "", testprocess.Tests{Reach: true})
	require.NoError(t, err)
	require.Empty(t, r.Reached)
}
