package terminal

import (
	"io"
	"os"
	"regexp"
	"strings"
	"unicode/utf8"

	"distlabs/labrpc/internal/say"
)

// A wrapper breaks lines between words, so that a terminal does not break them inside.
type wrapper struct {
	out   io.Writer
	width int
	lines say.Wrapper
}

// paperOf returns a wrapper for a terminal. It returns nil for other files, and for terminals that are too narrow.
func paperOf(f *os.File) *wrapper {
	if width, _ := sizeOf(f); isTerminal(f) && width >= 60 {
		return &wrapper{out: f, width: width}
	}
	return nil
}

// whole matches lines that are copied as a whole, such as commands, and progress bars.
var whole = regexp.MustCompile(`go (run|tool) |\r|^ *(reproduce|see|trace): `)

func (w *wrapper) Write(text []byte) (int, error) {
	var b strings.Builder
	for line := range strings.Lines(string(text)) {
		if whole.MatchString(line) {
			b.WriteString(line)
			w.lines = say.Wrapper{}
			continue
		}
		b.WriteString(w.lines.Wrap(line, w.width))
	}
	_, err := io.WriteString(w.out, b.String())
	return len(text), err
}

// or returns w, or else plain if w is nil.
func (w *wrapper) or(plain io.Writer) io.Writer {
	if w == nil {
		return plain
	}
	return w
}

// paragraphWidth is the length of a paragraph's longest line. A terminal may be narrower.
const paragraphWidth = 110

// PrintParagraph prints a paragraph after a label. Further lines are indented like the text of the first one.
func (t *Terminal) PrintParagraph(label, text string) {
	most := paragraphWidth
	if t.paper != nil {
		most = min(most, t.paper.width)
	}
	indent := strings.Repeat(" ", len(label)+len(text)-len(strings.TrimLeft(text, " ")))
	line := label
	for i, word := range strings.Split(text, " ") {
		if i > 0 && utf8.RuneCountInString(line)+1+utf8.RuneCountInString(word) > most {
			t.Printf("%s\n", line)
			line = indent + word
			continue
		}
		if i > 0 {
			line += " "
		}
		line += word
	}
	t.Printf("%s\n", line)
}
