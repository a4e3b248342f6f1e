package review

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// withoutFeedback returns lines that name everyone whose report is missing from the feedback files, and say how to
// send it.
func (b *Briefing) withoutFeedback() []string {
	o := b.Outcome
	hasRoute := func(g *marks.Grade) bool { return g.Commit != "" || g.Choice != nil || len(g.Uploads) > 0 }
	if o.Withheld() != nil || !o.Uses(InMoodle) && !slices.ContainsFunc(o.Graded, hasRoute) {
		return nil // there are no such files
	}
	open, covered := o.bySlug, b.feedback.Covered
	var waiting, gradedByHand, unreachable []string
	for _, s := range o.Students {
		switch g := s.Result; {
		case !record.Submitted(g), covered[g.Slug]:
		case !open[g.Slug].isHeld():
			unreachable = append(unreachable, g.Student)
		case s.isGradedByHand():
			gradedByHand = append(gradedByHand, g.Student)
		default:
			waiting = append(waiting, g.Student)
		}
	}
	if len(waiting) > 0 && (o.missedDeadline != nil || slices.ContainsFunc(o.Graded, awaitsClassFetch)) {
		waiting = []string{format.ShortList(waiting)} // this may be the whole class
	}
	line := func(names []string, why string) []string {
		if names == nil {
			return nil
		}
		return []string{fmt.Sprintf("There is no feedback for %s, because %s.", format.Plain(strings.Join(names, "; ")), why)}
	}
	send := "Send them their reports from " + filepath.Join(o.adviser.Out, "students") + " yourself"
	return slices.Concat(
		line(waiting, "it is sent only for final grades. Once you have settled theirs, upload or push the feedback again"),
		line(gradedByHand, "entering a grade by hand on the platform doesn't lift the grader's hold. "+send+
			", and tell them that the grade on the platform is the one that counts"),
		line(unreachable, "they didn't submit this lab's files through the platform or a repository. "+send),
	)
}
