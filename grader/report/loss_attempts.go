package report

import (
	"fmt"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// Every test of a skipped part fails, but these failures are not bugs. A real attempt can earn nothing too, so the code
// decides which of the two a report describes.

// notAttempted returns the label of a skipped part.
func notAttempted(g *marks.Grade) string {
	if hasUnreadWork(g) {
		return "not found in the graded files"
	}
	return "not attempted"
}

// wasSkipped reports whether the student wrote no code for a part. Points show that there is code after all, unless the
// staff awarded them.
func wasSkipped(g *marks.Grade, part marks.PartScore) bool {
	mayHavePassed := func(t marks.TestScore) bool { return t.Overridden == nil && t.Points+t.Withheld > 0 }
	onlyOverridden := g.Rejection == nil && part.Stubs && !slices.ContainsFunc(part.Tests, mayHavePassed)
	return g.Unwritten(part) || onlyOverridden
}

// wasAttempted is like [marks.Grade.Tried], but includes a bonus part whose code was written and earned nothing.
func wasAttempted(g *marks.Grade, part marks.PartScore) bool {
	ranOwnCode := g.Rejection == nil && !part.OnlyStubs
	return !wasSkipped(g, part) && (g.Tried(part) || ranOwnCode)
}

// isOptional reports whether a full score is possible without a part.
func isOptional(g *marks.Grade, part marks.PartScore) bool { return part.Bonus && g.Max > 0 }

// skippedRequiredPart reports whether a skipped part kept the student from a full score.
func skippedRequiredPart(g *marks.Grade) bool {
	isMissed := func(p marks.PartScore) bool { return wasSkipped(g, p) && !isOptional(g, p) }
	return !hasUnreadWork(g) && slices.ContainsFunc(g.Parts, isMissed)
}

// skippedBonus names the optional parts that the student skipped, which are not among the losses. It returns "" if there
// are none.
func skippedBonus(g *marks.Grade) string {
	var parts []string
	for _, part := range g.Parts {
		if isOptional(g, part) && wasSkipped(g, part) {
			parts = append(parts, part.Name)
		}
	}
	if parts == nil || g.AllStubs || hasUnreadWork(g) {
		return ""
	}
	return fmt.Sprintf("did not attempt bonus %s %s", format.Plural(len(parts), "part"), format.Series(parts, "or"))
}

// skippedLabel returns the words that follow the score of a skipped part, or "" for any other part.
func skippedLabel(g *marks.Grade, part marks.PartScore) string {
	if !wasSkipped(g, part) {
		return ""
	}
	return " (" + notAttempted(g) + ")"
}

// addStubs explains the loss of parts that were not attempted.
func (x *explanation) addStubs() {
	x.Headline = x.because("your submission has no code for " + format.Agreeing(len(x.Parts), "that part", "those parts"))
	if x.grade.AllStubs {
		x.Headline = x.because("you submitted the stubs unchanged")
	} else {
		x.addMissingCode()
	}
	if ignored := workAfterClosing(x.whole); ignored != "" {
		x.Headline = x.because("you had submitted no code for " + format.Agreeing(len(x.Parts), "that part", "those parts") +
			" by the closing time")
		x.Remarks = append([]string{ignored}, x.Remarks...)
	}
	if x.Remarks == nil {
		x.Remarks = []string{`The functions marked "Your code here" were missing or unchanged, so the tests failed.`}
	}
	x.addWarnings()
	x.advise("If you did write this code, check that you submitted the right files, and contact the staff.", "")
	x.advise("Otherwise, follow the handout for part "+x.Parts[0]+" and test your work with:", x.command("test"))
}

// mostStubs is the number of stubs that a sentence names.
const mostStubs = 4

// addMissingCode states which code the affected parts were seen to lack.
func (x *explanation) addMissingCode() {
	for _, part := range x.affectedParts() {
		switch stubs := slices.Clone(part.StubFunctions); {
		case part.OnlyStubs:
			x.Remarks = append(x.Remarks, fmt.Sprintf("The code for part %s was not submitted.", part.Name))
		case len(stubs) > 0:
			verb := format.Agreeing(len(stubs), "is still a stub", "are still stubs")
			if len(stubs) > mostStubs+1 {
				stubs = format.FirstFew(stubs, mostStubs, "%d more functions")
			}
			x.Remarks = append(x.Remarks, fmt.Sprintf("In part %s, %s %s.", part.Name, format.Series(stubs, "and"), verb))
		case len(part.Unused) > 0:
			const text = "For part %s, your code doesn't use %s."
			x.Remarks = append(x.Remarks, fmt.Sprintf(text, part.Name, format.Series(part.Unused, "or")))
		}
	}
}

// addPrerequisites points out that a failure is in a part that builds on unwritten parts.
func (x *explanation) addPrerequisites() {
	for _, part := range x.affectedParts() {
		if part.Lacks != nil {
			const text = "Part %s builds on %s %s, for which your submission has no code. Write that code first, " +
				"because these tests may fail without it even if %[1]s is correct."
			x.advise(fmt.Sprintf(text, part.Name, format.Plural(len(part.Lacks), "part"), format.Series(part.Lacks, "and")), "")
		}
	}
}
