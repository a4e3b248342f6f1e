package batch

import (
	"path"
	"slices"

	"distlabs/grader/handin"
	"distlabs/grader/marks"
)

// markUnwritten records which parts the student has not begun, and which other parts build on them.
func (g *Grading) markUnwritten(grade *marks.Grade, sub *handin.Submission) error {
	var unwritten []string
	for _, lab := range g.Course.LabsOf(g.Lab) {
		whole, err := marks.FindLab(g.Course.Labs, lab.Dir) // also the parts that are not graded
		if err != nil {
			return err
		}
		parts, err := g.Course.Unwritten(g.asSubmissionOf(lab, sub), whole)
		if err != nil {
			return err
		}
		unwritten = append(unwritten, parts...)
	}
	for i := range grade.Parts {
		part := &grade.Parts[i]
		part.Stubs = slices.Contains(unwritten, part.Name)
		used := partsUsedBy(g.Course.Labs, part.Name)
		for _, name := range unwritten {
			if !part.Stubs && slices.Contains(used, name) {
				part.Lacks = append(part.Lacks, name)
			}
		}
	}
	return nil
}

// asSubmissionOf returns the files of a submission as if they had been submitted for lab, which is either the graded lab
// or a lab that it builds on.
func (g *Grading) asSubmissionOf(lab *marks.Lab, sub *handin.Submission) *handin.Submission {
	if lab.Dir == g.Lab.Dir {
		return sub
	}
	earlier := &handin.Submission{Files: g.Lab.FilesOf(lab, sub.Files), LeftOut: sub.LeftOut}
	for _, name := range sub.StandIns {
		if path.Dir(name) == lab.Dir {
			earlier.StandIns = append(earlier.StandIns, path.Base(name))
		}
	}
	return earlier
}
