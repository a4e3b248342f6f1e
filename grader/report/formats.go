package report

import (
	"encoding/json"
	"io"

	"distlabs/grader/marks"
)

// A gradeFormat is a file with one result.
type gradeFormat struct {
	Name  string
	What  string // its purpose, for the page
	write func(w io.Writer, g *marks.Grade) error
}

// studentFormats are the files in a student's folder.
var studentFormats = []gradeFormat{
	{"results.json", "for Gradescope", WriteGradescope},
	{"junit.xml", "JUnit", writeJUnit},
	{"report.md", "Markdown", writeMarkdown},
	{"report.txt", "text", WriteText},
}

// staffFormats are the files in the staff's folder of a student.
var staffFormats = []gradeFormat{
	{CardFile, "all of it, for programs", writeJSON[*marks.Grade]},
	{"junit.xml", "JUnit", writeJUnit},
	{"report.txt", "text", WriteText},
}

// A classFormat is a file with all results.
type classFormat struct {
	Name  string
	What  string // its purpose, for the page
	write func(w io.Writer, r *Report, grades []*marks.Grade) error
}

var classFormats = []classFormat{
	{"grades.csv", "for programs", writeGrades},
	{"grades-excel.csv", "for Excel", writeExcel},
	{"junit.xml", "JUnit", writeClassJUnit},
}

// uploadFormats are the files with grades for a platform. They may be withheld: see [Report.Withheld].
var uploadFormats = []classFormat{
	{"canvas.csv", "for Canvas", writeCanvas},
	{"moodle.csv", "for Moodle", writeMoodle},
}

func writeJSON[T any](w io.Writer, v T) error {
	text, err := json.MarshalIndent(v, "", "\t")
	if err != nil {
		return err
	}
	_, err = w.Write(append(text, '\n'))
	return err
}
