package record

import (
	"cmp"
	"fmt"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/people"
)

// Identities returns the identity of each student.
func Identities(students []*Student) []people.Person {
	all := make([]people.Person, len(students))
	for i, s := range students {
		all[i] = s.Identity()
	}
	return all
}

// Identifier returns an argument by which a command finds a student.
func Identifier(p people.Person) string {
	return cmp.Or(p.Email, p.Number, p.Login, p.Moodle, p.Canvas, p.Name)
}

// ByKey returns the student of the class who has a key, or nil.
func (r *Record) ByKey(key string) *Student {
	if i := slices.IndexFunc(r.Students, func(s *Student) bool { return s.Key == key }); i >= 0 {
		return r.Students[i]
	}
	return nil
}

// carryKeys gives a key to each student who has none: the key of the same student among some earlier ones, or else a
// new one. The remaining earlier students become r.Former. It returns sentences about the unclear cases.
func (r *Record) carryKeys(earlier []*Student) (unclear []string) {
	earlier = slices.Clone(earlier)
	keyless := slices.Clone(r.Students)
	dropLinked := func() {
		keyless = slices.DeleteFunc(keyless, func(s *Student) bool { return s.Key != "" })
		earlier = slices.DeleteFunc(earlier, func(was *Student) bool { return r.ByKey(was.Key) != nil })
	}
	// Students without identifiers can be told apart only by their submissions.
	bySubmission := func(fits func(was, s *Student) bool) {
		dropLinked()
		for _, s := range keyless {
			i := slices.IndexFunc(earlier, func(was *Student) bool { return was.Submission == s.Submission && fits(was, s) })
			if i >= 0 {
				s.Key = earlier[i].Key
				earlier = slices.Delete(earlier, i, i+1)
			}
		}
		dropLinked()
	}
	bySubmission(func(was, s *Student) bool { return was.Name == s.Name && was.Person == s.Person })
	rivals := make(map[*Student]*Student)
	for i, link := range people.Carry(Identities(earlier), Identities(keyless)) {
		switch link.Likeness {
		case people.Same:
			keyless[i].Key = earlier[link.Old].Key
		case people.Unclear:
			rivals[keyless[i]] = earlier[link.Old]
		}
	}
	bySubmission(func(was, s *Student) bool {
		return s.Submission != "" && (!was.Listed || !s.Listed || rivals[s] == was)
	})
	r.Former = earlier
	for _, s := range keyless {
		key := digest(s.Name, s.Person) // a command may read the same input twice
		for slices.ContainsFunc(slices.Concat(r.Students, r.Former), func(o *Student) bool { return o.Key == key }) {
			key = digest(key)
		}
		s.Key = key
		if was := rivals[s]; was != nil {
			unclear = append(unclear, format.Plain(fmt.Sprintf("it is unclear whether %s is the student previously "+
				"listed as %s, so they are treated as two students", s.Identity(), was.Identity())))
		}
	}
	return unclear
}
