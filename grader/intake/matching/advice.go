package matching

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/people"
)

// suggest sets p.Suggested, and explains an open choice.
func (p *Place) suggest() {
	open := p.Uncovered
	if p.HasOpenChoice() {
		open = p.Candidates
	}
	isRival := func(other *Place) bool { return other != p && (p.Match == nil || other.Match != p.Match) }
	isShared := slices.ContainsFunc(open, func(u *Upload) bool {
		// A classmate who has entered another upload doesn't compete with a student who has none.
		return slices.ContainsFunc(u.claimants, func(other *Place) bool {
			return isRival(other) && (other.HasOpenChoice() || !p.HasOpenChoice())
		})
	})
	p.Suggested = nil
	if newest := newestOf(open); newest != nil && !isShared && p.mayBeReplacedBy(newest) {
		p.Suggested = newest
	}
	if !p.HasOpenChoice() {
		return
	}
	switch names := choice(open); {
	case len(open) > 1 && p.Suggested != nil:
		p.Unclear = fmt.Sprintf("their submission could be %s, and %q is the newest. Enter the one that counts",
			names, p.Suggested.Name())
	case len(open) > 1:
		p.Unclear = fmt.Sprintf("their submission could be %s. Enter the one that counts", names)
	case isShared:
		p.Unclear = fmt.Sprintf("the submission %s could be theirs, a classmate's or a pair's. Enter its name", names)
	default:
		p.Unclear = fmt.Sprintf("the submission %s seems to be theirs. Enter its name", names)
	}
	p.Unclear += ", or the word none, in the roster's hand_in column"
}

// mayBeReplacedBy reports whether an upload looks like a resubmission of the match. A repository never does, because it
// may be a former partner's, or hold only work for the next deadline.
func (p *Place) mayBeReplacedBy(u *Upload) bool {
	if p.Match == nil {
		return !p.LacksClone
	}
	return !u.IsRepository && p.Match.IsOlderThan(u.Version)
}

// newestOf returns the upload that is known to replace all the others that contain work, or nil.
func newestOf(all []*Upload) *Upload {
	all = slices.DeleteFunc(slices.Clone(all), func(u *Upload) bool { return u.IsBlank && len(all) > 1 })
	for _, u := range all {
		competes := func(other *Upload) bool {
			return other != u && (!other.IsOlderThan(u.Version) || u.IsRepository && other.IsRepository)
		}
		if !slices.ContainsFunc(all, competes) {
			return u
		}
	}
	return nil
}

// ambiguity explains why none of the uploads that fit a student's name or identifiers is their match. It returns "" if
// there are none.
func (p *Place) ambiguity(found []*Upload) string {
	var names []string
	var teams []people.Team
	var indexes []int
	for i, u := range found {
		names = append(names, u.String())
		teams = append(teams, u.Team)
		indexes = append(indexes, i)
	}
	switch {
	case len(found) == 0:
		return ""
	case len(found) == 1:
		return fmt.Sprintf("several students on the roster match the submission %s; %s", names[0], p.advice(found))
	case p.Row.IsIn(teams, indexes):
		return inSeveral(found)
	}
	return fmt.Sprintf("several submissions match: %s; %s", strings.Join(names, "; "), p.advice(found))
}

// inSeveral explains that a student is in several submissions.
func inSeveral(found []*Upload) string {
	return fmt.Sprintf("the student is in %d submissions. "+
		"Decide which one counts, and name it in the column hand_in of a roster (-roster): %s", len(found), choice(found))
}

// advice returns what the staff can add to the roster if names are not sufficient.
func (p *Place) advice(found []*Upload) string {
	isIdentified := func(p people.Person) bool { return cmp.Or(p.Number, p.Login, p.Email, p.Canvas) != "" }
	if slices.ContainsFunc(found[0].People, isIdentified) && !isIdentified(p.Person) {
		return "add student numbers or e-mail addresses to the roster"
	}
	return "add a column hand_in to the roster, with the name of the student's submission: " + choice(found)
}

// choice returns the names of uploads as alternatives for the column hand_in.
func choice(all []*Upload) string {
	var names []string
	for _, u := range all {
		names = append(names, strconv.Quote(u.Name()))
	}
	return strings.Join(names, " or ")
}

// WhyDiscarded names the cell that has set the upload aside.
func (u *Upload) WhyDiscarded() string {
	for _, p := range u.claimants {
		if p.Match != nil {
			return fmt.Sprintf("the hand_in cell for %s names %q", p.Student, p.Match.Name())
		} else if p.LacksClone {
			return fmt.Sprintf("the hand_in cell for %s names %q", p.Student, p.Row.HandIn)
		}
	}
	return fmt.Sprintf("the hand_in cell for %s says none", u.claimants[0].Student)
}

// Unfit returns an error if no row matches any upload. In that case the roster belongs to another class, or uses
// identifiers that the platform lacks. headings names the roster's columns.
func (m *Matching) Unfit(headings []string) error {
	fits := func(p *Place) bool { return p.Match != nil || p.Unclear != "" }
	if len(m.Places) == 0 || len(m.Uploads) == 0 || slices.ContainsFunc(m.Places, fits) {
		return nil
	}
	return fmt.Errorf("none of the submissions match a student on the roster. The roster has the columns %s; its "+
		"first student is %s, and the first submission is from %s. Check that it is the roster for this class, or "+
		"add a hand_in column with the submission names",
		strings.Join(headings, ", "), m.Places[0].Person, m.Uploads[0].Team)
}
