package class

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/decision"
	"distlabs/grader/disk"
	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/sandbox"
	"distlabs/grader/say"
	"distlabs/grader/store"
)

// CorrectionOf returns the correction for a student, or nil if there is none.
func (s *Stored) CorrectionOf(student *marks.Grade) (*decision.Correction, error) {
	all, err := decision.ReadCorrections(s.Out)
	i := slices.IndexFunc(all, func(c decision.Correction) bool { return c.ID == student.ID })
	if i < 0 {
		return nil, err
	}
	return &all[i], nil
}

// Correct grades a student's submission with corrected copies of some files, and replaces the result in the report.
// If by is nil, it grades the student's own files. If it fails or the process ends, the report stays as it was.
func (s *Stored) Correct(ctx context.Context, student *marks.Grade,
	by *decision.Correction, files []string, box FindSandbox) (err error) {
	all, err := decision.ReadCorrections(s.Out)
	if err != nil {
		return err
	}
	commit := student.Commit
	others := slices.DeleteFunc(all, func(old decision.Correction) bool {
		if old.ID == student.ID {
			commit = cmp.Or(commit, old.Commit) // the copy has none
		}
		return old.ID == student.ID
	})
	options := s.Options
	options.Batch = s.Lab.Dir + ", corrections"
	options.Commits = map[string]string{student.ID: commit}
	c, err := find(s.course, s.Lab, options)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(c.HandIns, func(h handin.HandIn) bool { return h.ID == student.ID })
	if i < 0 {
		return fmt.Errorf("the submission of %s is missing: it was %s",
			say.Plain(decision.NameOf(student)), say.Plain(report.OwnHandIn(s.Out, student)))
	}
	if c.Box, err = box(ctx); err != nil {
		return err
	}
	outdated, err := c.correct(others)
	if err != nil {
		return err
	}
	c.leftOut = append(c.leftOut, outdated...)
	scratch, err := sandbox.Scratch()
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	copied := filepath.Join(scratch, student.Slug)
	if by != nil {
		by.Student = student.Student
		by.ID = student.ID
		by.Commit = commit
		by.Copy = filepath.ToSlash(filepath.Join(report.CorrectedFolder, student.Slug))
		if err := c.copy(c.HandIns[i], files, copied, by); err != nil {
			return err
		}
		if c.HandIns[i], err = c.copied(c.HandIns[i], copied); err != nil {
			return err
		}
		c.corrections[student.ID] = *by
	}
	grading, end, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, end()) }()
	_, err = grading.Grade(ctx, c.HandIns[i:i+1], func(again *marks.Grade) error {
		if ctx.Err() != nil {
			return context.Canceled
		}
		return s.replace(c, student, again, by, copied)
	})
	return err
}

// replace replaces the result of a student, the correction, and the pages.
func (s *Stored) replace(c *Class, old, again *marks.Grade, by *decision.Correction, copied string) error {
	kept, err := Read(s.Out) // the command may use another database
	if err != nil {
		return err
	}
	kept.LeftOut, kept.Roster = c.leftOut, s.Roster // there may be a new one
	kept.addChanged(s.Grades, old)
	pages, err := kept.Pages(s.course, s.Lab)
	if err != nil {
		return err
	}
	return changeReport(s.Out, func(ch *change) error {
		grades, err := report.ReadGrades(s.Out) // another command may have changed them
		if err != nil {
			return err
		}
		all, err := decision.ReadCorrections(s.Out)
		if err != nil {
			return err
		}
		all = slices.DeleteFunc(all, func(c decision.Correction) bool { return c.ID == old.ID })
		copies := filepath.Join(report.CorrectedFolder, old.Slug)
		before := filepath.Join(report.BeforeFolder, old.Slug)
		paths := append(report.ClassFiles(), KeptFile, decision.CorrectionsFile, copies)
		if by == nil || old.Corrected == nil {
			paths = append(paths, before)
		}
		if err := ch.take(append(paths, foldersOf(old)...)...); err != nil {
			return err
		}
		if by != nil {
			all = append(all, *by)
			if err := os.CopyFS(filepath.Join(s.Out, copies), os.DirFS(copied)); err != nil {
				return err
			}
			for g := again; g != nil; g = g.Other { // the run had another path
				g.HandIn = filepath.Join(s.Out, copies)
			}
			if old.Corrected == nil {
				oldPages := ch.old(filepath.Join("staff", old.Slug))
				if err := report.KeepBefore(oldPages, filepath.Join(s.Out, before)); err != nil {
					return err
				}
			}
		}
		again.Student, again.Slug = old.Student, old.Slug // a new student may have the same name
		c.describe(again)
		if err := errors.Join(decision.WriteCorrections(s.Out, all), kept.Write(), pages.Student(again)); err != nil {
			return err
		}
		for i, g := range grades {
			if g.Slug == again.Slug {
				grades[i] = again
			}
		}
		return pages.Class(grades)
	})
}

// copy writes a submission with corrected files into a folder. It records their names, the lines that differ, and
// the hash of the student's own files.
func (c *Class) copy(own handin.HandIn, files []string, to string, by *decision.Correction) error {
	sub, of, err := c.readOwn(own)
	if err != nil {
		return err
	}
	all := make(map[string][]byte)
	for name, text := range sub.Files {
		place, err := c.Lab.Place(name)
		if err != nil {
			return err
		}
		all[place] = text
	}
	for _, path := range files {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		name := filepath.Base(path)
		if dir := filepath.Base(filepath.Dir(path)); slices.Contains(c.Lab.On, dir) {
			name = dir + "/" + name
		}
		place, err := c.Lab.Place(name)
		if err != nil {
			return err
		}
		if _, err := os.Stat(c.course.Path(place)); all[place] == nil && err != nil {
			return fmt.Errorf("%s: neither the submission nor %s has a file %s", path, c.Lab.Dir, name)
		}
		by.Changed = append(by.Changed, decision.Changes(name, all[place], text)...)
		all[place] = text
		by.Files = append(by.Files, name)
	}
	by.Of = of
	return disk.WriteAll(to, all)
}

// readOwn reads a submission that may have mistakes, and returns a hash of its files of the lab.
func (c *Class) readOwn(h handin.HandIn) (sub *handin.Submission, of string, err error) {
	sub, err = c.reader().Read(h, c.Lab)
	if trouble := new(marks.Trouble); err != nil && !errors.As(err, &trouble) {
		return nil, "", err
	}
	var all []byte
	for _, name := range slices.Sorted(maps.Keys(sub.Files)) {
		all = fmt.Appendf(all, "%q %q\n", name, bytes.ReplaceAll(sub.Files[name], []byte("\r\n"), []byte("\n")))
	}
	return sub, store.Digest(all), nil
}

// correct replaces submissions by their corrected copies. If the student has submitted other files since, the copy
// does not count, and outdated has a sentence about it.
func (c *Class) correct(all []decision.Correction) (outdated []string, err error) {
	for _, by := range all {
		i := slices.IndexFunc(c.HandIns, func(h handin.HandIn) bool { return h.ID == by.ID })
		if i < 0 {
			continue
		}
		_, of, err := c.readOwn(c.HandIns[i])
		if err != nil {
			return nil, err
		}
		otherFiles := by.Of != "" && by.Of != of
		submittedLater := by.Of == "" && c.HandIns[i].At.After(by.When)
		if otherFiles || submittedLater {
			outdated = append(outdated, fmt.Sprintf("the corrected copy of %s for %s (%s), because the student has "+
				"submitted other files since. These are graded; correct them again if they need it",
				strings.Join(by.Files, ", "), by.Student, by.Reason))
			continue
		}
		if c.HandIns[i], err = c.copied(c.HandIns[i], filepath.Join(c.Out, filepath.FromSlash(by.Copy))); err != nil {
			return nil, err
		}
		c.corrections[by.ID] = by
	}
	return outdated, nil
}

// copied returns the corrected copy of a submission in a folder.
func (c *Class) copied(own handin.HandIn, dir string) (handin.HandIn, error) {
	copies, _, err := handin.Discover([]string{dir}, c.Lab.Dirs())
	if err != nil || len(copies) != 1 {
		return own, errors.Join(fmt.Errorf("the corrected copy for %s cannot be read", say.Plain(own.Student)), err)
	}
	own = c.reader().Date(own, c.Lab) // only a repository has the time of its commit
	h := copies[0]

	// The copy belongs to the same students.
	h.Student = own.Student
	h.ID = own.ID
	h.Keys = own.Keys
	h.Canvas = own.Canvas
	h.Group = own.Group
	h.People = own.People
	h.Groups = own.Groups
	h.Notes = own.Notes

	// It is as late as the submission.
	h.At = own.At
	h.Marked = own.Marked
	h.Unsure = own.Unsure
	h.Earliest = own.Earliest
	h.Doubts = own.Doubts
	h.Due = own.Due
	h.Deadline = own.Deadline
	return h, nil
}

// CopyDecisions copies the decisions in a report to a new one, and the grades that it has written for upload.
func CopyDecisions(from, to string) error {
	uploads, err := report.ReadUploads(from)
	if err == nil {
		err = uploads.Write(to)
	}
	if err != nil {
		return err
	}
	overrides, err := decision.ReadOverrides(from)
	if err == nil && len(overrides) > 0 {
		err = decision.WriteOverrides(to, overrides)
	}
	if err != nil {
		return err
	}
	all, err := decision.ReadCorrections(from)
	if err != nil || len(all) == 0 {
		return err
	}
	copies := filepath.Join(to, report.CorrectedFolder)
	return errors.Join(
		os.RemoveAll(copies),
		os.CopyFS(copies, os.DirFS(filepath.Join(from, report.CorrectedFolder))),
		decision.WriteCorrections(to, all),
	)
}
