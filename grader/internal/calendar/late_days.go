// Package calendar parses deadlines and the lengths of extensions, and counts late days. It also compares times without
// regard to their zones, and allows for the imprecise times of files.
package calendar

import (
	"slices"
	"time"
)

const day = 24 * time.Hour

// LateDays returns the late day that a time falls on, or 0 if it is on time. Late days are calendar days: one ends when
// the clock shows the deadline's time of day again, so it can last 23 or 25 hours.
func LateDays(at, deadline time.Time) int {
	if !at.After(deadline) {
		return 0
	}
	deadline, zone := onOneClock(at, deadline)
	seconds := at.Unix() - deadline.Unix() // a time.Duration ends at 292 years
	days := max(1, int(seconds/int64(day/time.Second))-1)
	for at.After(daysAfter(deadline, days, zone)) {
		days++
	}
	return days
}

// EndOfLateDay returns the end of a late day, in the deadline's zone.
func EndOfLateDay(deadline time.Time, days int) time.Time {
	return daysAfter(deadline, days, deadline.Location())
}

// Closing returns the closing time. Like late days, the whole days in until are calendar days.
func Closing(deadline time.Time, until time.Duration) time.Time {
	return closing(deadline, until, deadline.Location())
}

// IsClosed reports whether a time is after the closing time.
func IsClosed(at, deadline time.Time, until time.Duration) bool {
	deadline, zone := onOneClock(at, deadline)
	return at.After(closing(deadline, until, zone))
}

func closing(deadline time.Time, until time.Duration, zone *time.Location) time.Time {
	if until < day {
		return deadline.Add(until)
	}
	return daysAfter(deadline, int(until/day), zone).Add(until % day)
}

// onOneClock returns the deadline as the student's clock showed it, and that clock's zone at a later time. In an export,
// both times can have a fixed offset. If these differ by up to an hour, the clocks have changed in between.
func onOneClock(at, deadline time.Time) (time.Time, *time.Location) {
	_, dueOffset := deadline.Zone()
	_, atOffset := at.Zone()
	switch zone := deadline.Location(); {
	case changesClocks(zone, deadline), at.Location() == time.UTC:
		return deadline, zone
	case changesClocks(at.Location(), deadline), zone == time.UTC:
		return deadline.In(at.Location()), at.Location()
	case max(dueOffset-atOffset, atOffset-dueOffset) > 3600: // seconds
		return deadline, zone
	}
	return deadline, at.Location()
}

// daysAfter returns the time at which a clock in a zone shows the same as at t, some days later. If the clocks are
// put back and show it twice, this is the second time. If they are put forward and do not show it, it is as late as
// if they had not been.
func daysAfter(t time.Time, days int, zone *time.Location) time.Time {
	clock := time.Date(t.Year(), t.Month(), t.Day()+days, t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), time.UTC)
	var shown, others []time.Time
	for _, near := range []time.Duration{-24 * time.Hour, 24 * time.Hour} { // the clocks may change in between
		_, offset := clock.Add(near).In(zone).Zone()
		at := clock.Add(-time.Duration(offset) * time.Second).In(zone)
		if _, there := at.Zone(); there == offset {
			shown = append(shown, at)
		} else {
			others = append(others, at)
		}
	}
	if shown == nil {
		shown = others
	}
	return slices.MaxFunc(shown, time.Time.Compare)
}

// changesClocks reports whether the clocks of a zone change in the year after a time.
func changesClocks(zone *time.Location, after time.Time) bool {
	_, offset := after.In(zone).Zone()
	for month := range 12 {
		if _, other := after.AddDate(0, month, 0).In(zone).Zone(); other != offset {
			return true
		}
	}
	return false
}
