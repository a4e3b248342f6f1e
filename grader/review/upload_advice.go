package review

import (
	"fmt"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/internal/warning"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/review/doubt"
	"distlabs/grader/review/record"
)

// untimedLines returns lines about the submissions whose time is not known, unless the staff are asked about it.
func (r *Review) untimedLines(grades []*marks.Grade) []string {
	grades = slices.DeleteFunc(slices.Clone(grades), func(g *marks.Grade) bool {
		facts := r.Current.Submissions[record.Key(g)]
		isAboutTime := func(d doubt.Doubt) bool { return d.Kind.Meaning().Effect == doubt.OtherPenalty }
		isAsked := slices.ContainsFunc(facts.Doubts, isAboutTime) || facts.RejectedTime != "" || len(choose.OpenDoubts(g)) > 0
		wasEmpty := g.Choice != nil && g.Choice.Candidates[g.Choice.Counted].Commit.ID == ""
		return !marks.Untimed(g) || isAsked || wasEmpty
	})
	if len(grades) == 0 {
		return nil
	}
	source := `an -extensions file with "student" and "handed in" columns`
	if slices.ContainsFunc(grades, isFromMoodle) {
		source = "Moodle's grading worksheet as the roster, or " + source
	}
	return []string{
		warning.NoTime.Textf("%s without a timestamp may be late, but no points were deducted: %s",
			format.Counted(len(grades), "submission"), SomeNames(grades)).Text(),
		"To add times, use " + source,
	}
}

// uploadAdvice returns what the staff must know before each upload.
func (r *Review) uploadAdvice() (lines []string) {
	if r.Withheld() != nil {
		return nil
	}
	if failed := r.referenceFailed(); failed != "" {
		lines = append(lines, failed+": look at instructor.html before you publish them")
	}
	return slices.Concat(lines, r.aboutMoodle(), r.Feedback.Advice(), r.aboutCanvas())
}

// UploadAdvice returns what the staff must know before each upload.
func (v *Agenda) UploadAdvice() []string { return v.review.uploadAdvice() }

// aboutMoodle returns the settings that moodle.csv needs.
func (r *Review) aboutMoodle() (lines []string) {
	sheet := r.Gradebook().Sheet()
	if !r.Uses(InMoodle) || len(r.Results) == 0 || sheet.Scale {
		return nil
	}
	switch most := maximum(r.Results[0]); {
	case sheet.Max == 0:
		lines = append(lines, fmt.Sprintf(
			"moodle.csv: the assignment's maximum grade in Moodle must be %d, or grades will be wrong or missing",
			most))
	case sheet.Max != float64(most):
		lines = append(lines, fmt.Sprintf(
			"moodle.csv: %d points are converted to %s, the assignment's maximum grade in Moodle",
			most, Decimal(sheet.Max)))
	}
	lines = append(lines, `moodle.csv: when you upload it, tick "Allow updating records that have been modified `+
		`more recently in Moodle than in the spreadsheet"`)
	if slices.ContainsFunc(FinalResults(r, r.Results), marks.LostPointsLate) {
		lines = append(lines, "moodle.csv: these grades already include late penalties. "+
			`In Moodle 5, set "Grade penalties" to "No" in the assignment's settings`)
	}
	if r.Gradebook().Worksheet == nil {
		lines = append(lines, "moodle.csv may replace grades and comments that were entered by hand: "+
			"the roster is not a Moodle grading worksheet")
	}
	if sheet.Workflow {
		lines = append(lines, "moodle.csv: the assignment has a marking workflow, so students see nothing and the "+
			`gradebook stays empty until you set the state of their grades to "Released"`)
	}
	return lines
}

// aboutCanvas returns the settings that canvas.csv needs.
func (r *Review) aboutCanvas() (lines []string) {
	fromCanvas := slices.DeleteFunc(FinalResults(r, r.Results), func(g *marks.Grade) bool { return !isFromCanvas(g) })
	if len(fromCanvas) == 0 || r.Gradebook().Choices != nil { // without a column, the file has no grades
		return nil
	}
	book := r.Gradebook()
	if book.Heading != "" {
		lines = append(lines, fmt.Sprintf("canvas.csv: the grades go into the column %q", format.Plain(book.Heading)))
	}
	switch most := maximum(fromCanvas[0]); {
	case book.Points == 0:
		lines = append(lines, fmt.Sprintf("canvas.csv: the assignment in Canvas must be worth %d points", r.Lab.Points()))
	case book.Points != float64(most):
		lines = append(lines, fmt.Sprintf("canvas.csv: %d points are converted to %s, the maximum for %q in Canvas",
			most, Decimal(book.Points), format.Plain(book.Heading)))
	}
	if slices.ContainsFunc(fromCanvas, marks.LostPointsLate) {
		lines = append(lines, "canvas.csv: these grades already include late penalties. "+
			"Before importing, turn off Canvas's own late policy under Grades, Settings, Late Policies")
	}
	if book.Heading == "" {
		lines = append(lines, fmt.Sprintf("canvas.csv may replace grades that were entered by hand, and the grades of "+
			"excused students: the roster is not a Canvas gradebook with exactly one assignment %q "+
			"for the graded parts", r.Lab.Title))
	}
	return lines
}
