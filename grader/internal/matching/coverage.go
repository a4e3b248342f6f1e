package matching

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"distlabs/grader/internal/instant"
)

// A hand_in cell chooses among the uploads that the staff saw. It says nothing about an upload that arrives afterwards,
// so each decision keeps a list of the uploads that it covers.

// An Origin says where a student's hand_in cell comes from.
type Origin int

const (
	First     Origin = iota // it was typed before the report's first grading
	Entered                 // it was typed after the last grading
	Stored                  // the last grading had it too
	Undated                 // like Stored, but the report doesn't say what the cell covered
	Inherited               // another report had it
)

// A Decision is what is known about a hand_in cell besides the roster.
type Decision struct {
	Origin Origin
	Cell   string // applies instead of the typed cell, unless it is ""

	Covered   []string // the keys of the uploads that the student's cells have covered so far
	Uncovered []string // the names of the uploads that held the grade in the last grading

	Saw func(*Upload) bool // for Inherited: whether the other report had the upload
}

// A Version describes an upload's contents. Copying or downloading a file again changes its time, so the record keeps
// the earliest times that were seen for the same contents.
type Version struct {
	Contents string `json:"contents"` // a digest of the work on the lab, including work that couldn't be opened

	// Checksum covers all of the upload's files, or is "". It is needed because their times can decide which are graded.
	Checksum string `json:"checksum,omitempty"`

	// Layout is like Checksum, but also covers the files' names.
	Layout string `json:"layout,omitempty"`

	// The work was last changed between From and Until. Both are zero if that is not known.
	From  time.Time `json:"from,omitzero"`
	Until time.Time `json:"until,omitzero"`

	ListedAt time.Time `json:"listed_at"`        // when a grading first found these contents
	IsGraded bool      `json:"graded,omitempty"` // false if the upload was discarded
}

// Continue takes the times from an earlier grading's version, if the contents are the same.
func (v *Version) Continue(earlier Version) {
	if v.DiffersOnlyInTimes(earlier) {
		v.Contents = earlier.Contents
	}
	if earlier.Contents != v.Contents {
		return
	}
	v.ListedAt = earlier.ListedAt
	if !earlier.From.IsZero() && (v.From.IsZero() || earlier.From.Before(v.From)) {
		v.From, v.Until = earlier.From, earlier.Until
	}
}

// DiffersOnlyInTimes reports whether two versions are known to have the same files under the same names.
func (v Version) DiffersOnlyInTimes(other Version) bool {
	return v.Layout != "" && v.Layout == other.Layout
}

// IsOlderThan reports whether the times show that v is older than another version.
func (v Version) IsOlderThan(other Version) bool {
	return !v.Until.IsZero() && instant.IsClearlyBefore(v.Until, other.From)
}

// Key identifies the upload with its present contents.
func (u *Upload) Key() string {
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(u.Name()+"\n"+u.Contents)))
}

// Review decides which candidates each cell covers, and suggests the newest of several uploads. savedAt is when the
// roster was written, and now is the ListedAt of the uploads that no earlier grading has found.
func (m *Matching) Review(savedAt, now time.Time) {
	for _, p := range m.Places {
		if p.Row.HandIn != "" {
			p.Covered = append([]string{}, p.Decision.Covered...)
			for _, u := range p.Candidates {
				switch {
				case slices.Contains(p.Covered, u.Key()):
				case p.covers(u, savedAt, now):
					p.Covered = append(p.Covered, u.Key())
				default:
					p.Uncovered = append(p.Uncovered, u)
				}
			}
		}
		p.suggest()
	}
}

// covers reports whether a candidate is known not to be newer work, or was there when the staff decided.
func (p *Place) covers(u *Upload, savedAt, now time.Time) bool {
	chosen := Version{From: savedAt, Until: savedAt} // without a match, only the cell has a time
	if p.Match != nil {
		chosen = p.Match.Version
	}
	if u.IsBlank || p.Match != nil && (u.Contents == chosen.Contents || u.IsOlderThan(chosen)) {
		return true
	}
	isKnownNewer, wasListed := chosen.IsOlderThan(u.Version), u.ListedAt.Before(now)
	switch p.Decision.Origin {
	case First:
		return !isKnownNewer
	case Entered: // an old copy of the roster can bring back a cell that predates the upload
		return wasListed && u.ListedAt.Before(savedAt)
	case Undated:
		return wasListed && !isKnownNewer
	case Inherited:
		return p.Decision.Saw(u)
	}
	return false
}

// keepUncovered handles an upload that held several students' grades, and that the staff have now entered for only some
// of them. It remains a candidate for the others, because it may be their joint work.
func (m *Matching) keepUncovered() {
	heldBy := make(map[string][]*Place)
	for _, p := range m.Places {
		for _, name := range p.Decision.Uncovered {
			heldBy[name] = append(heldBy[name], p)
		}
	}
	for _, u := range m.Uploads {
		held := heldBy[u.Name()]
		mayBeJoint := func(owner *Place) bool { return slices.Contains(held, owner) || owner.Decision.Origin == Stored }
		for _, p := range held {
			if p.Row.HandIn != "" && slices.ContainsFunc(u.owners, mayBeJoint) {
				p.addCandidate(u)
			}
		}
	}
}
