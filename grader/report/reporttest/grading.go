package reporttest

import (
	"errors"
	"time"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

// Pages is the part of a report.Report that a test needs. Naming that type would keep its own tests from importing this
// package.
type Pages[Disclosure commenter] interface {
	Write(*journal.Change, *review.Outcome) (*review.Briefing, error)
	Policy() Disclosure
}

type commenter interface{ Comment(*marks.Grade) string }

// Facts returns the facts of a grading into a folder, which may already hold a report.
func Facts(out string, lab *marks.Lab, in record.Inputs, grades []*marks.Grade) (review.Facts, error) {
	was, wasErr := record.Read(out)
	uploads, uploadsErr := review.ReadUploads(out)
	overrides, overridesErr := record.ReadOverrides(out)
	return review.Facts{
		Past:      review.Past{Was: was, Uploads: uploads},
		Now:       in.Update(was, lab, grades),
		Lab:       lab,
		Grades:    grades,
		Overrides: overrides,
		At:        time.Now(),
		Commands:  review.Commands{Out: out},
	}, errors.Join(wasErr, uploadsErr, overridesErr)
}

// Write decides about a class, and writes its report like a command does.
func Write[D commenter](pages Pages[D], f review.Facts) (b *review.Briefing, err error) {
	f.Comment = pages.Policy().Comment
	out := f.Commands.Out
	if err := disk.MkdirAll(out); err != nil {
		return nil, err
	}
	skipSync := func(string) bool { return true }
	err = journal.Run(out, skipSync, func(change *journal.Change) (err error) {
		if b, err = pages.Write(change, review.Decide(f)); err != nil {
			return err
		}
		return b.Store(out)
	})
	return b, err
}

// Grade is [Facts] followed by [Write]. The roster may be nil.
func Grade[D commenter](pages Pages[D], out string, lab *marks.Lab, roster *record.Roster,
	grades []*marks.Grade) (*review.Briefing, error) {
	f, err := Facts(out, lab, record.Inputs{Roster: roster}, grades)
	if err != nil {
		return nil, err
	}
	return Write(pages, f)
}
