package format

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"golang.org/x/term"
)

// A Progress shows the progress of a grading. Its methods may be called from several goroutines at
// the same time.
type Progress interface {
	Start(runs int)                 // begins a new count with the given total
	Done(runs int)                  // adds runs that have finished
	Had(runs int)                   // subtracts unneeded runs from the total; a negative number adds runs
	Failed(tests int)               // adds tests that have failed
	Say(format string, args ...any) // prints a permanent line
	End()                           // removes the bar
}

// NewProgress returns a Progress that draws a bar if out is a terminal, and otherwise prints a line
// every ten seconds.
func NewProgress(out *os.File) Progress { return newProgress(out, "runs") }

// NewBar returns a Progress that counts things other than runs, and prints nothing unless out is a terminal.
func NewBar(out *os.File, things string) Progress {
	if p := newProgress(out, things); p.terminal {
		return p
	}
	return Silent{}
}

func newProgress(out *os.File, things string) *progress {
	width := func() int {
		columns, _, err := term.GetSize(int(out.Fd()))
		if err != nil {
			return 80
		}
		return columns
	}
	return &progress{out: out, things: things, terminal: term.IsTerminal(int(out.Fd())), width: width}
}

// Silent is a Progress that prints nothing.
type Silent struct{}

func (Silent) Start(int) {}

func (Silent) Done(int) {}

func (Silent) Had(int) {}

func (Silent) Failed(int) {}

func (Silent) Say(string, ...any) {}

func (Silent) End() {}

// A progress ignores errors of its output.
type progress struct {
	out      io.Writer
	things   string // what is counted, in the plural
	terminal bool
	width    func() int // of the terminal

	mu                sync.Mutex // protects the fields below
	all, done, failed int
	next              time.Time // of the next line, or of the next bar
	drawn             bool      // the last line is a bar

	// The first runs wait for the compiler, so the estimate begins after them.
	first time.Time // when the first runs finished
	early int       // the number of these runs
}

const (
	lineEvery = 10 * time.Second
	barEvery  = 200 * time.Millisecond
)

func (p *progress) Start(runs int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.all = runs
	p.done = 0
	p.failed = 0
	p.first = time.Time{}
	p.early = 0
	p.next = time.Now().Add(lineEvery)
	if p.terminal {
		p.draw(time.Now())
	}
}

func (p *progress) Done(runs int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.done += runs
	now := time.Now()
	if p.first.IsZero() && runs > 0 {
		p.first = now
		p.early = runs
	}
	switch {
	case now.Before(p.next):
	case p.terminal:
		p.draw(now)
	default:
		p.next = now.Add(lineEvery)
		fmt.Fprintf(p.out, "Finished %d of %d %s%s.\n", p.done, p.all, p.things, p.details(now))
	}
}

// draw replaces the last line by a bar. p.mu must be held.
func (p *progress) draw(now time.Time) {
	p.next = now.Add(barEvery)
	text := fmt.Sprintf(" %d of %d %s%s", p.done, p.all, p.things, p.details(now))
	text = text[:min(len(text), max(0, p.width()-3))]
	width := min(40, max(0, p.width()-3-len(text)))
	full := width * min(p.done, p.all) / max(1, p.all)
	p.clear()
	fmt.Fprintf(p.out, "[%s%s]%s", strings.Repeat("#", full), strings.Repeat(" ", width-full), text)
	p.drawn = true
}

// clear removes the bar. p.mu must be held.
func (p *progress) clear() {
	if p.drawn {
		fmt.Fprint(p.out, "\r\x1b[K")
	}
	p.drawn = false
}

// details returns the failed tests and an estimate of the remaining time, as soon as a tenth of the runs has
// finished after the first ones. p.mu must be held.
func (p *progress) details(now time.Time) string {
	s := ""
	if p.failed > 0 {
		s += fmt.Sprintf(", %d %s failed", p.failed, Plural(p.failed, "test"))
	}
	if left, made := p.all-p.done, p.done-p.early; made > 0 && 10*made >= p.all && left > 0 {
		each := now.Sub(p.first) / time.Duration(made)
		s += ", about " + (each * time.Duration(left)).Round(time.Second).String() + " left"
	}
	return s
}

// Had reduces the number of runs, so that the estimate depends only on runs that are executed.
func (p *progress) Had(runs int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.all -= runs
}

func (p *progress) Failed(tests int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failed += tests
}

func (p *progress) Say(format string, args ...any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	drawn := p.drawn
	p.clear()
	fmt.Fprintf(p.out, format+"\n", args...)
	if drawn {
		p.draw(time.Now())
	}
}

func (p *progress) End() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.clear()
}
