package batch

import (
	"context"
	"fmt"
	"path/filepath"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
)

// A chooser selects one of several versions of a submission, such as the commits of a repository.
type chooser interface {
	// Versions returns all versions that could count. There is at least one.
	Versions(intake.Source) []intake.Source

	// Choose calls grade for the versions that it needs, one at a time, and returns the grade that counts.
	Choose(h intake.Source, grade func(intake.Source) *marks.Grade) *marks.Grade
}

// versionsOf returns all versions of the submissions.
func (g *Grading) versionsOf(from ...intake.Source) (all []intake.Source) {
	if g.Chooser == nil {
		return from
	}
	for _, h := range from {
		all = append(all, g.Chooser.Versions(h)...)
	}
	return all
}

// gradeBest returns the grade of the submission's version that counts.
func (s *submission) gradeBest(ctx context.Context) *marks.Grade {
	var grade *marks.Grade
	if s.Chooser == nil {
		grade = s.grade(ctx)
	} else {
		graded := 0
		grade = s.Chooser.Choose(s.from, func(h intake.Source) *marks.Grade {
			graded++
			version := &submission{
				Grading: s.Grading,
				from:    h,
				scratch: filepath.Join(s.scratch, fmt.Sprint(graded)),
				hasTask: s.hasTask,
			}
			defer func() { s.hasTask = version.hasTask }()
			return version.grade(ctx)
		})
		s.Progress.Had((len(s.versionsOf(s.from)) - graded) * s.expectedRuns())
	}
	if !s.hasTask && ctx.Err() == nil { // an earlier submission of the student may have had one
		if err := s.Store.Replace(context.WithoutCancel(ctx), s.Batch, s.from.Student, ""); err != nil {
			s.stop(err)
		}
	}
	return grade
}
