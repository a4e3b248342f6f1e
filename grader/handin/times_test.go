package handin

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestTimesAsPeopleWriteThem(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	require.NoError(t, err)
	for written, want := range map[string]string{
		"2026-11-30T23:59":           "2026-11-30T23:59:59.999999999+01:00",
		"2026-11-30 23:59":           "2026-11-30T23:59:59.999999999+01:00",
		"2026-11-30T23:59:00":        "2026-11-30T23:59:00+01:00",
		"2026-11-30T23:59:00Z":       "2026-11-30T23:59:00Z",
		"2026-11-30 23:59 UTC":       "2026-11-30T23:59:59.999999999Z",
		"2026-11-30 23:59:30 -0800":  "2026-11-30T23:59:30-08:00",
		"2026-11-30T23:59:30.5Z":     "2026-11-30T23:59:30.5Z",
		"2026-07-30":                 "2026-07-30T23:59:59.999999999+02:00",
		"30.11.2026 23:59":           "2026-11-30T23:59:59.999999999+01:00",
		"11/30/2026 11:59 PM":        "2026-11-30T23:59:59.999999999+01:00",
		"30/11/2026":                 "2026-11-30T23:59:59.999999999+01:00",
		"11/11/2026":                 "2026-11-11T23:59:59.999999999+01:00",
		" Nov 30,  2026, 11:59PM":    "2026-11-30T23:59:59.999999999+01:00",
		"30 November 2026 at 23:59":  "",
		"3/4/2026":                   "",
		"3/4/2026 12:00":             "",
		"30.11.26":                   "2026-11-30T23:59:59.999999999+01:00",
		"11/30/26 11:59 pm":          "2026-11-30T23:59:59.999999999+01:00",
		"30-11-26":                   "2026-11-30T23:59:59.999999999+01:00",
		"30 Nov 26":                  "2026-11-30T23:59:59.999999999+01:00",
		"Monday, November 30, 2026":  "2026-11-30T23:59:59.999999999+01:00",
		"3-4-26":                     "",
		"3/4/26":                     "",
		"tomorrow":                   "",
		"2026-02-30":                 "",
		"2026-11-30T23:59 somewhere": "",
	} {
		got, err := ParseDeadline(written, berlin)
		if want == "" {
			require.Error(t, err, written)
			require.Contains(t, err.Error(), "use the format 2026-11-30T23:59", written)
			continue
		}
		require.NoError(t, err, written)
		right, err := time.Parse(time.RFC3339Nano, want)
		require.NoError(t, err)
		require.True(t, got.Equal(right), "%s: %s", written, got)
	}
}

func TestLengthsAsPeopleWriteThem(t *testing.T) {
	for written, want := range map[string]extraTime{
		"48h":                 {exact: 48 * time.Hour},
		"1h30m":               {exact: 90 * time.Minute},
		"90 min":              {exact: 90 * time.Minute},
		"2d":                  {days: 2},
		"2 days":              {days: 2},
		"2\u00a0days":         {days: 2},
		"1 Week":              {days: 7},
		"1 week and 12 hours": {days: 7, exact: 12 * time.Hour},
		"1 day, 6h":           {days: 1, exact: 6 * time.Hour},
	} {
		got, err := parseExtraTime(written)
		require.NoError(t, err, written)
		require.Equal(t, want, got, written)
	}
	for _, written := range []string{"", "2", "-2d", "2 dozen", "a week", "2026-11-30", "2 days later"} {
		_, err := parseExtraTime(written)
		require.Error(t, err, written)
	}
}

// A week ends at the same hour even if the clocks change.
func TestDaysAreThoseOfTheCalendar(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	require.NoError(t, err)
	deadline := time.Date(2026, 10, 20, 23, 59, 0, 0, berlin)
	require.Equal(t, "2026-10-27 23:59 CET",
		extraTime{days: 7}.after(deadline.UTC(), berlin).Format("2006-01-02 15:04 MST"))
	require.Equal(t, "2026-10-27 22:59 CET",
		extraTime{exact: 7 * 24 * time.Hour}.after(deadline, berlin).Format("2006-01-02 15:04 MST"))
}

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
				require.Equal(t, tc.days, HandIn{Deadline: deadline, At: tc.at}.DaysLate(), "%s: %s after %s",
					name, tc.at, deadline)
				if !change && day != 0 {
					continue
				}
				for how, h := range map[string]HandIn{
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
			require.Equal(t, until, extraTime{days: 1}.after(deadline, zone), night)
			require.Equal(t, 1, HandIn{Deadline: deadline, At: until}.DaysLate(), night)
			require.Equal(t, 2, HandIn{Deadline: deadline, At: until.Add(1)}.DaysLate(), night)
		}
	}
}

// One date of a list can decide the order of day and month for all.
func TestOrderOfDayAndMonth(t *testing.T) {
	for other, want := range map[string]string{
		"12/13/2026 12:00":    "2026-12-04",
		"13/12/26":            "2026-04-12",
		"12/12/2026":          "",
		"13.12.2026":          "",
		"2 days":              "",
		"12/13/26 ; 13/12/26": "",
	} {
		at, err := orderIn(append(strings.Split(other, " ; "), "12/4/26")).parse("12/4/26", time.UTC)
		if want == "" {
			require.ErrorContains(t, err, "could mean 12 April 2026 or 4 December 2026", other)
			continue
		}
		require.NoError(t, err, other)
		require.Equal(t, want, at.Format(time.DateOnly), other)
	}
}
