package commits

import (
	"slices"
	"time"

	"distlabs/grader/internal/calendar"
)

// Students keep pushing after a deadline, and unfinished work on the next part may not even compile. A commit that has
// earned a final grade therefore stays a candidate, even if it is no longer the last one of any period.

// A Final is the commit behind a grade that was final.
type Final struct {
	Commit string    `json:"commit"`
	At     time.Time `json:"at,omitzero"`     // its submission time; zero if that came from the staff's list, or isn't known
	Points float64   `json:"points"`          // of the grade
	Parts  []string  `json:"parts,omitempty"` // the tested parts that the grade covered; nil if they aren't known
}

// KeepsFinals reports whether the commits of earlier final grades compete with those that the rule selects.
func (r Rule) KeepsFinals() bool { return r != Forced && r != OnTime }

// Lost returns the doubt that arises if the commit can't be graded again.
func (f Final) Lost() Doubt {
	return Doubt{Kind: Rewritten, Commit: Ref{ID: f.Commit}, Points: f.Points}
}

// finalOptions returns the [Facts.Finals] that could earn more than the options that count anyway.
func (t timeline) finalOptions(options []Option) (found []Option, doubts []Doubt) {
	for _, f := range t.Finals {
		n := t.nodes[f.Commit]
		if n == nil || n.Version == NoWork && f.Points == 0 {
			continue
		}
		since := t.since(n)
		lacked, had := t.arrival(t.Fetches, since.ID)
		if exists(had) && had.URL != t.lastFetch.URL && !t.contains(t.Head, n.ID) { // it may be from another student's repository
			doubts = append(doubts, f.Lost())
			continue
		}
		at := notBefore(calendar.Or(f.At, t.date(since)), lacked, had).Truncate(time.Second)
		isAsGood := func(o Option) bool {
			other := t.nodes[o.Commit.ID]
			return other != nil && other.Version == n.Version && (t.Rule != Best || t.PeriodOf(o.At) <= t.PeriodOf(at))
		}
		isClosed := t.Rule == Best && t.Periods[t.PeriodOf(at)].IsClosed
		if !isClosed && !slices.ContainsFunc(slices.Concat(options, found), isAsGood) {
			found = append(found, Option{Commit: n.Ref, At: at, SeenAt: had.First, WasFinal: true})
		}
	}
	return found, doubts
}
