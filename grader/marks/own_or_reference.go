package marks

import "slices"

// A Base selects the implementation that a submission runs on if its lab builds on other labs. For example, the
// key-value service runs on the student's own Raft or on the reference Raft.
type Base string

const (
	Own       Base = "own"       // the student's own Raft
	Reference Base = "reference" // the reference Raft
	Better    Base = "better"    // only as a setting: the result with more points counts, or Own if they are equal
)

// Says returns sentences that explain which of the two results counts.
func (g Base) Says() string {
	switch g {
	case Reference:
		return "The second score counts."
	case Better:
		return "The higher score counts. The second is omitted if the first is a full score."
	}
	return "The first score counts. The second is omitted if the first is a full score, not counting bonus points."
}

// NeedsReference reports whether a submission must also run on the reference Raft, given its result on the student's
// own Raft. If g is Own, missing bonus points do not require a second run, because most students skip the bonus parts.
func (g Base) NeedsReference(own *Grade) bool {
	switch {
	case g == Reference:
		return true
	case g == Better || own.Max == 0: // only bonus parts were graded
		return !own.Full()
	}
	return !own.Complete()
}

// Together returns the result that counts, and stores the other result in its field Other. If the same [Rejection]
// prevented both from running, it returns own unchanged.
func Together(counts Base, own, ours *Grade) *Grade {
	if own.Rejection != nil && ours.Rejection != nil && slices.Equal(own.Rejection.Lines, ours.Rejection.Lines) {
		return own
	}
	if counts == Reference || counts == Better && ours.Points > own.Points {
		own, ours = ours, own
	}
	own.Other = ours
	return own
}
