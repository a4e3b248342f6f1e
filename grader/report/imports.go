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

// untimed reports whether the time of a submission is not known, although there is a deadline or the platform marks it as
// late. It has lost no points.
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
	var late []*marks.Grade
	others := 0
	for _, g := range grades {
		switch {
		case !untimed(g):
		case g.Lateness.Late:
			late = append(late, g)
		default:
			others++
		}
	}
	if n := len(late); n > 0 {
		names := few(late)
		if n == 1 {
			lines = append(lines, "1 submission was late, but its time is not known, so it has lost no points: "+names)
		} else {
			lines = append(lines, fmt.Sprintf("%d submissions were late, but their times are not known, so they have lost no points: %s", n, names))
		}
	}
	if others > 0 {
		lines = append(lines, fmt.Sprintf("%d %s without a time of submission: counted as on time", others, say.Plural(others, "submission")))
	}
	if lines != nil {
		lines = append(lines, "To add times, use Moodle's grading worksheet as the roster, or a list with the columns student and handed in (-extensions)")
	}
	return lines
}

// Imports returns what the staff must set in Moodle and Canvas, so that these import all grades as they are. It returns
// nothing about a platform from which neither the submissions nor the roster come. If the files for upload are withheld, it returns only the reason.
func (r *Report) Imports(grades []*marks.Grade) (lines []string) {
	if r.Reference == nil { // the report was opened, and not written
		if err := r.reference(); err != nil {
			return []string{err.Error()}
		}
	}
	if err := r.Withheld(); err != nil {
		return []string{err.Error()}
	}
	if failed := r.referenceFailed(); failed != "" {
		lines = append(lines, failed+": look at instructor.html before you publish them")
	}
	var moodle, canvas, late *marks.Grade // a student from each platform, and one who lost points
	unknown := 0
	students := r.Roster.Each(r.Lab, grades)
	for _, g := range settled(r, students) {
		p := personOf(g)
		if p.Moodle != "" || p.MoodleFolder != "" {
			moodle = g
		}
		if p.Moodle == "" && p.MoodleFolder != "" {
			unknown++
		}
		if p.Canvas != "" {
			canvas = g
			if g.Lateness != nil && g.Lateness.Points > 0 {
				late = g
			}
		}
	}
	if unknown > 0 {
		lines = append(lines, fmt.Sprintf("moodle.csv does not have %d %s: the number in the name of a folder can be that of a group. Use Moodle's grading worksheet as the roster",
			unknown, say.Plural(unknown, "student")))
	}
	if moodle != nil {
		most, of := maximum(moodle), r.Roster.Worksheet().Max
		switch {
		case of == 0:
			lines = append(lines, fmt.Sprintf("moodle.csv: the maximum grade of the assignment in Moodle must be %d, or grades are wrong or missing", most))
		case of != float64(most):
			lines = append(lines, fmt.Sprintf("moodle.csv: %d points are converted to %s, the maximum grade of the assignment in Moodle", most, decimal(of)))
		}
		lines = append(lines, `moodle.csv: when you upload it, tick "Allow updating records that have been modified more recently in Moodle than in the spreadsheet"`)
	}
	lines = slices.Concat(lines, r.changedInMoodle(students), r.frozen(students))
	if pages, groups, without := r.moodlePages(students); groups {
		if len(pages) > 0 {
			lines = append(lines, "feedback-moodle.zip: before you confirm the upload, Moodle lists the students who get a page. If members of groups are missing there, do not confirm: older versions of Moodle take the number of a group for that of another student")
		}
		if len(without) > 0 {
			lines = append(lines, fmt.Sprintf("feedback-moodle.zip has no page for %s: Moodle finds students only by their group. Give them their pages from the folder students yourself", few(without)))
		}
	}
	const usual = 2 // MB; the limit of a new installation of Moodle
	if info, err := os.Stat(filepath.Join(r.Out, feedbackFormats[0].Name)); err == nil && r.UploadLimit == 0 && info.Size() > usual<<20 {
		lines = append(lines, fmt.Sprintf("%s has %d MB. If Moodle accepts only smaller files, repeat the command with -upload-limit and the number of MB that Moodle shows in the form", info.Name(), info.Size()>>20))
	}
	if canvas != nil {
		lines = append(lines, fmt.Sprintf("canvas.csv: the assignment in Canvas must have %d points", r.Lab.Points()))
	}
	if late != nil {
		lines = append(lines, "canvas.csv: late submissions have already lost points here. Switch off Canvas's own deduction before the import: Grades, Settings, Late Policies")
	}
	return lines
}
