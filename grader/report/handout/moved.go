package handout

import (
	"regexp"

	"github.com/yuin/goldmark/ast"
)

// movedAnchor matches the anchor of a section that has moved, with its old fragment and its new place.
var movedAnchor = regexp.MustCompile(`^<a id="([^"]+)" href="([^"]+)"></a>$`)

// movedTo returns the new place of a section if the line is its old anchor. Otherwise it returns "".
func (l line) movedTo() string {
	m := movedAnchor.FindStringSubmatch(l.text)
	if l.code || m == nil {
		return ""
	}
	return m[2]
}

// replaceMoved replaces the anchor of a moved section by a hidden link, which [Script] follows. It returns the link
// and the old fragment, or nil if no such anchor begins with the tag.
func (p *Page) replaceMoved(tag *ast.RawHTML) (link *ast.Link, fragment string) {
	end, ok := tag.NextSibling().(*ast.RawHTML)
	if !ok {
		return nil, ""
	}
	m := movedAnchor.FindStringSubmatch(string(tag.Segments.Value(p.source)) + string(end.Segments.Value(p.source)))
	if m == nil {
		return nil, ""
	}
	link = ast.NewLink()
	link.Destination = []byte(m[2])
	link.SetAttributeString("hidden", []byte{})
	parent := tag.Parent()
	parent.RemoveChild(parent, end)
	parent.ReplaceChild(parent, tag, link)
	return link, m[1]
}

// WithoutMoved returns a page without the anchors of sections that have moved. A document that contains all pages of
// a handout does not need them.
func WithoutMoved(page []byte) []byte {
	lines := split(string(page))
	for i, l := range lines {
		lines[i].cut = l.movedTo() != ""
	}
	return join(lines)
}
