package stack

import (
	"regexp"
	"slices"
	"strings"
)

// An Access is one of the two accesses of a data race.
type Access struct {
	Op     string  // "read", "write", "atomic read" or "atomic write"
	Frames []Frame // innermost first
}

var access = regexp.MustCompile(`^(?:Previous )?((?i:atomic )?(?i:read|write)) at 0x[0-9a-f]+ by `)

// Races returns the accesses in each report of the race detector. An access whose stack is lost is left out. Reports
// with a [Lookup] come last, because they show less.
func Races(text string) (reports [][]Access) {
	var withLookup [][]Access
	for _, report := range strings.Split(text, "WARNING: DATA RACE\n")[1:] {
		report, _, _ = strings.Cut(report, "==================")
		var accesses []Access
		for section := range strings.SplitSeq(report, "\n\n") {
			lines := strings.Split(strings.Trim(section, "\n"), "\n")
			m := access.FindStringSubmatch(lines[0])
			if m == nil {
				continue
			}
			if stack, _ := frames(lines[1:]); len(stack) > 0 {
				accesses = append(accesses, Access{strings.ToLower(m[1]), stack})
			}
		}
		if slices.ContainsFunc(accesses, Access.lacksLine) {
			withLookup = append(withLookup, accesses)
		} else {
			reports = append(reports, accesses)
		}
	}
	return append(reports, withLookup...)
}

// Line returns the frame to show for an access. Libraries and the framework act for their callers, so this is the
// innermost frame in the student's files. If there is none, it is the innermost frame in the course, or else anywhere.
//
// Check [Access.Lookup] first: for a lookup, this frame is only a caller.
func (a Access) Line(isStudents, isCourses func(Frame) bool) Frame {
	at := slices.IndexFunc(a.Frames, isStudents)
	if at < 0 {
		at = slices.IndexFunc(a.Frames, isCourses)
	}
	return a.Frames[max(at, 0)]
}

// A Lookup is a map lookup whose line the race detector didn't report.
//
// The runtime tells the detector who called it. If one of its lookup functions calls another, it names itself, and the
// function that contains the lookup is missing from the stack. This affects large values, and every lookup with one
// result, including the one in m[k]++.
type Lookup struct {
	Caller Frame // the innermost call in the student's code that led to the lookup; zero if there is none

	inHandler bool // the missing function is an RPC handler
}

// Lookup returns what is known about an access whose line is missing. It returns nil for any other access.
func (a Access) Lookup(isStudents func(Frame) bool) *Lookup {
	if !a.lacksLine() {
		return nil
	}
	isCall := func(f Frame) bool { return isStudents(f) && strings.HasSuffix(f.File, ".go") } // wrappers have no file
	if at := slices.IndexFunc(a.Frames, isCall); at >= 0 {
		return &Lookup{Caller: a.Frames[at]}
	}
	// The network calls nothing but handlers by reflection.
	at := slices.IndexFunc(a.Frames, func(f Frame) bool { return f.Func == "reflect.Value.Call" })
	return &Lookup{inHandler: at >= 0 && at+1 < len(a.Frames) && a.Frames[at+1].Name() == "(*Network).serve"}
}

func (a Access) lacksLine() bool {
	return len(a.Frames) > 1 && strings.HasPrefix(a.Frames[1].Func, "runtime.mapaccess")
}

// Explain returns a sentence about where to look for the lookup. position formats a frame's file and line.
func (l *Lookup) Explain(position func(Frame) string) string {
	const unknown = "Go's race detector didn't report the lookup's line"
	switch {
	case l.Caller != Frame{}:
		return unknown + ", but it ran during the call at " + position(l.Caller) + "."
	case l.inHandler:
		return unknown + ", but it ran in an RPC handler."
	}
	return unknown + ", so check every place that reads this map."
}
