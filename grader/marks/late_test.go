package marks

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin"
)

// A submission that may have been on time loses nothing, and has no time.
func TestLatenessThatIsOpen(t *testing.T) {
	deadline := time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	rule := Late{PerDay: 10, Grace: time.Hour}
	for earliest, cost := range map[time.Duration]int{-time.Hour: 0, time.Minute: 0, 2 * time.Hour: 20} {
		h := handin.HandIn{Deadline: deadline, At: deadline.Add(30 * time.Hour), Unsure: "a merge"}
		h.Earliest = deadline.Add(earliest)
		got := rule.Lateness(h)
		require.Equal(t, cost, got.Cost, earliest)
		require.Equal(t, cost > 0, got.Late, earliest)
		require.Equal(t, cost > 0, got.HandedIn != "", earliest)
	}
}
