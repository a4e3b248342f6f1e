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

func TestClosingTime(t *testing.T) {
	zone, err := time.LoadLocation("Europe/Berlin")
	require.NoError(t, err)
	deadline := time.Date(2026, 10, 24, 12, 0, 0, 0, zone) // the next day has 25 hours
	closing := time.Date(2026, 10, 26, 18, 0, 0, 0, zone)
	after := closing.Add(time.Second)
	rule := Late{PerDay: 10, Grace: time.Hour, Until: 54 * time.Hour}
	for name, test := range map[string]struct {
		handin.HandIn
		points int
	}{
		"at closing":       {handin.HandIn{At: closing}, 70},
		"after closing":    {handin.HandIn{At: after}, 0},
		"perhaps before":   {handin.HandIn{At: after, Earliest: closing, Unsure: "a merge"}, 70},
		"certainly after":  {handin.HandIn{At: after, Earliest: after, Unsure: "a merge"}, 0},
		"only a late flag": {handin.HandIn{Marked: true}, 100},
		"no time":          {handin.HandIn{}, 100},
	} {
		test.Deadline = deadline
		g := &Grade{Points: 100}
		g.BeLate(rule.Lateness(test.HandIn))
		require.Equal(t, test.points, g.Points, name)
		require.Equal(t, test.points == 0, g.Lateness.Closed, name)
	}
}
