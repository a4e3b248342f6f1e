package testprocess

import (
	"slices"
	"strings"

	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// A Race is a data race that the race detector has reported: two accesses to the same variable.
type Race struct {
	At     [2]stack.Frame // the line of each access, in the student's code if possible, else in the course's
	Writes [2]bool        // whether each access changes the variable
	Lookup *stack.Lookup  // if not nil, the read is a map lookup whose line is unknown, and its frame in At is zero
	Yours  bool           // at least one access is in the student's code
	Call   bool           // one access is a Call that reads its arguments
}

// Races returns the data races in the output of a process, one for each pair of lines. Those outside the
// student's files are returned only if there are no others. Races with both lines come first.
func (r *Record) Races(code Code) []Race { return racesIn(r.Printed(), code) }

func racesIn(output string, code Code) (races []Race) {
	if code.Own == nil {
		code.Own = func(stack.Frame) bool { return false }
	}
	course := code.Course
	if course == nil {
		course = code.Own
	}
	for _, accesses := range stack.Races(strings.ReplaceAll(output, "\r\n", "\n")) {
		if len(accesses) < 2 {
			continue
		}
		var r Race
		for i, a := range accesses[:2] {
			owner := first(a.Frames, course) // inner frames belong to libraries, which act for their caller
			if lookup := a.Lookup(code.Own); lookup != nil {
				r.Lookup = lookup
			} else {
				r.At[i] = a.Line(code.Own, course)
			}
			r.Writes[i] = strings.Contains(a.Op, "write")
			r.Yours = r.Yours || owner != nil && code.Own(*owner)
			r.Call = r.Call || !r.Writes[i] && first(a.Frames, isCall) != nil
		}
		if !slices.ContainsFunc(races, r.mayRepeat) {
			races = append(races, r)
		}
	}
	if slices.ContainsFunc(races, func(r Race) bool { return r.Yours }) {
		races = slices.DeleteFunc(races, func(r Race) bool { return !r.Yours })
	}
	return races
}

// mayRepeat reports whether another race may be between the same two lines. The unknown line of a lookup could be any.
func (r *Race) mayRepeat(other Race) bool {
	matches := func(own, others int) bool {
		return r.At[own] == stack.Frame{} || sameLine(r.At[own], other.At[others])
	}
	return r.Yours == other.Yours && (matches(0, 0) && matches(1, 1) || matches(0, 1) && matches(1, 0))
}

// sameLine reports whether two frames are at the same line.
func sameLine(a, b stack.Frame) bool { return a.File == b.File && a.Line == b.Line }

// isCall reports whether a frame belongs to the method with which nodes send requests.
func isCall(f stack.Frame) bool { return f.Name() == "(*ClientEnd).Call" }

// Text returns a summary of the race.
func (r *Race) Text() string {
	if !r.Yours && r.Lookup == nil { // a lookup may be in the student's files
		return "two goroutines use the same variable without a lock, but neither access is in your files. Please " +
			"report this to the course staff."
	}
	return "two goroutines use the same variable without a lock"
}

// Lines describes the two accesses, and adds advice if one is a Call. position formats a frame's file and line.
func (r *Race) Lines(position func(stack.Frame) string) []string {
	var all []string
	for i, f := range r.At {
		if r.Lookup != nil && !r.Writes[i] {
			all = append(all, "a map lookup such as m[k] reads it")
			continue
		}
		verb := " reads"
		if r.Writes[i] {
			verb = " writes"
		}
		all = append(all, position(f)+verb+" it in "+f.Name())
	}
	if all[0] == all[1] {
		all = []string{all[0] + ", in both goroutines"}
	}
	if r.Lookup != nil {
		all = append(all, r.Lookup.Explain(position))
	}
	if r.Call && r.Yours {
		all = append(all, result.CallReadsLater)
	}
	return all
}
