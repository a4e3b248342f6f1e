package record

import (
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// Results returns a result for each student, in the order of Students. Students who submitted together get copies of
// the same result.
func (r *Record) Results(lab *marks.Lab, grades []*marks.Grade) []*marks.Grade {
	byKey := make(map[string]*marks.Grade)
	for _, g := range grades {
		byKey[Key(g)] = g
	}
	results := make([]*marks.Grade, len(r.Students))
	for i, s := range r.Students {
		g := byKey[s.Submission]
		differs := func(key string) bool { return byKey[key] == nil || byKey[key].Points != g.Points }
		switch {
		case s.Submission == "":
			g = nothing(lab, s.Unclear)
		case g == nil:
			g = nothing(lab, "the report no longer has the result of the submission; grade again")
		case slices.ContainsFunc(s.Alike, differs):
			g = nothing(lab, matchNotStored)
		}
		results[i] = resultFor(g, s.Name, s.Person)
		if s.Submission == "" {
			results[i].ID = s.Key // see Override.Key
		}
	}
	return results
}

// resultFor returns a copy of a result for one of its students.
func resultFor(g *marks.Grade, student string, p people.Person) *marks.Grade {
	own := *g
	own.Student = student
	own.People = []people.Person{p}
	own.Canvas = p.Canvas
	if !Submitted(g) {
		own.Slug = format.Slug(student)
	}
	return &own
}

// nothing returns the result of a student without a submission. If unclear is not empty, it explains why the student
// may have one, and all points are withheld.
func nothing(lab *marks.Lab, unclear string) *marks.Grade {
	rejection := &marks.Rejection{Cause: marks.CauseIngest, Kind: marks.NoSubmission, Text: people.NothingSubmitted}
	g := marks.Score(lab, marks.Submitted{}, marks.Plan{}, nil, nil, rejection)
	var zeros []marks.Mark
	for _, part := range lab.Marked {
		zeros = append(zeros, part.Mark())
	}
	g.SetMarks(zeros)
	if unclear != "" {
		g.BreakAll(unclear)
	}
	return g
}

// Submitted reports whether a student's result belongs to a submission.
func Submitted(g *marks.Grade) bool { return !g.Rejection.IsKind(marks.NoSubmission) }

// Absent reports whether a student's result belongs to a student for whom no submission was found. It is false
// if the match is unclear.
func Absent(g *marks.Grade) bool { return !Submitted(g) && g.Broken == "" }

// PersonOf returns the identifiers of the author of a result. For a group, it returns at most the Canvas ID.
func PersonOf(g *marks.Grade) people.Person {
	if len(g.People) == 1 {
		return g.People[0]
	}
	return people.Person{Canvas: g.Canvas}
}

// TeamOf returns the people of a result, so that a roster can find it.
func TeamOf(g *marks.Grade) people.Team {
	s := people.Team{Names: append([]string{g.Student, g.Slug}, g.Keys...), People: g.People}
	if g.People == nil { // an old report has only names
		for _, name := range g.Group {
			s.People = append(s.People, people.Person{Name: name})
		}
		if g.Group == nil {
			s.People = []people.Person{{Name: g.Student, Canvas: g.Canvas}}
		}
	}
	return s
}

// TeamsOf returns the team of each result.
func TeamsOf(grades []*marks.Grade) (all []people.Team) {
	for _, g := range grades {
		all = append(all, TeamOf(g))
	}
	return all
}
