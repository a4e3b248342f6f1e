// Package document shows a student's Markdown or plain text inside one of our pages:
//
//	body := document.Markdown(text, &document.Images{Read: read, Room: 1 << 20})
//
// The student's text stays text. The result has no script and none of the student's HTML, and loads nothing, because
// images are embedded. It has no ids either, so it can't take over the page's links.
package document

import (
	"bytes"
	"errors"
	"fmt"
	"html"
	"html/template"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/util"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
)

// maxHTML stops a text that repeats a long link many times. It leaves room for a report's largest document.
const maxHTML = 20 << 20

// Plain returns a text as it was typed.
func Plain(file []byte) template.HTML { return preformatted(decode(file)) }

func preformatted(text string) template.HTML {
	return template.HTML("<pre>\n" + html.EscapeString(text) + "</pre>\n") // a browser drops this first line break
}

// Markdown returns a formatted text. If formatting would take too long, it is like [Plain].
func Markdown(file []byte, images *Images) template.HTML {
	text := decode(file)
	if isTooIntricate(text) {
		return preformatted(text)
	}
	own := &nodes{images: images}
	markdown := goldmark.New(
		goldmark.WithExtensions(extension.Table, extension.Strikethrough, extension.TaskList),
		goldmark.WithRendererOptions(renderer.WithNodeRenderers(util.Prioritized(own, 0))))
	if err := markdown.Convert([]byte(text), &own.out); err != nil {
		return preformatted(text)
	}
	return template.HTML(own.out.text.String())
}

// decode returns a file's text, in which hidden characters are spelled out.
func decode(file []byte) string {
	return format.Lines(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(disk.DecodeAny(file))))
}

// isTooIntricate reports whether parsing a text could take far more time or memory than its size suggests. Every row of a
// table gets as many cells as its heading, and the work for nested or unclosed markup grows with the square of its amount.
func isTooIntricate(text string) bool {
	const mostLines, mostCells, mostMarkup, mostIndent = 10_000, 200_000, 5_000, 200
	lines, columns, markup := 0, 0, 0
	for line := range strings.Lines(text) {
		lines++
		columns = max(columns, strings.Count(line, "|"))
		if indent := len(line) - len(strings.TrimLeft(line, "-+.) \t0123456789")); indent > mostIndent {
			markup += indent // nested lists
		}
		for _, c := range "[<>*_~`" {
			markup += strings.Count(line, string(c))
		}
	}
	return lines > mostLines || lines*columns > mostCells || markup > mostMarkup
}

// A limitedBuffer refuses to grow beyond maxHTML.
type limitedBuffer struct {
	text bytes.Buffer
	err  error
}

func (b *limitedBuffer) Write(p []byte) (int, error) {
	if b.text.Len()+len(p) > maxHTML {
		b.err = errors.New("the page would be too large")
		return 0, b.err
	}
	return b.text.Write(p)
}

// nodes renders the kinds of nodes that goldmark's own renderer would pass on, drop, or load from elsewhere.
type nodes struct {
	images *Images
	out    limitedBuffer
}

// RegisterFuncs implements [renderer.NodeRenderer].
func (r *nodes) RegisterFuncs(all renderer.NodeRendererFuncRegisterer) {
	all.Register(ast.KindHeading, renderHeading)
	all.Register(ast.KindHTMLBlock, renderHTMLBlock)
	all.Register(ast.KindRawHTML, renderRawHTML)
	all.Register(ast.KindLink, r.renderLink)
	all.Register(ast.KindAutoLink, renderAutoLink)
	all.Register(ast.KindImage, r.renderImage)
}

// renderHeading puts the document's headings below the page's own.
func renderHeading(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	tag := "</h%d>\n"
	if entering {
		tag = "<h%d>"
	}
	_, err := fmt.Fprintf(w, tag, min(n.(*ast.Heading).Level+2, 6))
	return ast.WalkContinue, err
}

func renderHTMLBlock(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	text := string(n.Lines().Value(source))
	if block := n.(*ast.HTMLBlock); block.HasClosure() {
		text += string(block.ClosureLine.Value(source))
	}
	_, err := w.WriteString(string(preformatted(text)))
	return ast.WalkContinue, err
}

// renderRawHTML keeps a tag as text. It is often no HTML at all, as in "a map<key>".
func renderRawHTML(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	_, err := w.WriteString(html.EscapeString(string(n.(*ast.RawHTML).Segments.Value(source))))
	return ast.WalkSkipChildren, err
}

// renderLink shows a link's address after its text, so that nothing on the page leads to a place that the student chose.
func (r *nodes) renderLink(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if to := n.(*ast.Link).Destination; !entering && r.out.err == nil && len(to) > 0 && to[0] != '#' {
		fmt.Fprintf(w, ` <span class="soft">(%s)</span>`, html.EscapeString(string(to)))
	}
	return ast.WalkContinue, r.out.err
}

func renderAutoLink(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	_, err := w.WriteString(html.EscapeString("<" + string(n.(*ast.AutoLink).Label(source)) + ">"))
	return ast.WalkContinue, err
}

func (r *nodes) renderImage(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering || r.out.err != nil {
		return ast.WalkContinue, r.out.err
	}
	var words strings.Builder
	_ = ast.Walk(n, func(child ast.Node, entering bool) (ast.WalkStatus, error) { // it never fails
		if text, isText := child.(*ast.Text); isText && entering {
			words.Write(text.Value(source))
		}
		return ast.WalkContinue, nil
	})
	_, err := w.WriteString(string(r.images.at(string(n.(*ast.Image).Destination), words.String())))
	return ast.WalkSkipChildren, err
}
