package matching

import (
	"slices"
	"strings"

	"distlabs/grader/people"
)

// When Ben's hand_in cell names the repository ada, it counts for Ben, and no longer for Ada. The cell doesn't say
// whether she still works there, so her grade must not rest on a guess.

// findTaken sets each place's Taken. undecided holds the roster's rows without their cells.
func (m *Matching) findTaken(undecided []people.Row) {
	if !slices.ContainsFunc(m.Places, func(p *Place) bool { return p.Row.HandIn != "" }) {
		return
	}
	all := m.Teams()
	named := people.Assign(undecided, all)
	mentioned := people.Resembling(undecided, all, named)
	isNamedAfter := func(u *Upload, p *Place) bool { return slices.Contains(named[slices.Index(m.Places, p)], u.Index) }
	isTaken := func(u *Upload, p *Place) bool {
		isRightful := func(owner *Place) bool { return owner == p || owner.Row.HandIn == "" || isNamedAfter(u, owner) }
		return u.owners != nil && !slices.ContainsFunc(u.owners, isRightful)
	}
	for i, p := range m.Places {
		if own := named[i]; len(own) > 0 && isTaken(m.Uploads[own[0]], p) {
			p.Taken = m.Uploads[own[0]]
			p.Taken.IsContested = true
		}
		for _, author := range mentioned[i] {
			u := m.Uploads[author.Of]
			if p.Taken == nil && p.Row.HandIn == "" && isTaken(u, p) && !slices.ContainsFunc(u.owners, p.isNamesakeOf) {
				p.Taken = u
			}
		}
	}
}

// isNamesakeOf reports whether two students' names have a word in common, so that a mention of one may mean the other.
func (p *Place) isNamesakeOf(other *Place) bool {
	words := func(p *Place) []string {
		return strings.Fields(people.Fold(strings.ReplaceAll(p.Person.Name, ",", " ")))
	}
	return slices.ContainsFunc(words(p), func(word string) bool { return slices.Contains(words(other), word) })
}
