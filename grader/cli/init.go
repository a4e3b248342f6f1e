package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"text/tabwriter"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/warning"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/release"
	"distlabs/grader/runner"
)

type initCommand struct{}

func (initCommand) Help() string {
	return "Creates grader/course.yaml for your course settings and grader/course.salt with a random salt. If these " +
		"files already exist, it leaves them alone, checks the settings and prints a summary. It skips the salt if " +
		"GRADER_SALT is set, and never writes to an installed copy. It also closes your checkout to other accounts, " +
		"and installs a git hook that keeps you from pushing the solutions to students."
}

// Run writes the instructor's files that are missing, and prints a summary of the course. It never replaces a file.
func (initCommand) Run(ctx context.Context, course *runner.Course) error {
	var err error
	if isInstalled(course.Root) {
		err = checkInstalled(course)
	} else {
		err = writeSettings(ctx, course)
	}
	if err != nil {
		return err
	}
	if course.Settings, err = readSettings(course); err != nil {
		return err
	}
	labs, err := selectLabs(course, "")
	if err != nil {
		return err
	}
	fmt.Printf("%s is valid: %s\n", settings.File, cmp.Or(course.Settings.Name, "the course has no name"))
	for i := range labs {
		printLab(&labs[i], course.Settings)
	}
	printTerm(course.Settings)
	if err := printSchedule(course.Settings.Schedule(labs...)); err != nil {
		return err
	}
	return warnAboutLabs(course, course.Settings.LabNames())
}

// writeSettings protects the checkout, and writes course.yaml and the salt unless they exist.
func writeSettings(ctx context.Context, course *runner.Course) error {
	disk.MakePrivate(locate.Real(course.Root)) // it contains the solutions
	if repo := (&release.Repository{Dir: course.Root}); repo.HasCourse(ctx) == nil {
		if err := repo.GuardPushes(ctx); err != nil {
			fmt.Println(warning.UnguardedPushes.Textf("%v", err))
		}
	}
	text, err := settings.Template(course.Labs)
	if err != nil {
		return err
	}
	if err := writeNew(course, settings.File, text, 0o644, "Edit it, then commit it"); err != nil {
		return err
	}
	if os.Getenv(settings.SaltVariable) != "" { // a second salt would be used whenever the variable is forgotten
		fmt.Printf("%s is set, so no salt file was written.\n", settings.SaltVariable)
		return nil
	}
	_, err = createSalt(course)
	return err
}

// checkInstalled prints that init writes nothing into an installed copy, whose files the next make install would
// delete. It returns an error if there are no settings to check.
func checkInstalled(course *runner.Course) error {
	if !disk.Exists(course.Path(settings.File)) {
		return fmt.Errorf("%s is an installed copy, so init will not write to it: run it in your checkout of the "+
			"course, then reinstall", course.Root)
	}
	fmt.Printf("%s is an installed copy, so nothing was written.\n", course.Root)
	if os.Getenv(settings.SaltVariable) == "" {
		fmt.Printf("To grade with it, set %s to the contents of %s in your checkout.\n",
			settings.SaltVariable, settings.SaltFile)
	}
	return nil
}

// writeNew writes a file of the course unless it exists.
func writeNew(c *runner.Course, name string, text []byte, mode fs.FileMode, advice string) error {
	path := c.Path(name)
	if disk.IsTaken(path) {
		return nil
	}
	if err := errors.Join(disk.RemoveUnfinished(path), disk.Replace(path, mode, disk.Text(text))); err != nil {
		return err
	}
	fmt.Printf("wrote %s. %s.\n", path, advice)
	return nil
}

// printLab prints the settings of a lab.
func printLab(lab *marks.Lab, course *settings.Course) {
	stated := course.Lab(lab.Dir)
	fmt.Printf("\n%s: %d points", lab.Dir, lab.Points())
	if share := course.Share(lab.Dir); share > 0 {
		fmt.Printf(", %.4g%% of the course grade", share)
	}
	fmt.Println()
	for _, part := range lab.Parts {
		fmt.Printf("  %s: %s, %s\n", part.Name, pointsOf(part), format.Counted(len(part.Tests), "test"))
	}
	for _, part := range lab.Marked {
		fmt.Printf("  %s: %s, %s\n", part.Name, pointsOf(part), strings.TrimSuffix("marked by the staff from "+part.File, " from "))
	}
	if dropped := stated.Dropped(); dropped != nil {
		fmt.Printf("  dropped: %s\n", strings.Join(dropped, ", "))
	}
	switch schedule := course.Schedule(*lab); len(schedule) {
	case 0:
		fmt.Println("  no deadline")
	case 1:
		deadline := schedule[0].Deadline
		fmt.Printf("  deadline: %s, %s. %s\n", deadline.Weekday(), format.Time(deadline), lab.Late)
	default:
		fmt.Printf("  deadlines: see the schedule below. %s\n", lab.Late)
	}
	if course.Budget() > 0 {
		fmt.Printf("  free days: at most %d at each deadline\n", lab.Late.FreeLimit)
	}
	printPolicies(lab)
}

func pointsOf(part marks.Part) string {
	if part.Bonus {
		return format.Counted(part.Points(), "bonus point")
	}
	return format.Counted(part.Points(), "point")
}

// printTerm prints the marked work outside the labs, and the budget of free days.
func printTerm(course *settings.Course) {
	for _, work := range course.Marked {
		fmt.Printf("\n%s: %s, %.4g%% of the course grade, marked by the staff\n",
			work.Name, format.Counted(work.Points, "point"), course.ShareOf(work.Weight))
	}
	if course.FreeDays > 0 {
		fmt.Printf("\nEach student has %s for the term.\n", format.Counted(course.FreeDays, "free late day"))
	}
}

// printPolicies prints what data races cost in a lab, and whose earlier labs it is graded on.
func printPolicies(lab *marks.Lab) {
	switch {
	case lab.FreeRaces:
		fmt.Println("  data races: reported, but cost 0%")
	case lab.RaceCost > 0:
		fmt.Printf("  data races: cost %d%% of a part\n", lab.RaceCost)
	default:
		fmt.Println("  data races: a test with a race earns nothing")
	}
	switch earlier := strings.Join(lab.On, " and "); {
	case !lab.RunsOnOthers():
	case lab.Counts == marks.Reference:
		fmt.Printf("  graded on: the reference %s\n", earlier)
	case lab.Counts == marks.Better:
		fmt.Printf("  graded on: the student's own %s or the reference, whichever scores better\n", earlier)
	default:
		fmt.Printf("  graded on: the student's own %s\n", earlier)
	}
}

// printSchedule prints a line for each assignment, if there are any.
func printSchedule(schedule []settings.Assignment) error {
	if schedule == nil {
		return nil
	}
	fmt.Println("\nSchedule:")
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	for _, a := range schedule {
		fmt.Fprintf(table, "  %s\t%s\t%s\t%s\n", a.When(), a.Lab, strings.Join(a.Parts, ", "), a.Worth())
	}
	return table.Flush()
}

// warnAboutLabs prints a warning for each test in the labs dirs that is not run, for each part whose prerequisite is
// optional or due later, and for each late rule that drops some of the course's rule.
func warnAboutLabs(c *runner.Course, dirs []string) error {
	graded := c.Settings.Graded(c.Labs, nil)
	for _, lab := range c.Labs {
		if !slices.Contains(dirs, lab.Dir) {
			continue
		}
		warnings, err := missingWeights(c, nil, lab)
		if err != nil {
			return err
		}
		if used, err := marks.FindLab(graded, lab.Dir); err == nil && c.Settings != nil {
			warnings = append(warnings, settings.Gaps(used, graded)...)
		}
		warnings = append(warnings, c.Settings.OrderWarnings(c.Labs, lab.Dir)...)
		if err := c.Settings.Lab(lab.Dir).CheckLate(); err != nil {
			warnings = append(warnings, err.Error())
		}
		for _, w := range warning.CourseAdvice.Each(warnings) {
			fmt.Println(w)
		}
	}
	return nil
}
