// Package handout adapts the pages of the folder handouts to a course, and renders them as HTML.
//
//	pages, err := course.Fit(pages) // with the points of the course, without the labs that it does not have
//	page := handout.Parse(pages["handouts/lab4-raft.md"], make(handout.IDs))
//	body, err := page.Render(addresses)
//
// A page is Markdown as on GitHub. The only HTML that it may contain is details, summary, and the invisible anchor
// of a section that has moved:
//
//	<a id="old-heading" href="page.md#new-heading"></a>
//
// Comments are left out, and other HTML is shown as text.
package handout

import (
	"fmt"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	table "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// A Page is a parsed page.
type Page struct {
	Headings []Heading
	Rules    []Rule
	Mentions map[string]string // maps a name in backquotes to the id of the heading before its first mention

	source []byte
	doc    ast.Node
	ids    map[string]string // by the fragment in a link to this page
}

// A Heading is a heading of a page.
type Heading struct {
	Level int
	Text  string
	ID    string // its id in the HTML document
}

// A Rule is a table row that begins with the name of a rule.
type Rule struct {
	Name      string
	Statement string // the second cell
	Section   string // the heading of its part or section, such as "4B: log replication"
	ID        string // the id of the row in the HTML document
}

// IDs is the set of the ids in one HTML document, which may consist of several pages.
type IDs map[string]bool

// add adds an id. If the set already contains it, add appends a number, as GitHub does.
func (ids IDs) add(id string) string {
	unique := id
	for n := 1; ids[unique]; n++ {
		unique = fmt.Sprintf("%s-%d", id, n)
	}
	ids[unique] = true
	return unique
}

var markdown = goldmark.New(goldmark.WithExtensions(extension.GFM))

// Parse parses a page. Its headings, folds and rules get ids that are not yet in taken, and Parse adds them to taken.
func Parse(source []byte, taken IDs) *Page {
	p := &Page{
		Mentions: make(map[string]string),
		source:   source,
		doc:      markdown.Parser().Parse(text.NewReader(source)),
		ids:      make(map[string]string),
	}
	fragments := make(IDs)
	identify := func(n ast.Node, name string) string {
		fragment := fragments.add(name)
		p.ids[fragment] = taken.add(fragment)
		n.SetAttributeString("id", []byte(p.ids[fragment]))
		return p.ids[fragment]
	}
	var last, section Heading
	for _, n := range nodes(p.doc) {
		switch n := n.(type) {
		case *ast.RawHTML:
			if link, fragment := p.replaceMoved(n); link != nil {
				identify(link, fragment)
			}
		case *ast.Heading:
			last = Heading{Level: n.Level, Text: p.words(n)}
			last.ID = identify(n, slug(last.Text))
			p.Headings = append(p.Headings, last)
			withinPart := partTitle.MatchString(section.Text) && n.Level > section.Level
			if n.Level <= 2 && !withinPart {
				section = last
			}
		case *table.TableRow:
			if name := p.ruleOf(n); name != "" {
				p.Rules = append(p.Rules, Rule{
					Name:      name,
					Statement: p.words(n.FirstChild().NextSibling()),
					Section:   section.Text,
					ID:        identify(n, "rule-"+name),
				})
			} else if names := p.definedIn(n); names != nil {
				identify(n, "rule-"+names[0])
			}
		case *ast.HTMLBlock:
			if summary := summaryOf(n, source); summary != "" {
				identify(n, "fold-"+slug(summary))
			}
		case *ast.CodeSpan:
			if name := p.words(n); ruleName.MatchString(name) && p.Mentions[name] == "" {
				p.Mentions[name] = last.ID
			}
		}
	}
	return p
}

// Part returns the part whose section begins with the heading, such as "4B", or "".
func (h Heading) Part() string {
	if m := partTitle.FindStringSubmatch(h.Text); m != nil {
		return m[1]
	}
	return ""
}

var (
	ruleName  = regexp.MustCompile(`^[A-Z][A-Za-z0-9]+$`)
	partTitle = regexp.MustCompile(`^(\d+[A-Z]): `)
)

// ruleOf returns the name of the rule in a row, or "". A name in backquotes may have a mark next to it.
func (p *Page) ruleOf(row *table.TableRow) string {
	if row.ChildCount() < 2 {
		return ""
	}
	if names := p.namesIn(row); len(names) == 1 && ruleName.MatchString(names[0]) {
		return names[0]
	}
	return ""
}

// namesIn returns the backquoted names in a row's first cell, or the whole cell if it has none.
func (p *Page) namesIn(row *table.TableRow) []string {
	var names []string
	for _, n := range nodes(row.FirstChild()) {
		if n.Kind() == ast.KindCodeSpan {
			names = append(names, p.words(n))
		}
	}
	if names == nil {
		return []string{p.words(row.FirstChild())}
	}
	return names
}

// definedIn returns the names that a row defines if its table lists rules or failures, and nil otherwise.
func (p *Page) definedIn(row *table.TableRow) []string {
	column := strings.ToLower(p.words(row.Parent().FirstChild().FirstChild()))
	if column != "rule" && column != "failure" {
		return nil
	}
	return p.namesIn(row)
}

// idOf returns the id that [Parse] gave to a node, or "".
func idOf(n ast.Node) string {
	value, _ := n.AttributeString("id")
	id, _ := value.([]byte)
	return string(id)
}

// Title returns the first heading, or "".
func (p *Page) Title() string {
	if len(p.Headings) == 0 {
		return ""
	}
	return p.Headings[0].Text
}

// ID returns the id of the place to which a link with this fragment leads, or "" if there is none. The empty
// fragment leads to the first heading.
func (p *Page) ID(fragment string) string {
	if fragment == "" && len(p.Headings) > 0 {
		return p.Headings[0].ID
	}
	return p.ids[fragment]
}

// Links returns the destinations of the links and the figures, in their order.
func (p *Page) Links() []string { return linksBelow(p.doc) }

// tableLinks is like Links, but only for the page's tables.
func (p *Page) tableLinks() []string {
	var all []string
	for _, n := range nodes(p.doc) {
		if n.Kind() == table.KindTable {
			all = append(all, linksBelow(n)...)
		}
	}
	return all
}

func linksBelow(root ast.Node) []string {
	var all []string
	for _, n := range nodes(root) {
		switch n := n.(type) {
		case *ast.Link:
			all = append(all, string(n.Destination))
		case *ast.Image:
			all = append(all, string(n.Destination))
		}
	}
	return all
}

// Target returns the file and the fragment to which a link on a page leads. Paths are relative to the course.
// It returns false for a link that leaves the course, such as one to a web site or a mail address.
func Target(page, destination string) (file, fragment string, ok bool) {
	address, err := url.Parse(destination)
	switch {
	case err != nil:
		return path.Join(path.Dir(page), destination), "", !strings.Contains(destination, ":")
	case address.Scheme != "" || address.Host != "":
		return "", "", false
	case address.Path == "":
		return page, address.Fragment, true
	}
	return path.Join(path.Dir(page), address.Path), address.Fragment, true
}

// Entrance returns the first page of the handout of a lab.
func Entrance(lab string) string { return "handouts/" + lab + ".md" }

// BelongsTo reports whether a page is part of the handout of a lab. The pages of lab4-raft are handouts/lab4-*.md.
func BelongsTo(page, lab string) bool {
	number, _, _ := strings.Cut(lab, "-")
	return path.Ext(page) == ".md" && strings.HasPrefix(page, "handouts/"+number+"-")
}

// PagesOf returns the entrance of a lab and the other pages of its handout. The pages follow the entrance's
// overview table, and those that it doesn't list come last, in the order of the first links to them.
// The function read returns nil for a page that does not exist.
func PagesOf(lab string, read func(page string) []byte) []string {
	pages := []string{Entrance(lab)}
	for i := 0; i < len(pages); i++ {
		page := Parse(read(pages[i]), make(IDs))
		links := page.Links()
		if i == 0 {
			links = append(page.tableLinks(), links...)
		}
		for _, link := range links {
			file, _, ok := Target(pages[i], link)
			if ok && BelongsTo(file, lab) && !slices.Contains(pages, file) && read(file) != nil {
				pages = append(pages, file)
			}
		}
	}
	return pages
}

// slug returns the fragment that GitHub gives to a heading.
func slug(heading string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r):
			return unicode.ToLower(r)
		}
		return -1
	}, strings.TrimSpace(heading))
}

// words returns the text of a node.
func (p *Page) words(n ast.Node) string {
	var b []byte
	for _, n := range nodes(n) {
		switch n := n.(type) {
		case *ast.Text:
			value := n.Value(p.source)
			if !n.IsRaw() {
				value = util.UnescapePunctuations(value)
			}
			b = append(b, value...)
			if n.SoftLineBreak() {
				b = append(b, ' ')
			}
		case *ast.String:
			b = append(b, n.Value...)
		}
	}
	return strings.TrimSpace(string(b))
}

// nodes returns a node and all nodes below it, in the order of the text.
func nodes(root ast.Node) []ast.Node {
	var all []ast.Node
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // returns no error
		if entering {
			all = append(all, n)
		}
		return ast.WalkContinue, nil
	})
	return all
}
