// Package work measures how much the code under test has run. Unlike the events of a run, the measure includes loops
// that poll, and unlike CPU time, it doesn't depend on the machine's speed. A unit takes about 0.4 microseconds.
//
// It only limits the effort of shortening a failure, and must never decide a verdict or a score.
package work

// done isn't atomic, because the race detector would take each access for synchronisation and miss the program's
// races. With several processors, a few additions may be lost, which a budget can tolerate.
var done int64

// Add counts some units of work.
//
//go:norace
func Add(units int64) { done += units }

// Done returns the units of work that this process has counted so far.
//
//go:norace
func Done() int64 { return done }
