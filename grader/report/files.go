package report

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

func (r *Report) writeCard(w io.Writer, g *marks.Grade) error {
	c := record.StoredGrade{Grade: g}
	if filepath.IsAbs(g.HandIn) || disk.Exists(g.HandIn) { // an older card's path may be relative to another folder
		c.Location.Folder = locate.Absolute(r.Out)
		c.Location.HandIn = locate.Absolute(g.HandIn)
	}
	return writeJSON(w, c)
}

// removeFormerStudents removes the folders in students that no longer belong to a submission.
func (r *Report) removeFormerStudents() error {
	students, err := os.ReadDir(filepath.Join(r.Out, "students"))
	if disk.Missing(err) {
		return nil
	}
	for _, e := range students {
		if r.Disclosed[e.Name()] == nil {
			err = errors.Join(err, r.remove(filepath.Join("students", e.Name())))
		}
	}
	return err
}

// Each student has one list of questions, which decides whether the grade is final. The CSV files, the uploads, the
// course grade, the pages and the feedback all read that list.

// provisionalNotice begins the report of a student whose points aren't final.
const provisionalNotice = "Your grade is held, so the points in this report may still change."

// aboutPages returns what the staff must know about feedback-moodle.zip.
func (r *Report) aboutPages() (lines []string) {
	if _, without := r.moodlePages(); without != nil && r.StillOpen() == "" {
		why := "Moodle can't find them, or might mistake their group's number for another student's. Send them " +
			"their reports from the students folder yourself"
		if r.Gradebook().Worksheet == nil {
			why = "only Moodle's grading worksheet shows who would get it, so grade again with the worksheet as -roster"
		}
		lines = append(lines, fmt.Sprintf("feedback-moodle.zip has no page for %s: %s", review.SomeNames(without), why))
	}
	const usual = 2 // MB; the limit of a new installation of Moodle
	info, err := os.Stat(r.uploadPath(feedbackFormats[0].Name))
	if err == nil && r.UploadLimit == 0 && info.Size() > usual<<20 {
		lines = append(lines, fmt.Sprintf("%s is %d MB. If that is too large for Moodle, grade again with "+
			"the limit in MB shown on Moodle's upload form: %s",
			info.Name(), info.Size()>>20, r.GradeCommand("-upload-limit MB")))
	}
	return lines
}

// coveredByFeedback returns the slugs of the submissions that a feedback file includes, or that [Report.aboutPages]
// already names.
func (r *Report) coveredByFeedback() map[string]bool {
	covered := make(map[string]bool)
	for _, format := range feedbackFormats {
		for _, g := range format.files(r) {
			covered[g.Slug] = true
		}
	}
	for line := range strings.Lines(string(r.clonesList())) {
		slug, _, _ := strings.Cut(line, " ")
		covered[slug] = true
	}
	_, withoutGroup := r.moodlePages()
	for _, g := range withoutGroup {
		covered[g.Slug] = true
	}
	return covered
}

// If the reference solution fails a test, the test or the computer is at fault, and the grades may be wrong. The
// files for upload are then withheld until the staff accepts the grades.

// earlierUploads is the folder into which the files for upload of an earlier grading are moved.
const earlierUploads = "earlier-uploads"

// withholdUploads moves the files for upload of an earlier grading aside, so that they are not taken for today's.
func (r *Report) withholdUploads() error {
	if err := r.Uploads.Write(r.Out); err != nil { // the earlier files may have been uploaded
		return err
	}
	from := r.Out
	if r.change != nil {
		from = r.change.Old(".")
	}
	if !slices.ContainsFunc(uploadFiles(), func(name string) bool { return disk.Exists(filepath.Join(from, name)) }) {
		return nil
	}
	if r.change == nil {
		return errors.Join(r.remove(earlierUploads), moveFiles(r.Out, filepath.Join(r.Out, earlierUploads), uploadFiles()))
	}
	for _, name := range uploadFiles() {
		r.change.KeepOld(name, filepath.Join(earlierUploads, name))
	}
	return r.change.MoveAside(earlierUploads)
}
