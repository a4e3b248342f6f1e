package report

import (
	"fmt"
	"io"
	"strings"

	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// writeMarkdown writes a result for comments and summaries on GitHub. All text that students can influence is in
// code blocks, so that it cannot become a link, a picture, a mention or HTML.
func writeMarkdown(w io.Writer, g *marks.Grade) error {
	g = withNotesOnce(g)
	var b strings.Builder
	p := printTo(&b)
	p("# %s: %d of %d points%s\n", g.Lab, g.Regular(), g.Max, andBonus(g))
	p("%s\n", codeBlock(strings.TrimSpace(gradescopeOutput(g))))
	p("| part | points | tests that passed |")
	p("|---|--:|--:|")
	for _, part := range g.Parts {
		passed := 0
		for _, t := range part.Tests {
			if t.Counted() == marks.Pass {
				passed++
			}
		}
		bonus := ""
		if part.Bonus {
			bonus = " (bonus)"
		}
		p("| %s, %s%s | %d / %d | %d / %d |",
			part.Name, part.Title, bonus, part.Points, part.Max, passed, len(part.Tests))
	}
	if lines := lossLines(g); lines != nil {
		p("\nMissing points:\n\n%s", codeBlock(strings.Join(lines, "\n")))
	}
	if sentences := calculationOf(g); sentences != nil {
		p("\n<details><summary>How the points are calculated</summary>\n\n%s\n\n</details>", strings.Join(sentences, "\n\n"))
	}
	if wasTested(g) {
		writeFindings(g, p)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// writeFindings writes a fold for each group of tests that have lost points for one reason, and then one for each other
// test with findings.
func writeFindings(g *marks.Grade, p printer) {
	fold := func(summary string, blocks ...string) {
		p("\n<details><summary>%s</summary>\n\n%s\n\n</details>", summary, codeBlock(strings.Join(blocks, "\n\n")))
	}
	blocks := make(map[string]string) // by the test
	for _, part := range g.Parts {
		for _, t := range part.Tests {
			lines := findingsIn(part, t)
			if t.Remark != "" {
				lines = append([]string{say.Plain(t.Remark)}, lines...)
			}
			if lines != nil || lostWeight(t) > 0 {
				title := strings.TrimSpace(fmt.Sprintf("%s: %s%s %s", t.Test, t.Counted(), passedRuns(t), pointsOf(part, t)))
				blocks[t.Test] = strings.TrimSpace(title + "\n" + indented("    ", lines))
			}
		}
	}
	for _, l := range failuresOf(g) {
		var group []string
		for _, test := range l.Tests {
			group = append(group, blocks[test])
			delete(blocks, test)
		}
		summary := fmt.Sprintf("%s %s: <code>%s</code>", glyph(marks.Fail), l.Points(), l.Tests[0])
		if more := len(l.Tests) - 1; more > 0 {
			summary += fmt.Sprintf(" and %d more for the same reason", more)
		}
		fold(summary, group...)
	}
	g.EachTest(func(t marks.TestScore) {
		if block := blocks[t.Test]; block != "" {
			fold(fmt.Sprintf("%s <code>%s</code>", glyph(t.Counted()), t.Test), block)
		}
	})
}

// codeBlock returns a code block whose fences are longer than any in the text.
func codeBlock(text string) string {
	fence := "```"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	return fmt.Sprintf("%s\n%s\n%s", fence, text, fence)
}
