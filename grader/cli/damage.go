package cli

import (
	"errors"
	"fmt"
	"path/filepath"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/review/record"
)

// withRepairAdvice adds advice to an error about a damaged file in a report.
func withRepairAdvice(err error) error {
	damage, ok := errors.AsType[*disk.DamageError](err)
	if !ok {
		return err
	}
	var contents, afterwards string
	switch filepath.Base(damage.Path) {
	case record.GradeFile, grading.StateFile, "members.json", "reference.json", "roster.csv", "extensions.csv":
		return fmt.Errorf("%w. To repair the report, rerun the grade command that created it. Your decisions will be kept. "+
			"If you no longer need that report, move its folder elsewhere instead", err)
	case record.OverridesFile:
		contents, afterwards = "your overrides", "repeat the overrides"
	case record.CorrectionsFile:
		contents, afterwards = "your corrections", "repeat the corrections"
	case record.File:
		contents = "the submission times and what earlier submissions earned"
		afterwards = "check late work and resubmissions yourself"
	case "uploads.json", "moodle.json":
		contents = "the history of uploads and your confirmations of held grades"
		afterwards = "confirm those grades again"
	default:
		return err
	}
	return fmt.Errorf("%w. It stored %s, so restore it from a backup if you can. To discard it instead, delete the file "+
		"and grade again. You will then have to %s", err, contents, afterwards)
}
