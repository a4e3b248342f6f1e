package record

import (
	"slices"

	"distlabs/grader/people"
)

// Unowned finds the students who may have written a submission that belongs to nobody on the roster. It maps each one's
// key to the names of those submissions that mention the student, which may be none.
//
// A name that mentions only students who have a submission is taken as their second one. Any other name could be that
// of anyone without a submission.
func (r *Record) Unowned() map[string][]string {
	unmatched := r.Unmatched()
	listed := slices.DeleteFunc(slices.Clone(r.Students), func(s *Student) bool { return !s.Listed })
	if len(unmatched) == 0 || len(listed) == 0 {
		return nil
	}
	index := r.mentionIndex(listed)
	lacksSubmission := func(i int) bool { return listed[i].Submission == "" }
	authors := make(map[string][]string)
	for _, other := range unmatched {
		mentioned := index.In(other.Submission)
		mayBeAnyones := len(mentioned) == 0 || slices.ContainsFunc(mentioned, lacksSubmission)
		for i, s := range listed {
			p := other.Person
			hasAccount := p.Canvas != "" && s.Person.Canvas != "" || p.MoodleFolder != "" && r.Gradebook.Times
			switch {
			case hasAccount, s.IsSettled():
			case slices.Contains(mentioned, i):
				authors[s.Key] = append(authors[s.Key], other.Name)
			case mayBeAnyones && s.Submission == "" && authors[s.Key] == nil:
				authors[s.Key] = []string{}
			}
		}
	}
	return authors
}

// Unmatched returns the authors of the submissions that belong to nobody on the roster.
func (r *Record) Unmatched() []*Student {
	isOwned := make(map[string]bool)
	for _, s := range r.Students {
		isOwned[s.Submission] = isOwned[s.Submission] || s.Listed
	}
	return slices.DeleteFunc(slices.Clone(r.Students), func(s *Student) bool { return s.Submission == "" || isOwned[s.Submission] })
}

func (r *Record) mentionIndex(listed []*Student) *people.Mentions {
	var students []people.Mentioned
	for _, s := range listed {
		students = append(students, people.Mentioned{
			Name:       s.Identity().Name,
			IDs:        []string{s.Person.Number, s.Person.Login, s.Person.Email, s.Name},
			Submission: s.Submission,
		})
	}
	var names []string
	for _, s := range r.Students {
		if s.Submission != "" {
			names = append(names, s.Submission)
		}
	}
	slices.Sort(names)
	return people.NewMentions(students, slices.Compact(names))
}

// IsSettled reports whether no other submission can be the student's. A hand_in cell that names a missing submission
// settles nothing, because it may be mistyped, or left over from another lab.
func (s *Student) IsSettled() bool {
	return s.WasFinal || s.HandIn != "" && s.Submission != "" || people.Row{HandIn: s.HandIn}.HasNone()
}

// HasOpenSuggestions reports whether the staff have yet to confirm or choose anyone's submission.
func (r *Record) HasOpenSuggestions() bool {
	return slices.ContainsFunc(r.Students, func(s *Student) bool { return s.HasCandidates })
}
