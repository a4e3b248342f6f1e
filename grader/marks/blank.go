package marks

import (
	"cmp"
	"slices"
	"time"

	"distlabs/grader/internal/format"
)

// IsBlank reports whether a part's code is missing, or is the same as the stubs. Code with errors is not blank.
func (g *Grade) IsBlank(part PartScore) bool {
	hasNoFiles := g.Rejection != nil && g.Rejection.Cause == CauseIngest
	lacksItsFiles := part.OnlyStubs && len(part.Replaced) == 0
	return hasNoFiles || g.AllStubs || part.Stubs || lacksItsFiles
}

// lacksWork reports whether the submission is known to have no work on any tested part, and no document for a marked
// one. Overrides and marks are credit from the staff, so they don't count as work.
func (g *Grade) lacksWork() bool {
	hasWork := func(part PartScore) bool { return !g.IsBlank(part) || part.AsRun().Points > 0 }
	return len(g.AllParts()) > 0 && g.Broken == "" && !slices.ContainsFunc(g.Parts, hasWork) && !g.HasDocument()
}

// SpareBlank removes the charge from a submission without work, so that it uses no free days. For example, a repository
// that was created after the deadline then fares like one that was created before it. The closing time still applies.
// Don't call it if the submission has files that couldn't be read, because those may be the work.
func (l Late) SpareBlank(g *Grade) {
	n := g.Lateness.ForWork()
	if n == nil || l.FreeLimit == 0 || !g.lacksWork() {
		return
	}
	spared := *n
	spared.IfWork = n
	if at, err := time.Parse(time.RFC3339, n.HandedIn); err == nil && n.Late && !n.Closed {
		spared.Cost, spared.Free = 0, 0
		spared.Says = "Submitted on " + format.Time(at) + ", after the deadline. The submission has no work on the graded " +
			"parts, so it uses no free days."
	}
	for ; g != nil; g = g.Other {
		g.BeLate(&spared)
	}
}

// ForWork returns the lateness that applies if the submission has work after all. n may be nil.
func (n *Lateness) ForWork() *Lateness {
	if n == nil {
		return nil
	}
	return cmp.Or(n.IfWork, n)
}

// IsSpared reports whether [Late.SpareBlank] has found no work. g may be nil.
func (g *Grade) IsSpared() bool { return g != nil && g.Lateness != nil && g.Lateness.IfWork != nil }

// owes returns what a charge would take from the grade, which may be nil.
func (g *Grade) owes(c Charge) Charge {
	if g.IsSpared() && !c.IsClosed() {
		return Charge{Days: c.Days}
	}
	return c
}
