package why

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
)

func TestSituations(t *testing.T) {
	l := Local{Dir: t.TempDir()}
	folder := filepath.Join(l.Dir, "schedules")
	require.NoError(t, os.Mkdir(folder, 0o777))
	for name, test := range map[string]string{"lost.json": "TestVote9A", "late.json": "TestLate9B"} {
		s := simtest.Schedule{Test: test}
		require.NoError(t, s.Write(filepath.Join(folder, name)))
	}
	require.NoError(t, os.WriteFile(filepath.Join(folder, "unfinished.json"), []byte("{"), 0o666))
	var e Engine
	var err error
	e.Schedules, err = l.Schedules()
	require.NoError(t, err)
	require.Len(t, e.Schedules, 2)
	e.whole = Whole{Parts: []Checked{
		{Name: "9A", Tests: []string{"TestVote9A"}, Reached: []int{3, 5}},
		{Name: "9B", Tests: []string{"TestLate9B"}, Reached: []int{3}, Failure: new(result.Failure)},
	}}
	for number, want := range map[int]int{3: 1, -5: 1, 4: 0} {
		require.Len(t, e.situations([]int{number}), want, "statement %d", number)
	}
}
