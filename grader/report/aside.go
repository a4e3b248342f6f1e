package report

import (
	"errors"
	"os"
	"path/filepath"
	"slices"

	"distlabs/grader/decision"
	"distlabs/grader/disk"
	"distlabs/grader/internal/record"
)

// ClassFiles returns the names of the files that [Report.Class] writes.
func ClassFiles() []string {
	names := []string{"index.html", classScript, "instructor.html", "handout.html", testsPage,
		record.File, moodleFile, uploadsFile, filepath.FromSlash(membersFile), moreFeedback}
	for _, f := range slices.Concat(classFormats, uploadFormats) {
		names = append(names, f.Name)
	}
	for _, f := range feedbackFormats {
		names = append(names, f.Name)
	}
	return names
}

// Move moves a report and its overrides and corrections into a new folder. more names further files that belong to the
// report. All other files stay, such as the results of runs.
func Move(out, to string, more ...string) error {
	names := append(more, "staff", "students", decision.OverridesFile, decision.CorrectionsFile,
		CorrectedFolder, BeforeFolder, referenceFile, earlierUploads)
	err := os.MkdirAll(to, 0o755)
	for _, name := range append(names, ClassFiles()...) {
		if from := filepath.Join(out, name); err == nil && disk.Exists(from) {
			err = errors.Join(err, os.Rename(from, filepath.Join(to, name)))
		}
	}
	return err
}
