package say

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// A Wrapper breaks lines between words. The rest of a line begins below its first word.
type Wrapper struct {
	column int    // where the next character stands
	indent string // of the present line
}

var piece = regexp.MustCompile(`\n|(?:\x1b\[[0-9;]*m)+| +|[^ \n\x1b]+|\x1b`)

// Wrap returns the next part of a text, with line breaks added. Colours take no room.
func (w *Wrapper) Wrap(text string, width int) string {
	var b strings.Builder
	spaces := ""
	for _, p := range piece.FindAllString(text, -1) {
		size := utf8.RuneCountInString(p)
		switch {
		case p == "\n":
			b.WriteString(p)
			w.column, w.indent = 0, ""
			spaces = ""
		case p[0] == ' ':
			spaces = p
		case p[0] == '\x1b':
			b.WriteString(spaces + p)
			w.column += len(spaces)
			spaces = ""
		default:
			if w.column == 0 {
				w.indent = spaces
			} else if spaces != "" && w.column+len(spaces)+size > width {
				b.WriteString("\n")
				w.column = 0
				spaces = w.indent
			}
			b.WriteString(spaces + p)
			w.column += len(spaces) + size
			spaces = ""
		}
	}
	b.WriteString(spaces)
	w.column += len(spaces)
	return b.String()
}
