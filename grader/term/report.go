package term

import (
	"cmp"

	"distlabs/grader/grading"
	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/runner"
)

// A Report holds the results of some or all parts of a lab, as they stand today.
type Report struct {
	Dir      string     // its folder
	Lab      *marks.Lab // the parts as they were graded, even if labs.go has changed since
	Students []review.Standing

	// Renewal says how to update the report if it holds points because it is out of date, and is "" otherwise.
	Renewal string

	warnings []string // see Rosters.gradebookWarnings
}

// Assess returns each student's points in a stored report. Besides the report's own holds, it holds the points that may
// no longer be current. It changes no file.
func Assess(course *runner.Course, s *grading.Stored, rosters Rosters) (*Report, error) {
	lab := s.Lab
	if len(s.Grades) > 0 {
		lab = s.Lab.Of(s.Grades[0])
	}
	past, err := grading.ReadPast(course, s.Out)
	if err != nil {
		return nil, err
	}
	stored := past.Was.Clone()
	rosters.addTo(past.Was, lab, s)
	shelf := cmp.Or(rosters.shelf, newShelf(course))
	if s.Settings.Budget() > 0 && course.Settings.Budget() > 0 {
		past.Was.SetBalances(shelf.balancesIn(s.State, lab, past.Was, rosters.named))
	}
	newMarks, err := s.NewMarks(past.Was, rosters.sheets, rosters.termSheets)
	if err != nil {
		return nil, err
	}
	facts, err := s.FactsWith(lab, past, rosters.class)
	if err != nil {
		return nil, err
	}
	class := review.Assess(facts)
	r := &Report{
		Dir:      s.Out,
		Lab:      class.Lab,
		Students: class.Standings(s.NewExtensions(past.Was)),
		warnings: rosters.gradebookWarnings(course, s, class.Unseen()),
	}
	holdNewExcuses(s, stored, r.Students)
	shelf.holdNewGradesByHand(s, stored, r.Students)
	hasChangedSettings := holdChangedSettings(course, s, r.Students)
	r.Renewal = holdStale(isMidterm(course, facts.At), s.State, r.Students, facts.At)
	if r.Renewal == "" && hasChangedSettings {
		r.Renewal = renewalForSettings(course, s)
	}
	if holdNewMarks(newMarks.Changed, r.Students) && r.Renewal == "" {
		r.Renewal = renewalForMarks(s, newMarks)
	}
	return r, nil
}

// countsOurPoints reports whether a student's course grade would use the grader's points. Only those can be out of date.
func countsOurPoints(s review.Standing) bool { return s.Open == "" && s.ByHand == nil && !s.Excused }
