package main

import (
	"io"
	"os"
	"regexp"
	"strings"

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
