package matching

import (
	"cmp"
	"slices"
	"time"

	"distlabs/grader/people"
)

// Teams returns the team of each element of m.Uploads.
func (m *Matching) Teams() (all []people.Team) {
	for _, u := range m.Uploads {
		all = append(all, u.Team)
	}
	return all
}

// Repeated returns the students who are in several uploads and are not on the roster.
func (m *Matching) Repeated() (unclear []*Place, of []people.Repeat) {
	for _, again := range people.Repeated(m.Teams()) {
		var found []*Upload
		isListed := false
		for n, i := range again.In {
			found = append(found, m.Uploads[i])
			isListed = isListed || m.Uploads[i].isListed[again.At[n]]
		}
		if !isListed {
			name := cmp.Or(again.Person.Name, again.Person.IDs())
			unclear = append(unclear, &Place{Student: name, Person: again.Person, Member: -1, Unclear: inSeveral(found)})
			of = append(of, again)
		}
	}
	return unclear, of
}

// Everyone returns a place for each row of the grade files: the students on the roster, and then the other authors.
func (m *Matching) Everyone() []*Place {
	unclear, repeated := m.Repeated()
	all := slices.Concat(m.Places, unclear)
	placed := make([][]int, len(m.Uploads)) // the people of each upload who have a place
	for _, p := range m.Places {
		if p.Match != nil {
			placed[p.Match.Index] = append(placed[p.Match.Index], p.Member)
		}
	}
	for _, again := range repeated {
		for n, i := range again.In {
			placed[i] = append(placed[i], again.At[n])
		}
	}
	for i, u := range m.Uploads {
		switch {
		case u.isDiscarded:
		case len(u.People) > 1 && len(placed[i]) < len(u.People):
			for at, p := range u.People {
				if !slices.Contains(placed[i], at) && !u.isListed[at] {
					all = append(all, &Place{Student: cmp.Or(p.Name, p.IDs(), u.Name()), Person: p, Match: u, Member: at})
				}
			}
		case placed[i] == nil && u.isUnmatched() && !slices.Contains(u.isListed, true):
			all = append(all, &Place{Match: u, IsUploadOnly: true})
		}
	}
	return all
}

// Members returns the students of each upload as the roster names them. It adds the members of a group who are not on
// the roster, and returns nil for an upload that belongs to nobody on the roster.
func (m *Matching) Members() [][]people.Person {
	members := make([][]people.Person, len(m.Uploads))
	for i, u := range m.Uploads {
		var known []int
		for _, place := range u.owners {
			if place.Match == u {
				p := place.Person
				p.Name = cmp.Or(p.Name, place.Student)
				members[i] = append(members[i], p)
				known = append(known, place.Member)
			}
		}
		for at, p := range u.People {
			isIncomplete := len(u.People) > 1 && known != nil && len(members[i]) < len(u.People)
			if isIncomplete && !slices.Contains(known, at) {
				members[i] = append(members[i], p)
			}
		}
	}
	return members
}

// Students returns the students that other lists can refer to. The uploads come first, with the roster's identifiers
// added to their people. They are followed by the students on the roster whose upload is missing or unclear.
func (m *Matching) Students() []people.Team {
	students := m.Teams()
	for i, members := range m.Members() {
		students[i] = students[i].With(members)
	}
	for _, p := range m.Places {
		if p.Match != nil {
			students[p.Match.Index].Rows = append(students[p.Match.Index].Rows, p.Row) // in the order of Members
			continue
		}
		nobody := people.Team{None: cmp.Or(p.Unclear, people.NothingSubmitted), Rows: []people.Row{p.Row}}
		students = append(students, nobody.With([]people.Person{p.Person}))
	}
	return students
}

// Times returns the submission times in Moodle's grading worksheet, by index in m.Uploads. It omits uploads without a
// time.
func (m *Matching) Times(zone *time.Location) map[int]time.Time {
	times := make(map[int]time.Time)
	for _, p := range m.Places {
		if at := p.Row.Submitted(zone); p.Match != nil && at.After(times[p.Match.Index]) {
			times[p.Match.Index] = at
		}
	}
	return times
}

// IsOtherAssignment reports whether the roster has the participant numbers of another Moodle assignment.
func (m *Matching) IsOtherAssignment() bool {
	same, other := 0, 0
	for _, p := range m.Places {
		switch p.Person.MoodleFolder {
		case "":
		case p.Person.Moodle:
			same++
		default:
			other++
		}
	}
	return other > 0 && same == 0
}
