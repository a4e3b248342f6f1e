package report

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"distlabs/grader/decision"
	"distlabs/grader/disk"
	"distlabs/grader/marks"
)

// Student writes the two folders of a student. It must be called while the files of the student's runs
// still exist.
func (r *Report) Student(g *marks.Grade) error {
	overrides, err := decision.ReadOverrides(r.Out)
	if err != nil {
		return err
	}
	decision.Apply(g, overrides)
	staff := filepath.Join(r.Out, "staff", g.Slug)
	student := filepath.Join(r.Out, "students", g.Slug)
	if g.Corrected == nil {
		if err := os.RemoveAll(filepath.Join(r.Out, BeforeFolder, g.Slug)); err != nil {
			return err
		}
	}
	for _, dir := range []string{staff, student} {
		if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
			return err
		}
	}
	err = takeTraces(g, staff)
	var shown *marks.Grade
	if err == nil {
		shown, err = r.disclosure().ForStudent(g)
	}
	if err == nil {
		err = shareTraces(shown, staff, student)
	}
	if err != nil {
		return fmt.Errorf("report on %s: %w", g.Student, err)
	}
	if r.pagesWritten == nil {
		r.pagesWritten = make(map[string]bool)
	}
	r.pagesWritten[g.Slug] = true
	return r.studentPages(g, shown, staff, student)
}

// studentPages writes everything in the two folders of a student except the files of failures.
func (r *Report) studentPages(g, shown *marks.Grade, staff, student string) error {
	p := newProgram(g, staff)
	return errors.Join(r.code(p, staff), r.folder(staff, g, p), r.folder(student, shown, nil))
}

// renew rewrites the students' pages that an earlier version of the grader wrote. The results stay the same, so the
// folders are valid even if the command is interrupted and undone.
func (r *Report) renew(grades []*marks.Grade) error {
	for _, g := range grades {
		staff := filepath.Join(r.Out, "staff", g.Slug)
		student := filepath.Join(r.Out, "students", g.Slug)
		page, err := os.ReadFile(filepath.Join(staff, "index.html"))
		if disk.Missing(err) || bytes.Contains(page, []byte(`<script src="../../`+classScript)) {
			continue
		}
		if err == nil {
			g.Code, err = ReadCode(staff)
			r.disclosed[g.Slug].Code = g.Code
		}
		if err == nil {
			err = renewDrawings(g, staff)
		}
		if err == nil {
			err = shareTraces(r.disclosed[g.Slug], staff, student)
		}
		if err == nil {
			err = r.studentPages(g, r.disclosed[g.Slug], staff, student)
		}
		if err != nil {
			return fmt.Errorf("update the pages for %s: %w", g.Student, err)
		}
	}
	return nil
}

// disclosure returns what students may see.
func (r *Report) disclosure() *decision.Disclosure {
	d := decision.Disclosure{Lab: r.Lab, Early: true}
	if r.Disclosure != nil {
		d = *r.Disclosure
	}
	d.Tests = r.Tests
	return &d
}

// folder writes the page of a student, and the files for other programs. code is the student's program for the staff's
// page, and nil for the student's page.
func (r *Report) folder(dir string, g *marks.Grade, code *program) error {
	staff := code != nil
	p := &gradePage{Report: r, Grade: g, Staff: staff, Formats: studentFormats, folder: dir, program: code}
	if staff {
		p.Formats = staffFormats
	}
	for _, f := range p.Formats {
		write := func(w io.Writer) error { return f.write(w, g) }
		if err := disk.Create(filepath.Join(dir, f.Name), write); err != nil {
			return err
		}
	}
	if r.Handout != nil && staff {
		p.Handout = "../../handout.html"
	} else if r.Handout != nil {
		p.Handout = "handout.html"
		if err := r.handout(dir); err != nil {
			return err
		}
	}
	return writePage("student.html", filepath.Join(dir, "index.html"), p)
}

// handout writes the handout into a folder, if there is one. Each student's folder gets a copy, because it is handed
// out on its own.
func (r *Report) handout(dir string) error {
	if r.Handout == nil {
		return nil
	}
	return writePage("handout.html", filepath.Join(dir, "handout.html"), r)
}
