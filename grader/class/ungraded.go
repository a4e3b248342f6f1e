package class

import (
	"maps"
	"slices"

	"distlabs/grader/handin"
	"distlabs/grader/internal/choose"
	"distlabs/grader/internal/commits"
	"distlabs/grader/marks"
)

// The candidates come from HEAD's first parents, or from the staff. Other work may deserve more points: for example,
// git pull turns whatever a partner has pushed into a second parent. Each version of such work gets its own doubt, so
// that confirming a grade doesn't cover anything that arrives afterwards.

// searchLateDays adds doubts about late work that the graded branch lacked at the end of its period, and sets r.Newer
// to the newest work after the closing time. If there is an on-time candidate, reading it has already found any on-time
// work that it lacks.
func (r *repository) searchLateDays(log commits.Log, head handin.HandIn) {
	graph := r.graph(head)
	isOnTimeWork := func(n commits.Node) bool { return n.HasWork && r.daysLate(n.WrittenAt) == 0 }
	if log.Elsewhere.ID != "" && !log.IsShallow && slices.ContainsFunc(graph, isOnTimeWork) {
		if d := (commits.Doubt{Kind: commits.Elsewhere, Commit: log.Elsewhere}); !r.isCovered(d) {
			r.doubt(d)
		}
	}
	onBranch := make(map[int]map[string]bool) // by period
	missed := make(workGroups)
	for _, n := range graph {
		period := r.periodOf(n.WrittenAt)
		switch {
		case !n.HasWork || period == 0:
		case period == afterClosing:
			if n.At.After(r.Newer.At) && n.At.After(r.Candidates[0].Commit.At) {
				r.Newer = n.Ref
			}
		default:
			if onBranch[period] == nil {
				onBranch[period] = graph.Ancestors(r.lastBy(period, log.FirstParents).ID)
			}
			if !onBranch[period][n.ID] {
				missed.add(period, n)
			}
		}
	}
	r.doubtWork(commits.Elsewhere, missed.tips(graph))
}

// lastBy returns the last of a branch's commits up to the end of a period. It is zero if there is none.
func (r *repository) lastBy(period int, branch []commits.Ref) commits.Ref {
	for _, commit := range branch {
		if r.periodOf(commit.At) <= period {
			return commit
		}
	}
	return commits.Ref{}
}

// doubtNewerWork replaces the doubts about work that is newer than a forced commit and could still count.
func (r *repository) doubtNewerWork(forced handin.HandIn) {
	r.Doubts = slices.DeleteFunc(r.Doubts, func(d commits.Doubt) bool { return d.Kind == commits.Newer })
	graph, commit := r.graph(forced), r.Candidates[0].Commit
	ancestors, descendants := graph.Ancestors(commit.ID), graph.Descendants(commit.ID)
	newer := make(workGroups)
	for _, n := range graph {
		isNewer := !ancestors[n.ID] && (descendants[n.ID] || !n.At.Before(commit.At))
		penalty := r.penaltyAt(n.WrittenAt)
		isTooLate := penalty == choose.Unlimited || r.class.BeforeDeadline && r.daysLate(n.WrittenAt) > 0
		if n.HasWork && isNewer && !isTooLate {
			newer.add(penalty, n)
		}
	}
	r.doubtWork(commits.Newer, newer.tips(graph))
}

// graph returns the commits on all branches, or adds a doubt if they can't be read.
func (r *repository) graph(dated handin.HandIn) (graph commits.Graph) {
	if dated.History == nil {
		return nil
	}
	c := r.class
	stubs, err := c.reader().Stubs(c.Lab)
	if err == nil {
		graph, err = dated.For(c.Lab.Dirs()).Graph(c.Box, stubs)
	}
	if err != nil {
		r.doubt(commits.Doubt{Kind: commits.Unsearched, Commit: dated.History.Commit, Detail: err.Error()})
	}
	return graph
}

// doubtWork adds a doubt about each commit, unless a candidate or an earlier commit accounts for its files.
func (r *repository) doubtWork(kind commits.Kind, work []commits.Node) {
	seen := map[string]bool{noFiles: true}
	for _, n := range work {
		files, penalty := r.filesIn(n.Ref), r.penaltyAt(n.WrittenAt)
		if files != "" && (seen[files] || r.hasCandidate(files, penalty)) {
			continue
		}
		seen[files] = true
		d := commits.Doubt{Kind: kind, Commit: commits.Ref{ID: n.ID, At: n.WrittenAt}, Files: files, MinPenalty: penalty}
		if kind == commits.Elsewhere {
			d.Day = r.daysLate(n.WrittenAt)
			if r.periodOf(n.At) > r.periodOf(n.WrittenAt) {
				d = r.withPenalties(commits.Doubt{Kind: commits.Redated, Commit: n.Ref, Date: n.WrittenAt})
			}
		}
		r.Doubts = append(r.Doubts, d)
	}
}

// hasCandidate reports whether a candidate has these files, and already allows for a penalty as low as this one.
func (r *repository) hasCandidate(files string, penalty int) bool {
	mayBeAsEarly := func(d commits.Doubt) bool { return d.MinPenalty <= penalty }
	return slices.ContainsFunc(r.Candidates, func(c marks.Candidate) bool {
		isAsEarly := c.Penalty <= penalty || slices.ContainsFunc(c.Doubts, mayBeAsEarly)
		return c.Files == files && (isAsEarly || r.Rule == commits.Forced)
	})
}

// filesIn returns the digest of a commit's graded files, or "" if they can't be read.
func (r *repository) filesIn(commit commits.Ref) string {
	h := r.handIn
	h.Revision = handin.Revision{Name: commit.ID}
	h.At = commit.At // with a time, the history isn't searched
	return r.read(h).Digest
}

// workGroups holds sets of commit hashes, by period or by penalty.
type workGroups map[int]map[string]bool

func (w workGroups) add(group int, n commits.Node) {
	if w[group] == nil {
		w[group] = make(map[string]bool)
	}
	w[group][n.ID] = true
}

// tips returns each group's last commit on each branch, starting with the earliest group.
func (w workGroups) tips(graph commits.Graph) (tips []commits.Node) {
	for _, group := range slices.Sorted(maps.Keys(w)) {
		tips = append(tips, graph.Tips(w[group])...)
	}
	return tips
}
