package record

import (
	"slices"
	"strings"
	"unicode"

	"distlabs/grader/people"
)

// Two rosters without a match may still list the same class, because one can have only addresses and the other only
// logins. A missing match counts only if both identify their students in the same way.

// An Overlap says how two rosters' students are related.
type Overlap int

const (
	Incomparable   Overlap = iota // a roster is missing, or the rosters identify students in different ways
	MostlySame                    // this includes a roster that has only shrunk or grown
	MostlyReplaced                // other students have taken the place of most of the earlier ones
)

func overlapOf(was, now []people.Person) Overlap {
	if len(was) == 0 || len(now) == 0 {
		return Incomparable
	}
	canCompare := usualKinds(was)&usualKinds(now) != 0
	if canCompare { // participant numbers depend on the assignment, but an anonymous worksheet has nothing else
		was, now = acrossAssignments(was), acrossAssignments(now)
	}
	same, unclear := 0, 0
	for i, link := range people.Carry(was, now) {
		switch {
		case link.Likeness == people.Different:
		case was[link.Old].Is(now[i]): // it doesn't matter which namesake is which
			same++
		default:
			unclear++
		}
	}
	isMost := func(n int) bool { return 2*n >= len(was) || 2*n > len(now) }
	switch {
	case isMost(same):
		return MostlySame
	case isMost(same+unclear) || !canCompare:
		return Incomparable
	}
	return MostlyReplaced
}

func acrossAssignments(all []people.Person) []people.Person {
	all = slices.Clone(all)
	for i, p := range all {
		all[i] = p.AcrossAssignments()
	}
	return all
}

// AreDistinct reports whether two descriptions are known to be of different students.
func AreDistinct(a, b people.Person) bool {
	canCompare := kindsOf(a)&kindsOf(b) != 0 || a.Moodle != "" && b.Moodle != ""
	return canCompare && !a.Is(b)
}

// kinds is a set of ways to identify a student.
type kinds uint

const (
	byFullName kinds = 1 << iota
	byNumber
	byCode // a student number with letters, or a login with digits in a column that doesn't say which it is
	byLogin
	byEmail
	byCanvasID
	byWord // a single word that could be a first name, a login or a folder
)

func kindsOf(p people.Person) (all kinds) {
	add := func(kind kinds, isPresent bool) {
		if isPresent {
			all |= kind
		}
	}
	hasLetters := strings.ContainsFunc(p.Number, unicode.IsLetter)
	add(byFullName, strings.ContainsAny(p.Name, " ,") && !strings.ContainsAny(p.Name, "0123456789@"))
	add(byNumber, p.Number != "" && !hasLetters)
	add(byCode, hasLetters)
	add(byLogin, p.Login != "")
	add(byEmail, p.Email != "")
	add(byCanvasID, p.Canvas != "")
	add(byWord, all == 0 && p.Moodle == "")
	return all
}

// usualKinds returns the ways in which a roster identifies most of its students.
func usualKinds(roster []people.Person) (usual kinds) {
	for kind := byFullName; kind <= byWord; kind <<= 1 {
		count := 0
		for _, p := range roster {
			if kindsOf(p)&kind != 0 {
				count++
			}
		}
		if 2*count > len(roster) {
			usual |= kind
		}
	}
	return usual
}
