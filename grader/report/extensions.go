package report

import (
	"fmt"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/internal/choose"
	"distlabs/grader/internal/instant"
	"distlabs/grader/internal/record"
)

// A row of the extensions file that matches nobody could be meant for any student.

const unmatchedAdvice = "Correct or delete the row and grade again, which releases all the grades that it holds"

// aboutUnmatchedExtensions returns a question for each such row that could improve the grade.
func (f gradeFacts) aboutUnmatchedExtensions() (all questions) {
	for _, e := range f.class.Doubts.Extensions {
		var q question
		switch {
		case f.today.graded && f.couldGainFrom(e):
			q = f.askAboutFiles(unclearExtension, "unmatched row "+e.Key(), describeUnmatched(e))
		case f.getsZero() && (!e.HandedIn.IsZero() || e.Until.Add(f.lab.Late.Grace).After(f.seenAt())):
			q = ask(unclearExtension, describeUnmatched(e))
		default:
			continue
		}
		q.reason = "an extension that matches nobody could improve this grade"
		q.advice = unmatchedAdvice + ". To accept just this student's points"
		all = append(all, q)
	}
	return all
}

// couldGainFrom reports whether a submission could earn more points if a row were about its student.
func (f gradeFacts) couldGainFrom(e record.Extension) bool {
	g, submission := f.grade, f.today.submission
	deadline := submission.Deadline.At
	extends := !deadline.IsZero() && e.Until.After(deadline)
	if extends {
		deadline = e.Until
	}
	if g.Choice != nil {
		hasTime := extends && submission.ReadAt.Before(deadline.Add(f.lab.Late.Grace))
		if (hasTime || e.Commit != "") && choose.CouldEarnMore(g) {
			return true
		}
		// Other cutoffs select other commits, so the penalty can't be worked out.
		if g.Choice.Rule.FollowsDeadline() && (extends || !e.HandedIn.IsZero()) {
			return choose.LateWorkCouldEarnMore(g)
		}
	}
	if g.Lateness == nil || g.Lateness.Points == 0 || !extends && e.HandedIn.IsZero() {
		return false
	}
	at, _ := time.Parse(time.RFC3339, g.Lateness.HandedIn) // the grader wrote it
	instead := f.lab.Late.Lateness(handin.HandIn{At: instant.Or(e.HandedIn, at), Deadline: deadline})
	return instead.Cost < g.Lateness.Points
}

func describeUnmatched(e record.Extension) string {
	return fmt.Sprintf("line %d of the extensions file names %q", e.Line, e.Student)
}

// unmatchedExtensions returns the decision about the rows, or nil if there are none.
func (r *Report) unmatchedExtensions() *openDecision {
	q := &openDecision{
		Title:   "Extensions that match nobody",
		Advice:  "Such a row holds any grade that it could improve. " + unmatchedAdvice + ":",
		Command: r.gradeCommand(""),
	}
	for _, e := range r.newRecord.Doubts.Extensions {
		q.Cases = append(q.Cases, openCase{Text: sentence(describeUnmatched(e))})
	}
	return withCount("row", q)
}
