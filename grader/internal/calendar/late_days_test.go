package calendar

import (
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/stretchr/testify/require"
)

// The count is exact even beyond the 292 years that a time.Duration can hold.
func TestDistantDays(t *testing.T) {
	for _, name := range []string{"UTC", "America/New_York", "Australia/Lord_Howe"} {
		zone, err := time.LoadLocation(name)
		require.NoError(t, err)
		deadline := time.Date(2026, 11, 30, 23, 59, 0, 0, zone)
		for _, days := range []int{1, 2, 200, 106_751, 106_752, 2_500_000} {
			end := EndOfLateDay(deadline, days)
			require.Equal(t, days, LateDays(end, deadline), name)
			require.Equal(t, days+1, LateDays(end.Add(time.Nanosecond), deadline), name)
		}
	}
}
