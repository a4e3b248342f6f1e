package searchtest

// Slips is a set of mistakes that leave the algorithm working. The graded tests that aren't about such a mistake
// tolerate it, so that it doesn't cost the whole part. The random schedules of "lab test" tolerate none.
type Slips uint

const (
	// Echoes lets a node forward a query or ping to the neighbour that it came from. That message isn't counted.
	Echoes Slips = 1 << iota
	// LongQueries lets a query travel too far: its TTL may be too large, or may be 0.
	LongQueries
	// LongPings is the same for pings.
	LongPings
	// SplitHits lets a node answer with several HITs, as long as they list different files.
	SplitHits

	// AnySlip contains all of the above.
	AnySlip = ^Slips(0)
)

func (s Slips) has(slip Slips) bool { return s&slip != 0 }
