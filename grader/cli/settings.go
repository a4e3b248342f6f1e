package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/warning"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/runner"
)

// useSettings reads the instructor's files for a command, and prints warnings about the course on standard error.
func (c *commandLine) useSettings(course *runner.Course) (err error) {
	command, givesPoints := c.command.(saltedCommand)
	if grading, ok := c.command.(interface{ saltIsTyped() }); ok && c.hasSaltFlag() {
		grading.saltIsTyped()
	}
	if grading, ok := c.command.(interface{ keepFlags([]string) }); ok {
		grading.keepFlags(c.programFlags(course))
	}
	if !c.NoSettings {
		if course.Settings, err = readSettings(course); err != nil {
			return err
		}
	}
	if !givesPoints {
		return nil
	}
	lab, salt := command.labAndSalt()
	isGiven, err := c.findSalt(course, salt)
	grading, hasReport := c.command.(interface {
		expectSecretSalt(isGiven bool, unreadable error)
	})
	if err != nil && !hasReport || c.NoSettings {
		return err
	}
	if _, inContainer := command.(*autogradeCommand); inContainer {
		return nil
	}
	if hasReport {
		grading.expectSecretSalt(isGiven, err) // its report may have one
		return warnAboutCourse(course, lab)
	}
	if !isGiven {
		if _, err = createSalt(course); err == nil {
			_, err = c.findSalt(course, salt)
		}
		if err != nil {
			return err
		}
	}
	warnAboutDefaultSalt(*salt)
	return warnAboutCourse(course, lab)
}

// readSettings returns the settings of a course, or nil if there is no course.yaml.
func readSettings(c *runner.Course) (*settings.Course, error) {
	file, err := os.Open(c.Path(settings.File))
	if disk.Missing(err) {
		return nil, misnamedSettings(c)
	}
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, settings.MaxSize+1)) // enough for Parse to refuse a larger file
	if err != nil {
		return nil, err
	}
	return settings.Parse(text, c.Labs, c.SuiteNames)
}

// misnamedSettings returns an error if the settings were saved under a wrong name, and so would have no effect.
func misnamedSettings(c *runner.Course) error {
	for _, name := range []string{"grader/course.yml", "grader/course.yaml.txt", "course.yaml"} {
		if disk.Exists(c.Path(name)) {
			return fmt.Errorf("%s has no effect: rename it to %s", c.Path(name), c.Path(settings.File))
		}
	}
	return nil
}

// A saltedCommand gives points to students, so it needs the secret salt. The checks of the labs do not use it, so that
// they give the same result in every course.
type saltedCommand interface {
	labAndSalt() (lab string, salt *string)
}

func (g *gradeOptions) labAndSalt() (string, *string) { return g.Lab, &g.Salt }

func (g *gradescopeCommand) labAndSalt() (string, *string) { return g.Lab, &g.Salt }

func (a *autogradeCommand) labAndSalt() (string, *string) { return a.Lab, &a.Salt }

func (g *gradeOptions) saltIsTyped() { g.SaltTyped = true }

func (g *gradeOptions) expectSecretSalt(isGiven bool, unreadable error) {
	g.lacksSalt = !isGiven
	g.expectsSecretSalt = true
	g.saltErr = unreadable
}

func (g *gradeOptions) keepFlags(flags []string) { g.ProgramFlags = flags }

func (r *regradeCommand) keepFlags(flags []string) { r.programFlags = flags }

// programFlags returns the flags on the command line for [grading.Options.ProgramFlags]. Without them, a printed command
// would be refused, or would give other points.
func (c *commandLine) programFlags(course *runner.Course) (flags []string) {
	for _, p := range c.parsed.Path {
		if p.Flag == nil {
			continue
		}
		switch name := p.Flag.Name; name {
		case "course":
			flags = append(flags, "-course "+format.Quote(course.Root))
		case "sandbox":
			flags = append(flags, "-sandbox "+p.Flag.Target.String())
		case "any-go", "no-settings", "unsafe":
			if p.Flag.Target.Bool() {
				flags = append(flags, "-"+name)
			}
		}
	}
	return flags
}

// warnAboutCourse prints warnings about settings that may lead to grades that the instructor does not expect.
func warnAboutCourse(c *runner.Course, dir string) error {
	lab, err := marks.FindLab(c.Labs, dir)
	if err != nil {
		return err
	}
	warnings, err := missingWeights(c, nil, *lab)
	if c.Settings != nil && c.Settings.Lab(dir) == nil {
		warnings = append(warnings, fmt.Sprintf("%s is not in %s, so it has its default points", dir, settings.File))
	}
	for _, w := range warning.StatedPoints.Each(warnings) {
		fmt.Fprintln(os.Stderr, w)
	}
	return err
}

// checkReleasedTests returns an error if the course is on the manual's branch for a lab's released tests, and that branch
// lacks a later change of the settings.
func checkReleasedTests(ctx context.Context, course *runner.Course) error {
	git := func(args ...string) string {
		out, _ := exec.CommandContext(ctx, "git", append([]string{"-C", course.Root}, args...)...).Output()
		return strings.TrimSpace(string(out)) // "" without git, or without the branch main
	}
	if !disk.Exists(filepath.Join(course.Root, ".git")) || git("branch", "--show-current") != "released-tests" ||
		git("diff", "--name-only", "HEAD...main", "--", settings.File) == "" {
		return nil
	}
	return fmt.Errorf("%s has changed on main since you made the branch released-tests, so make that branch again. "+
		`See "Finish a lab with its released tests" in grader/docs/adapting.md`, settings.File)
}
