package calendar

import "time"

// Unlimited is the most generous reading of a deadline that can't be read. No deadline or commit is later.
var Unlimited = time.Date(9000, 1, 1, 0, 0, 0, 0, time.UTC)

// earliest is the lower limit of [Clamp]. The year 1 would begin with the zero time, which means "unknown".
var earliest = time.Date(2, 1, 1, 0, 0, 0, 0, time.UTC)

// Clamp returns the nearest time that a report can store, even after it is converted to another zone or extended by some
// late days. JSON allows only years with four digits, and zones that are less than a day from UTC.
func Clamp(t time.Time) time.Time {
	const day = 24 * 60 * 60 // seconds
	if _, offset := t.Zone(); max(offset, -offset) >= day {
		t = t.UTC()
	}
	switch {
	case t.After(Unlimited):
		return Unlimited.In(t.Location())
	case t.Before(earliest):
		return earliest.In(t.Location())
	}
	return t
}
