// Package matching decides whose work each upload is. A command computes one [Matching], and the preview, the deadlines
// and the record all read it:
//
//	m := matching.New(rows, stored, teams)  // by names and identifiers
//	m.Discard()                             // the attempts that the staff decided against
//	m.Review(times)                         // by contents and times, once the uploads have been read
//
// A final grade must account for everything that the student submitted. So every upload that may be a student's is
// either their match, or covered by a decision of the staff, or holds their grade.
package matching

import (
	"cmp"
	"slices"

	"distlabs/grader/people"
)

// A Matching holds the students on a roster, the uploads, and which belongs to whom.
type Matching struct {
	Places    []*Place  // one for each row of the roster
	Uploads   []*Upload // in the order given to New
	Discarded []*Upload // the uploads that [Matching.Discard] has taken out of Uploads
}

// An Upload is one submission, as the staff downloaded it.
type Upload struct {
	people.Team
	Index       int  // in [Matching.Uploads]; -1 once it is discarded
	IsContested bool // its contents decide about a hold or a suggestion

	// The caller sets these before [Matching.Review].
	Version
	IsBlank      bool // it is known to contain no work on the lab
	IsRepository bool

	isDiscarded bool
	owners      []*Place // the students who are matched to it, or who compete for it under their own names
	claimants   []*Place // the students who have it among their candidates
	isListed    []bool   // whether each of its people is, or may be, on the roster
}

// Name returns the name by which a hand_in cell finds the upload.
func (u *Upload) Name() string {
	if len(u.Names) > 0 {
		return u.Names[0]
	}
	return u.String()
}

// A Place is a student, and what is known about the student's uploads.
type Place struct {
	Row      people.Row // its HandIn is the cell that applies, whether it was typed or stored
	Decision Decision

	Student string // the name on the roster
	Person  people.Person
	Match   *Upload // nil if there is none, or if it is unclear
	Member  int     // the student's index among the match's people, or -1
	Similar string  // the name in the match, if it is only similar to the name on the roster
	Unclear string  // why the match is not clear, or ""

	// Taken is an upload that bears the student's name, but counts only for others because of their cells. It may be nil.
	Taken *Upload

	// LacksClone is true if the student has no match because their repository isn't among the uploads.
	LacksClone bool

	IsUploadOnly bool // nothing is known about the student except for Match; see [Matching.Everyone]

	// Candidates holds the uploads besides Match that may be the student's. Without a hand_in cell, they make the match
	// unclear. Suggested is the one that the staff will probably want to enter, or nil.
	Candidates []*Upload
	Suggested  *Upload

	// Covered holds the keys of the uploads that the hand_in cell has covered so far, and Uncovered the candidates that
	// it doesn't cover. Covered is nil without a cell, and before [Matching.Review].
	Covered   []string
	Uncovered []*Upload
	Drafts    []*Upload // those of Uncovered that may be a first try or somebody else's work, and can't beat full points
}

// HasOpenChoice reports whether the staff have yet to confirm or choose one of the student's candidates.
func (p *Place) HasOpenChoice() bool { return p.Row.HandIn == "" && len(p.Candidates) > 0 }

// New matches the rows of a roster to the uploads. decisions is nil, or has an element for each row.
func New(rows []people.Row, decisions []Decision, all []people.Team) *Matching {
	m := new(Matching)
	for i, team := range all {
		m.Uploads = append(m.Uploads, &Upload{Team: team, Index: i, isListed: make([]bool, len(team.People))})
	}
	rows, undecided := slices.Clone(rows), slices.Clone(rows)
	for i := range rows {
		p := &Place{Student: rows[i].String()}
		if decisions != nil {
			p.Decision = decisions[i]
			rows[i].HandIn = cmp.Or(p.Decision.Cell, rows[i].HandIn)
		}
		p.Row = rows[i]
		undecided[i].HandIn = ""
		m.Places = append(m.Places, p)
	}
	assigned := people.Assign(rows, all)
	mentioned := people.Resembling(undecided, all, assigned)
	for i, p := range m.Places {
		m.place(p, assigned[i], mentioned[i])
	}
	m.refuseDoubleEntries()
	m.findAuthors(undecided)
	m.findTaken(undecided)
	for _, u := range m.Uploads {
		u.isDiscarded = u.isDecidedAgainst()
		u.shareAmongPartners()
	}
	m.keepUncovered()
	for _, p := range m.Places {
		for _, u := range p.Candidates {
			u.IsContested = u.IsContested || p.Row.HandIn != "" || len(p.Candidates) > 1
			if p.Match != nil {
				p.Match.IsContested = true
			}
		}
		p.suggest()
	}
	return m
}

// place gives a student their match and their candidates. found and mentioned are the student's results of
// [people.Assign] and [people.Resembling].
func (m *Matching) place(p *Place, found []int, mentioned []people.Member) {
	var own []*Upload
	for _, i := range found {
		if i >= 0 {
			own = append(own, m.Uploads[i])
			m.Uploads[i].owners = append(m.Uploads[i].owners, p)
		}
	}
	if len(found) == 1 && (p.Row.HandIn != "" || len(mentioned) == 0) {
		p.Match = own[0]
		p.Person, p.Member = p.Row.Student(p.Match.Team)
		p.Similar = p.Row.Similar(p.Match.Team)
	} else {
		p.Person, p.Member = p.Row.Student(people.Team{})
		p.Unclear = p.ambiguity(own)
		p.LacksClone = p.Decision.MayLackClone && len(found) == 0 && !p.Row.HasNone()
	}
	for _, author := range mentioned {
		u := m.Uploads[author.Of]
		p.addCandidate(u)
		u.isListed[author.At] = u.isListed[author.At] || p.Row.HandIn == ""
	}
}

func (p *Place) addCandidate(u *Upload) {
	if u != p.Match && !slices.Contains(p.Candidates, u) {
		p.Candidates = append(p.Candidates, u)
		u.claimants = append(u.claimants, p)
	}
}

// refuseDoubleEntries takes the match from a student who has two rows that disagree.
func (m *Matching) refuseDoubleEntries() {
	type student struct {
		name string
		people.Person
	}
	entries := make(map[student][]*Place)
	for _, p := range m.Places {
		key := student{p.Student, p.Row.Person}
		entries[key] = append(entries[key], p)
	}
	for _, all := range entries {
		if slices.ContainsFunc(all, func(p *Place) bool { return p.Match != all[0].Match }) {
			for _, p := range all {
				p.Match, p.Unclear = nil, "the roster gives this student two submissions"
			}
		}
	}
}

// findAuthors looks for the students among the people of all uploads, whatever their cells say. Such an author must not
// get a second row in the grade files, and an upload under a student's own name or account is one of their candidates.
func (m *Matching) findAuthors(undecided []people.Row) {
	var authors []people.Team
	var of []people.Member
	for i, u := range m.Uploads {
		for at := range u.People {
			authors = append(authors, people.Team{People: u.People[at : at+1]})
			of = append(of, people.Member{Of: i, At: at})
		}
	}
	index := people.NewIndex(authors)
	for i, p := range m.Places {
		for _, found := range append(index.Find(undecided[i]), index.Find(people.Row{Person: p.Person})...) {
			u, at := m.Uploads[of[found].Of], of[found].At
			u.isListed[at] = u.isListed[at] || p.Unclear != "" || p.Person.Shares(u.People[at])
			if p.Row.HandIn != "" && (u.owners == nil || len(u.People) > 1) {
				p.addCandidate(u)
			}
		}
	}
}

// shareAmongPartners makes one student's candidate their partners' too, because either may have resubmitted for both.
func (u *Upload) shareAmongPartners() {
	for _, p := range u.claimants {
		if p.Match == nil {
			continue
		}
		for _, partner := range p.Match.owners {
			if partner.Match == p.Match && partner.Row.HandIn != "" {
				partner.addCandidate(u)
			}
		}
	}
}

// isDecidedAgainst reports whether each of the upload's authors has a cell that names another upload, and nobody else
// may have written it. With "none", the upload could be a classmate's, unless the platform identifies the author.
func (u *Upload) isDecidedAgainst() bool {
	decided := 0
	for _, p := range u.claimants {
		switch {
		case p.Match != nil, p.LacksClone && p.Row.HandIn != "":
			decided++
		case p.Row.HasNone() && slices.ContainsFunc(u.People, p.Person.Shares):
			decided++
		case !p.Row.HasNone():
			return false
		}
	}
	return u.owners == nil && decided >= max(1, len(u.People))
}

// Discard moves the attempts that the staff have decided against from Uploads to Discarded.
func (m *Matching) Discard() {
	var graded []*Upload
	for _, u := range m.Uploads {
		if u.isDiscarded {
			u.Index = -1
			m.Discarded = append(m.Discarded, u)
		} else {
			u.Index = len(graded)
			graded = append(graded, u)
		}
	}
	m.Uploads = graded
}

// Unmatched returns the indexes of the uploads that count for nobody on the roster, and await nobody's choice.
func (m *Matching) Unmatched() (indexes []int) {
	for i, u := range m.Uploads {
		if u.isUnmatched() {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

func (u *Upload) isUnmatched() bool {
	awaits := func(p *Place) bool { return p.HasOpenChoice() || slices.Contains(p.Uncovered, u) }
	return u.owners == nil && !slices.ContainsFunc(u.claimants, awaits)
}
