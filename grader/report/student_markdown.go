package report

import (
	"fmt"
	"io"
	"strings"

	"distlabs/grader/marks"
)

// writeMarkdown writes a result for comments and summaries on GitHub. All text that students can influence is in
// code blocks, so that it cannot become a link, a picture, a mention or HTML.
func writeMarkdown(w io.Writer, g *marks.Grade) error {
	var b strings.Builder
	p := printTo(&b)
	p("# %s: %s\n", g.Lab, marks.ScoreOf(g))
	p("%s\n", codeBlock(textOf(func(p printer) {
		p("%s", titleOf(g))
		writeSummary(g, p)
		writeOther(g, p)
	})))
	p("| Part | Points | Tests passed |")
	p("|---|--:|--:|")
	for _, part := range g.Parts {
		passed, counted := 0, 0
		for _, t := range part.Tests {
			if t.Counted() == marks.Pass && !isCredited(t) {
				passed++
			}
			if !t.LeftOut() {
				counted++
			}
		}
		bonus := ""
		if part.Bonus {
			bonus = " (bonus)"
		}
		p("| %s, %s%s | %d / %d%s | %d / %d |",
			part.Name, part.Title, bonus, part.Points, part.Max, skippedLabel(g, part), passed, counted)
	}
	for _, m := range g.Marks {
		p("| %s, %s | %g / %d | |", m.Name, m.Score().Title, m.Points, m.Max)
	}
	fold := func(summary, body string) { p("\n<details><summary>%s</summary>\n\n%s\n\n</details>", summary, body) }
	if len(g.Parts) > 0 {
		fold("Results of each test", codeBlock(textOf(func(p printer) { writeParts(g, p) })))
	}
	if sentences := calculationOf(g); sentences != nil {
		fold("How the points are calculated", strings.Join(sentences, "\n\n"))
	}
	p("\n%s", codeBlock(textOf(func(p printer) { writeFoot(g, p) })))
	_, err := io.WriteString(w, b.String())
	return err
}

// codeBlock returns a code block whose fences are longer than any in the text.
func codeBlock(text string) string {
	fence := "```"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	return fmt.Sprintf("%s\n%s\n%s", fence, text, fence)
}
