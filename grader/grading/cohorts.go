package grading

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// Decisions belong to submissions, and every term may have a team1. Applying last term's decisions is wrong, but so is
// dropping this term's. Unless both the students and the deadline show a new class, the grader keeps them and asks.

// A succession says how a grading's class is related to the class in the existing report.
type succession int

const (
	sameClass       succession = iota
	otherStudents              // most students were replaced, but the deadlines don't show a new term
	possiblyNewTerm            // the deadlines are a term apart, but the students can't be compared
	newTerm
)

// cohort returns the students and the deadline of this grading.
func (gr *Grading) cohort(sources []intake.Source) record.Cohort {
	dates := gr.Dates
	for _, src := range sources { // the deadlines may not have been applied yet
		if !src.Due.IsZero() && (dates.Due.IsZero() || src.Due.Before(dates.Due)) {
			dates.Due = src.Due
		}
	}
	return record.NewCohort(gr.roster.List().Rows, dates)
}

// compareCohort sets p.succession. In a new term, it drops what the report has recorded.
func (p *previous) compareCohort(is record.Cohort) {
	state, err := read(p.dir)
	if err != nil || p.record.Lab == "" {
		return
	}
	was := p.record.Cohort(state.Dates)
	isTermApart := was.IsTermApartFrom(is) && !p.isRegrade // a regrade has the same submissions
	switch overlap := was.Overlap(is); {
	case overlap == record.MostlyReplaced && isTermApart:
		p.succession = newTerm
		p.record = record.Record{}
		p.gradedAt = time.Time{}
	case overlap == record.MostlyReplaced:
		p.succession = otherStudents
	case overlap == record.Incomparable && isTermApart:
		p.succession = possiblyNewTerm
	}
}

// aboutSuccession returns a warning unless the class is the same.
func (p *previous) aboutSuccession(startsAfresh bool) []string {
	const newFolder = "If this is a new term, grade it into a new folder with -o"
	var warning string
	switch {
	case p.succession == newTerm:
		warning = "most of the students have changed since %s was graded, and the deadline has moved by at least " +
			"eight weeks, so this counts as a new class"
	case p.succession == sameClass, startsAfresh:
		return nil
	case p.succession == otherStudents:
		warning = "most of the students in %s are not on this roster. That report's decisions still apply to submissions " +
			"with the same names, but a grade is held if its decision was about somebody else. " + newFolder + ". " +
			"If it is another section, grade all sections together with one roster, and use -extensions for a later deadline"
	default:
		warning = "the deadline has moved by at least eight weeks since %s was graded, and the grader can't tell " +
			"whether the students are the same. That report's decisions still apply, but grades with an individual " +
			"decision are held until you confirm them. " + newFolder
	}
	return []string{fmt.Sprintf(warning, p.dir)}
}

// unclearDecisions returns the value for [record.Unsettled.Decisions]. Those that were unclear before remain so, because
// grading again doesn't settle them.
func (p *previous) unclearDecisions() (map[string][]people.Person, error) {
	if p.succession == sameClass {
		return p.record.Unsettled.Decisions, nil
	}
	unclear := make(map[string][]people.Person)
	maps.Copy(unclear, p.record.Unsettled.Decisions)
	add := func(key, submission string) {
		if p.succession == possiblyNewTerm {
			unclear[key] = nil
		} else if _, isUnclear := unclear[key]; !isUnclear {
			unclear[key] = p.record.AuthorsOf(submission)
		}
	}
	overrides, overridesErr := record.ReadOverrides(p.out)
	for _, o := range overrides {
		if !o.Everybody && !o.IsOfAbsent() { // an absent student's override follows the student
			add(record.OverrideKey(o), cmp.Or(o.ID, o.Student))
		}
	}
	corrections, correctionsErr := record.ReadCorrections(p.out)
	for _, by := range corrections {
		add(record.CorrectionKey(by.ID, by.Corrected()), by.ID)
	}
	return unclear, errors.Join(overridesErr, correctionsErr)
}
