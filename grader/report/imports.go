package report

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/decision"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// untimed reports whether the time of a submission is not known, although there is a deadline or the platform marks
// it as late. It has lost no points.
func untimed(g *marks.Grade) bool { return g.Lateness != nil && g.Lateness.HandedIn == "" }

// few returns the names of the first students.
func few(grades []*marks.Grade) string {
	const most = 10
	var names []string
	for _, g := range grades[:min(len(grades), most)] {
		names = append(names, say.Plain(decision.NameOf(g)))
	}
	if n := len(grades); n > most {
		names = append(names, fmt.Sprintf("and %d more", n-most))
	}
	return strings.Join(names, "; ")
}

// Untimed returns lines about the submissions whose time is not known, for the end of a grading.
func Untimed(grades []*marks.Grade) (lines []string) {
	var late, others []*marks.Grade
	for _, g := range grades {
		switch {
		case !untimed(g):
		case g.Lateness.Late:
			late = append(late, g)
		default:
			others = append(others, g)
		}
	}
	if n := len(late); n > 0 {
		names := few(late)
		if n == 1 {
			lines = append(lines, "1 submission was late, but its time is not known, so it has lost no points: "+names)
		} else {
			lines = append(lines, fmt.Sprintf("%d submissions were late, but their times are not known, "+
				"so they have lost no points: %s", n, names))
		}
	}
	if n := len(others); n > 0 {
		lines = append(lines, fmt.Sprintf("%d %s without a time of submission may be late, "+
			"but no points were subtracted: %s",
			n, say.Plural(n, "submission"), few(others)))
	}
	if lines != nil {
		lines = append(lines, "To add times, use Moodle's grading worksheet as the roster, "+
			"or a list with the columns student and handed in (-extensions)")
	}
	return lines
}

// Imports returns what the staff must know before they upload the files for Moodle and Canvas: the settings with which
// these import all grades as they are, and the students who are left out. It returns nothing about a platform that the
// class does not use. If the files for upload are withheld, it returns only the reason.
func (r *Report) Imports(grades []*marks.Grade) (lines []string) {
	students, err := r.students(grades)
	if err == nil && r.Reference == nil { // the report was opened, and not written
		err = r.reference()
	}
	if err == nil && r.shown == nil {
		err = r.show(grades)
	}
	if err == nil {
		err = r.Withheld()
	}
	if err != nil {
		return []string{err.Error()}
	}
	if failed := r.referenceFailed(); failed != "" {
		lines = append(lines, failed+": look at instructor.html before you publish them")
	}
	return slices.Concat(lines, r.aboutMoodle(students), r.aboutPages(students), r.aboutCanvas(students),
		r.outdated, r.omissionLines(r.omissions(students)))
}

// aboutMoodle returns the settings that moodle.csv needs.
func (r *Report) aboutMoodle(students []*marks.Grade) (lines []string) {
	sheet := r.Roster.Worksheet()
	if !slices.Contains(r.platforms(students), moodle) || len(students) == 0 || sheet.Scale {
		return nil
	}
	switch most := maximum(students[0]); {
	case sheet.Max == 0:
		lines = append(lines, fmt.Sprintf(
			"moodle.csv: the maximum grade of the assignment in Moodle must be %d, or grades are wrong or missing",
			most))
	case sheet.Max != float64(most):
		lines = append(lines, fmt.Sprintf(
			"moodle.csv: %d points are converted to %s, the maximum grade of the assignment in Moodle",
			most, decimal(sheet.Max)))
	}
	lines = append(lines, `moodle.csv: when you upload it, tick "Allow updating records that have been modified `+
		`more recently in Moodle than in the spreadsheet"`)
	if r.Roster.List().Worksheet == nil {
		lines = append(lines, "moodle.csv may replace grades and comments that were entered by hand: "+
			"the roster is not a grading worksheet of Moodle")
	}
	if sheet.Workflow {
		lines = append(lines, "moodle.csv: the assignment has a marking workflow, so students see nothing and the "+
			`gradebook stays empty until you set the state of their grades to "Released"`)
	}
	return lines
}

// aboutPages returns what the staff must know about feedback-moodle.zip.
func (r *Report) aboutPages(students []*marks.Grade) (lines []string) {
	if pages, groups, without := r.moodlePages(students); groups {
		if len(pages) > 0 {
			lines = append(lines, "feedback-moodle.zip: before you confirm the upload, Moodle lists the students "+
				"who get a page. If members of groups are missing there, do not confirm: older versions of Moodle "+
				"take the number of a group for that of another student")
		}
		if len(without) > 0 {
			lines = append(lines, fmt.Sprintf("feedback-moodle.zip has no page for %s: Moodle finds students only by "+
				"their group. Give them their pages from the folder students yourself", few(without)))
		}
	}
	const usual = 2 // MB; the limit of a new installation of Moodle
	info, err := os.Stat(filepath.Join(r.Out, feedbackFormats[0].Name))
	if err == nil && r.UploadLimit == 0 && info.Size() > usual<<20 {
		lines = append(lines, fmt.Sprintf("%s has %d MB. If Moodle accepts only smaller files, repeat the "+
			"command with -upload-limit and the number of MB that Moodle shows in the form",
			info.Name(), info.Size()>>20))
	}
	return lines
}

// aboutCanvas returns the settings that canvas.csv needs.
func (r *Report) aboutCanvas(students []*marks.Grade) (lines []string) {
	var known, late bool // a student is from Canvas, and has lost points
	for _, g := range settled(r, students) {
		if personOf(g).Canvas != "" {
			known = true
			late = late || g.Lateness != nil && g.Lateness.Points > 0
		}
	}
	if known {
		lines = append(lines, fmt.Sprintf("canvas.csv: the assignment in Canvas must have %d points", r.Lab.Points()))
	}
	if late {
		lines = append(lines, "canvas.csv: late submissions have already lost points here. "+
			"Switch off Canvas's own deduction before the import: Grades, Settings, Late Policies")
	}
	if known && r.canvasScores() == nil {
		lines = append(lines, fmt.Sprintf("canvas.csv may replace grades that were entered by hand, and those of "+
			"excused students: the roster is not a gradebook of Canvas with exactly one assignment %q", r.Lab.Title))
	}
	return lines
}
