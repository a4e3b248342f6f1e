package report

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/decision"
	"distlabs/grader/internal/choose"
	"distlabs/grader/internal/commits"
	"distlabs/grader/marks"
	"distlabs/grader/say"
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
	for i, other := range c.Candidates {
		switch {
		case i == c.Counted:
		case other.Scores == nil:
			lines = append(lines, fmt.Sprintf("We skipped %s, because it couldn't have earned more%s.",
				other.Commit, afterPenalty(other)))
		case other.Scores.Withheld > 0:
			lines = append(lines, fmt.Sprintf("We also tried %s, but couldn't finish grading it.", other.Commit))
		default:
			points := other.Scores.Points
			lines = append(lines, fmt.Sprintf("We also tried %s, which would earn %d %s%s.",
				other.Commit, points, say.Plural(points, "point"), afterPenalty(other)))
		}
	}
	if c.Newer.ID != "" {
		lines = append(lines, fmt.Sprintf("Your newer work in %s wasn't graded.", c.Newer))
	}
	for _, d := range choose.Doubts(c) {
		lines = append(lines, say.Plain(fmt.Sprintf("For the staff: %s.", d)))
	}
	return lines
}

// whyItCounts returns the end of the sentence that names the graded commit.
func whyItCounts(g *marks.Grade) string {
	c := g.Choice
	scoresMore := func(other marks.Candidate) bool { return other.Scores != nil && other.Scores.Points > g.Points }
	scoresSame := func(other marks.Candidate) bool { return other.Scores != nil && other.Scores.Points == g.Points }
	switch {
	case c.Rule == commits.Forced:
		return ", because the staff selected it"
	case c.Rule == commits.OnTime:
		return ", because it is your last commit before the deadline"
	case c.Rule == commits.Newest:
		return ", because it is your newest commit"
	case g.Withheld > 0 || slices.ContainsFunc(c.Candidates, scoresMore):
		return ", but your grade isn't final yet"
	case slices.ContainsFunc(c.Candidates[c.Counted+1:], scoresSame):
		return ", because it is the earliest commit with your best score after any late penalty"
	}
	return ", because it gives you the best score after any late penalty"
}

func afterPenalty(c marks.Candidate) string {
	if c.Penalty == 0 {
		return ""
	}
	return fmt.Sprintf(" after its %d-point late penalty", c.Penalty)
}

// IgnoredWork returns a line for each student whose newest work wasn't graded.
func (v *ClassView) IgnoredWork() (lines []string) {
	for _, g := range v.Grades {
		if c := g.Choice; c != nil && c.Newer.ID != "" {
			lines = append(lines, decision.NameOf(g)+": "+c.Rule.Ignores(c.Newer))
		}
	}
	return lines
}

// These causes keep a git student out of the upload.
var (
	stillWorking = cause{
		reason:  "the student still has time to push more work",
		advice:  "After the student's deadline, update the clone and grade again. To upload the current points anyway",
		command: replace,
	}
	unclearExtension = cause{
		reason: "the student may have an extension that could change the points",
		advice: "Give the extension a row with a student number or an email address in the -extensions file, and grade " +
			"again. To upload the current points anyway",
		command: replace,
	}
	otherCommit = cause{
		reason: "an override or a correction may have made another commit the best one",
		advice: "Grade again so that the grader can pick the best commit",
	}
	incompleteClone = cause{
		reason: "the clone lacks commits that could change the points",
		advice: "Run git pull in the clone (git pull --unshallow if it is shallow), and grade again. " +
			"To upload the current points anyway",
		command: replace,
	}
	doubtfulHistory = cause{
		reason: "the points depend on when a commit was pushed",
		advice: `Look up the push on your git server. Then enter the commit that should count and its push time in the ` +
			`columns "commit" and "handed in" of the -extensions file, and grade again. To accept the current points instead`,
		command: replace,
	}
)

// A gitHold is a reason why a repository's points aren't final.
type gitHold struct {
	cause  cause // noCause if they are final
	detail string
	key    string // identifies what the staff confirm with Report.Replace
}

// gitHoldOf returns why the points of a repository aren't final.
func (r *Report) gitHoldOf(g *marks.Grade, today result) gitHold {
	readAt, deadline := today.submission.ReadAt, today.deadline
	isExtended := deadline.Listed != "" || deadline.IsExtendedInMoodle()
	hasTime := !readAt.IsZero() && readAt.Before(deadline.At.Add(r.Lab.Late.Grace))
	if other := choose.Challenger(g); other != nil {
		return gitHold{cause: otherCommit, detail: other.Commit.String()}
	}
	hold := gitHold{key: "files " + today.submission.Files}
	if hasTime && (isExtended || g.Points == 0) {
		hold.cause = stillWorking
		hold.detail = "deadline " + say.Time(deadline.At)
		return hold
	}
	if !readAt.IsZero() && deadline.Open != "" {
		return gitHold{cause: unclearExtension, detail: deadline.Open, key: hold.key + ", unknown deadline"}
	}
	open := choose.OpenDoubts(g)
	if open == nil {
		return gitHold{}
	}
	hold.cause = doubtfulHistory
	if slices.ContainsFunc(open, commits.Doubt.IsAboutClone) {
		hold.cause = incompleteClone
	} else if slices.ContainsFunc(open, func(d commits.Doubt) bool { return d.Kind == commits.Extension }) {
		hold.cause = unclearExtension
	}
	details := []string{fmt.Sprintf("currently %d %s", g.Points, say.Plural(g.Points, "point"))}
	for _, d := range open {
		details = append(details, d.String())
		hold.key += fmt.Sprintf(", %s %s", d.Kind, d.Commit.ID)
	}
	hold.detail = strings.Join(details, "; ")
	return hold
}

// applies reports whether the hold keeps a student with this upload history out of the upload.
func (h gitHold) applies(before history) bool {
	isConfirmed := h.key != "" && h.key == before.Confirmed
	return h.cause != noCause && !isConfirmed
}
