package handout

import (
	"bytes"
	_ "embed"
	"fmt"
	"html"
	"html/template"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	table "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/util"
)

// Script opens the folded section that contains a link's target, and opens all sections before the page is
// printed. It also lets readers enlarge figures. It must be at the end of each document with rendered pages.
var Script = unfoldScript + enlargeScript

var (
	//go:embed unfold.js
	unfoldScript string
	//go:embed enlarge.js
	enlargeScript string
)

// Style is the style sheet for rendered pages in an element of the class "handout". It uses the colours of
// the reports' style sheet.
//
//go:embed style.css
var Style string

// Addresses translate the destinations in a page into addresses in the HTML document.
type Addresses struct {
	// Link returns the address of a link. If it returns "", only the link's text remains.
	Link func(destination string) string

	// Source returns the address of the code that a name in backquotes stands for, or "". Source may be nil.
	Source func(name string) string

	// Figure returns the address and the contents of a figure.
	Figure func(destination string) (address string, figure []byte, err error)
}

// Render returns the page as HTML. A figure from another web site becomes a link, so that the document loads
// nothing from elsewhere. Render may be called only once.
func (p *Page) Render(to Addresses) (template.HTML, error) {
	for _, n := range nodes(p.doc) {
		switch n := n.(type) {
		case *ast.Link:
			if address := to.Link(string(n.Destination)); address != "" {
				n.Destination = []byte(address)
			} else {
				replaceByChildren(n)
			}
		case *ast.CodeSpan:
			if to.Source != nil && !isInLink(n) {
				addSourceLink(n, p.words(n), to.Source(p.words(n)))
			}
		case *ast.Image:
			if _, _, local := Target("", string(n.Destination)); !local {
				link := ast.NewLink()
				link.Destination = n.Destination
				n.Parent().InsertBefore(n.Parent(), n, link)
				link.AppendChild(link, n)
				replaceByChildren(n)
				continue
			}
			address, figure, err := to.Figure(string(n.Destination))
			if err != nil {
				return "", err
			}
			// The renderer would refuse the address of an SVG figure that is part of the document.
			n.Parent().ReplaceChild(n.Parent(), n, verbatim(figureTag(p.words(n), address, figure)))
		case *table.TableRow:
			p.labelCells(n)
		}
	}
	blocks := new(blockRenderer)
	options := goldmark.WithRendererOptions(renderer.WithNodeRenderers(util.Prioritized(blocks, 0)))
	var body bytes.Buffer
	err := goldmark.New(goldmark.WithExtensions(extension.GFM), options).Renderer().Render(&body, p.source, p.doc)
	body.WriteString(strings.Repeat("</details>\n", blocks.openFolds))
	return template.HTML(body.String()), err
}

// figureTag returns the HTML of a figure. The keyboard can scroll it once it is enlarged. A figure without colours
// for the dark theme gets a white background.
func figureTag(description, address string, figure []byte) string {
	class := "figure"
	if !bytes.Contains(figure, []byte("prefers-color-scheme")) {
		class += " on-white"
	}
	const format = `<span class="%s" tabindex="0"><img alt="%s" src="%s"></span>`
	return fmt.Sprintf(format, class, html.EscapeString(description), html.EscapeString(address))
}

// verbatim returns a node that is rendered as the given HTML.
func verbatim(tag string) ast.Node {
	n := ast.NewString([]byte(tag))
	n.SetCode(true)
	return n
}

// addSourceLink adds a link after a name, unless the address is "". The name itself stays outside the link, so that a
// double click selects it for a command.
func addSourceLink(n ast.Node, name, address string) {
	if address == "" {
		return
	}
	const format = `<a class="to-source" href="%s" title="Show the source"><span>Source of %s</span></a>`
	link := fmt.Sprintf(format, html.EscapeString(address), html.EscapeString(name))
	n.Parent().InsertAfter(n.Parent(), n, verbatim(link))
}

func isInLink(n ast.Node) bool {
	return n != nil && (n.Kind() == ast.KindLink || isInLink(n.Parent()))
}

func replaceByChildren(n ast.Node) {
	parent := n.Parent()
	for n.HasChildren() {
		parent.InsertBefore(parent, n, n.FirstChild())
	}
	parent.RemoveChild(parent, n)
}

// labelCells gives each cell the heading of its column. A narrow screen shows the cells below each other.
func (p *Page) labelCells(row *table.TableRow) {
	heading := row.Parent().FirstChild().FirstChild()
	for cell := row.FirstChild(); cell != nil && heading != nil; cell = cell.NextSibling() {
		if label := p.words(heading); label != "" {
			cell.SetAttributeString("data-label", []byte(label))
		}
		heading = heading.NextSibling()
	}
}

// A blockRenderer renders the code and the HTML of one page.
type blockRenderer struct {
	openFolds int
}

func (r *blockRenderer) RegisterFuncs(kinds renderer.NodeRendererFuncRegisterer) {
	register := func(kind ast.NodeKind, render func(n ast.Node, source []byte) string) {
		kinds.Register(kind, func(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
			if !entering {
				return ast.WalkContinue, nil
			}
			_, err := w.WriteString(render(n, source))
			return ast.WalkSkipChildren, err
		})
	}
	register(ast.KindFencedCodeBlock, codeBlock)
	register(ast.KindCodeBlock, codeBlock)
	register(ast.KindHTMLBlock, r.htmlBlock)
	register(ast.KindRawHTML, func(n ast.Node, source []byte) string {
		return html.EscapeString(comment.ReplaceAllString(string(n.(*ast.RawHTML).Segments.Value(source)), ""))
	})
}

// longLine matches a line of code that needs a smaller font to fit the column of text, as terminal output often does.
var longLine = regexp.MustCompile(`(?m)^.{88}`)

func codeBlock(n ast.Node, source []byte) string {
	language := ""
	if fenced, ok := n.(*ast.FencedCodeBlock); ok {
		language = string(fenced.Language(source))
	}
	code := n.Lines().Value(source)
	attributes := `tabindex="0"` // the keyboard can scroll it
	if longLine.Match(code) {
		attributes += ` class="long-lines"`
	}
	return fmt.Sprintf("<pre %s><code>%s</code></pre>\n", attributes, Coloured(code, language))
}

var (
	comment = regexp.MustCompile(`(?s)<!--.*?-->`)
	// foldOrText matches a tag of a fold, a summary with its text, or other text up to the next tag.
	foldOrText = regexp.MustCompile(`(?s)<details(?: open)?>|</details>|<summary>(.*?)</summary>|<?[^<]+|<`)
	// codeInSummary matches code in the escaped text of a summary.
	codeInSummary = regexp.MustCompile("`([^`]+)`|&lt;code&gt;(.*?)&lt;/code&gt;")
)

// foldPieces returns the matches of foldOrText in a block, without its comments.
func foldPieces(block *ast.HTMLBlock, source []byte) [][]string {
	text := string(block.Lines().Value(source))
	if block.HasClosure() {
		text += string(block.ClosureLine.Value(source))
	}
	return foldOrText.FindAllStringSubmatch(comment.ReplaceAllString(text, ""), -1)
}

func opensFold(piece string) bool { return piece == "<details>" || piece == "<details open>" }

// summaryOf returns the first summary in a block, or "".
func summaryOf(block *ast.HTMLBlock, source []byte) string {
	for _, m := range foldPieces(block, source) {
		if m[1] != "" {
			return m[1]
		}
	}
	return ""
}

func (r *blockRenderer) htmlBlock(n ast.Node, source []byte) string {
	var b strings.Builder
	for _, m := range foldPieces(n.(*ast.HTMLBlock), source) {
		switch piece, summary := m[0], m[1]; {
		case opensFold(piece):
			r.openFolds++
			b.WriteString(piece)
		case piece == "</details>" && r.openFolds > 0:
			r.openFolds--
			b.WriteString(piece)
		case summary != "" && r.openFolds > 0:
			escaped := html.EscapeString(html.UnescapeString(summary))
			fmt.Fprintf(&b, "<summary>%s</summary>", codeInSummary.ReplaceAllString(escaped, "<code>$1$2</code>"))
		default:
			b.WriteString(html.EscapeString(piece))
		}
	}
	return strings.Replace(b.String(), "<summary>", `<summary id="`+idOf(n)+`">`, 1)
}
