package testprocess

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/internal/clue"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// failureOf returns the failure of a process that has ended early, with the message of [stack.Explain]. It
// returns nil if line is not about the end of a process.
func failureOf(line string) *result.Failure {
	e := stack.Explain(line)
	if e == nil {
		return nil
	}
	f := &result.Failure{Cause: result.Panicked, Rule: e.Rule, Text: e.Text, Why: e.Why}
	if e.Rule == stack.Timeout {
		f.Cause = result.Budget
	}
	return f
}

var failedLine = regexp.MustCompile(`(?m)^\s*--- FAIL: `)

// Code classifies the frames of a stack by the owner of their files. With the zero value, no frame matches.
type Code struct {
	Own    func(stack.Frame) bool // reports whether a frame is in a student's file
	Course func(stack.Frame) bool // the same for the course's folder, student's files included; may be nil
}

// A Death describes why a process ended before its tests had finished, for example by a panic or a timeout.
type Death struct {
	*result.Failure
	At      *stack.Frame  // the innermost frame in the student's code, or else in the course's; may be nil
	Callers []stack.Frame // the callers of At in the student's code, or else the calling test
	Traffic string        // after a timeout: what the run did most (see [trace.Trace.Traffic]), or ""
	Printed int           // after a timeout caused by printing: the number of lines printed
}

// floodRate is a number of lines per second of processor time. Above it, a program spends most of its time printing.
const floodRate = 15_000

// Death returns why the process ended before its tests had finished, or nil if it did not.
func (r *Record) Death(code Code) *Death {
	d := DeathIn(r.Printed(), code)
	if d == nil && r.Slow {
		d = &Death{Failure: failureOf(stack.Late + r.Limit.String())}
	}
	switch {
	case d != nil:
		if d.Rule == stack.Timeout && float64(r.Lines) > floodRate*max(1, r.Used.Seconds()) {
			d.Printed = r.Lines
		}
		return d
	case r.Exit == 0, r.Exit == raceStatus, failedLine.MatchString(r.Output):
		return nil
	}
	d = &Death{Failure: failureOf(r.State)}
	d.Detail = clue.Find(r.Errors)
	printed, _, _ := strings.Cut(strings.TrimSpace(r.Errors), "\n")
	began := strings.Contains(r.Output, "=== RUN ")
	if !began && printed != "" {
		d.Text += ". It printed: " + printed
		d.Why = ""
	} else if last := cmp.Or(lastLine(r.Errors), lastLine(r.Output)); last != "" {
		d.Text += ". The last line it printed was: " + last
	}
	return d
}

// DeathIn returns the panic or fatal error in a process's output, or nil if there is none. The output may also be
// just an exit state, such as "exit status 3".
func DeathIn(output string, code Code) *Death {
	output = strings.ReplaceAll(output, "\r\n", "\n")
	ending := stack.FromEnding(output)
	if ending == "" {
		if f := failureOf(output); f != nil {
			return &Death{Failure: f}
		}
		return nil
	}
	line, stacks, _ := strings.Cut(ending, "\n")
	d := &Death{Failure: failureOf(line)}
	if !strings.Contains(line, "labgob: ") { // after panic(err), the clue would only repeat the error
		d.Detail = clue.Find(output)
	}
	if code.Own != nil {
		d.locate(stack.Goroutines(stacks), code)
	}
	return d
}

// locate finds the student's lines. The first goroutine is the one that has panicked. After a timeout it may be
// any, and one that runs explains more than one that waits.
func (d *Death) locate(all []stack.Goroutine, code Code) {
	stuck := d.Rule == stack.Timeout
	if stuck {
		waits := func(g stack.Goroutine) int {
			if g.Runs() {
				return 0
			}
			return 1
		}
		slices.SortStableFunc(all, func(a, b stack.Goroutine) int { return waits(a) - waits(b) })
	} else if len(all) > 0 {
		all = all[:1]
	}
	for _, g := range all {
		frames := g.Stack()
		i := slices.IndexFunc(frames, code.Own)
		if i < 0 {
			continue
		}
		d.At = &frames[i]
		for n, c := range frames[i+1:] {
			before := frames[i+n]
			again := c.File == before.File && c.Line == before.Line // the go statement of this function
			if !stuck && code.Own(c) && !again && len(d.Callers) < 4 {
				d.Callers = append(d.Callers, c)
			}
		}
		return
	}
	if stuck || len(all) == 0 || code.Course == nil {
		return
	}
	frames := all[0].Stack()
	if d.At = first(frames, code.Course); d.At == nil {
		return
	}
	// A step of the course may panic because of the test that calls it.
	inTest := func(f stack.Frame) bool { return strings.HasSuffix(f.File, "_test.go") }
	if t := first(frames, inTest); t != nil && *t != *d.At {
		d.Callers = []stack.Frame{*t}
	}
}

// Lines returns the message for the student. show formats a frame.
func (d *Death) Lines(show func(stack.Frame) string) []string {
	lines := append([]string{d.Rule + ": " + d.Text}, d.Detail...)
	if d.Printed > 0 {
		lines = append(lines, fmt.Sprintf("The program printed %d thousand lines, which slows it down. Print less "+
			"and rerun the test.", d.Printed/1000))
	}
	switch {
	case d.Traffic != "": // a goroutine that handles messages explains little
		lines = append(lines, d.Traffic+".")
	case d.At != nil && d.Rule == stack.Timeout:
		lines = append(lines, "One of your goroutines was at "+show(*d.At))
	case d.At != nil:
		lines = append(lines, "at "+show(*d.At))
	}
	for _, c := range d.Callers {
		lines = append(lines, "    called from "+show(c))
	}
	if d.Why != "" {
		lines = append(lines, d.Why)
	}
	return lines
}

func first(frames []stack.Frame, is func(stack.Frame) bool) *stack.Frame {
	if i := slices.IndexFunc(frames, is); i >= 0 {
		return &frames[i]
	}
	return nil
}

var testHead = regexp.MustCompile(`^\s*(=== |--- (PASS|SKIP|FAIL): |PASS$|FAIL$|ok\s|exit status )`)

// IsTesting reports whether a line was printed by package testing rather than by the test.
func IsTesting(line string) bool {
	return testHead.MatchString(line) || strings.Contains(line, "=== ARTIFACTS")
}

// lastLine returns the last line that package testing did not print, or "".
func lastLine(printed string) string {
	for _, line := range slices.Backward(strings.Split(printed, "\n")) {
		if line = strings.TrimSpace(line); line != "" && !IsTesting(line) {
			return line
		}
	}
	return ""
}
