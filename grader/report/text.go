package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"distlabs/grader/decision"
	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// OneLine summarizes a result in a line.
func OneLine(g *marks.Grade) string {
	line := fmt.Sprintf("%3d of %d points%s", g.Regular(), g.Max, andBonus(g))
	if isLate(g) {
		line += ", late"
		if g.Lateness.Points > 0 {
			line += fmt.Sprintf(" (%d %s lost)", g.Lateness.Points, say.Plural(g.Lateness.Points, "point"))
		}
	}
	line += withheld(g)
	if g.Other != nil {
		line += fmt.Sprintf(" %s (%d%s %s)", g.OnWhat(), g.Other.Regular(), andBonus(g.Other), g.Other.OnWhat())
	}
	switch {
	case g.Broken != "":
		return line + ", the grader could not decide: " + say.Plain(g.Broken)
	case g.Trouble != nil:
		return fmt.Sprintf("%s, %s: %s", line, g.Trouble.Cause, say.Plain(g.Trouble.Text))
	}
	if g.AllStubs {
		return line + ", unchanged stubs"
	}
	if causes := g.Causes(); len(causes) > 0 {
		line += ", " + strings.Join(causes, ", ")
	}
	if why := undecided(g); why != nil {
		line += ": " + say.Plain(strings.Join(why, "; "))
	}
	return line
}

// undecided returns why the grader could not decide about tests, once for each rule.
func undecided(g *marks.Grade) (why []string) {
	seen := make(map[string]bool)
	g.EachTried(func(t marks.TestScore) {
		for _, e := range t.Evidence {
			if t.Withheld > 0 && e.Cause.Ours() && !seen[e.Rule] {
				seen[e.Rule] = true
				why = append(why, e.Text)
			}
		}
	})
	return why
}

// andBonus returns the bonus points for the end of a phrase with the other points.
func andBonus(g *marks.Grade) string {
	if g.Bonus() == 0 {
		return ""
	}
	return fmt.Sprintf(", and %d bonus", g.Bonus())
}

// withheld returns the withheld points for the end of a phrase with the other points.
func withheld(g *marks.Grade) string {
	if g.Withheld == 0 {
		return ""
	}
	return fmt.Sprintf(", %d withheld", g.Withheld)
}

// A printer writes lines.
type printer func(format string, args ...any)

func printTo(b *strings.Builder) printer {
	return func(format string, args ...any) { fmt.Fprintf(b, format+"\n", args...) }
}

// WriteText writes a result as text for a terminal or an e-mail.
func WriteText(w io.Writer, g *marks.Grade) error {
	var b strings.Builder
	p := printTo(&b)
	writeHead(g, p)
	if lines := lossLines(g); lines != nil {
		p("\nMissing points:\n%s", indented("  ", lines))
	}
	writeParts(g, p)
	if sentences := calculationOf(g); sentences != nil {
		p("\nHow the points are calculated:\n%s", indented("  ", sentences))
	}
	if g.Other != nil {
		p("\nThe same, %s: %d of %d points%s", g.Other.OnWhat(), g.Other.Regular(), g.Other.Max, andBonus(g.Other))
		writeTrouble(g.Other, p)
		if !g.Other.Full() {
			writeParts(g.Other, p)
		}
	}
	writeFoot(g, p)
	_, err := io.WriteString(w, b.String())
	return err
}

// writeHead writes everything but the tests.
func writeHead(g *marks.Grade, p printer) {
	on := ""
	if g.Ground != "" {
		on = ", " + g.OnWhat()
	}
	if on != "" && g.Other != nil {
		on += fmt.Sprintf(", which counts; %d%s %s", g.Other.Regular(), andBonus(g.Other), g.Other.OnWhat())
	}
	p("%s, %s: %d of %d points%s%s; %s",
		say.Plain(decision.NameOf(g)), g.Lab, g.Regular(), g.Max, andBonus(g), on, testsOf(g))
	if g.Withheld > 0 {
		p("%d %s withheld, because the grader could not decide; a person will look at it",
			g.Withheld, say.Plural(g.Withheld, "point"))
	}
	if tests, points := g.Held(); tests > 0 {
		p("you will see the results of %d %s, worth %d %s, after the deadline",
			tests, say.Plural(tests, "test"), points, say.Plural(points, "point"))
	}
	for _, r := range g.Refused() {
		writeErrors(r.Cause, r.String(), r.Lines, p)
	}
	writeTrouble(g, p)
	p("")
	if g.Lateness != nil {
		p("%s%s", g.Lateness.Says, g.Lateness.Taken())
	}
	if g.Corrected != nil {
		p("%s", g.Corrected.Says())
		for _, line := range g.Corrected.Changed {
			p("    %s", say.Plain(line))
		}
	}
	for _, part := range g.Parts {
		if part.RaceCost > 0 {
			p("%s", part.Races())
		}
	}
	for _, s := range g.Source {
		p("Graded: %s", say.Plain(s))
	}
	for _, s := range g.Doubts {
		p("For the staff: %s", say.Plain(s))
	}
	p("Files: %s", cmp.Or(say.Plain(strings.Join(g.Files, ", ")), "none"))
	list := func(heading string, names []string) {
		if len(names) > 0 {
			p("%s: %s", heading, say.Plain(strings.Join(names, ", ")))
		}
	}
	list("Unchanged stubs", g.Stubs)
	list("Not written", g.NotWritten())
	list("Changed public tests, which were not used", g.ChangedTests)
	list("The stubs were used for", g.StandIns)
	list("Not submitted, and other files declare the same names, so the stubs were left out", g.Deleted)
	for _, l := range listedFiles(g.LeftOut) {
		p("Left out: %s (%s)", say.Plain(l.Path), l.Why)
	}
	for _, warning := range g.OtherWarnings() {
		p("Warning: %s", say.Plain(warning))
	}
}

// writeFoot writes how the submission was graded.
func writeFoot(g *marks.Grade, p printer) {
	p("")
	if g.Trouble == nil {
		p("%s.", g.Mix)
	}
	if g.Harness == "" {
		p("(%s)", g.Sandbox)
	} else {
		p("(%s; harness %s)", g.Sandbox, versionsOf(g))
	}
}

// versionsOf returns the version of the harness, and the Go version if it is known.
func versionsOf(g *marks.Grade) string {
	if g.Go == "" {
		return g.Harness
	}
	return g.Harness + ", " + g.Go
}

// testsOf returns how many tests failed. Like the verdict of the result, it leaves out bonus parts, unless only
// these were graded.
func testsOf(g *marks.Grade) string {
	if g.Trouble != nil {
		return "no test was run"
	}
	if g.AllStubs {
		return "unchanged stubs"
	}
	all, raced := 0, 0
	bonus := false
	by := make(map[marks.Verdict]int)
	for _, part := range g.Parts {
		if part.Bonus && g.Max > 0 {
			bonus = true
			continue
		}
		for _, t := range part.Tests {
			if t.Held || t.LeftOut() {
				continue
			}
			all++
			by[t.Counted()]++
			if t.OnlyRaced() {
				raced++
			}
		}
	}
	tests := say.Plural(all, "test")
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
	if n := by[marks.Skipped]; n > 0 {
		s = append(s, fmt.Sprintf("%d not run", n))
	}
	if n := by[marks.Broken]; n > 0 {
		s = append(s, fmt.Sprintf("%d without a verdict", n))
	}
	return strings.Join(s, ", ")
}

// writeTrouble writes why nothing was run.
func writeTrouble(g *marks.Grade, p printer) {
	if g.Broken != "" {
		p("\nThe grader could not decide, which is not your fault: %s", say.Plain(g.Broken))
	}
	if g.Trouble != nil {
		writeErrors(g.Trouble.Cause, g.Trouble.Text, g.Trouble.Lines, p)
	}
}

// writeErrors writes errors in the submitted files.
func writeErrors(cause marks.Cause, text string, lines []string, p printer) {
	p("\n%s: %s", cause, say.Plain(text))
	for _, line := range lines {
		p("    %s", say.Plain(line))
	}
}

// writeParts writes the results of the tests.
func writeParts(g *marks.Grade, p printer) {
	for _, part := range withNotesOnce(g).Parts {
		bonus := ""
		if part.Bonus {
			bonus = " bonus points"
		}
		p("\nPart %s, %s: %d of %d%s", part.Name, part.Title, part.Points, part.Max, bonus)
		for _, t := range part.Tests {
			points := fmt.Sprintf("%2d/%-2d", t.Points, t.Max)
			if part.Scaled() {
				points = fmt.Sprintf("%6s", pointsOf(part, t))
			}
			p("  %-7s %s %s%s", t.Counted(), points, t.Test, passedRuns(t))
			if t.Policy != (marks.Policy{}).String() {
				p("      it earns %s", t.Policy)
			}
			if wasTested(g) && t.Remark != "" {
				p("      %s", say.Plain(t.Remark))
			}
			for _, line := range findingsIn(part, t) {
				p("      %s", line)
			}
		}
	}
}

// findings describes the failures and notes of a test.
func findings(t marks.TestScore) (lines []string) {
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	if t.ByHand != nil {
		add("%s", t.ByHand.Says(t.Points, t.Max))
	}
	for _, e := range t.Evidence {
		if e.Text == "" {
			add("%s", say.Plain(e.Rule))
		} else {
			add("%s%s: %s", say.Plain(e.Rule), whenAndWhere(e), say.Plain(e.Sentence()))
		}
		if e.Why != "" {
			add("%s", say.Plain(e.Why))
		}
		for _, line := range e.Detail {
			add("  %s", say.Plain(line))
		}
		for _, line := range e.Story() {
			add("%s", say.Plain(line))
		}
		again := ""
		if e.Again != "" {
			again = "; reproduce: " + say.Plain(e.Again)
		} else if len(e.Seeds) > 0 {
			again = fmt.Sprintf("; %s %s", say.Plural(len(e.Seeds), "seed"), seeds(e.Seeds))
		}
		add("in %d of %d %s%s", e.Count, t.Runs, say.Plural(t.Runs, "run"), again)
	}
	for _, n := range t.Notes {
		add("note, in %d of %d %s: %s: %s",
			n.Count, t.Runs, say.Plural(t.Runs, "run"), say.Plain(n.Rule), say.Plain(n.Text))
		if e := n.Ignored; e != nil && e.Text != "" {
			add("  %s%s: %s", say.Plain(e.Rule), whenAndWhere(*e), say.Plain(e.Sentence()))
			for _, line := range e.Detail {
				add("    %s", say.Plain(line))
			}
			if e.Again != "" {
				add("  try again: %s", say.Plain(e.Again))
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
	return fmt.Sprintf(" (passed %d of %d %s)", t.Passed, t.Runs, say.Plural(t.Runs, "run"))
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

// listedFiles returns the files that a report lists as left out. The submission of a whole repository has hundreds.
func listedFiles(all []handin.LeftOut) []handin.LeftOut {
	const most = 25
	if len(all) <= most {
		return all
	}
	rest := handin.LeftOut{Path: fmt.Sprintf("%d more files", len(all)-most), Why: "see card.json"}
	return append(slices.Clone(all[:most]), rest)
}
