package marks

import "slices"

// A Ground defines what the submissions of a lab run on if the lab builds on others, as the
// key-value service builds on Raft.
type Ground string

const (
	Own       Ground = "own"       // the student's own Raft
	Reference Ground = "reference" // the reference Raft
	Better    Ground = "better"    // only in labs.go: the result with more points counts, or Own if they are equal
)

// Says describes which of two results counts.
func (g Ground) Says() string {
	switch g {
	case Reference:
		return "The second counts."
	case Better:
		return "The better one counts. The second is missing if the first earned all points."
	}
	return "The first counts. The second is missing if the first earned all points, apart from bonus points."
}

// NeedsReference reports whether a submission must also run on the reference Raft, after its
// result on the student's own Raft. If this result counts, bonus points that are missing are no
// reason: most students leave the bonus parts out.
func (g Ground) NeedsReference(own *Grade) bool {
	switch {
	case g == Reference:
		return true
	case g == Better || own.Max == 0: // only bonus parts were graded
		return !own.Full()
	}
	return !own.Complete()
}

// Together returns the result that counts, with the other one in its field Other. It has no
// other one if both have the same mistake in the submission.
func Together(counts Ground, own, ours *Grade) *Grade {
	if own.Trouble != nil && ours.Trouble != nil && slices.Equal(own.Trouble.Lines, ours.Trouble.Lines) {
		return own
	}
	if counts == Reference || counts == Better && ours.Points > own.Points {
		own, ours = ours, own
	}
	own.Other = ours
	return own
}
