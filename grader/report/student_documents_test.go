package report

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/commits"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// designClass returns a class whose only part is a design.
func designClass(t *testing.T) *typedClass {
	c := newTypedClass(t, "name\nada\nben\n")
	c.Lab.Parts, c.Lab.Marked = nil, []marks.Part{marks.MarkedPart("design0", 20, false)}
	return c
}

func storedFile(path string, kind marks.DocumentKind, text string) marks.DocumentFile {
	stored := documentsFolder + "/design0/" + strings.ToLower(filepath.Base(path))
	return marks.DocumentFile{Path: path, Kind: kind, Stored: stored, Data: []byte(text)}
}

func (c *typedClass) design(name string, m marks.Mark, d marks.Document) *marks.Grade {
	g := c.submission(name, nil)
	d.Name, m.Name, m.Max, m.Document = "DESIGN.md", "design0", 20, &d
	g.SetMarks([]marks.Mark{m})
	return g
}

func TestBothPagesShowTheMarkedVersion(t *testing.T) {
	c := designClass(t)
	ada := c.design("ada", marks.Mark{Points: 7.5, Comment: "Who aborts?\nSee question 3."}, marks.Document{
		Files: []marks.DocumentFile{
			storedFile("lab/DESIGN.md", marks.Markdown, "# Locks\n\n![flow](img/Flow.png) <script>x</script>"),
			storedFile("lab/design.pdf", marks.PDF, "%PDF-1.4"),
		},
		Images: []marks.DocumentFile{storedFile("flow.png", marks.Image, "\x89PNG")},
		Others: []marks.DocumentFile{storedFile("lab/notes.txt", marks.PlainText, "my <notes>")},
		Commit: commits.Ref{ID: strings.Repeat("a", 40)},
		Later:  []commits.Ref{{ID: strings.Repeat("b", 40)}},
	})
	class := c.page(c.facts(ada, c.design("ben", marks.Mark{}, marks.Document{})))
	require.Contains(t, class, "1 submission to read, 0 without a mark")
	require.NotContains(t, class, "failed tests")

	reopened, err := record.ReadGrades(c.Out)
	require.NoError(t, err)
	var alone strings.Builder
	require.NoError(t, c.singlePage(&alone, reopened[0]))
	staff, student := readFile(t, c.Out, "staff", "ada", "index.html"), readFile(t, c.Out, "students", "ada", "index.html")
	for _, page := range []string{staff, student, alone.String()} {
		for _, want := range []string{"<h3>Locks</h3>", `src="data:image/png;base64,`, "&lt;script&gt;x", "commit aaaaaaa", "Open design.pdf"} {
			require.Contains(t, page, want)
		}
		require.Equal(t, 1, strings.Count(page, "7.5 of 20 points for design0. Who aborts?\nSee question 3."))
		require.Equal(t, page == staff, strings.Contains(page, "ada=bbbbbbb"), "only the staff see later versions")
		require.Equal(t, page == staff, strings.Contains(page, "my &lt;notes&gt;"))
		require.NotContains(t, page, "tests passed")
	}
	require.Contains(t, alone.String(), `download="design.pdf"`)
	require.NotContains(t, readFile(t, c.Out, "students", "ada", "report.txt"), "test")
	require.Contains(t, readFile(t, c.Out, "students", "ben", "index.html"), "There is no DESIGN.md")
}

func TestAPageLinksToNothingThatCouldRun(t *testing.T) {
	c := designClass(t)
	g := c.design("ada", marks.Mark{IsPending: true}, marks.Document{Files: []marks.DocumentFile{
		storedFile("design.htm", marks.OtherFormat, "<script>x</script>"),
		{Path: "long.md", Kind: marks.Markdown},
	}})
	require.Contains(t, c.page(c.facts(g)), `href="staff/ada/index.html?status=unmarked#document-design0"`)
	page := readFile(t, c.Out, "staff", "ada", "index.html")
	require.NotContains(t, page, `href="`+documentsFolder)
	require.Contains(t, page, "up to 1 MB of each text and 10 MB in all")
	require.NoDirExists(t, filepath.Join(c.Out, "students", "ada", documentsFolder))
}
