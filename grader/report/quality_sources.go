package report

import (
	"path"

	"distlabs/grader/marks"
)

// testsPage is the page with the sources of the tests, for the staff.
const testsPage = "tests.html"

// About returns what a test checks, or "" if the reader of the page may not see it.
func (p *gradePage) About(ts marks.TestScore) string {
	if !p.Staff && !p.Report.Policy().Tells(&ts) {
		return ""
	}
	return p.Report.Tests[ts.Test].About
}

// Source returns the address of the source of a test for the staff, or "".
func (p *gradePage) Source(ts marks.TestScore) string {
	if _, known := p.Report.Tests[ts.Test]; !known || !p.Staff {
		return ""
	}
	return "../../" + testsPage + "#" + ts.Test
}

// Public reports whether a test is public, so that students can run it.
func (r *Report) Public(test string) bool { return r.Policy().Public[test] }

// File returns the path of the file with a test in the course.
func (r *Report) File(t marks.TestSource) string {
	if r.Public(t.Name) {
		return path.Join(r.Lab.Dir, t.File)
	}
	return path.Join(r.Lab.Hidden(), t.File)
}

// Sources returns the tests in the order of the lab.
func (r *Report) Sources() (tests []marks.TestSource) {
	for test := range r.Lab.Tests() {
		if t, known := r.Tests[test.Name]; known {
			tests = append(tests, t)
		}
	}
	return tests
}
