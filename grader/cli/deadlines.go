package cli

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/internal/warning"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/runner"
)

// requireOneDeadline returns an error if the chosen parts have different deadlines, because a report has only one. The
// error lists a command for each deadline. start returns that command's name and the flags that only it has.
func (g *gradeOptions) requireOneDeadline(course *runner.Course, start func(parts []string) string) error {
	today := g.Options
	today.UseSettings(course)
	lab, err := today.GradedLab(course)
	if err != nil {
		return err
	}
	schedule := course.Settings.Schedule(*lab)
	if len(schedule) < 2 || g.Deadline != "" {
		return nil
	}
	var text strings.Builder
	fmt.Fprintf(&text, "these parts of %s have different deadlines, so nothing was graded.\n"+
		"Grade each deadline separately with the commands below, or pass -deadline to use one date for all parts.\n"+
		"Fill in the words in capitals. EXPORT is your platform's export or a folder of clones.\n"+
		"EXTENSIONS is that deadline's extensions file; leave out -extensions if you have none.", lab.Dir)
	for _, a := range schedule {
		words := []string{format.Grader(), start(a.Parts)}
		if g.DryRun {
			words = append(words, "-dry-run")
		}
		words = append(words, g.ArgumentsFor(a.Parts)...)
		fmt.Fprintf(&text, "\n\n%s (%s):\n  %s", strings.Join(a.Parts, ", "), a.When(), strings.Join(words, " "))
	}
	return errors.New(text.String())
}

// warnAboutKeptDeadline prints a warning if a regrade can't follow course.yaml, because the report's parts are no longer
// due together.
func (g *gradeOptions) warnAboutKeptDeadline(lab *marks.Lab) {
	if g.Deadline != "" || len(g.Settings.Schedule(*lab)) < 2 {
		return
	}
	kept := "the old deadline"
	if g.CourseDeadline != "" {
		kept += " (" + g.CourseDeadline + ")"
	}
	fmt.Fprintln(os.Stderr, warning.KeptDeadline.Textf(
		"the report's parts no longer share a deadline in %s, so the regrade keeps %s. "+
			"To use the new dates, run grade with -parts once for each deadline", settings.File, kept))
}

// warnAboutSplitLab prints a warning if an autograder covers parts with different deadlines.
func warnAboutSplitLab(course *runner.Course, lab *marks.Lab) {
	schedule := course.Settings.Schedule(*lab)
	if len(schedule) < 2 {
		return
	}
	fmt.Fprintln(os.Stderr, warning.SplitAutograder.Textf(
		"this autograder treats parts of %s with different deadlines as one assignment. "+
			"To make one for each deadline, rerun the command with:", lab.Dir))
	for _, a := range schedule {
		fmt.Fprintf(os.Stderr, "  -parts %s (%s)\n", strings.Join(a.Parts, ","), a.When())
	}
}
