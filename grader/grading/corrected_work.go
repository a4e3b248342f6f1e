package grading

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/intake/class"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/stubs"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// A correction applies as long as the files that the grader can read stay the same. If unread work arrives later, we can't
// tell whether it is better than the corrected copy, so the correction stays and the grade is held.

// applyCorrections replaces submissions by their corrected copies. If the student has submitted other files since, the
// copy does not count, and outdated contains a sentence about it.
func (gr *Grading) applyCorrections() (outdated []string, err error) {
	all, err := record.ReadCorrections(gr.Out)
	if err != nil {
		return nil, err
	}
	fixer := corrector{course: reader(gr.course, gr.Box), lab: gr.Lab, out: gr.Out}
	for _, by := range all {
		if slices.ContainsFunc(gr.Class.Discarded, func(e *class.Entry) bool { return e.Source.ID == by.ID }) {
			outdated = append(outdated, lapsed(by))
			continue
		}
		e := gr.Class.Entry(by.ID)
		if e == nil {
			outdated = append(outdated, fmt.Sprintf("the corrected copy for %s, whose submission is not in the export", by.Student))
			continue
		}
		applies, err := fixer.apply(by, e, gr.previous.record.Submissions[by.ID].UnreadWork)
		if err != nil {
			return nil, err
		}
		if !applies {
			outdated = append(outdated, lapsed(by))
		}
	}
	return outdated, nil
}

// apply replaces the version that a correction was made for, and reports whether the submission still has it. was is
// its unread work at the last grading.
func (c corrector) apply(by record.Correction, e *class.Entry, was intake.UnreadWork) (bool, error) {
	i, err := c.correctedVersion(e, by)
	if err != nil || i < 0 {
		return false, err
	}
	own := e.Versions()[i]
	if err := c.checkCopy(own, by); err != nil {
		return false, err
	}
	e.Facts.UnreadWork.IsNew = e.Facts.UnreadWork.Why != "" && !c.covers(by, e, was)
	copied, err := c.copied(own, filepath.Join(c.out, filepath.FromSlash(by.Copy)))
	if err != nil {
		return false, err
	}
	e.Correct(i, copied, by.Corrected())
	return true, nil
}

// madeFor returns the digest of the files that a correction was made for, and the [intake.UnreadWork.Upload] of any unread
// work beside them.
func madeFor(by record.Correction) (files, unreadWork string) {
	n := min(len(by.Of), 2*sha256.Size)
	return by.Of[:n], by.Of[n:]
}

// correctedVersion returns the index of the version that a correction was made for, or -1.
func (c corrector) correctedVersion(e *class.Entry, by record.Correction) (int, error) {
	files, unreadWork := madeFor(by)
	for i, src := range slices.Backward(e.Versions()) {
		upload := cmp.Or(unreadWork, by.Upload)
		if files == "" && !src.At.After(by.When) || upload != "" && !src.IsRepository() && upload == src.Checksum() {
			return i, nil
		}
		for _, src := range []intake.Source{src, src.ByFileTimes()} { // an older grader may have chosen other versions
			sub, err := c.readOwn(src)
			if err != nil {
				return i, err
			}
			work := c.withoutOtherLabs(sub)
			isWithdrawn := unreadWork != "" && e.Facts.UnreadWork.Why == "" && !c.hasWork(work)
			if (files == work.Digest() || files == sub.Digest()) && !isWithdrawn {
				return i, nil
			}
			if src.IsRepository() || by.Upload != "" { // only version 0.18 and older didn't store it
				break
			}
		}
	}
	return -1, nil
}

// hasWork reports whether a submission has any file other than the stubs.
func (c corrector) hasWork(sub *intake.Submission) bool {
	stubFiles, _ := c.course.Stubs(c.lab) // reading the submission has reported the error
	return !stubs.AllUntouched(sub.Files, stubFiles)
}

// unknownUpload is what version 0.19 stored in a correction to a repository, whose misplaced work didn't count as unread.
const unknownUpload = "unknown"

// covers reports whether a submission's unread work was already there when the staff made a correction.
func (c corrector) covers(by record.Correction, e *class.Entry, was intake.UnreadWork) bool {
	work := e.Facts.UnreadWork
	if _, unreadWork := madeFor(by); unreadWork != "" || by.Upload != "" && by.Upload != unknownUpload {
		return by.Upload == work.Upload || e.IsSameUnreadWork(unreadWork, work.Upload)
	}
	if was.Why != "" {
		return was.Upload == work.Upload && !was.IsNew
	}
	// An older grader didn't count this work as unread, but its result mentions the files that it left out.
	var own marks.Grade
	if disk.ReadJSON(filepath.Join(c.out, record.BeforeFolder, filepath.Base(by.Copy), record.GradeFile), &own) != nil {
		return true // older regrades didn't copy it, but have the same submissions
	}
	mentions := strings.Join(slices.Concat(own.Warnings, own.Source), "\n")
	for _, l := range own.LeftOut {
		mentions += "\n" + l.Path
	}
	return !slices.ContainsFunc(work.Names(), func(name string) bool { return !strings.Contains(mentions, name) })
}

// lapsed returns the sentence about a correction that no longer counts.
func lapsed(by record.Correction) string {
	return fmt.Sprintf("the corrected copy of %s for %s (%s), because the student has since resubmitted. The new "+
		"files are graded instead; correct them again if necessary", strings.Join(by.Files, ", "), by.Student, by.Reason)
}
