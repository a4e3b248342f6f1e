package batch

import (
	"path"
	"slices"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/labrpc/tool/attempt"
)

// markUnwritten records which parts the student has not begun, which functions are still stubs, and which of the other
// parts can't work without an untouched part.
func (g *Grading) markUnwritten(grade *marks.Grade, sub *intake.Submission) error {
	attempts := make(map[string]attempt.Part)
	var untouched []string
	for _, lab := range g.Course.LabsOf(g.Lab) {
		whole, err := marks.FindLab(g.Course.Labs, lab.Dir) // also the parts that are not graded
		if err != nil {
			return err
		}
		found, err := g.Course.Attempts(g.asSubmissionOf(lab, sub), whole)
		if err != nil {
			return err
		}
		for _, part := range whole.Parts {
			attempts[part.Name] = found[part.Name]
			if found[part.Name].State == attempt.Untouched {
				untouched = append(untouched, part.Name)
			}
		}
	}
	for i := range grade.Parts {
		part := &grade.Parts[i]
		seen := attempts[part.Name]
		part.Stubs = seen.State == attempt.Untouched
		part.StubFunctions = seen.Stubs
		part.Unused = seen.Unused
		needed := partsBelow(g.Course.Labs, part.Name, unavoidable)
		for _, name := range untouched {
			if !part.Stubs && slices.Contains(needed, name) {
				part.Lacks = append(part.Lacks, name)
			}
		}
	}
	return nil
}

// unavoidable returns the parts that every permitted design of a part builds on directly.
func unavoidable(part marks.Part) []string {
	return slices.DeleteFunc(slices.Clone(part.On), func(name string) bool { return slices.Contains(part.Avoidable, name) })
}

// asSubmissionOf returns the files of a submission as if they had been submitted for lab, which is either the graded lab
// or a lab that it builds on.
func (g *Grading) asSubmissionOf(lab *marks.Lab, sub *intake.Submission) *intake.Submission {
	if lab.Dir == g.Lab.Dir {
		return sub
	}
	earlier := &intake.Submission{Files: g.Lab.FilesOf(lab, sub.Files), LeftOut: sub.LeftOut}
	for _, name := range sub.StandIns {
		if path.Dir(name) == lab.Dir {
			earlier.StandIns = append(earlier.StandIns, path.Base(name))
		}
	}
	return earlier
}
