package record

import (
	"cmp"
	"fmt"
	"strings"

	"distlabs/grader/marks"
)

// NameOf returns the students of a result as the roster names them: "Schmidt, Anna (5011)", or for a group "team7:
// Nowak, Nguyễn; Özdemir, Ivan". Without a roster it is the name of the submission. If several students share this
// name, an identifier follows: "Kim Lee (1a2b), Moodle 81". The numbers appear only in results for the staff.
func NameOf(g *marks.Grade) string {
	var names []string
	for _, p := range g.Roster {
		name := cmp.Or(p.Name, p.Email, p.Login, g.Student)
		if id := cmp.Or(p.Number, p.Login); len(g.Roster) == 1 && id != "" && id != name {
			name += fmt.Sprintf(" (%s)", id)
		}
		names = append(names, name)
	}
	switch {
	case len(names) == 0 && len(g.People) == 1 && strings.HasPrefix(g.Student, g.People[0].Name+" ("):
		// See intake.Source.Is.
		id, _, _ := strings.Cut(g.People[0].IDs(), ", ")
		return strings.TrimSuffix(g.Student+", "+id, ", ")
	case len(names) == 0:
		return g.Student
	case len(names) == 1 || len(g.Group) > 0: // Gradescope names a group by its members
		return strings.Join(names, "; ")
	}
	return g.Student + ": " + strings.Join(names, "; ")
}

// Name sets the field Roster of each result whose students are on the roster. It includes the members of a group
// who are not.
func (r *Roster) Name(grades []*marks.Grade) {
	for i, members := range r.match(TeamsOf(grades)).Members() {
		if members != nil {
			grades[i].Roster = members
		}
	}
}

// An Absence is a student on the roster without a submission.
type Absence struct {
	Student string
	Why     string // why it is not clear whether the student has submitted, or ""
}
