package handouts

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// lessonHead matches the beginning of a lesson: the part that it needs in a release, and the part and the page to which
// it links.
var lessonHead = regexp.MustCompile(`^# .+ <!-- only (\w+) -->\n\nA lesson for \[(\w+): .+\]\(\.\./([^)#]+)`)

// lessonSections matches the headings of a lesson, on whose order the player relies.
var lessonSections = regexp.MustCompile(`(?s)\n## The story\n.*\n## What happens next\?\n(.*)` +
	`\n## Without the rule: .*\n## With the rule: .*\n## Your turn\n`)

// The page of a part links to its lessons. Each of them asks one question, shows no code, and names the place of its
// pictures. Package labcheck checks that its captions are true.
func TestLessonsHaveTheirForm(t *testing.T) {
	for name, text := range texts(t, "lessons/*.md") {
		t.Run(name, func(t *testing.T) {
			sections := lessonSections.FindStringSubmatch(text)
			require.NotNil(t, sections, "the player needs the same five sections as in the other lessons")
			if !isEditorial() {
				return
			}
			head := lessonHead.FindStringSubmatch(text)
			require.NotNil(t, head, "the title and the link to the part")
			needed, part, page := head[1], head[2], read(t, head[3])
			require.Equal(t, part, needed)
			require.Contains(t, page, "# "+part+": ")
			require.Contains(t, page, "]("+name+".md)")
			require.Contains(t, text, "`site/handouts/"+name+".html`")
			require.NotRegexp(t, goBlock, text)
			require.Equal(t, 1, strings.Count(sections[1], "?"), "questions")
		})
	}
}
