package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// A printer writes lines.
type printer func(format string, args ...any)

func printTo(b *strings.Builder) printer {
	return func(format string, args ...any) { fmt.Fprintf(b, format+"\n", args...) }
}

// textOf returns what a function prints, without leading or trailing newlines.
func textOf(write func(printer)) string {
	var b strings.Builder
	write(printTo(&b))
	return strings.Trim(b.String(), "\n")
}

// lines prints lines that may contain a student's text, without wrapping them.
func (p printer) lines(indent string, lines ...string) {
	for _, line := range lines {
		p("%s%s", indent, format.Plain(line))
	}
}

// paragraph prints an empty line, followed by wrapped text.
func (p printer) paragraph(indent, text string) {
	p("")
	p.wrapped(indent, text)
}

// wrapped is like lines, but wraps each line.
func (p printer) wrapped(indent string, texts ...string) {
	const width = 100
	for _, text := range texts {
		line := ""
		for word := range strings.FieldsSeq(text) {
			if line != "" && len(indent+line+word) >= width {
				p.lines(indent, line)
				line = ""
			}
			line = strings.TrimPrefix(line+" "+word, " ")
		}
		p.lines(indent, line)
	}
}

// WriteText writes a result as text for a terminal or an e-mail.
func WriteText(w io.Writer, g *marks.Grade) error {
	var b strings.Builder
	p := printTo(&b)
	p("%s", titleOf(g))
	writeSummary(g, p)
	writeParts(g, p)
	if sentences := calculationOf(g); sentences != nil {
		p.paragraph("", sentences[0])
		p.lines("  ", sentences[1:]...)
	}
	if g.Other != nil && !g.Other.Full() {
		writeOther(g, p)
		writeParts(g.Other, p)
	}
	writeFoot(g, p)
	_, err := io.WriteString(w, b.String())
	return err
}

// titleOf returns the first line of a report.
func titleOf(g *marks.Grade) string {
	title := fmt.Sprintf("%s, %s: %s", format.Plain(record.NameOf(g)), g.Lab, marks.ScoreOf(g))
	if len(g.Parts) == 0 {
		return title
	}
	return title + "; " + testsOf(g)
}

// writeSummary says if the points aren't final, and explains why points are missing.
func writeSummary(g *marks.Grade, p printer) {
	if g.Provisional {
		p.paragraph("", provisionalNotice)
	}
	if g.Base != "" {
		p.paragraph("", comparisonOf(g))
	}
	writeSum(g, p)
	for _, x := range explain(g) {
		writeExplanation(x, p)
	}
}

// writeOther explains the points missing from the result that doesn't count, if there are any.
func writeOther(g *marks.Grade, p printer) {
	for i, x := range explainOther(g) {
		if i == 0 {
			p("\nFor comparison, here is the result %s, which does not count:", baseOf(g.Other))
		}
		writeExplanation(x, p)
	}
}

func writeExplanation(x *explanation, p printer) {
	p("\n%s", format.Plain(x.Headline))
	if x.Why != "" {
		p.paragraph("  ", x.Why)
	}
	for _, e := range x.Examples {
		p("")
		if e.Intro != "" {
			p.lines("  ", e.Intro)
		}
		if e.Text != "" {
			p.lines("    ", e.Text)
		}
		p.lines("      ", e.Detail...)
		p.lines("    ", e.Output...)
		if e.Caption != "" {
			p.paragraph("  ", e.Caption)
		}
		for _, q := range e.Quotes {
			p.lines("    ", q.Title, fmt.Sprintf("%5d │ %s", q.Number, q.Text))
		}
		if len(e.Story) > 0 {
			p("")
			p.lines("    ", e.Story...)
		}
	}
	for _, text := range x.Remarks {
		if x.HasComments() {
			p("")
			p.wrapped("  ", strings.Split(text, "\n")...)
		} else {
			p.paragraph("  ", text)
		}
	}
	if x.Rule != "" {
		p.paragraph("  ", x.TestsLabel()+" "+list(x.Tests, mostTests))
	}
	for _, s := range x.Steps {
		p.paragraph("  ", s.Text)
		if s.Command != "" {
			p.lines("    ", s.Command)
		}
	}
}

// writeFoot writes what was graded, and how.
func writeFoot(g *marks.Grade, p printer) {
	p("")
	p.lines("", originOf(g)...)
	for _, m := range g.Marks {
		if version := versionOf(m); version != "" {
			p.lines("", version)
		}
	}
	if len(g.Parts) == 0 {
		return
	}
	p.lines("", "Files graded: "+cmp.Or(strings.Join(g.Files, ", "), "none"))
	p.lines("", fileNotesOf(g)...)
	if g.Corrected != nil && g.Corrected.Points == 0 { // otherwise it is among the losses
		p.lines("", correctionOf(g))
		p.lines("    ", correctedLines(g)...)
	}
	if g.Rejection == nil {
		p.paragraph("", g.Mix+".")
	}
	if g.Harness == "" {
		p("(%s)", g.Sandbox)
	} else {
		p("(%s; test framework %s)", g.Sandbox, versionsOf(g))
	}
}

// versionsOf returns the version of the test framework, the Go version if it is known, and the submission's version of
// the framework if that differs.
func versionsOf(g *marks.Grade) string {
	text := g.Harness
	if g.Go != "" {
		text += ", " + g.Go
	}
	if g.SubmittedHarness != "" {
		text += "; your submission has framework " + g.SubmittedHarness + ", so failures may not repeat in your copy"
	}
	return text
}

// testsOf returns how many tests failed. Like the verdict of the result, it leaves out bonus parts, unless only
// these were graded.
func testsOf(g *marks.Grade) string {
	if g.Rejection == nil && g.AllStubs && hasUnreadWork(g) {
		return "work that wasn't graded"
	}
	return countTests(g, isCredited)
}

// testsForComment is [testsOf] for Moodle's comment, whose wording must not change.
func testsForComment(g *marks.Grade) string {
	return countTests(g, func(marks.TestScore) bool { return false })
}

// isCredited reports whether a test has its full points only because the staff awarded them.
func isCredited(t marks.TestScore) bool {
	return t.Overridden != nil && t.Verdict == marks.Pass && t.AsRun().Counted() != marks.Pass
}

func countTests(g *marks.Grade, isCredited func(marks.TestScore) bool) string {
	if g.Rejection != nil {
		return "no test was run"
	}
	if g.AllStubs {
		return "unchanged stubs"
	}
	all, raced, credited := 0, 0, 0
	bonus := false
	by := make(map[marks.Verdict]int)
	for _, part := range g.Parts {
		if part.Bonus && g.Max > 0 {
			bonus = true
			continue
		}
		for _, t := range part.Tests {
			if t.Undisclosed || t.LeftOut() {
				continue
			}
			all++
			if isCredited(t) {
				credited++
				continue
			}
			by[t.Counted()]++
			if t.PassedWithRace() {
				raced++
			}
		}
	}
	tests := format.Plural(all, "test")
	if bonus {
		tests = "required " + tests
	}
	s := []string{fmt.Sprintf("%d of %d %s passed", by[marks.Pass], all, tests)}
	if n := by[marks.Fail]; n > 0 {
		s[0] = fmt.Sprintf("%d of %d %s failed", n, all, tests)
	}
	if raced > 0 {
		s = append(s, fmt.Sprintf("%d with a data race", raced))
	}
	if credited > 0 {
		s = append(s, fmt.Sprintf("%d more credited by the staff", credited))
	}
	if n := by[marks.Skipped]; n > 0 {
		s = append(s, fmt.Sprintf("%d not run", n))
	}
	if n := by[marks.Broken]; n > 0 {
		s = append(s, fmt.Sprintf("%d without a verdict", n))
	}
	return strings.Join(s, ", ")
}

// writeParts writes a line for each test, followed by anything that the report hasn't explained yet.
func writeParts(g *marks.Grade, p printer) {
	explained := make(map[string]bool) // by rule
	for _, l := range lossesOf(g) {
		explained[l.Rule] = true
		for _, race := range l.races {
			explained[race.Rule] = true
		}
	}
	for _, part := range withNotesOnce(withoutStubFailures(g)).Parts {
		bonus := ""
		if part.Bonus {
			bonus = " bonus points"
		}
		p("\nPart %s, %s: %d of %d%s%s", part.Name, part.Title, part.Points, part.Max, bonus, skippedLabel(g, part))
		for _, t := range part.Tests {
			points := fmt.Sprintf("%2d/%-2d", t.Points, t.Max)
			if part.Scaled() {
				points = fmt.Sprintf("%6s", pointsOf(part, t))
			}
			if g.Unwritten(part) {
				t.Evidence = nil
			}
			verdict := t.Counted().String()
			if t.LeftOut() {
				verdict = "dropped"
			}
			p("  %-7s %s %s%s%s", verdict, points, t.Test, passedRuns(t), briefFailures(g, t))
			if t.Policy != (marks.Policy{}).String() {
				p("      This test earns %s.", t.Policy)
			}
			isInHeading := t.Verdict == marks.Skipped && wasSkipped(g, part)
			if wasTested(g) && t.Remark != "" && t.Verdict != marks.Fail && !isInHeading {
				p.lines("      ", t.Remark)
			}
			isExplained := func(e marks.Evidence) bool { return explained[e.Rule] || len(part.Replaced) > 0 }
			t.Evidence = slices.DeleteFunc(slices.Clone(t.Evidence), isExplained)
			p.lines("      ", findings(part, t)...)
			for _, e := range t.Evidence {
				explained[e.Rule] = !e.Cause.Ours() // the staff need the details of each undecided test
			}
		}
	}
}

// briefFailures returns the rules and seeds with which a test failed, for the end of its line.
func briefFailures(g *marks.Grade, t marks.TestScore) string {
	var all []string
	for _, e := range t.Evidence {
		text := format.Plain(e.Rule)
		if len(e.Seeds) > 0 && !isRace(e) {
			text += fmt.Sprintf(", seed %d", e.Seed)
		}
		all = append(all, text)
	}
	if all == nil {
		return ""
	}
	if isHidden(g, t.Test) {
		all = append(all, "hidden test")
	}
	return ": " + strings.Join(all, "; ")
}

// findings describes the failures and notes of a test.
func findings(part marks.PartScore, t marks.TestScore) (lines []string) {
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	if t.Overridden != nil {
		add("%s", staffDecision(part, t))
	}
	for _, line := range t.CostLines() {
		add("%s", format.Plain(line))
	}
	for _, e := range t.Evidence {
		if e.Text == "" {
			add("%s", format.Plain(e.Rule))
		} else {
			add("%s%s: %s", format.Plain(e.Rule), whenAndWhere(e), format.Plain(e.Sentence()))
		}
		if e.Why != "" {
			add("%s", format.Plain(e.Why))
		}
		for _, line := range e.Detail {
			add("  %s", format.Plain(line))
		}
		for _, line := range e.Story() {
			add("%s", format.Plain(line))
		}
		again := ""
		if e.Again != "" {
			again = "; reproduce: " + format.Plain(e.Again)
		} else if len(e.Seeds) > 0 {
			again = fmt.Sprintf("; %s %s", format.Plural(len(e.Seeds), "seed"), seeds(e.Seeds))
		}
		add("in %d of %d %s%s", e.Count, t.Runs, format.Plural(t.Runs, "run"), again)
	}
	for _, n := range t.Notes {
		add("Note (in %d of %d %s): %s: %s",
			n.Count, t.Runs, format.Plural(t.Runs, "run"), format.Plain(n.Rule), format.Plain(n.Text))
		if e := n.Ignored; e != nil && e.Text != "" {
			add("  %s%s: %s", format.Plain(e.Rule), whenAndWhere(*e), format.Plain(e.Sentence()))
			for _, line := range e.Detail {
				add("    %s", format.Plain(line))
			}
			if e.Again != "" {
				add("  try again: %s", format.Plain(e.Again))
			}
		}
	}
	return lines
}

// passedRuns returns how many runs passed, if any was made.
func passedRuns(t marks.TestScore) string {
	if t.Runs == 0 {
		return ""
	}
	return fmt.Sprintf(" (passed %d of %d %s)", t.Passed+t.Raced, t.Runs, format.Plural(t.Runs, "run"))
}

// whenAndWhere returns the virtual time and the nodes of a failure, as far as they are known.
func whenAndWhere(e marks.Evidence) string {
	s := ""
	if e.At > 0 {
		s = fmt.Sprintf(" at %.3fs", e.At.Seconds())
	}
	if len(e.Nodes) > 0 {
		s += ", " + nodes(e.Nodes)
	}
	return s
}
