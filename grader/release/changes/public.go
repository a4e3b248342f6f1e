package changes

import (
	"path"
	"slices"

	"distlabs/grader/marks"
)

// A visibility records which of a lab's graded tests students have.
type visibility struct {
	isPublic map[string]bool // has an entry for every test
	points   int             // what the public tests can earn, including bonus points
}

func publicIn(lab *marks.Lab, s *suite) visibility {
	v := visibility{isPublic: make(map[string]bool)}
	inLabFolder := func(d declaration) bool { return path.Dir(d.file) == lab.Dir }
	for _, part := range lab.Parts {
		weight := 0
		for _, test := range part.Tests {
			v.isPublic[test.Name] = slices.ContainsFunc(s.tests.declared[test.Name], inLabFolder)
			if v.isPublic[test.Name] {
				weight += test.Points
			}
		}
		v.points += part.Earns(weight)
	}
	return v
}

// comparePublic records the tests that have moved between the lab's folder and its hidden suite. A move changes the
// points in a workflow, and in any other grading that runs only the public tests.
func (l *Lab) comparePublic(before, now visibility) {
	_, _, moved := classify(before.isPublic, now.isPublic)
	var hidden []string
	for _, name := range moved {
		if now.isPublic[name] {
			l.detail("test becomes public: %s", name)
			l.Published = append(l.Published, name)
		} else {
			l.detail("test becomes hidden: %s", name)
			hidden = append(hidden, name)
		}
	}
	l.list("tests that become public", l.Published)
	l.list("tests that become hidden", hidden)
	if moved == nil || before.points == now.points {
		return
	}
	direction := "rises"
	if now.points < before.points {
		direction = "falls"
	}
	l.add("where only public tests count (workflows, Classroom 50 without -hidden), the maximum %s from %d to %d points",
		direction, before.points, now.points)
}
