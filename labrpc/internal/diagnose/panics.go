package diagnose

import (
	"fmt"
	"strconv"
	"strings"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/stack"
)

// Panic explains the panic p of the test, or of a function that it called. own holds the stack of the goroutine that
// has panicked, and inside returns all goroutines of the run.
func Panic(p any, own []goroutines.Goroutine, inside func() []goroutines.Goroutine) Explanation {
	caught := stack.ExplainCaught(p)
	e := Explanation{Text: "the test panicked: " + caught.Text, Why: caught.Why}
	for _, g := range own {
		g.Frames = g.Panicking()
		if s := g.StudentFrame(); s != nil {
			e.Text = fmt.Sprintf("%s panicked: %s", s, caught.Text)
			e.Detail = callers(&g)
		} else if s := g.Frame(goroutines.OfTests); s != nil {
			e.Text = fmt.Sprintf("the test panicked in %s: %s", s.Name(), caught.Text)
		}
		e.Detail = append(e.Detail, lineOfTest(&g, inside)...)
	}
	return e
}

// lineOfTest returns the line of the test that has called the code of a goroutine. If a step of the test
// has started the goroutine, it returns the present line of the test.
func lineOfTest(g *goroutines.Goroutine, inside func() []goroutines.Goroutine) []string {
	if f := g.Frame(goroutines.InTestFile); f != nil {
		return []string{"called from the test at " + f.Position()}
	}
	for _, g := range inside() {
		if f := g.Frame(goroutines.InTestFile); f != nil && g.RunsTest() {
			return []string{"meanwhile, the test was at " + f.Position()}
		}
	}
	return nil
}

// HandlerStack shortens the stack of a panic in a handler. Each line has the form "function
// at file:line".
func HandlerStack(lines []string) []string {
	var g goroutines.Goroutine
	for _, line := range lines {
		function, place, _ := strings.Cut(line, " at ")
		if file, digits, found := strings.CutLast(place, ":"); found {
			number, _ := strconv.Atoi(digits)
			g.Frames = append(g.Frames, stack.Frame{Func: function, File: file, Line: number})
		}
	}
	if s := g.StudentFrame(); s != nil {
		return append([]string{"at " + s.String()}, callers(&g)...)
	}
	return lines
}

// Place returns the innermost line of the student's code in a goroutine. It adds that line's caller, because a helper may
// only have passed a value on.
func Place(g *goroutines.Goroutine) string {
	if from := callers(g); len(from) > 0 {
		return g.Place() + ", " + from[0]
	}
	return g.Place()
}

// callers lists the calls that led to the innermost line of the student's code.
func callers(g *goroutines.Goroutine) []string {
	var lines []string
	for i := range g.Frames {
		if goroutines.OfLab(&g.Frames[i]) {
			lines = append(lines, "called from "+g.Frames[i].String())
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return atMost(lines[1:])
}
