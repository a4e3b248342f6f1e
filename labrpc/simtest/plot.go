package simtest

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"distlabs/labrpc/internal/facts"
	"distlabs/labrpc/internal/screen"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// A Plot selects the steps of a generated run, and records its story. See [Generated].
type Plot struct {
	steps   []int    // the steps that the run may take, in ascending order
	shown   bool     // see Shown
	journal *journal // receives the story immediately; may be nil
	world   *World

	mu    sync.Mutex // protects the fields below, because an abandoned run may continue
	took  []int
	story []storyLine
}

// A storyLine is a line of a story. It is formatted only if the run fails.
type storyLine struct {
	at     time.Duration
	events int64 // the number of events until then
	format string
	args   []any
}

func (l storyLine) String() string { return timed(l.at, l.text()) }

func timed(at time.Duration, text string) string {
	return fmt.Sprintf("    %6.3fs  %s", at.Seconds(), text)
}

func (l storyLine) text() string { return fmt.Sprintf("%.200s", fmt.Sprintf(l.format, l.args...)) }

// Take reports whether the run includes a step. If so, the caller must take it. Steps are taken in ascending order, and
// the caller may skip some without calling Take. After a failure, Take ends the calling goroutine.
func (p *Plot) Take(step int) bool {
	p.world.alive()
	if _, has := slices.BinarySearch(p.steps, step); !has {
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.took = append(p.took, step)
	return true
}

// Tell adds a line to the story of the run. The first line is its introduction. The arguments must not change.
func (p *Plot) Tell(format string, args ...any) {
	if p.world.run.verdict.failed() {
		return
	}
	_, events := p.world.run.guards.budget.seen()
	line := storyLine{at: p.world.Now(), events: events, format: format, args: args}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.story = append(p.story, line)
	if p.journal != nil {
		p.journal.write(journalLine{Story: p.text(len(p.story) - 1)})
	}
}

// Shown reports whether the run is repeated for its diagram. Only then is it worth adding notes to the trace.
func (p *Plot) Shown() bool { return p.shown }

// trial returns the result of the run, without its cause.
func (p *Plot) trial() trial {
	p.mu.Lock()
	defer p.mu.Unlock()
	return trial{Taken: slices.Clone(p.took), Lines: len(p.story)}
}

// lines returns the text of the story.
func (p *Plot) lines() (lines []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for i := range p.story {
		lines = append(lines, p.text(i))
	}
	return lines
}

// storyWith returns the story for a failure, with each act below the line that it follows.
func (p *Plot) storyWith(acts []facts.Act) []string {
	introduction, rows, hasStory := p.history(acts)
	if !hasStory {
		return nil
	}
	lines := []string{introduction}
	var step time.Duration
	for _, r := range rows {
		switch {
		case r.Node != "":
			lines = append(lines, strings.Repeat(" ", len("     0.100s    "))+facts.Act{Row: r}.Line(step))
		case r.At == result.NoTime:
			lines = append(lines, "    "+r.Text)
		default:
			step = r.At
			lines = append(lines, timed(r.At, r.CountedText()))
		}
	}
	return strings.Split(strings.Join(lines, "\n"), "\n")
}

// addTo replaces the history in the facts of the run by its story.
func (p *Plot) addTo(f *result.Facts, acts []facts.Act) {
	if introduction, rows, hasStory := p.history(acts); hasStory {
		f.IsOnlyRecord = true
		f.Heading = introduction
		f.Rows = rows
	}
}

// history returns the story with each act after the step that it follows. Repeated steps are folded. If the story is
// still long, it loses its first steps, but keeps their acts, because these show the variables at the failure.
func (p *Plot) history(acts []facts.Act) (introduction string, rows []result.Row, hasStory bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.story) == 0 {
		return "", nil, false
	}
	byLine := make([][]result.Row, len(p.story))
	for i := 1; i < len(p.story); i++ {
		byLine[i] = []result.Row{{At: p.story[i].at, Text: p.story[i].text()}}
	}
	for _, a := range acts {
		i := max(0, p.lineBefore(a))
		byLine[i] = append(byLine[i], a.Row)
	}
	steps := 0
	for _, r := range slices.Backward(screen.Folded(slices.Concat(byLine...))) {
		isStep := r.Node == ""
		if isStep {
			steps++
		}
		if !isStep || steps <= mostStoryLines {
			rows = append(rows, r)
		}
	}
	if steps > mostStoryLines {
		rows = append(rows, screen.Omission())
	}
	slices.Reverse(rows)
	return p.text(0), rows, true
}

// lineBefore returns the index of the line that an act follows, or -1. p.mu must be held.
func (p *Plot) lineBefore(a facts.Act) int {
	for i, line := range slices.Backward(p.story) {
		if line.at < a.At || line.at == a.At && line.events <= a.Moment.Event {
			return i
		}
	}
	return -1
}

// text returns a line of the story. p.mu must be held.
func (p *Plot) text(i int) string {
	if line := p.story[i]; i == 0 {
		return fmt.Sprintf(line.format, line.args...)
	}
	return p.story[i].String()
}

// mostStoryLines is the number of lines of a story in a failure, after its introduction.
const mostStoryLines = 2 * order.MostSteps

// storyOf returns the introduction and the last lines of a story.
func storyOf(lines []string) []string {
	earlier := len(lines) - 1 - mostStoryLines
	if earlier <= 1 {
		return lines
	}
	omitted := fmt.Sprintf("    … %d earlier lines; see the trace for the whole run", earlier)
	return slices.Concat(lines[:1], []string{omitted}, lines[1+earlier:])
}
