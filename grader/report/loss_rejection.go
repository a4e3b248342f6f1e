package report

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// rejectionOf names the rejected files and what is wrong with them.
func rejectionOf(files []marks.Refused) string {
	var broken, forbidden, dependent, findings, clauses []string
	for _, r := range files {
		switch name := path.Base(r.Path); {
		case r.Needs != "":
			dependent = append(dependent, name)
		case r.Cause == marks.CauseCompile:
			broken = append(broken, name)
		default:
			forbidden = append(forbidden, name)
			findings = append(findings, r.Lines...)
		}
	}
	add := func(names []string, singular, plural, rest string) {
		subject := format.Series(names, "and")
		if len(names) > 2 && clauses != nil {
			subject = format.Counted(len(names), "other file")
		}
		if names != nil {
			clauses = append(clauses, subject+" "+format.Agreeing(len(names), singular, plural)+" "+rest)
		}
	}
	add(broken, "does", "do", "not compile")
	add(forbidden, "was", "were", "rejected"+lintRules(findings))
	add(dependent, "depends", "depend", format.Agreeing(len(broken)+len(forbidden), "on it", "on them"))
	return strings.Join(clauses, ", and ")
}

// lintRule matches the position and the rule at the start of a lint finding.
var lintRule = regexp.MustCompile(`\.go:\d+: ([A-Z]\w+): `)

// lintRules returns the rules in some lint findings, such as " (PackageState)", or "".
func lintRules(findings []string) string {
	var rules []string
	for _, line := range findings {
		if m := lintRule.FindStringSubmatch(line); m != nil && !slices.Contains(rules, m[1]) {
			rules = append(rules, m[1])
		}
	}
	if rules == nil {
		return ""
	}
	return " (" + strings.Join(rules, ", ") + ")"
}

// addRejection shows the errors in the rejected files, and says what was graded instead.
func (x *explanation) addRejection() {
	files := x.grade.Refused()
	var names, errors []string
	onlyOnReference := false
	for i, r := range files {
		// A file that was rejected on the student's own Raft isn't checked again, so only that result has its errors.
		own := x.ownResult().Refused()
		if k := slices.IndexFunc(own, func(o marks.Refused) bool { return o.Path == r.Path }); k >= 0 {
			files[i] = own[k]
		} else {
			onlyOnReference = true
		}
		names = append(names, path.Base(r.Path))
		errors = append(errors, files[i].Lines...)
	}
	x.Headline = x.because(rejectionOf(files))
	x.Remarks = []string{fmt.Sprintf("To grade the rest of your work, the grader left out %s, so your code in %s never ran.",
		format.Series(names, "and"), format.Agreeing(len(names), "that file", "those files"))}
	if x.Parts == nil {
		x.Headline = rejectionOf(files) + "."
		if len(x.grade.StandIns) > 0 {
			x.Remarks[0] += " The tests used our stubs for " + format.Series(x.grade.StandIns, "and") +
				", so some of the failures below may come from the stubs."
		}
	} else {
		x.addReplacements()
	}
	x.addErrors(errors, onlyOnReference)
}

// addReplacements says which tests failed on stubs. If a part also ran the student's code, it lists the failures.
func (x *explanation) addReplacements() {
	var stubs, mixed, rules []string
	for _, part := range x.affectedParts() {
		stubs = append(stubs, part.Replaced...)
		if part.OnlyStubs {
			continue
		}
		mixed = append(mixed, part.Name)
		for _, t := range part.Tests {
			for _, e := range t.Evidence {
				rules = append(rules, e.Rule)
			}
		}
	}
	distinct := func(all []string) []string { return slices.Compact(slices.Sorted(slices.Values(all))) }
	x.Remarks[0] += fmt.Sprintf(" It used the original %s instead, and %s did not pass.",
		format.Agreeing(len(distinct(stubs)), "stub", "stubs"), format.Counted(len(x.Tests), "test"))
	if rules != nil {
		x.Remarks = append(x.Remarks, fmt.Sprintf("The tests%s ran a mix of your code and our stubs, "+
			"so these failures could come from either: %s.", inParts(mixed), strings.Join(distinct(rules), ", ")))
	}
}

// addNotRunning explains why none of the submission was run.
func (x *explanation) addNotRunning() {
	t := x.grade.Rejection
	x.Parts = nil // all of them
	switch t.Cause {
	case marks.CauseCompile:
		x.Headline = x.because("your code does not compile")
	case marks.CauseLint:
		x.Headline = x.because("your code was rejected" + lintRules(t.Lines))
	default:
		x.Headline = x.because(kindPhrases[lostToNotRunning].clause)
		x.Examples = []example{{Text: format.Sentence(t.Text), Output: t.Lines}}
		x.addWarnings()
		x.advise(`Check your files against the instructions (handout "Submitting"), and contact the staff.`, "")
		return
	}
	x.Remarks = []string{"None of the tests could be run."}
	if len(t.Lines) == 0 {
		x.Remarks[0] = format.Sentence(t.Text)
	}
	x.addErrors(t.Lines, t.Cause == marks.CauseCompile && x.ownResult() != x.grade)
}

// addErrors shows compiler or lint errors with the lines that they name, and says how to check a fix.
func (x *explanation) addErrors(errors []string, onReference bool) {
	if len(errors) > 0 {
		x.Examples = []example{{Output: errors, Quotes: firstLines(quotesIn(x.whole, errors...))}}
	}
	x.addWarnings()
	if onReference {
		x.advise(fmt.Sprintf("Your code was compiled against the reference %s, which doesn't have any helpers that you "+
			"added to that lab. If you use such a helper, move it into %s.", format.Series(x.grade.On, "and"), x.grade.Lab), "")
	}
	x.advise("Fix the "+format.Agreeing(len(errors), "error", "errors")+", then test your code with:", x.command("test"))
}

// ownResult returns the result on the student's own files.
func (x *explanation) ownResult() *marks.Grade {
	if x.whole.Base == marks.Reference && x.whole.Other != nil {
		return x.whole.Other
	}
	return x.whole
}

// withoutStubFailures returns a copy of a result without the failures of tests that ran only our stubs.
func withoutStubFailures(g *marks.Grade) *marks.Grade {
	return withTests(g, func(part marks.PartScore, t *marks.TestScore) { dropStubFailures(g, part, t) })
}

func dropStubFailures(g *marks.Grade, part marks.PartScore, t *marks.TestScore) {
	switch {
	case t.Verdict != marks.Fail || t.Runs == 0:
	case isOptional(g, part) && wasSkipped(g, part) && !hasUnreadWork(g):
		t.Verdict = marks.Skipped // leaving out a bonus part isn't a failure
		t.Runs = 0
		t.Evidence = nil
		t.Notes = nil
		t.Remark = "part " + part.Name + " was " + notAttempted(g)
	case part.OnlyStubs:
		t.Evidence = nil
		t.Notes = nil
		t.Remark = "this test ran the original stub instead of your code"
	case wasSkipped(g, part):
		t.Evidence = nil
		t.Notes = nil
		t.Remark = "part " + part.Name + " was " + notAttempted(g)
	case len(part.Replaced) > 0:
		t.Remark = "this failure may come from our stub code in " + format.Series(part.Replaced, "and")
	}
}
