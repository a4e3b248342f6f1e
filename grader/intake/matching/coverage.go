package matching

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"distlabs/grader/internal/calendar"
)

// A hand_in cell chooses among the uploads that the staff saw. It says nothing about an upload that arrives afterwards,
// so each decision keeps a list of the uploads that it covers.

// An Origin says where a student's hand_in cell comes from.
type Origin int

const (
	Stored  Origin = iota // the last grading had it too, or another report did
	Entered               // it was typed after the last grading
)

// A Decision is what is known about a hand_in cell besides the roster.
type Decision struct {
	Origin Origin
	Cell   string // applies instead of the typed cell, unless it is ""

	Covered   []string // the keys of the uploads that the student's cells have covered so far
	Uncovered []string // the names of the uploads that held the grade in the last grading
	Drafts    []string // those of Uncovered that were in [Place.Drafts]

	MayLackClone bool // if no upload matches the student, that is because a repository is missing
}

// A Version describes an upload's contents. A new download doesn't change it.
type Version struct {
	Contents string    `json:"contents"`    // a digest of the work on the lab, including work that couldn't be opened
	At       time.Time `json:"at,omitzero"` // from the platform, a commit or the student's archive; zero if there is none
	ListedAt time.Time `json:"listed_at"`   // when a grading first found these contents

	// IsLocal is true if At is from a .zip that stores only the student's local time.
	IsLocal bool `json:"local,omitempty"`

	// Layout is the checksum of an upload's files and names that version 0.19 stored. While it still matches, Contents
	// stays as that version computed it, so that the staff's decisions still cover the upload.
	Layout string `json:"layout,omitempty"`
}

// VersionKey returns the key under which a record stores an upload's version. It is a digest of the name, because the
// version of an ungraded upload remains when its student is erased.
func VersionKey(name string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(name+"\n"))) }

// IsOlderThan reports whether a grading found v before another version. If one grading found both, their times decide.
func (v Version) IsOlderThan(other Version) bool {
	if !v.ListedAt.Equal(other.ListedAt) {
		return v.ListedAt.Before(other.ListedAt)
	}
	latest := v.At
	if v.IsLocal != other.IsLocal {
		latest = v.At.Add(calendar.MaxOffset)
	}
	return !v.At.IsZero() && calendar.IsClearlyBefore(latest, other.At)
}

// Key identifies the upload with its present contents.
func (u *Upload) Key() string {
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(u.Name()+"\n"+u.Contents)))
}

// Times holds what [Matching.Review] compares the uploads' times with.
type Times struct {
	Now         time.Time // the ListedAt of the uploads that no earlier grading has found
	RosterSaved time.Time

	// Previous is the deadline of the previous assignment, and PreviousOnLab that of the previous one on the same lab.
	// Each is zero if there is none.
	Previous, PreviousOnLab time.Time
}

// Review decides which candidates each cell covers, and suggests the newest of several uploads.
func (m *Matching) Review(times Times) {
	for _, p := range m.Places {
		if p.Row.HandIn != "" {
			p.review(times)
		}
		p.suggest()
	}
}

// review sorts the candidates of a student who has a cell.
func (p *Place) review(times Times) {
	others := p.Candidates
	if u := p.Taken; u != nil && u.IsRepository && p.Match != nil && !slices.Contains(others, u) {
		others = append(slices.Clip(others), u) // the student may have gone back to it
	}
	p.Covered = append([]string{}, p.Decision.Covered...)
	for _, u := range others {
		switch {
		case slices.Contains(p.Covered, u.Key()):
		case p.covers(u, times):
			p.Covered = append(p.Covered, u.Key())
		default:
			p.Uncovered = append(p.Uncovered, u)
			if p.mayBeDraft(u, times) {
				p.Drafts = append(p.Drafts, u)
			}
		}
	}
}

// covers reports whether a candidate is known not to be newer work, or was there when the staff decided.
func (p *Place) covers(u *Upload, times Times) bool {
	isEntered := p.Decision.Origin == Entered
	// An old copy of the roster can bring back a cell that predates the upload.
	wasSeen := isEntered && u.ListedAt.Before(times.Now) && u.ListedAt.Before(times.RosterSaved)
	switch {
	case u.IsBlank, wasSeen:
		return true
	case p.Match == nil:
		return false
	case u.Contents == p.Match.Contents:
		return true
	case u.IsRepository:
		// After a pair splits, both repositories are in use, so the one with the last commit doesn't replace the other.
		wasForEarlierPart := !u.At.IsZero() && !u.At.After(times.PreviousOnLab)
		return wasForEarlierPart && u.IsOlderThan(p.Match.Version) && !slices.Contains(p.Decision.Uncovered, u.Name())
	}
	isPredecessor := isEntered && !p.Match.IsOlderThan(u.Version) && calendar.IsNumberedBefore(u.Name(), p.Match.Name())
	return isPredecessor || u.IsOlderThan(p.Match.Version)
}

// mayBeDraft reports whether an uncovered repository has a harmless explanation: the student tried the lab alone before
// joining a partner, or has left the repository to a former partner.
func (p *Place) mayBeDraft(u *Upload, times Times) bool {
	if !u.IsRepository || p.Match == nil {
		return false
	}
	heldFullPoints := slices.Contains(p.Decision.Uncovered, u.Name()) && !slices.Contains(p.Decision.Drafts, u.Name())
	isRecent := !times.Previous.IsZero() && u.At.After(times.Previous)
	return !heldFullPoints && (u == p.Taken || !isRecent && u.IsOlderThan(p.Match.Version))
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
