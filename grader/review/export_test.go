package review

import (
	"cmp"
	"slices"

	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// This file serves the tests in package review_test. They write whole reports, so they must import package report.

type Cause = cause

const Replace = replace

var (
	AfterClosing     = afterClosing
	AutomaticZero    = automaticZero
	ClassNotFetched  = classNotFetched
	DoubtfulHistory  = doubtfulHistory
	EvidenceLost     = evidenceLost
	Fallen           = fallen
	LostFiles        = lostFiles
	MissedByClass    = missedByClass
	NeverFetched     = neverFetched
	NewTime          = newTime
	NotCloned        = notCloned
	NotFetched       = notFetched
	OtherCommit      = otherCommit
	OtherDeadline    = otherDeadline
	PointsWithheld   = pointsWithheld
	RecordLost       = recordLost
	StaleTime        = staleTime
	StillWorking     = stillWorking
	TwoURLs          = twoURLs
	UnclearExtension = unclearExtension
	Unexplained      = unexplained
	Unfinished       = unfinished
	UnreadWork       = unreadWork
	Unowned          = unowned
	Unreadable       = unreadable

	CauseOf     = causeOf
	DependsOn   = dependsOn
	ToyGrade    = toyGrade
	ViolationOf = violationOf
)

func CauseWith(reason string) cause { return cause{reason: reason} }

func (c cause) Reason() string { return c.reason }

func (c cause) Command() string { return c.command }

func (u *Uploads) Histories() map[string]*history { return u.all.Histories }

func (r *Review) OpenCases() int { return r.openCases() }

func (r *Review) FallAdvice(student string) string { return r.fallAdvice(student) }

func (r *Review) WithoutFeedback() []string { return r.withoutFeedback() }

func (r *Review) AboutOldGradebook() []string { return r.aboutOldGradebook() }

// UploadFile returns the name of the file for the class's platform.
func (r *Review) UploadFile() string { return r.platforms()[0].File }

// FirstCause returns why the first student is held.
func (r *Review) FirstCause() cause { return r.finalities()[0].next().cause }

// OmissionLines returns the lines about all students who are left out of an upload.
func (r *Review) OmissionLines() []string {
	return r.omissionLines(func(uploadRow) bool { return true })
}

func (r *Review) CouldGainFrom(g *marks.Grade, s record.Submission, e record.Extension) bool {
	state := onPlatform{grade: g, today: result{graded: true, submission: s}}
	return r.factsAbout(new(record.Student), state).couldGainFrom(e)
}

// Imports returns all lines about uploading the files for Moodle and Canvas, or the reason why they are withheld.
func (r *Review) Imports(grades []*marks.Grade) []string {
	var err error
	if r.Disclosed == nil || !slices.Equal(grades, r.Graded) { // the report was opened, and not written
		err = r.prepare(grades)
	}
	if err := cmp.Or(err, r.Withheld()); err != nil {
		return []string{err.Error()}
	}
	return slices.Concat(r.aboutOldGradebook(), r.uploadAdvice(), r.Current.Unknown, r.noEffectLines, r.OmissionLines())
}
