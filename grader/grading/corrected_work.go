package grading

import (
	"cmp"
	"crypto/sha1"
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// A correction applies as long as the files that the grader can read stay the same. If unread work arrives later, we can't
// tell whether it is better than the corrected copy, so the correction stays and the grade is held.

// correct replaces submissions by their corrected copies. If the student has submitted other files since, the copy does
// not count, and outdated contains a sentence about it.
func (c *Class) correct(all []record.Correction) (outdated []string, err error) {
	for _, by := range all {
		i := slices.IndexFunc(c.Sources, func(h intake.Source) bool { return h.ID == by.ID })
		if slices.ContainsFunc(c.discarded, func(h intake.Source) bool { return h.ID == by.ID }) {
			outdated = append(outdated, lapsed(by))
			continue
		}
		if i < 0 {
			outdated = append(outdated, fmt.Sprintf("the corrected copy for %s, whose submission is not in the export", by.Student))
			continue
		}
		versions := c.Sources[i : i+1]
		if r := c.repositories[by.ID]; r != nil {
			versions = r.versions
		}
		j, err := c.correctedVersion(versions, by)
		if err != nil {
			return nil, err
		}
		if j < 0 {
			outdated = append(outdated, lapsed(by))
			continue
		}
		if err := c.checkCopy(versions[j], by); err != nil {
			return nil, err
		}
		facts := c.submissions[by.ID]
		facts.UnreadWork.IsNew = facts.UnreadWork.Why != "" && !c.covers(by, c.Sources[i], facts.UnreadWork)
		c.submissions[by.ID] = facts
		if versions[j], err = c.copied(versions[j], filepath.Join(c.Out, filepath.FromSlash(by.Copy))); err != nil {
			return nil, err
		}
		c.corrections[by.ID] = by
	}
	return outdated, nil
}

// madeFor returns the digest of the files that a correction was made for, and the [intake.UnreadWork.Upload] of any unread
// work beside them.
func madeFor(by record.Correction) (files, unreadWork string) {
	n := min(len(by.Of), 2*sha256.Size)
	return by.Of[:n], by.Of[n:]
}

// correctedVersion returns the index of the version that a correction was made for, or -1.
func (c *Class) correctedVersion(versions []intake.Source, by record.Correction) (int, error) {
	files, unreadWork := madeFor(by)
	for i, h := range slices.Backward(versions) {
		upload := cmp.Or(unreadWork, by.Upload)
		if files == "" && !h.At.After(by.When) || upload != "" && !h.IsRepository() && upload == h.Checksum() {
			return i, nil
		}
		for _, h := range []intake.Source{h, h.ByFileTimes()} { // an older grader may have chosen other versions
			sub, err := c.readOwn(h)
			if err != nil {
				return i, err
			}
			work := c.withoutOtherLabs(sub)
			isWithdrawn := unreadWork != "" && c.submissions[by.ID].UnreadWork.Why == "" && !c.hasWork(work)
			if (files == work.Digest() || files == sub.Digest()) && !isWithdrawn {
				return i, nil
			}
			if h.IsRepository() || by.Upload != "" { // only version 0.18 and older didn't store it
				break
			}
		}
	}
	return -1, nil
}

// hasWork reports whether a submission has any file other than the stubs.
func (c *Class) hasWork(sub *intake.Submission) bool {
	stubs, _ := c.course.Stubs(c.Lab) // reading the submission has reported the error
	return !areUntouched(sub.Files, stubs)
}

// unknownUpload is what version 0.19 stored in a correction to a repository, whose misplaced work didn't count as unread.
const unknownUpload = "unknown"

// covers reports whether some unread work was already there when the staff made a correction.
func (c *Class) covers(by record.Correction, h intake.Source, work intake.UnreadWork) bool {
	if _, unreadWork := madeFor(by); unreadWork != "" || by.Upload != "" && by.Upload != unknownUpload {
		return by.Upload == work.Upload || c.isSameUnreadWork(h, unreadWork, work.Upload)
	}
	if was := c.earlier.Submissions[by.ID].UnreadWork; was.Why != "" {
		return was.Upload == work.Upload && !was.IsNew
	}
	// An older grader didn't count this work as unread, but its result mentions the files that it left out.
	var own marks.Grade
	if disk.ReadJSON(filepath.Join(c.Out, record.BeforeFolder, filepath.Base(by.Copy), record.GradeFile), &own) != nil {
		return true // a regrade's new folder lacks it, but has the same submissions
	}
	mentions := strings.Join(slices.Concat(own.Warnings, own.Source), "\n")
	for _, l := range own.LeftOut {
		mentions += "\n" + l.Path
	}
	return !slices.ContainsFunc(work.Names(), func(name string) bool { return !strings.Contains(mentions, name) })
}

// isSameUnreadWork reports whether two values of [intake.UnreadWork.Upload] stand for the same work. For a repository,
// version 0.18 stored the commit instead.
func (c *Class) isSameUnreadWork(h intake.Source, a, b string) bool {
	if a == b || a == "" || b == "" || !h.IsRepository() {
		return a == b
	}
	resolve := func(upload string) string {
		if len(upload) < 2*sha1.Size {
			return upload
		}
		return c.readCommit(h, upload).UnreadWork.Upload
	}
	a = resolve(a)
	return a != "" && a == resolve(b)
}

// lapsed returns the sentence about a correction that no longer counts.
func lapsed(by record.Correction) string {
	return fmt.Sprintf("the corrected copy of %s for %s (%s), because the student has since resubmitted. The new "+
		"files are graded instead; correct them again if necessary", strings.Join(by.Files, ", "), by.Student, by.Reason)
}
