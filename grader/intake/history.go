package intake

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/sandbox"
)

// ReadHistory reads a repository's history, so that [Source.AtCommit] can find the commit that gave a submission's files
// their present contents. Files that are the same as the stubs do not count.
func (h Source) ReadHistory(box sandbox.Sandbox, sub *Submission, stubs map[string][]byte) {
	if sub.Commit == nil || sub.Commit.ID == "" || len(sub.Commit.Uncommitted) > 0 {
		return
	}
	past := &sub.Commit.history
	past.Commit = commits.Ref{ID: sub.Commit.ID, At: sub.Commit.At}
	past.Files = maps.Clone(sub.Paths)
	past.Paths = slices.Sorted(maps.Values(sub.Paths))
	if !h.At.IsZero() {
		return // the time is already known
	}
	err := sub.Commit.inRepository(box, gitDir(h.home()), func(g *git) error {
		g.knownBranches = sub.Commit.branches
		if disk.Exists(filepath.Join(g.dir, reftable)) {
			kept, err := g.run("", maxRefBytes, "for-each-ref", "--count=1", commits.KeptRefs)
			if err != nil {
				return err
			}
			past.HasKeptRefs = kept != ""
		}
		return g.readGraph(past, h, stubs)
	})
	if err != nil {
		past.Unsearched = pathless(err, h.Path).Error()
	}
}

// committed returns the submission with the time of its commit, unless it has a time, and a note about the commit.
func (h Source) committed(commit Commit) (_ Source, note string) {
	zone := commit.At.Location()
	if !h.Deadline.IsZero() {
		zone = h.Deadline.Location() // the course's zone
	} else if !h.At.IsZero() {
		zone = h.At.Location()
	}
	past := commit.history
	past.Commit = commits.Ref{ID: commit.ID, At: commit.At.In(zone)}
	past.Graph = past.Graph.In(zone)
	origin := commits.Origin{Since: &commits.Node{Ref: past.Commit}, BasedOn: commit.Latest.In(zone)}
	if past.Graph.Find(commit.ID) != nil {
		origin = commits.OriginOf(past.Graph, commit.ID)
	} else if past.Unsearched != "" {
		origin.Earliest.Why = "the history cannot be searched (" + past.Unsearched + ")"
	}
	origin.AddTo(&past, h.lateDay)

	h.History = &past
	h.Revision = Revision{Name: commit.ID}
	if h.At.IsZero() {
		h.At = past.Since.At
		h.Earliest = origin.Earliest.At
		h.Unsure = origin.Earliest.Why
	}
	h.At = h.At.In(zone)
	note = fmt.Sprintf("commit %s of %s, according to the committer's clock", commit.ID, format.Time(past.Commit.At))
	if since := past.Since; since.ID != commit.ID {
		note += fmt.Sprintf("; its graded files are unchanged since commit %s of %s", since.Short(), format.Time(since.At))
	}
	return h, note
}

// lateDay returns the late day that a time falls on, or 0 if it is on time.
func (h Source) lateDay(at time.Time) int {
	if h.Deadline.IsZero() || !at.After(h.Deadline.Add(h.Grace)) {
		return 0
	}
	return Source{At: at, Deadline: h.Deadline}.DaysLate()
}
