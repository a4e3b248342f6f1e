package grading

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"time"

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
func (c *Class) cohort() record.Cohort {
	dates := c.Dates
	for _, h := range c.Sources { // the deadlines haven't been worked out yet
		if !h.Due.IsZero() && (dates.Due.IsZero() || h.Due.Before(dates.Due)) {
			dates.Due = h.Due
		}
	}
	return record.NewCohort(c.Roster.List().Rows, dates)
}

// compareCohorts sets c.succession. In a new term, it drops what the report in c.Out has recorded.
func (c *Class) compareCohorts() {
	state, err := read(cmp.Or(c.Regrades, c.Out))
	if err != nil || c.earlier.Lab == "" {
		return
	}
	was, is := c.earlier.Cohort(state.Dates), c.cohort()
	isTermApart := was.IsTermApartFrom(is) && c.Regrades == "" // a regrade has the same submissions
	switch overlap := was.Overlap(is); {
	case overlap == record.MostlyReplaced && isTermApart:
		c.succession = newTerm
		c.earlier = record.Record{}
		c.earlierTime = time.Time{}
	case overlap == record.MostlyReplaced:
		c.succession = otherStudents
	case overlap == record.Incomparable && isTermApart:
		c.succession = possiblyNewTerm
	}
}

// aboutSuccession returns a warning unless the class is the same. c.Aside must have been set.
func (c *Class) aboutSuccession() []string {
	const newFolder = "If this is a new term, grade it into a new folder with -o"
	var warning string
	switch {
	case c.succession == newTerm:
		warning = "most of the students have changed since %s was graded, and the deadline has moved by at least " +
			"eight weeks, so this counts as a new class"
	case c.succession == sameClass, c.startsAfresh():
		return nil
	case c.succession == otherStudents:
		warning = "most of the students in %s are not on this roster. That report's decisions still apply to submissions " +
			"with the same names, but a grade is held if its decision was about somebody else. " + newFolder + ". " +
			"If it is another section, grade all sections together with one roster, and use -extensions for a later deadline"
	default:
		warning = "the deadline has moved by at least eight weeks since %s was graded, and the grader can't tell " +
			"whether the students are the same. That report's decisions still apply, but grades with an individual " +
			"decision are held until you confirm them. " + newFolder
	}
	return []string{fmt.Sprintf(warning, cmp.Or(c.Regrades, c.Out))}
}

// doubtfulDecisions returns the value for [record.Unsettled.Decisions]. Earlier doubts remain, because grading again doesn't
// answer them.
func (c *Class) doubtfulDecisions() (map[string][]people.Person, error) {
	if c.startsAfresh() {
		return nil, nil
	}
	if c.succession == sameClass {
		return c.earlier.Unsettled.Decisions, nil
	}
	doubts := make(map[string][]people.Person)
	maps.Copy(doubts, c.earlier.Unsettled.Decisions)
	add := func(key, submission string) {
		if c.succession == possiblyNewTerm {
			doubts[key] = nil
		} else if _, isInDoubt := doubts[key]; !isInDoubt {
			doubts[key] = c.earlier.AuthorsOf(submission)
		}
	}
	overrides, overridesErr := record.ReadOverrides(c.Out)
	for _, o := range overrides {
		if !o.Everybody && !o.IsOfAbsent() { // an absent student's override follows the student
			add(record.OverrideKey(o), cmp.Or(o.ID, o.Student))
		}
	}
	corrections, correctionsErr := record.ReadCorrections(c.Out)
	for _, by := range corrections {
		add(record.CorrectionKey(by.ID, by.Corrected()), by.ID)
	}
	return doubts, errors.Join(overridesErr, correctionsErr)
}
