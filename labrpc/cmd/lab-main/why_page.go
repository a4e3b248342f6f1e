package main

import (
	"bytes"
	"context"
	"embed"
	"fmt"
	"html/template"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/files"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/why"
)

//go:embed page
var pageFiles embed.FS

var whyPage = template.Must(template.New("why.html").
	Funcs(template.FuncMap{"code": markCode}).
	ParseFS(pageFiles, "page/why.html"))

var quoted = regexp.MustCompile("`([^`]*)`")

// markCode returns a text in which the code between backticks is marked.
func markCode(text string) template.HTML {
	return template.HTML(quoted.ReplaceAllString(template.HTMLEscapeString(text), "<code>$1</code>"))
}

// wholePage is the time for a page. With the race detector, the tests need up to a minute to compile.
const wholePage = 70 * time.Second

// A codeFile is a file of the program on a page.
type codeFile struct {
	Name  string
	Lines []codeLine
}

// A codeLine is a line of the program, with its answer.
type codeLine struct {
	Number   int
	Text     string
	Comment  bool
	Answer   *why.Answer
	Commands []string
	Diagram  string // the path of the diagram, relative to the page
}

// page writes a page with the program, and with the answer for each line that the tests of a part run. The page
// grows with the answers, so that it is useful when the student ends the command.
func (c *explainer) page(ctx context.Context, part string) error {
	if err := checkPart(c.lab, c.engine.Parts, part); err != nil {
		return err
	}
	if err := c.check(ctx); err != nil {
		return err
	}
	checked := c.whole.Parts[slices.IndexFunc(c.whole.Parts, func(p why.Checked) bool { return p.Name == part })]
	if checked.Failure != nil {
		return c.failed(&checked)
	}
	c.engine.First = part
	lines := c.code.Lines(checked.Reached)
	p, err := c.writePage(part, lines)
	if err != nil {
		return err
	}
	c.term.Printf("Checking %d lines.\nResults will appear on this page as they come in: %s\n", len(lines), c.rel(p.path))
	began := time.Now()
	_, err = c.answers(ctx, lines, wholePage, func(n int) error {
		if n*10/len(lines) > (n-1)*10/len(lines) {
			c.term.Printf("%d of %d lines, %.0fs\n", n, len(lines), time.Since(began).Seconds())
		}
		_, err := c.writePage(part, lines)
		return err
	})
	if err != nil && ctx.Err() == nil {
		return err
	}
	if p, err = c.writePage(part, lines); err != nil {
		return err
	}
	c.term.Printf("Found an explanation for %d of %d lines.\n", p.Explained, p.Count)
	if p.Late > 0 {
		c.term.Printf("Time ran out for %d of the remaining lines. Run the command again to pick up where it left off.\n",
			p.Late)
	}
	c.term.Printf("page: %s\n", c.rel(p.path))
	return ctx.Err()
}

// A programPage is the content of a page.
type programPage struct {
	Lab, Part, Self, Flags string
	Files                  []codeFile
	Count                  int // lines that the tests run
	Explained              int // lines with an answer
	Late                   int // lines for which there was no time

	path string
}

// writePage writes the page for a part with what is known about these lines, also from other commands.
func (c *explainer) writePage(part string, lines []leaveout.Statement) (*programPage, error) {
	p := &programPage{
		Lab:   c.lab.Name,
		Part:  part,
		Self:  c.lab.Self,
		Flags: c.flags,
		Count: len(lines),
		path:  filepath.Join(c.out, part+".html"),
	}
	answers := make(map[string]map[int]why.Answer) // by file and line
	for _, st := range lines {
		a := why.Answer{Statement: st, Kind: why.Nothing, Tried: why.Tried{Unfinished: 1}}
		if known := c.results.Experiment(st.Number).Answer; known != nil {
			a = *known
		}
		if answers[st.File] == nil {
			answers[st.File] = make(map[int]why.Answer)
		}
		answers[st.File][st.Line] = a
		switch {
		case a.Tried.Busy || a.Unfinished():
			p.Late++
		case a.Kind != why.Nothing && a.Kind != why.Unreached:
			p.Explained++
		}
	}
	for _, name := range slices.Sorted(maps.Keys(answers)) {
		f := codeFile{Name: name}
		for i, text := range strings.Split(strings.TrimRight(string(c.code.Files[name]), "\n"), "\n") {
			line := codeLine{
				Number:  i + 1,
				Text:    strings.ReplaceAll(strings.TrimSuffix(text, "\r"), "\t", "    "),
				Comment: strings.HasPrefix(strings.TrimSpace(text), "//"),
			}
			if a, ok := answers[name][i+1]; ok {
				line.Answer = &a
				line.Commands = c.commands(&a)
				if diagram := filepath.Join(c.folder(&a), diagramFile); files.Exists(diagram) {
					line.Diagram = filepath.Base(c.folder(&a)) + "/" + diagramFile
				}
			}
			f.Lines = append(f.Lines, line)
		}
		p.Files = append(p.Files, f)
	}
	var text bytes.Buffer
	err := whyPage.Execute(&text, p)
	if err == nil {
		err = files.Replace(p.path, text.Bytes(), 0o666)
	}
	if err != nil {
		return nil, fmt.Errorf("write the page: %w", err)
	}
	return p, nil
}
