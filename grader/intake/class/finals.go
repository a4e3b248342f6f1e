package class

import (
	"slices"

	"distlabs/grader/commits"
)

// keepFinalCommits takes over the commits of the earlier final grades, unless those grades were for other parts.
func (e *Entry) keepFinalCommits() {
	graded := e.class.Lab.PartNames()
	for _, f := range e.was.FinalCommits {
		if !slices.ContainsFunc(f.Parts, func(part string) bool { return !slices.Contains(graded, part) }) {
			e.Facts.FinalCommits = append(e.Facts.FinalCommits, f)
		}
	}
}

// finals returns the value for [commits.Facts.Finals]. A commit that counted with a correction stays a candidate too, even
// if its grade is still held.
func (r *Repository) finals() []commits.Final {
	if !r.Rule.KeepsFinals() {
		return nil
	}
	all := slices.Clip(r.entry.Facts.FinalCommits)
	if g := r.lastGrade; g != nil && g.Corrected != nil && g.Choice != nil && g.Choice.Rule != commits.Forced {
		c := g.Choice.Candidates[g.Choice.Counted]
		all = append(all, commits.Final{Commit: c.Commit.ID, At: c.At})
	}
	return all
}

// noteLostFinals adds a doubt for each final grade whose commit can no longer be read.
func (r *Repository) noteLostFinals() {
	for _, f := range r.finals() {
		isNoted := slices.ContainsFunc(r.Doubts, func(d commits.Doubt) bool { return d.Key() == f.Lost().Key() })
		if f.Points > 0 && !isNoted && (r.versionAt(f.Commit) == "" || r.digestAt(f.Commit) == "") {
			r.addDoubt(f.Lost())
		}
	}
}
