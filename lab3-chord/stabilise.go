package chord

// Stabilise updates the successor list and notifies the successor. It returns when this
// is done. (Stoica et al. 2001, Figure 7 and section 5.2)
//
// If options.Stabilise is not zero, a node in a ring calls Stabilise, CheckPredecessor
// and FixFingers at random intervals, options.Stabilise on average.
func (c *Chord) Stabilise() {
	// Your code here (3D).
}

// CheckPredecessor forgets the predecessor if it does not respond or is in no ring.
func (c *Chord) CheckPredecessor() {
	// Your code here (3D).
}
