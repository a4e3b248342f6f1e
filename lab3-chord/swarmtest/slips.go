package swarmtest

// Slips is a set of mistakes that leave the algorithm working. The graded tests that aren't about such a mistake
// tolerate it, so that it doesn't cost the whole part. The random schedules of "lab test" tolerate none.
type Slips uint

const (
	// ExtraRequests lets a peer send several requests to a neighbour at once, request a chunk from several neighbours,
	// and ask a neighbour that has choked it. That neighbour must still refuse.
	ExtraRequests Slips = 1 << iota
	// ExtraSlot lets a peer unchoke one neighbour too many.
	ExtraSlot
	// FastUplink lets a peer send chunks faster than its uplink can carry them.
	FastUplink

	// AnySlip contains all of the above.
	AnySlip = ^Slips(0)
)

func (s Slips) has(slip Slips) bool { return s&slip != 0 }
