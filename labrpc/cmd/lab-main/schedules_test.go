package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
)

const unwritten = "LAB0_UNWRITTEN"

// TestOfAnUnwrittenPart is for the next test.
func TestOfAnUnwrittenPart(t *testing.T) {
	if os.Getenv(unwritten) != "" {
		t.Fatal("this part is not written yet")
	}
}

// The schedules of the lab come first. Those of a part that was not selected count only if its tests pass.
func TestSchedulesOfTheLab(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "schedules"), 0o777))
	write := func(name, test string, requests int) {
		s := simtest.Schedule{Test: test, Seed: 1}
		for range requests {
			s.Steps = append(s.Steps, explore.Step{Kind: explore.Act, Method: "add"}, explore.Step{Kind: explore.Deliver, Method: "Counter.Add", To: 1})
		}
		for i := range s.Steps {
			s.Steps[i].At = explore.Soon
		}
		require.NoError(t, s.Write(filepath.Join(dir, "schedules", name+".json")))
	}
	write("a-passes", "TestThreeRequests", 3)
	write("b-unknown", "TestOfAnotherProgram", 4)
	write("four-requests", "TestThreeRequests", 4)
	l := lab{name: "lab0-counter", root: dir, dir: dir, out: filepath.Join(dir, "out"), self: "lab"}
	search := func(tests ...string) (string, error) {
		printed := new(strings.Builder)
		bin := &binary{path: program, dir: dir, tests: []string{"TestThreeRequests", "TestAnyRequests", "TestOfAnUnwrittenPart"}}
		_, err := session{out: printed}.search(t.Context(), l, bin, tests, nil, 100*time.Millisecond)
		return printed.String(), err
	}
	for _, test := range []string{"TestThreeRequests", "TestAnyRequests"} {
		printed, err := search(test)
		require.ErrorIs(t, err, errFailed, printed)
		require.Contains(t, printed, "the schedule four-requests with the nodes of TestThreeRequests")
		require.Contains(t, printed, "AtMost violated")
	}
	t.Setenv(unwritten, "1")
	printed, err := search("TestAnyRequests")
	require.NoError(t, err, printed)
}

// If several parts were selected, those of which no test passes are left out.
func TestUnwrittenPartsAreLeftOut(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	l := lab{name: "lab9-counter"}
	bin := &binary{path: program, dir: t.TempDir(), tests: []string{"TestUnwritten9A", "TestWritten9A", "TestUnwritten9B"}}
	t.Setenv(unwritten, "1")
	for _, c := range []struct {
		test     string
		selected []string
		want     bool
	}{
		{"TestUnwritten9A", bin.tests, true},
		{"TestUnwritten9B", bin.tests, false},
		{"TestUnwritten9B", []string{"TestUnwritten9B"}, true},
		{"TestWritten9A", []string{"TestUnwritten9B"}, false},
	} {
		written, err := l.written(t.Context(), bin, c.selected, c.test)
		require.NoError(t, err)
		require.Equal(t, c.want, written, "%s of %v", c.test, c.selected)
	}
}

func TestWritten9A(*testing.T) {}

func TestUnwritten9A(t *testing.T) { TestOfAnUnwrittenPart(t) }
func TestUnwritten9B(t *testing.T) { TestOfAnUnwrittenPart(t) }
