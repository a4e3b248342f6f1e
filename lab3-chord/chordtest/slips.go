package chordtest

import "distlabs/lab3-chord/chordapi"

// Slips is a set of mistakes that leave the algorithm working. The graded tests that aren't about such a mistake
// tolerate it, so that it doesn't cost the whole part. The random schedules of "lab test" tolerate none.
type Slips uint

const (
	// WrongFingers lets [Ring.ExpectRing] and [Ring.WaitForRing] accept any finger table. Lookups must still find the
	// owner.
	WrongFingers Slips = 1 << iota
	// WrongListLength lets them accept a successor list with extra entries at its end. On a ring without rounds, the
	// list may also be too short.
	WrongListLength

	// AnySlip contains all of the above.
	AnySlip = ^Slips(0)
)

func (s Slips) has(slip Slips) bool { return s&slip != 0 }

// withRightLength returns the successor list got as it would be without the slip [WrongListLength].
func (c *Ring) withRightLength(got, want []chordapi.Contact) []chordapi.Contact {
	switch n := len(got); {
	case n > len(want):
		return got[:len(want)]
	case n > 0 && c.options.Stabilise == 0:
		return append(got[:n:n], want[n:]...)
	}
	return got
}
