package report

import (
	"encoding/json"
	"io"
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// A gradeFormat is a file with one result.
type gradeFormat struct {
	Name  string
	What  string // its purpose, for the page
	write func(w io.Writer, g *marks.Grade) error
}

// studentFormats are the files in a student's folder.
var studentFormats = []gradeFormat{
	{Name: "results.json", What: "for Gradescope", write: writeGradescope},
	{Name: "junit.xml", What: "JUnit", write: writeJUnit},
	{Name: "report.md", What: "Markdown", write: writeMarkdown},
	{Name: "report.txt", What: "text", write: WriteText},
}

// staffFormats returns the files in the staff's folder of a student.
func (r *Report) staffFormats() []gradeFormat {
	return []gradeFormat{
		{Name: record.GradeFile, What: "everything, as JSON", write: r.writeStoredGrade},
		{Name: "junit.xml", What: "JUnit", write: writeJUnit},
		{Name: "report.txt", What: "text", write: WriteText},
	}
}

// A classFormat is a file with all results.
type classFormat struct {
	Name  string
	What  string // its purpose, for the page
	write func(w io.Writer, r *classReport) error
}

var classFormats = []classFormat{
	{Name: "grades.csv", What: "for scripts", write: writeGrades},
	{Name: "grades-excel.csv", What: "for Excel", write: writeExcel},
	{Name: "tests.csv", What: "each test, for scripts", write: writeTests},
	{Name: costsFile, What: "the designs' costs, for scripts", write: writeCosts},
	{Name: "junit.xml", What: "JUnit", write: writeClassJUnit},
}

// uploadFormats are the files with grades for a platform. They may be withheld: see [review.Assessment.Withheld].
var uploadFormats = []classFormat{
	{Name: "canvas.csv", What: "for Canvas", write: writeCanvas},
	{Name: "moodle.csv", What: "for Moodle", write: writeMoodle},
}

func writeJSON[T any](w io.Writer, v T) error {
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "\t")
	return encoder.Encode(v)
}

func (r *Report) writeStoredGrade(w io.Writer, g *marks.Grade) error {
	c := record.StoredGrade{Grade: g}
	if filepath.IsAbs(g.HandIn) || disk.Exists(g.HandIn) { // an old report's path may be relative to another folder
		c.Location.Folder = locate.Absolute(r.Out)
		c.Location.HandIn = locate.Absolute(g.HandIn)
	}
	return writeJSON(w, c)
}
