package cli

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/alecthomas/kong"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/warning"
	"distlabs/grader/marks/settings"
	"distlabs/grader/runner"
)

// hasSaltFlag reports whether the command line contains -salt.
func (c *commandLine) hasSaltFlag() bool {
	return slices.ContainsFunc(c.parsed.Path, func(p *kong.Path) bool { return p.Flag != nil && p.Flag.Name == "salt" })
}

// findSalt sets *salt from GRADER_SALT, or else from course.salt, unless the command line contains -salt. It reports
// whether any of them has given a salt.
func (c *commandLine) findSalt(course *runner.Course, salt *string) (isGiven bool, err error) {
	if c.hasSaltFlag() {
		return true, nil
	}
	secret := os.Getenv(settings.SaltVariable)
	if secret == "" && !c.NoSettings {
		secret, err = settings.ReadSalt(course.Root)
	}
	if secret == "" {
		*salt = settings.DefaultSalt // the parser also accepts an empty variable
		return false, err
	}
	*salt = secret
	if _, uploaded := c.command.(*gradescopeCommand); uploaded && secret != settings.DefaultSalt {
		// The course's salt must stay on this computer, so Gradescope gets one that is derived from it.
		*salt = fmt.Sprintf("%.16x", sha256.Sum256([]byte("gradescope "+secret)))
	}
	return true, nil
}

// settleSalt chooses a grading's salt. A new report on a real class needs a secret one, which is created if necessary.
func (g *gradeOptions) settleSalt(course *runner.Course, gr *grading.Grading) (err error) {
	state, err := grading.Read(gr.Out)
	if err != nil || gr.Aside != "" && !gr.Continues {
		state = nil
	}
	if state != nil && state.Salt == "" && g.lacksSalt { // an earlier version took it from an empty variable
		gr.Salt = ""
	}
	if err := keepReportsSalt(gr, state, g.saltErr); err != nil || !g.expectsSecretSalt || g.Sample {
		return err
	}
	switch {
	case !g.lacksSalt || state != nil:
		warnAboutDefaultSalt(gr.Salt)
	case !g.DryRun || isInstalled(course.Root): // a dry run only shows the refusal
		gr.Salt, err = createSalt(course)
		return err
	}
	return nil
}

// keepReportsSalt keeps the salt of the report that a grading continues, because another TA's clone has another salt, and
// new seeds can change the points. The staff can still ask for a different one. state is nil if the report is new.
//
// unreadable says why course.salt can't be read, or is nil. That is an error only if the report has no secret salt.
func keepReportsSalt(gr *grading.Grading, state *grading.State, unreadable error) error {
	hasSecretSalt := state != nil && state.Salt != settings.DefaultSalt && state.Salt != ""
	switch {
	case unreadable != nil && hasSecretSalt:
		gr.Salt = state.Salt
		return nil
	case errors.Is(unreadable, fs.ErrPermission):
		return fmt.Errorf("%w. Ask the file's owner to grade this lab first, or set %s", unreadable, settings.SaltVariable)
	case unreadable != nil, state == nil, state.Salt == gr.Salt:
		return unreadable
	}
	isRequested := gr.SaltTyped || os.Getenv(settings.SaltVariable) != ""
	if isRequested || !hasSecretSalt {
		fmt.Println(warning.OtherSalt.Textf(
			"%s was graded with a different salt. All tests will run with new seeds, so points may change", gr.Out))
		return nil
	}
	gr.Salt = state.Salt
	fmt.Printf("Your salt differs from the one in %s. Using the report's salt, so that the seeds stay the same. "+
		"To replace it, use -salt or %s\n", gr.Out, settings.SaltVariable)
	return nil
}

// warnAboutDefaultSalt prints a warning if the staff have asked for the public salt, or an older report has it.
func warnAboutDefaultSalt(salt string) {
	if salt == settings.DefaultSalt || salt == "" {
		fmt.Fprintln(os.Stderr, warning.DefaultSalt.Textf(
			"you are using the default salt, so students can compute the seeds for the hidden "+
				"tests. Create a secret salt with %s init, or set %s", format.Grader(), settings.SaltVariable))
	}
}

// createSalt writes the course's salt unless it exists, and returns it.
func createSalt(course *runner.Course) (string, error) {
	if isInstalled(course.Root) {
		return "", fmt.Errorf("an installed copy has no salt, so students could compute the seeds: set %s to the "+
			"contents of %s in your checkout", settings.SaltVariable, settings.SaltFile)
	}
	const advice = "This is the secret salt, which git ignores. Back it up and share it with everyone who grades"
	if err := writeNew(course, settings.SaltFile, settings.NewSalt(), 0o600, advice); err != nil {
		return "", fmt.Errorf("create a secret salt: %w. You can set %s instead", err, settings.SaltVariable)
	}
	return settings.ReadSalt(course.Root)
}
