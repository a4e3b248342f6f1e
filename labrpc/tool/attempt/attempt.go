// Package attempt decides whether a student has begun a part of a lab. The command lab and the grader both use it, so
// they agree on which parts were not attempted. The answer never affects points.
//
//	parts := attempt.Work{Lab: "lab4-raft", Files: files, Stubs: stubs}.Parts()
//	if parts["4D"].State == attempt.Untouched { … }
//
// The stubs mark each function with the parts that change it: "Your code here (4A, 4B)". A part is begun if a
// function marked only for it contains code, or if the program uses one of the part's [course.Stubs.Calls].
//
// If a function that several parts share has changed, the change could belong to any of them. The part is then
// unknown, unless its [course.Stubs] says where students start it. It is also unknown if the student has only added
// fields or helpers for it.
//
// The package reads only the syntax, so it is safe for untrusted programs.
package attempt

import (
	"slices"
	"strings"

	"distlabs/labrpc/course"
)

// Work is a student's program, and the course's files to compare it with. The keys of the maps are slash-separated
// paths such as "lab4-raft/raft.go", and include the labs that Lab builds on.
type Work struct {
	Lab   string            // the lab's folder
	Files map[string][]byte // the student's files, without tests

	// Stubs holds the stubs as they were released. If a folder has none, the markers that remain in the student's
	// files are used, and a function is a stub if it only returns constants.
	Stubs map[string][]byte

	// Solutions holds the reference solutions that are at hand, which students may have been given. Their helpers, and
	// their functions in an earlier lab, are not the student's work.
	Solutions map[string][]byte

	Incomplete bool // some of the student's files are missing from Files
}

// A State says whether a student has begun a part.
type State int

const (
	Unknown   State = iota // the code doesn't show it
	Untouched              // the student has written nothing for the part
	Begun
)

// A Part is the state of one part, and the observations behind it.
type Part struct {
	State  State
	Stubs  []string // the part's functions that are still stubs and can't stay so, such as "Raft.Start"
	Unused []string // the part's [course.Stubs.Calls], if it isn't begun and the program uses none of them
}

// Parts returns the parts by name. A part that is missing from the map is unknown, as all are after a syntax error.
func (w Work) Parts() map[string]Part {
	table := course.Find(w.Lab).Stubs
	seen := make(observations)
	for _, name := range folders(w.Files, w.Stubs) {
		f, ok := w.read(name, table)
		if !ok {
			return nil
		}
		seen.addFunctions(f, name != w.Lab)
		seen.addHelpers(f)
		if name == w.Lab {
			seen.addStartingPoints(f, table, w.Incomplete)
		}
	}
	parts := make(map[string]Part)
	for name, o := range seen {
		parts[name] = o.part()
	}
	return parts
}

// An observation holds what a program shows about one part.
type observation struct {
	hasCode       bool // there is code that can belong only to this part
	mayHaveCode   bool // there is code that may belong to it, or some of its code can't be seen
	sharesChange  bool // a function that it shares with an earlier part has changed
	startIsKnown  bool // the course says where students start it, so a change to a shared function isn't a start
	stubs, unused []string
}

func (o *observation) part() Part {
	switch {
	case o.hasCode:
		return Part{State: Begun, Stubs: o.stubs}
	case o.mayHaveCode, o.sharesChange && !o.startIsKnown:
		return Part{State: Unknown, Stubs: o.stubs, Unused: o.unused}
	}
	return Part{State: Untouched, Stubs: o.stubs, Unused: o.unused}
}

// observations holds the observation of each part, by name.
type observations map[string]*observation

func (all observations) of(part string) *observation {
	if all[part] == nil {
		all[part] = new(observation)
	}
	return all[part]
}

// addFunctions records which of the marked functions in a folder have changed.
func (all observations) addFunctions(f *folder, isEarlierLab bool) {
	for _, m := range f.marked {
		for i, part := range m.parts {
			o := all.of(part)
			switch {
			case m.isStub():
				if !f.mayStay(m.written) {
					o.stubs = append(o.stubs, m.name)
				}
			case isEarlierLab && m.written != nil && f.solution.has(m.written):
			case i > 0 && part != m.owner:
				o.sharesChange = true
			case part == m.owner && m.written != nil && !m.written.isTrivial():
				o.hasCode = true
			default:
				o.mayHaveCode = true
			}
		}
	}
}

// addHelpers records the parts for which the student has added or changed other declarations, such as a struct's fields.
func (all observations) addHelpers(f *folder) {
	if !f.hasStubs {
		return // nothing shows what is new
	}
	for _, d := range f.program.all {
		part, isKept := f.partOf[d]
		switch {
		case f.isMarked[d] || f.stubs.has(d) || f.isFromSolution(d):
		case part != "":
			all.of(part).mayHaveCode = true
		case isKept && d.receiver != "": // a type that nothing uses yet could be the first step of any part
			for _, m := range f.marked {
				all.of(m.parts[0]).mayHaveCode = true
			}
		}
	}
}

// addStartingPoints records whether the program uses the methods and fields with which students start each part.
func (all observations) addStartingPoints(f *folder, table []course.Stubs, isIncomplete bool) {
	for _, row := range table {
		o := all.of(row.Part)
		o.startIsKnown = true
		calls := strings.Fields(row.Calls)
		used := slices.DeleteFunc(slices.Clone(calls), func(name string) bool { return !f.uses(name, row.Part) })
		switch {
		case len(calls) == 0:
		case slices.ContainsFunc(used, func(name string) bool { return !f.declaresMethod(name) }):
			o.hasCode = true
		case isIncomplete, len(used) > 0: // without types, we can't tell our method from the student's
			o.mayHaveCode = true
		default:
			o.unused = calls
		}
	}
}
