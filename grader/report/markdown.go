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
	if g.Trouble == nil && g.Broken == "" {
		g.EachTest(func(t marks.TestScore) {
			lines := findings(t)
			if t.Remark != "" {
				lines = append([]string{say.Plain(t.Remark)}, lines...)
			}
			if len(lines) > 0 {
				p("\n<details><summary>%s <code>%s</code>, %d of %d points: %s%s</summary>\n",
					glyph(t.Counted()), t.Test, t.Points, t.Max, t.Counted(), passedRuns(t))
				p("%s\n\n</details>", codeBlock(strings.Join(lines, "\n")))
			}
		})
	}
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
