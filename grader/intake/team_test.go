package intake

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/calendar"
)

// A submission is one day late until the clock shows the time of the deadline again, and two days late after that,
// also if the clocks change in between. Exports write both times with the offset that the zone has then, or in UTC.
func TestDaysLateInAllNights(t *testing.T) {
	for _, name := range []string{
		"Europe/Berlin", "Europe/London", "America/New_York", "Australia/Lord_Howe", "Asia/Tokyo", "UTC",
	} {
		zone, err := time.LoadLocation(name)
		require.NoError(t, err)
		fixed := func(at time.Time) time.Time {
			_, offset := at.Zone()
			return at.In(time.FixedZone("", offset))
		}
		changes := 0
		for day := range 365 {
			at := func(days, hour, minute int) time.Time {
				return time.Date(2026, 1, 1+day+days, hour, minute, 0, 0, zone)
			}
			change := at(2, 0, 0).Sub(at(0, 0, 0)) != 48*time.Hour
			if at(1, 0, 0).Sub(at(0, 0, 0)) != 24*time.Hour {
				changes++
			}
			deadline := at(0, 23, 59)
			for _, tc := range []struct {
				at   time.Time
				days int
			}{
				{at(0, 23, 58), 0},
				{deadline, 0},
				{deadline.Add(1), 1},
				{at(1, 0, 30), 1},
				{at(1, 23, 30), 1},
				{at(1, 23, 59), 1},
				{at(2, 0, 0), 2},
				{at(2, 0, 30), 2},
				{at(2, 23, 59), 2},
				{at(30, 23, 59), 30},
				{at(31, 0, 0), 31},
			} {
				require.Equal(t, tc.days, Source{Deadline: deadline, At: tc.at}.DaysLate(), "%s: %s after %s",
					name, tc.at, deadline)
				if !change && day != 0 {
					continue
				}
				for how, h := range map[string]Source{
					"submission in UTC":       {Deadline: deadline, At: tc.at.UTC()},
					"submission as exported":  {Deadline: deadline, At: fixed(tc.at)},
					"deadline as exported":    {Deadline: fixed(deadline), At: tc.at},
					"deadline in UTC":         {Deadline: deadline.UTC(), At: tc.at},
					"both as exported":        {Deadline: fixed(deadline), At: fixed(tc.at)},
					"submission from far off": {Deadline: deadline, At: tc.at.In(time.FixedZone("", -9*3600))},
				} {
					require.Equal(t, tc.days, h.DaysLate(), "%s, %s: %s after %s", name, how, tc.at, deadline)
				}
			}
		}
		require.Contains(t, []int{0, 2}, changes, name)
	}
}

// A deadline in the hour that is skipped or repeated does not cost more than on other nights, and an extension ends
// at the same time.
func TestDaysLateInTheChangedHour(t *testing.T) {
	for name, nights := range map[string][]string{
		"Europe/Berlin":    {"2026-03-28T02:30", "2026-10-24T02:30"},
		"America/New_York": {"2026-03-07T02:30", "2026-10-31T01:30"},
	} {
		zone, err := time.LoadLocation(name)
		require.NoError(t, err)
		for i, night := range nights {
			deadline, err := time.ParseInLocation("2006-01-02T15:04", night, zone)
			require.NoError(t, err)
			until := deadline.Add(time.Duration(24+i) * time.Hour) // the second time that the clock shows it
			require.Equal(t, until, calendar.ExtraTime{Days: 1}.After(deadline, zone), night)
			require.Equal(t, 1, Source{Deadline: deadline, At: until}.DaysLate(), night)
			require.Equal(t, 2, Source{Deadline: deadline, At: until.Add(1)}.DaysLate(), night)
		}
	}
}
