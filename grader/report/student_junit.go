package report

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// The elements of a JUnit report.
type (
	junitReport struct {
		cases    map[[2]string]bool // the classes and names of all cases
		XMLName  xml.Name           `xml:"testsuites"`
		Tests    int                `xml:"tests,attr"`
		Failures int                `xml:"failures,attr"`
		Errors   int                `xml:"errors,attr"`
		Skipped  int                `xml:"skipped,attr"`
		Suites   []junitSuite       `xml:"testsuite"`
	}
	junitSuite struct {
		Name     string      `xml:"name,attr"`
		Tests    int         `xml:"tests,attr"`
		Failures int         `xml:"failures,attr"`
		Errors   int         `xml:"errors,attr"`
		Skipped  int         `xml:"skipped,attr"`
		Cases    []junitCase `xml:"testcase"`
	}
	junitCase struct {
		Class   string        `xml:"classname,attr"`
		Name    string        `xml:"name,attr"`
		Failure *junitVerdict `xml:"failure"`
		Error   *junitVerdict `xml:"error"` // the grader's fault
		Skipped *junitVerdict `xml:"skipped"`
	}
	junitVerdict struct {
		Message string `xml:"message,attr,omitempty"`
		Type    string `xml:"type,attr,omitempty"`
		Text    string `xml:",chardata"`
	}
)

// writeJUnit writes a result as a JUnit report with a suite for each part.
func writeJUnit(w io.Writer, g *marks.Grade) error {
	r := new(junitReport)
	for _, part := range withoutStubFailures(g).Parts {
		r.add(junitSuiteOf(g, g.Lab+" "+part.Name, part))
	}
	return r.write(w)
}

// writeClassJUnit writes all results as a JUnit report with a suite for each student. The class names end in the
// name of the student's folder.
func writeClassJUnit(w io.Writer, class *classReport) error {
	r := new(junitReport)
	for _, g := range class.Results() {
		s := junitSuiteOf(g, format.Plain(record.NameOf(g)), g.Parts...)
		for i := range s.Cases {
			s.Cases[i].Class += "." + strings.ReplaceAll(g.Slug, ".", "_")
		}
		r.add(s)
	}
	return r.write(w)
}

// add adds a suite. Other programs identify a case by its class and name, so a duplicate gets a number.
func (r *junitReport) add(s junitSuite) {
	if r.cases == nil {
		r.cases = make(map[[2]string]bool)
	}
	for i := range s.Cases {
		test := &s.Cases[i]
		name := test.Name
		for n := 2; r.cases[[2]string{test.Class, test.Name}]; n++ {
			test.Name = fmt.Sprintf("%s (%d)", name, n)
		}
		r.cases[[2]string{test.Class, test.Name}] = true
	}
	r.Suites = append(r.Suites, s)
	r.Tests += s.Tests
	r.Failures += s.Failures
	r.Errors += s.Errors
	r.Skipped += s.Skipped
}

func (r *junitReport) write(w io.Writer) error {
	text, err := xml.MarshalIndent(r, "", "\t")
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, text)
	return err
}

func junitSuiteOf(g *marks.Grade, name string, parts ...marks.PartScore) junitSuite {
	s := junitSuite{Name: name}
	for _, part := range parts {
		for _, ts := range part.Tests {
			test := junitCase{Class: g.Lab + "." + part.Name, Name: ts.Test}
			v := junitOf(g, part, ts)
			switch ts.Verdict {
			case marks.Fail:
				test.Failure = v
				s.Failures++
			case marks.Broken:
				test.Error = v
				s.Errors++
			case marks.Skipped:
				test.Skipped = &junitVerdict{Message: v.Message}
				s.Skipped++
			}
			s.Tests++
			s.Cases = append(s.Cases, test)
		}
	}
	return s
}

// junitOf returns the reason why a test did not pass.
func junitOf(g *marks.Grade, part marks.PartScore, ts marks.TestScore) *junitVerdict {
	dropStubFailures(g, part, &ts)
	v := &junitVerdict{Message: format.Plain(ts.Remark)}
	lines := findings(part, ts)
	if len(ts.Evidence) > 0 {
		v.Message = lines[0]
		v.Type = string(ts.Evidence[0].Cause)
	} else if g.Rejection != nil {
		v.Type = string(g.Rejection.Cause)
		for _, line := range g.Rejection.Lines {
			lines = append(lines, format.Plain(line))
		}
	}
	v.Text = strings.Join(lines, "\n")
	return v
}
