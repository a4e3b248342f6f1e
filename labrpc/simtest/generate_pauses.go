package simtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// AllowPauses lets goroutines of the nodes stop until the run ends. When a goroutine reaches a place, length returns
// how long it stops there, or 0. Call AllowPauses before a node starts. After the first pause, only rules with
// [trace.Rule.Async] count.
func (p *Plot) AllowPauses(length func(at *explore.Place) time.Duration) {
	r := p.world.run
	r.pauser = plotPauser{plot: p, length: length}
	p.world.AtEnd(r.allowPauses())
}

// A plotPauser adds the pauses of a generated run to its story.
type plotPauser struct {
	plot   *Plot
	length func(at *explore.Place) time.Duration
}

// Pause implements [explore.Pauser].
func (p plotPauser) Pause(at *explore.Place, _ time.Duration, node func() int) time.Duration {
	length := p.length(at)
	if length == 0 || node() < 0 {
		return 0
	}
	p.plot.Tell("a goroutine stops for %v %s", length, at.Name)
	return length
}

// Advise is [Generate] for runs with pauses in a graded test, and must be the test's last call. Such a run does not
// always repeat, so a failure becomes a note, and the test passes. Advise does this only in every fourth run of the
// test.
//
// With the flag -sim.pauses, Advise is the same as Generate.
func Advise(t *testing.T, steps int, generator Generator) {
	t.Helper()
	p := processOf(t)
	if p.order.Pauses {
		Generate(t, steps, generator)
		return
	}
	if p.order.Mode == order.Serve || labrpc.RaceEnabled || p.seedFor(t)%adviceEach != 0 {
		return
	}
	sample := generator(0)
	Run(t, sample.Options, func(w *World) { w.Count(result.AdviceFollows, 1) })
	if t.Failed() {
		return // the code is refused
	}
	g := &generation{test: p.newTest(t, sample.Options, nil), generator: generator, journal: new(journal)}
	loud := silence()
	note, ended := g.advice(steps, sample.FurtherTest)
	loud()
	if !ended {
		return // the goroutines of an abandoned run could disturb another one
	}
	Run(t, sample.Options, func(w *World) {
		w.Count(result.GeneratedSteps, int64(g.steps))
		if note != nil {
			w.run.verdict.note(note.Rule, note.Text)
		}
	})
}

// adviceLines is the number of lines of a story in a note, after its introduction.
const adviceLines = 12

// advice makes runs until one fails, and returns a note about it, or nil. ended is false if it had to abandon a run.
func (g *generation) advice(steps int, furtherTest string) (note *result.Note, ended bool) {
	var f finding
	for f.Cause == "" && g.steps < steps {
		f = g.next()
		g.steps += max(1, len(f.Taken))
		if !f.made.ended {
			return nil, false
		}
	}
	if f.Cause == "" || !f.made.verdict.failure.Repeatable() {
		return nil, true
	}
	g.budget = shortenBudget / adviceEach
	short := g.reduce(f).made
	lines := short.plot.lines()
	var story []string
	for _, line := range lines[max(1, len(lines)-adviceLines):] {
		story = append(story, strings.Join(strings.Fields(line), " "))
	}
	text := fmt.Sprintf("%s This happened in a run where goroutines were paused between critical sections, so it "+
		"%s. %s Steps: %s.", say.Sentence(short.verdict.failure.Text), costsNothing(), lines[0], strings.Join(story, "; "))
	if furtherTest != "" {
		further := &result.Result{Lab: g.result.Lab, Test: furtherTest, Seed: g.result.Seed}
		text += " One of your tests reproduces this run: " + again(g.order, further)
	}
	return &result.Note{Rule: short.verdict.failure.Rule, Text: text}, true
}
