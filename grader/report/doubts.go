package report

import (
	"fmt"
	"slices"
	"time"

	"distlabs/grader/internal/choose"
	"distlabs/grader/internal/commits"
	"distlabs/grader/internal/record"
	"distlabs/grader/marks"
)

// These causes come from doubts about a repository.
var (
	incompleteClone = cause{
		reason: "the clone lacks commits that could change the points",
		advice: "Run git pull in the clone (git pull --unshallow if it is shallow), and grade again. " +
			"To upload the current points anyway",
		command: replace,
	}
	notFetched = cause{
		reason:  "no fetch has succeeded since the deadline, so work may be missing",
		advice:  "Run grader fetch, fix any failure that it lists, and grade again. To upload the current points anyway",
		command: replace,
	}
	wrongBranch = cause{
		reason: "the student may have pushed to the wrong branch",
		advice: `To let the other branch count, enter its commit and push time in the columns "commit" and "handed in" of ` +
			"the -extensions file, and grade again. To accept the current points instead",
		command: replace,
	}
	doubtfulHistory = cause{
		reason: "the points depend on when a commit was pushed",
		advice: `Look up the push on your git server. Then enter the commit that should count and its push time in the ` +
			`columns "commit" and "handed in" of the -extensions file, and grade again. To accept the current points instead`,
		command: replace,
	}
	belowConfirmed = cause{
		reason: "new commits or fetches have lowered a grade that you confirmed",
		advice: `To keep the earlier grade, enter its commit and time in the columns "commit" and "handed in" of the ` +
			"-extensions file, and grade again. To accept the lower points instead",
		command: replace,
	}
	newerWork = cause{
		reason: "work that is newer than the forced commit could earn more",
		advice: `To let it count, update or remove the student's "commit" and "handed in" cells in the -extensions file ` +
			"(or the -commit flag), and grade again. To accept the current points instead",
		command: replace,
	}
)

// causeOfDoubts returns the cause whose advice the staff should follow first.
func causeOfDoubts(open []commits.Doubt) cause {
	has := func(kind commits.Kind) bool {
		return slices.ContainsFunc(open, func(d commits.Doubt) bool { return d.Kind == kind })
	}
	switch {
	case has(commits.Unfetched):
		return notFetched
	case slices.ContainsFunc(open, commits.Doubt.IsAboutClone):
		return incompleteClone
	case has(commits.Extension):
		return unclearExtension
	case has(commits.Newer):
		return newerWork
	case has(commits.WrongBranch):
		return wrongBranch
	}
	return doubtfulHistory
}

// An otherGrade is the grade that a student gets if a doubt is decided the other way.
type otherGrade struct {
	points int
	option commits.Option
}

// addDoubts adds a question for each doubt that could change a grade. If several doubts lead to the same points, it
// describes only the first.
func (h *hold) addDoubts(g *marks.Grade) {
	open := choose.OpenDoubts(g)
	c := causeOfDoubts(open)
	var shown []int
	for _, d := range open {
		if d.Instead == nil {
			h.add(c, d.Key(), d.String())
			continue
		}
		option, points := choose.Instead(g.Choice, d)
		switch {
		case !choose.IsGraded(g.Choice, option):
			h.add(c, d.Key(), fmt.Sprintf("possibly up to %d, because %s", points, d))
		case slices.Contains(shown, points):
			h.key += keySeparator + d.Key()
		default:
			shown = append(shown, points)
			h.add(c, d.Key(), fmt.Sprintf("possibly %d, because %s", points, d))
			canBeForced := option.Penalty != choose.Unlimited || g.Choice.Rule != commits.OnTime
			if canBeForced && (h.other == nil || points > h.other.points) {
				h.other = &otherGrade{points: points, option: option}
			}
		}
	}
}

// addFall adds a question if new evidence about a repository has lowered a confirmed grade. The doubt that the staff
// settled may be gone by now, so it can't hold the grade.
func (h *hold) addFall(confirmed, now record.Basis) {
	hasSameSettings := confirmed.Listed == now.Listed && confirmed.LateRule == now.LateRule &&
		confirmed.Scoring == now.Scoring && confirmed.Decisions == now.Decisions
	hasOtherChoice := confirmed.Files != now.Files || confirmed.LateCost != now.LateCost
	mayStillChange := h.cause == otherCommit || h.cause == stillWorking
	if now.ByDeadline && now.Points < confirmed.Points && hasSameSettings && hasOtherChoice && !mayStillChange {
		h.add(belowConfirmed, fmt.Sprint("fell to ", now.Points), fmt.Sprint("previously ", confirmed.Points))
	}
}

// isInDoubt reports whether a doubt about the student's commits keeps a row out of the upload.
func (u uploadRow) isInDoubt() bool {
	return u.cause == doubtfulHistory || u.cause == wrongBranch || u.cause == newerWork
}

// otherGrade returns the second grade that the staff can choose for a held row, or nil.
func (u uploadRow) otherGrade() *otherGrade {
	if !u.isInDoubt() {
		return nil
	}
	return u.today.hold.other
}

// howToGive says what the staff must enter before they grade again.
func (o *otherGrade) howToGive() string {
	return fmt.Sprintf(`To give %s, enter %s under "commit" and %s under "handed in" in the -extensions file`,
		counted(o.points, "point"), o.option.Commit.Short(), o.option.At.Format(time.RFC3339))
}

// adviceFor returns how the staff can settle a row, with the commands for the student.
func (r *Report) adviceFor(u uploadRow, student string) string {
	other := u.otherGrade()
	if other == nil {
		return r.advice(u.why(), student)
	}
	return fmt.Sprintf("%s, then run `%s`. To give %s: %s", other.howToGive(), r.gradeCommand("-extensions FILE"),
		counted(u.grade.Points, "point"), r.overrideCommand(replace, student))
}
