package grading

import (
	"fmt"
	"slices"

	"distlabs/grader/intake"
	"distlabs/grader/intake/matching"
	"distlabs/grader/internal/format"
)

// match computes the grading's matching, and takes the discarded attempts out of c.Sources. It returns sentences about
// the typed cells that have no effect.
func (c *Class) match() (unused []string) {
	all := intake.Teams(c.Sources)
	for i := range all { // the staff may copy a name from the report's folders
		all[i].Names = append(all[i].Names, format.Slug(all[i].Names[0]))
	}
	c.Roster.List().AddTestStudent(all)
	c.decisions, unused = c.storedDecisions(all)
	c.matching = matching.New(c.Roster.List().Rows, c.decisions, all)
	c.uploaded = make(map[*matching.Upload]intake.Source)
	for i, u := range c.matching.Uploads {
		c.uploaded[u] = c.Sources[i]
	}
	c.matching.Discard()
	c.Sources = nil
	for _, u := range c.matching.Uploads {
		c.Sources = append(c.Sources, c.uploaded[u])
	}
	for _, u := range c.matching.Discarded {
		c.discarded = append(c.discarded, c.uploaded[u])
		c.leftOut = append(c.leftOut, fmt.Sprintf("%s, because %s", c.uploaded[u].Where(), u.WhyDiscarded()))
	}
	return unused
}

// aboutUncovered returns a warning for each upload that may be a student's work, although the roster says otherwise. A
// grading leaves out the uploads that hold a grade, because it lists the holds at its end.
func (c *Class) aboutUncovered() (warnings []string) {
	for _, p := range c.matching.Places {
		for _, u := range p.Candidates {
			switch holds := slices.Contains(p.Uncovered, u); {
			case holds && c.DryRun:
				warnings = append(warnings, format.Plain(fmt.Sprintf("the grade of %s will be held, because %q may be their "+
					"newest work. To grade it, enter that name in the roster's hand_in column", p.Student, u.Name())))
			case !holds && p.Row.HasNone() && !slices.Contains(p.Decision.Covered, u.Key()):
				warnings = append(warnings, format.Plain(fmt.Sprintf("line %d of the roster says that %s submitted nothing, "+
					"but %q may be theirs. If so, enter that name in the hand_in column", p.Row.Line, p.Student, u.Name())))
			}
		}
	}
	return warnings
}
