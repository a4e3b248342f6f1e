package trial

import (
	"fmt"
	"math"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/stack"
)

// inStudentFile reports whether a frame is in a file that students submit.
func (c *Course) inStudentFile(lab *marks.Lab, f stack.Frame) bool {
	return slices.ContainsFunc(c.LabsOf(lab), func(owner *marks.Lab) bool {
		return filepath.Dir(f.File) == c.Path(owner.Dir) && !owner.IsGiven(filepath.Base(f.File))
	})
}

// position returns the position of a frame: "lamport.go:31 in (*Clock).Tick". If it is in another lab, its
// folder comes first.
func (c *Course) position(lab *marks.Lab, f stack.Frame) string {
	dir := ""
	for _, on := range lab.On {
		if filepath.Dir(f.File) == c.Path(on) {
			dir = on + "/"
		}
	}
	return fmt.Sprintf("%s%s in %s", dir, f.Position(), f.Name())
}

// inCourse reports whether a frame is in a file of the course.
func (c *Course) inCourse(f stack.Frame) bool {
	return strings.HasPrefix(f.File, c.Root+string(filepath.Separator))
}

// inSuite reports whether a frame is in one of the lab's tests.
func (c *Course) inSuite(lab *marks.Lab, f stack.Frame) bool {
	dir := filepath.Dir(f.File)
	return dir == c.Path(lab.Hidden()) || dir == c.Path(lab.Dir)
}

// inLabgob reports whether a frame is in package labgob.
func (c *Course) inLabgob(f stack.Frame) bool {
	return strings.HasPrefix(f.File, c.Path("labgob")+string(filepath.Separator))
}

// call is the method that sends a request.
const call = "(*ClientEnd).Call"

// reads are the methods that read the variables of their caller.
var reads = map[string]bool{call: true, "(*Persister).Save": true}

// race returns the first data race in stderr in which the student's code accesses the variable, and sets mine. If
// there is no such race, it returns the first race, in which only the course's code accesses the variable.
func (c *Course) race(lab *marks.Lab, stderr string) (f marks.Failure, found, mine bool) {
	reports := stack.Races(stderr)
	for _, accesses := range reports {
		var sites []string
		touched, sends := false, false
		for _, a := range accesses {
			fs := a.Frames
			// The standard library accesses variables for its caller. So does the encoder that calls it.
			at := max(0, slices.IndexFunc(fs, c.inCourse))
			for at > 0 && at+1 < len(fs) && c.inLabgob(fs[at]) {
				at++
			}
			touched = touched || c.inStudentFile(lab, fs[at])
			// Report the place that passes the variable to the network or the disk, not their implementation.
			reader := slices.IndexFunc(fs, func(f stack.Frame) bool { return reads[f.Name()] })
			if reader >= at && reader+1 < len(fs) {
				sends = sends || fs[reader].Name() == call
				at = reader + 1
			}
			sites = append(sites, a.Op+" at "+c.position(lab, fs[at]))
		}
		if sites == nil {
			continue // a submission has printed this text
		}
		firstOfStudent := touched && !mine
		if !found || firstOfStudent {
			f = marks.Failure{
				Cause:  marks.CauseRace,
				Rule:   "DataRace",
				Text:   "two goroutines used the same variable without a lock: " + strings.Join(sites, ", "),
				Why:    simtest.Protect,
				Detail: sites,
			}
			if sends {
				f.Why = simtest.CallReadsLater
			}
		}
		found = true
		mine = mine || touched
	}
	if mine {
		f.Detail = nil
		if more := len(reports) - 1; more > 0 {
			f.Detail = []string{fmt.Sprintf("%d more reports in this run", more)}
		}
	}
	return f, found, mine
}

// panicked returns the panic or fatal error that ended a process. mine reports whether the goroutine that
// panicked, or its go statement, is in the student's code or in the tests. A submission can print a similar
// text, so the last panic counts, or the last one for which mine is true.
//
// It reads the text backwards, and each line only once, because a submission can print a lot.
func (c *Course) panicked(lab *marks.Lab, stderr string) (f marks.Failure, found, mine bool) {
	lines := strings.Split(stderr, "\n")
	var places []string // the student's lines in the stack below
	for at, end := len(lines)-1, len(lines); at >= 0; at-- {
		line := lines[at]
		_, isHeader := stack.ParseHeader(line)
		switch {
		case line == "":
			end = at
		case isHeader:
			places, mine = c.places(lab, strings.Join(lines[at:end], "\n"))
			end = at
		case stack.IsEnding(line):
			if mine {
				return panicOf(line, places), true, true
			}
			if !found {
				f, found = panicOf(line, places), true
			}
		}
	}
	return f, found, false
}

// places returns the first lines of the student's code in the stack of a goroutine. mine reports whether the
// stack contains the student's code or a test.
func (c *Course) places(lab *marks.Lab, text string) (places []string, mine bool) {
	for _, g := range stack.Goroutines(text) {
		for _, frame := range g.Stack() {
			own := c.inStudentFile(lab, frame)
			mine = mine || own || c.inSuite(lab, frame)
			if own && len(places) < 5 {
				places = append(places, "at "+c.position(lab, frame))
			}
		}
	}
	return places, mine
}

// panicOf returns the failure for the first line of a panic.
func panicOf(line string, places []string) marks.Failure {
	e := stack.Explain(line)
	return marks.Failure{Cause: marks.CausePanic, Rule: e.Rule, Text: e.Text, Why: e.Why, Detail: places}
}

var (
	noThread = regexp.MustCompile(`(?m)^runtime: failed to create new OS thread \(have (\d+) already; errno=\d+\)$`)
	noBlock  = regexp.MustCompile(`(?m)^runtime: out of memory: cannot allocate (\d+)-byte block \((\d+) in use\)$`)
	noCgo    = regexp.MustCompile(`(?m)^runtime/cgo: pthread_create failed: .*$`) // submissions cannot start threads
)

// refused returns the message of the runtime if the system gave the process fewer
// threads or less memory than its limits allow, otherwise "".
func refused(stderr string, limits sandbox.Limits) string {
	if m := noThread.FindStringSubmatch(stderr); m != nil && sum(m[1:]) < runProcesses/2 {
		return m[0]
	}
	if m := noBlock.FindStringSubmatch(stderr); m != nil && sum(m[1:]) < limits.Memory {
		return m[0]
	}
	return noCgo.FindString(stderr)
}

// sum adds numbers. The result is at most the largest int64.
func sum(numbers []string) (n int64) {
	for _, text := range numbers {
		m, err := strconv.ParseInt(text, 10, 63)
		if err != nil || m > math.MaxInt64-n {
			return math.MaxInt64
		}
		n += m
	}
	return n
}

// busy returns the places in the student's code at which the goroutines were when the
// process printed a dump.
func (c *Course) busy(lab *marks.Lab, stderr string) []string {
	var places []string
	for _, g := range stack.Goroutines(stderr) {
		state := g.State
		if g.Runs() {
			state = "running"
		}
		for _, frame := range g.Stack() {
			if c.inStudentFile(lab, frame) {
				places = append(places, fmt.Sprintf("a goroutine (%s) was at %s", state, c.position(lab, frame)))
				break
			}
		}
	}
	slices.Sort(places)
	places = slices.Compact(places)
	return places[:min(len(places), 8)]
}
