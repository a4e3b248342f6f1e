package testprocess

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Each test soon runs with pauses, however many there are, and the schedules have consecutive seeds.
func TestEachTestHasATurnWithPauses(t *testing.T) {
	all := []string{"A", "B", "C", "D", "E"}
	for n := 1; n <= len(all); n++ {
		tests := append([]string{"A", "A"}, all[:n]...)
		var paused []string
		next := uint64(7)
		for number := range 2 * n {
			if test, q := TurnOf(number, tests, 7); q.Pauses {
				paused = append(paused, test)
			} else {
				require.Equal(t, next, q.Seed)
				next += uint64(q.Runs)
			}
		}
		require.ElementsMatch(t, all[:n], paused)
	}
}
