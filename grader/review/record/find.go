package record

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// Matches returns the results that match student, which is a name, an identifier or the name of a folder in the report.
func Matches(grades []*marks.Grade, student string) (found []*marks.Grade) {
	all := make([]people.Team, len(grades))
	for i, g := range grades {
		if g.Student == student || g.Slug == student || NameOf(g) == student {
			found = append(found, g)
		}
		all[i] = TeamOf(g).With(g.Roster)
	}
	if i := slices.IndexFunc(found, func(g *marks.Grade) bool { return g.Slug == student }); i >= 0 {
		return found[i : i+1] // each result has its own folder
	}
	if found != nil {
		return found
	}
	for _, i := range people.Find(people.Row{Who: student}, all) {
		found = append(found, grades[i])
	}
	return found
}

// ErrAmbiguous is wrapped by the error about a name that fits several students.
var ErrAmbiguous = errors.New("can be any of these")

// Find returns the result of a student, by a name, an identifier or the name of the folder in the report. It
// is an error if several students match.
func Find(grades []*marks.Grade, student string) (*marks.Grade, error) {
	found := Matches(grades, student)
	var names []string
	switch len(found) {
	case 0:
		if len(grades) == 0 {
			return nil, fmt.Errorf("there is no %s in this report, which has no students", format.Plain(student))
		}
		var teams []people.Team
		for _, g := range grades {
			names = append(names, format.Plain(NameOf(g)))
			teams = append(teams, TeamOf(g).With(g.Roster))
		}
		if err := people.CheckPartialName(student, teams); err != nil {
			return nil, err
		}
		return nil, fmt.Errorf("there is no %s in this report; choose from: %s",
			format.Plain(student), strings.Join(names, ", "))
	case 1:
		return found[0], nil
	}
	for _, g := range found {
		names = append(names, format.Plain(TeamOf(g).With(g.Roster).String()))
	}
	return nil, fmt.Errorf("%s %w: %s; identify the student by ID number, "+
		"email address or report folder", format.Plain(student), ErrAmbiguous, strings.Join(names, "; "))
}
