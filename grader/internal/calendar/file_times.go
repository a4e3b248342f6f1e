package calendar

import "time"

// resolution is the largest difference at which the times of two files count as equal. A .zip and some file systems round
// times to two seconds.
const resolution = 2 * time.Second

// firstZipYear is the earliest year that a .zip can store. A file without a time gets this year when it is packed.
const firstZipYear = 1980

// IsKnown reports whether a file has a real time. An archive can claim any year, even one that a report couldn't store.
func IsKnown(t time.Time) bool { return t.Year() > firstZipYear && t.Before(Unlimited) }

// IsClearlyBefore reports whether a is earlier than b by more than rounding can explain.
func IsClearlyBefore(a, b time.Time) bool { return b.Sub(a) > resolution }
