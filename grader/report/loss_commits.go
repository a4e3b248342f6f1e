package report

import (
	"fmt"
	"slices"

	"distlabs/grader/commits"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/review/record"
)

// commitLines returns sentences that tell a student which commit counted and why. The staff's copy of a grade also
// yields the doubts about the history.
func commitLines(g *marks.Grade) (lines []string) {
	c := g.Choice
	if c == nil {
		return nil
	}
	if graded := c.Candidates[c.Counted].Commit; graded.ID != "" {
		lines = append(lines, fmt.Sprintf("We graded %s%s.", graded, whyItCounts(g)))
	}
	if seenAt := c.Candidates[c.Counted].SeenAt; !seenAt.IsZero() && !g.Charge().IsFree() {
		lines = append(lines, fmt.Sprintf("We first saw this work on your default branch on %s.", format.Time(seenAt)))
	}
	isFull := choose.HasFullPoints(g)
	for i, other := range c.Candidates {
		switch {
		case i == c.Counted, isFull && i > c.Counted:
		case other.Charge().IsClosed() && other.At.Before(c.ClosesAt) && g.DaysLeft != nil:
			lines = append(lines, fmt.Sprintf("We skipped %s, because it is later than your free days allow for %s.",
				other.Commit, choose.GradedParts(g)))
		case other.Charge().IsClosed():
			lines = append(lines, fmt.Sprintf("We skipped %s, because it has work from after the closing time for %s.",
				other.Commit, choose.GradedParts(g)))
		case other.Scores == nil:
			lines = append(lines, fmt.Sprintf("We skipped %s, because it couldn't have earned more for %s%s.",
				other.Commit, choose.GradedParts(g), afterPenalty(other)))
		case other.Scores.Withheld > 0:
			lines = append(lines, fmt.Sprintf("We also tried %s, but couldn't finish grading it.", other.Commit))
		default:
			points := other.Scores.Points
			lines = append(lines, fmt.Sprintf("We also tried %s, which would earn %g %s for %s%s.",
				other.Commit, points, format.Plural(points, "point"), choose.GradedParts(g), afterPenalty(other)))
		}
	}
	if !isFull {
		lines = append(lines, uncountedWork(g)...)
	}
	for _, d := range choose.Doubts(c) {
		lines = append(lines, format.Plain(fmt.Sprintf("For the staff: %s.", d)))
	}
	return lines
}

// uncountedWork tells a student about work that the grader didn't consider. The sentences name the graded parts, because
// the work may be on time for the lab's next deadline.
func uncountedWork(g *marks.Grade) (lines []string) {
	c := g.Choice
	if line := workAfterClosing(g); line != "" {
		lines = append(lines, line)
	} else if c.Newer.ID != "" {
		lines = append(lines, fmt.Sprintf("Your newer work in %s doesn't count for %s.", c.Newer, choose.GradedParts(g)))
	}
	for _, b := range c.Branches {
		lines = append(lines, fmt.Sprintf("Your work on the branch '%s' doesn't count for %s, because it wasn't merged "+
			"into your default branch.", b.Name, choose.GradedParts(g)))
	}
	return lines
}

// workAfterClosing tells a student which work was ignored because it came too late. It returns "" if there is none,
// or if the student has full points anyway.
func workAfterClosing(g *marks.Grade) string {
	c := g.Choice
	if c == nil || c.Rule != commits.Best || c.Newer.ID == "" || choose.HasFullPoints(g) {
		return ""
	}
	return fmt.Sprintf("Your work in %s doesn't count for %s, because those submissions closed on %s.",
		c.Newer, choose.GradedParts(g), format.Time(c.ClosesAt))
}

// whyItCounts returns the end of the sentence that names the graded commit.
func whyItCounts(g *marks.Grade) string {
	c := g.Choice
	scoresMore := func(other marks.Candidate) bool { return other.Scores != nil && other.Scores.Points > g.Points }
	scoresSame := func(other marks.Candidate) bool { return other.Scores != nil && other.Scores.Points == g.Points }
	switch {
	case c.Rule == commits.Forced:
		return ", because the staff selected it"
	case c.Rule == commits.OnTime && len(c.Candidates) == 1:
		return ", because it is your last commit before the deadline"
	case c.Rule.TakesNewest() && len(c.Candidates) == 1:
		return ", because it is your newest commit"
	case marks.IsClosed(g) && g.Lateness.IsUncovered:
		return ", but it earns no points because it is later than your free days allow"
	case marks.IsClosed(g):
		return ", but it earns no points because its work came after the closing time"
	case len(g.Parts) == 0:
		return whyTheVersionCounts(g)
	case g.Withheld > 0 || slices.ContainsFunc(c.Candidates, scoresMore):
		return ", but your grade isn't final yet"
	case c.Rule.TakesNewest() && c.Counted < len(c.Candidates)-1:
		return ", because your newest commit doesn't earn more"
	case c.Rule.TakesNewest():
		return ", because it gives you the best score"
	case slices.ContainsFunc(c.Candidates[c.Counted+1:], scoresSame):
		return ", because it is the earliest commit with your best score after any late penalty"
	}
	return ", because it gives you the best score after any late penalty"
}

// whyTheVersionCounts is [whyItCounts] for a document, whose date alone decides.
func whyTheVersionCounts(g *marks.Grade) string {
	switch {
	case slices.ContainsFunc(g.Marks, isMissing), g.Choice.Candidates[g.Choice.Counted].WasFinal:
		return ""
	case marks.IsLate(g):
		return ", because no version was on time, and this is the last one from the first late day that has any"
	}
	return ", because it has your last version before the deadline"
}

func afterPenalty(c marks.Candidate) string {
	if c.Charge().Cost == 0 {
		return c.Charge().AndFreeDays()
	}
	return fmt.Sprintf("%s after its %d-point late penalty", c.Charge().AndFreeDays(), c.Penalty)
}

// IgnoredWork returns a line for each student whose newest work doesn't count.
func (v *classView) IgnoredWork() (lines []string) {
	for _, g := range v.Grades {
		if line := choose.IgnoredWork(g.Choice); line != "" {
			lines = append(lines, record.NameOf(g)+": "+line)
		}
	}
	return lines
}
