package record

import (
	"slices"

	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// Unsettled holds what a grading couldn't settle about its inputs. Package review works out which grades that holds.
type Unsettled struct {
	// Decisions holds the individual decisions that may be from another class, by their [OverrideKey] or
	// [CorrectionKey]. Each value lists the students for whom the decision was made, and is empty if they are unknown.
	Decisions map[string][]people.Person `json:"decisions,omitempty"`

	// Extensions lists the rows of the extensions file that weren't applied.
	Extensions []Extension `json:"extensions,omitempty"`

	// Departed holds a digest of each name in that file that belongs to a student who has left the class.
	Departed []string `json:"departed,omitempty"`

	// MarkedAbsent lists the students without a submission for whom a sheet has a mark.
	MarkedAbsent []people.Person `json:"marked_absent,omitempty"`

	// SuggestedRoster is the name, in the report's folder, of the roster's copy with suggested matches, or "".
	SuggestedRoster string `json:"suggested_roster,omitempty"`

	// SomeGroups is true if some Canvas uploads seem to be from groups whose other members are unknown.
	SomeGroups bool `json:"some_groups,omitempty"`

	// HoldsZeros is true if the zeros need the staff's confirmation because of those groups. It equals SomeGroups, except
	// in reports of version 0.15, which set it only if most uploads seemed to be from groups.
	HoldsZeros bool `json:"mostly_groups,omitempty"`

	// ConfirmedUploads holds the [UploadKey] of each upload that earlier gradings had while the zeros were confirmed.
	ConfirmedUploads []string `json:"confirmed_uploads,omitempty"`

	// HasNewGroup is true if any other upload seems to be a group's, which ends the confirmation. It is not stored.
	HasNewGroup bool `json:"-"`
}

// UploadKey identifies a Canvas upload. It includes the name, because a group's upload can replace a member's own.
func UploadKey(id, name string) string { return digest(id, name) }

// OverrideKey identifies an individual override. Repeating the override gives it a new key.
func OverrideKey(o Override) string {
	return digest(o.ID, o.Student, o.Test, o.When.UnixNano())
}

// CorrectionKey identifies the correction of the submission with an ID.
func CorrectionKey(id string, c *marks.Corrected) string {
	return digest(id, c.Cost, c.Reason, c.Changed)
}

// AuthorsOf returns the students who were last credited with a submission.
func (r *Record) AuthorsOf(submission string) []people.Person {
	isOther := func(s *Student) bool { return s.Submission != submission }
	authors := slices.DeleteFunc(slices.Clone(r.Students), isOther)
	if len(authors) == 0 {
		authors = slices.DeleteFunc(slices.Clone(r.Former), isOther)
	}
	return Identities(authors)
}

// IsInherited reports whether a decision is in doubt, and none of the submission's present authors is known to be a
// student for whom it was made.
func (r *Record) IsInherited(decisionKey, submission string) bool {
	madeFor, isInDoubt := r.Unsettled.Decisions[decisionKey]
	wasMeant := func(p people.Person) bool { return slices.ContainsFunc(madeFor, p.Is) }
	return isInDoubt && !slices.ContainsFunc(r.AuthorsOf(submission), wasMeant)
}

// forget removes a student's name. The doubts about the student's decisions remain.
func (d *Unsettled) forget(student people.Person, submission string) {
	d.Extensions = slices.DeleteFunc(slices.Clone(d.Extensions), func(e Extension) bool {
		hasOneStudent := e.Only != nil && !e.IsAwaited && len(e.Only.Submissions)+len(e.Only.Absent) == 1
		return hasOneStudent && (slices.Contains(e.Only.Submissions, submission) || slices.ContainsFunc(e.Only.Absent, student.Is))
	})
	for i, e := range d.Extensions {
		if e.Only != nil {
			d.Extensions[i].Only = &Candidates{
				Submissions: slices.DeleteFunc(slices.Clone(e.Only.Submissions), func(key string) bool { return key == submission }),
				Absent:      slices.DeleteFunc(slices.Clone(e.Only.Absent), student.Is),
			}
		}
	}
	d.MarkedAbsent = slices.DeleteFunc(slices.Clone(d.MarkedAbsent), student.Is)
	for key, madeFor := range d.Decisions {
		d.Decisions[key] = slices.DeleteFunc(slices.Clone(madeFor), student.Is)
	}
}
