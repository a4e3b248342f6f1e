package terminal

import (
	"fmt"
	"strings"
	"time"
)

// A Progress shows how many runs have finished, or how many packages have been compiled: as
// a bar on a terminal, otherwise as a line for each tenth.
type Progress struct {
	term  *Terminal
	Total int
	unit  string // "runs" or "packages"
	began time.Time
	quiet bool // show nothing

	Done, Failed int // Invariant: Failed <= Done.
	lastDrawnAt  time.Time
}

// Progress returns a progress for this many runs or packages.
func (t *Terminal) Progress(total int, unit string) *Progress {
	return &Progress{term: t, Total: total, unit: unit, began: time.Now()}
}

// Bar returns a progress that is shown only on a terminal, from the beginning.
func (t *Terminal) Bar(runs int) *Progress {
	p := t.Progress(runs, "runs")
	p.quiet = !t.IsLive
	if !p.quiet {
		p.draw()
	}
	return p
}

// count returns the numbers to show.
func (p *Progress) count() string {
	text := fmt.Sprintf("%d of %d %s", p.Done, p.Total, p.unit)
	if p.unit == "runs" {
		text += fmt.Sprintf(", %d failed", p.Failed)
	}
	return text
}

// Step counts one finished run.
func (p *Progress) Step(failed bool) {
	p.Done++
	if failed {
		p.Failed++
	}
	if p.quiet {
		return
	}
	if p.term.IsLive {
		if time.Since(p.lastDrawnAt) > 50*time.Millisecond || p.Done == p.Total {
			p.lastDrawnAt = time.Now()
			p.draw()
		}
		return
	}
	if p.Done*10/p.Total > (p.Done-1)*10/p.Total {
		p.term.Printf("%s%s\n", p.count(), p.left())
	}
}

// left returns an estimate of the remaining time.
func (p *Progress) left() string {
	if p.Done == 0 || p.Done == p.Total {
		return ""
	}
	left := time.Since(p.began) * time.Duration(p.Total-p.Done) / time.Duration(p.Done)
	return fmt.Sprintf(", %v left", left.Round(time.Second))
}

// barLength is the length of the bar, in characters.
const barLength = 30

// draw draws the bar.
func (p *Progress) draw() {
	full := barLength * p.Done / p.Total
	bar := strings.Repeat("=", full) + strings.Repeat(" ", barLength-full)
	p.term.Printf("\r[%s] %s%s \x1b[K", bar, p.count(), p.left())
}

// End clears the bar.
func (p *Progress) End() { p.term.ClearLine() }
