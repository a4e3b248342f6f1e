package choose

import (
	"slices"

	"distlabs/grader/commits"
	"distlabs/grader/marks"
)

// A report without evidence doesn't list the commits of a second possibility. It has a range of penalties for each doubt
// instead, and keeps the holds that it was written with.

// openByPenalties is [OpenDoubts] for such a report.
func openByPenalties(g *marks.Grade) (open []commits.Doubt) {
	all := g.Choice.Candidates
	full := fullPoints(all)
	for _, d := range g.Choice.Doubts {
		atStake := marks.Charge{Cost: d.MinPenalty}.On(full).Points
		if d.Kind == commits.Rewritten || d.Kind == commits.Appeared {
			atStake = min(full, d.Points)
		}
		if atStake > g.Points {
			open = append(open, d)
		}
	}
	for i, c := range all {
		for _, d := range c.Doubts {
			mayBeLater := i == g.Choice.Counted && d.MaxPenalty > c.Penalty
			couldFall := mayBeLater && guaranteed(all) < g.Points
			couldRise := d.MinPenalty < c.Penalty && atMost(c, full, marks.Charge{Cost: d.MinPenalty}).Compare(g.Net()) > 0
			// A commit with a false date takes the place of that day's true last commit, which may be better.
			hidesWork := d.Kind == commits.Backdated && d.MaxPenalty > d.MinPenalty && g.Points < marks.Round(full-float64(d.MinPenalty)) ||
				d.Kind == commits.Appeared && g.Points < d.Points
			changedNothing := d.Kind == commits.Appeared && g.Points == d.Points
			if (couldFall || couldRise || hidesWork) && !changedNothing {
				open = append(open, d)
			}
		}
	}
	return onePerCommit(open)
}

// guaranteed returns the points that remain if every doubt is decided against the student.
func guaranteed(all []marks.Candidate) (points float64) {
	for _, c := range all {
		penalty := c.Penalty
		for _, d := range c.Doubts {
			penalty = max(penalty, d.MaxPenalty)
		}
		if c.Scores != nil {
			points = max(points, c.Scores.NetIf(marks.Charge{Cost: penalty}).Points)
		}
	}
	return points
}

// onePerCommit keeps the first doubt about each commit, because one decision settles all of them.
func onePerCommit(all []commits.Doubt) (kept []commits.Doubt) {
	for _, d := range all {
		if !slices.ContainsFunc(kept, func(k commits.Doubt) bool { return k.Commit.ID == d.Commit.ID }) {
			kept = append(kept, d)
		}
	}
	return kept
}
