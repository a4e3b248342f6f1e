package calendar

import "time"

// MaxOffset is the most by which a time without a zone can be wrong.
const MaxOffset = 14 * time.Hour

// LacksZone reports whether the time of a file in an archive is only what the student's clock showed. Package zip reads
// such a time as UTC, and gives all others a fixed zone.
func LacksZone(archived time.Time) bool { return !archived.IsZero() && archived.Location() == time.UTC }

// Or returns t, or fallback if t is zero. Unlike cmp.Or, it recognises a zero time that was converted to another zone.
func Or(t, fallback time.Time) time.Time {
	if t.IsZero() {
		return fallback
	}
	return t
}
