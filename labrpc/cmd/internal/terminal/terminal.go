// Package terminal prints for a student: it wraps lines, adds colours, shows progress, and fits a failure's screen to
// the window. Pipes and files get plain text.
package terminal

import (
	"fmt"
	"io"
	"os"
	"strings"

	"distlabs/labrpc/internal/say"
)

// A Terminal is a command's input and output, either of which may also be a pipe or a file. If only In, Out and Err
// are set, it prints plain text.
type Terminal struct {
	In       io.Reader // what the student types
	Out, Err io.Writer
	IsLive   bool // use colours, and show the progress in one line
	// IsInteractive reports whether both input and output are a terminal. Only then may a process outlive the command.
	IsInteractive bool

	paper         *wrapper // breaks the lines of Out between words; nil if they stay whole
	errPaper      *wrapper // the same for errors
	columns, rows int      // 0 if Out is not a terminal
}

// Standard returns this process's standard input and output.
func Standard() *Terminal {
	t := &Terminal{
		In:            os.Stdin,
		Out:           os.Stdout,
		Err:           os.Stderr,
		IsLive:        isTerminal(os.Stdout) && showsColours(os.Stdout),
		IsInteractive: isConsole(os.Stdin) && isConsole(os.Stdout),
		paper:         paperOf(os.Stdout),
		errPaper:      paperOf(os.Stderr),
	}
	t.columns, t.rows = sizeOf(os.Stdout)
	return t
}

// Printf prints to Out.
func (t *Terminal) Printf(format string, args ...any) {
	fmt.Fprintf(t.paper.or(t.Out), format, args...)
}

// Errorf prints a warning, or why a command could not do its work.
func (t *Terminal) Errorf(format string, args ...any) {
	fmt.Fprintf(t.errPaper.or(t.Err), format, args...)
}

// ClearLine removes the line that shows the progress.
func (t *Terminal) ClearLine() {
	if t.IsLive {
		t.Printf("\r\x1b[K")
	}
}

// The colours for [Terminal.Paint].
const (
	Red    = "31"
	Green  = "32"
	Yellow = "33"
)

// HasColours reports whether the output is a terminal, and NO_COLOR is not set.
func (t *Terminal) HasColours() bool { return t.IsLive && os.Getenv("NO_COLOR") == "" }

// Paint colours text, if the output has colours.
func (t *Terminal) Paint(colour, text string) string {
	if !t.HasColours() {
		return text
	}
	return say.Paint(colour, text)
}

// isTerminal reports whether a file is a terminal.
func isTerminal(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0 && os.Getenv("TERM") != "dumb"
}

// Safe replaces control characters in the output of tests.
func Safe(text string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' && r != '\t' || r == 0x7f {
			return '\uFFFD'
		}
		return r
	}, text)
}
