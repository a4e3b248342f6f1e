package terminal

import (
	"cmp"
	"io"
	"strings"

	"distlabs/labrpc/internal/screen"
)

// PrintEnd prints the last screen, which may be nil, and below it whatever summary prints.
func (t *Terminal) PrintEnd(last *screen.Screen, summary func()) {
	if last == nil {
		summary()
		return
	}
	var below strings.Builder
	before := *t
	t.redirect(&below)
	summary()
	*t = before
	t.fit(last)
	io.WriteString(t.Out, last.WithSummary(below.String()))
}

// redirect replaces Out.
func (t *Terminal) redirect(out io.Writer) {
	t.Out = out
	if t.paper != nil {
		t.paper = &wrapper{out: out, width: t.paper.width}
	}
}

// PrintRecap repeats a failure and the next command if their explanation has scrolled out of a short terminal. It is
// for commands that don't print a last screen.
func (t *Terminal) PrintRecap(explanation string, recap screen.Screen) {
	t.fit(&recap)
	io.WriteString(t.Out, recap.RecapAfter(explanation))
}

// Record returns a copy of everything that is printed from now on.
func (t *Terminal) Record() *strings.Builder {
	printed := new(strings.Builder)
	t.redirect(io.MultiWriter(t.Out, printed))
	return printed
}

// pipeColumns is the assumed width of a pipe or a file. It has room for a lab's folder next to the widest screen.
const pipeColumns = screen.Widest + 16

// fit gives a screen the size and the colours of the output.
func (t *Terminal) fit(last *screen.Screen) {
	last.Width = screen.Widest
	if t.paper != nil {
		last.Width = min(last.Width, t.paper.width)
	}
	last.Columns = cmp.Or(t.columns, pipeColumns)
	last.Rows = t.rows
	last.Colour = t.HasColours()
}
