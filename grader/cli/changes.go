package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/release"
	"distlabs/grader/release/changes"
	"distlabs/grader/runner"
	"distlabs/grader/term"
)

type changesCommand struct {
	Branch  string `default:"student" placeholder:"BRANCH" help:"The release branch."`
	Details bool   `help:"List each test, rule and declaration that has changed."`
	Old     string `arg:"" optional:"" help:"A course commit (default: the one the last release was built from)."`
	New     string `arg:"" optional:"" default:"HEAD" help:"The commit to compare it with."`
}

// Run prints the differences that may change grades.
func (c *changesCommand) Run(ctx context.Context, course *runner.Course) error {
	repo := &release.Repository{Dir: course.Root}
	if err := repo.HasCourse(ctx); err != nil {
		return err
	}
	if c.Old == "" {
		var err error
		if c.Old, err = repo.LastSource(ctx, c.Branch); err != nil {
			return err
		}
	}
	if c.Old == "" {
		return fmt.Errorf("branch %s has no release: specify a commit, as in %s changes HEAD~1", c.Branch, format.Grader())
	}
	if dirty, err := repo.Uncommitted(ctx); err == nil && dirty && c.New == "HEAD" {
		fmt.Println("uncommitted changes are ignored, except for those in course.yaml")
	}
	return c.print(ctx, course, nil)
}

// print prints the differences in the labs dirs, or in all labs in use if dirs is nil.
func (c *changesCommand) print(ctx context.Context, course *runner.Course, dirs []string) error {
	if err := awaitChanges(ctx, term.Folders()...); err != nil {
		return err
	}
	repo := &release.Repository{Dir: course.Root}
	var hashes [2]string
	var commits [2]changes.Commit
	for i, rev := range []string{c.Old, c.New} {
		commit, err := repo.Commit(ctx, rev)
		if err != nil {
			return err
		}
		hashes[i] = commit.Hash
		commits[i].Settings = course.Settings
		if commits[i].Files, err = repo.Files(ctx, commit); err != nil {
			return err
		}
	}
	if head, err := repo.Commit(ctx, "HEAD"); err == nil && head.Hash == hashes[1] {
		commits[1].Ignore = true // gradings and releases use the file on the disk
	}
	found, err := changes.Compare(commits[0], commits[1], course.Settings)
	if err != nil {
		return err
	}
	fmt.Printf("changes that affect grading from commit %.12s to %.12s:\n", hashes[0], hashes[1])
	printLines(found.Course)
	changed := found.Framework != nil
	for _, lab := range found.Labs {
		if dirs == nil || slices.Contains(dirs, lab.Dir) {
			c.printLab(lab, found.Framework != nil)
			changed = changed || lab.Lines != nil
			if graded, err := grading.Lab(course, lab.Dir, nil, false); err == nil && repo.HasReleased(ctx, c.Branch, lab.Dir) {
				printLines(aboutStubs(changes.Stubs(graded, commits[0], commits[1])),
					warningsAboutReleased(course.Settings, graded, lab, time.Now()))
			}
		}
	}
	switch {
	case found.Framework != nil && c.Details:
		fmt.Printf("the simulated network or the scoring has changed in: %s\n", strings.Join(found.Framework, ", "))
	case found.Framework != nil:
		fmt.Println("the simulated network or the scoring has changed, so a program with a rare bug may get a " +
			"different score")
	}
	if changed && !c.Details {
		fmt.Printf("to list every change: %s changes -details %.12s %s\n", format.Grader(), hashes[0], format.Quote(c.New))
	}
	return nil
}

// printLab prints whether the grades of a lab can move and why, and how to see the effect.
func (c *changesCommand) printLab(lab changes.Lab, frameworkChanged bool) {
	switch {
	case lab.Lines == nil && !frameworkChanged:
		fmt.Printf("%s: no changes\n", lab.Dir)
		return
	case lab.Lines == nil:
		fmt.Printf("%s: the tests and rules are unchanged; only the change below can affect grades\n", lab.Dir)
	case lab.Max[0] == lab.Max[1]:
		fmt.Printf("%s: grades may change; the maximum is still %d points\n", lab.Dir, lab.Max[1])
	default:
		fmt.Printf("%s: grades may change; the maximum changes from %d to %d points\n", lab.Dir, lab.Max[0], lab.Max[1])
	}
	lines := lab.Summary
	if c.Details {
		lines = lab.Lines
	}
	for _, line := range lines {
		fmt.Println("  " + line)
	}
	fmt.Printf("  to see the effect on a report: %s\n", regradeCommandLine(lab.Dir))
	if n := len(lab.Published); n > 0 {
		fmt.Printf("warning: releasing %s gives students %d previously hidden %s, which can't be undone\n",
			lab.Dir, n, format.Plural(n, "test"))
	}
}

// aboutStubs returns a line about a released lab's changed stubs, if there are any.
func aboutStubs(names []string) []string {
	if names == nil {
		return nil
	}
	return []string{fmt.Sprintf("  released %s with new text: %s. Students keep their files, and their next update tells "+
		"them where to read it", format.Plural(len(names), "stub"), strings.Join(names, ", "))}
}

// warningsAboutReleased returns a warning if a released lab changes while students may be working on it.
func warningsAboutReleased(stated *settings.Course, graded *marks.Lab, lab changes.Lab, now time.Time) []string {
	const advice = `Tell the students, or follow "Finish a lab with its released tests" in grader/docs/adapting.md`
	closing, deadline := lastClosing(stated, graded), stated.Lab(lab.Dir).LastDeadline()
	switch {
	case lab.HasOtherTests && closing.IsZero():
		return []string{fmt.Sprintf("warning: this changes the tests of %s, which is released and has no closing time. %s",
			lab.Dir, advice)}
	case lab.HasOtherTests && now.Before(closing):
		return []string{fmt.Sprintf("warning: this changes the tests of %s before its closing time (%s). %s",
			lab.Dir, format.Time(closing), advice)}
	case lab.Lines != nil && now.Before(deadline):
		return []string{fmt.Sprintf("warning: this changes how %s is graded before its deadline (%s). Tell any students "+
			"who have already started it", lab.Dir, format.Time(deadline))}
	}
	return nil
}

// lastClosing returns the closing time of a lab's last assignment, or zero if any of its parts never closes.
func lastClosing(stated *settings.Course, graded *marks.Lab) time.Time {
	schedule := stated.Schedule(*graded)
	if len(schedule) == 0 || !graded.Late.Closes() {
		return time.Time{}
	}
	return graded.Late.Closing(schedule[len(schedule)-1].Deadline) // parts without a deadline come last
}

// regradeCommandLine returns the command that regrades the lab's newest report in the folder out. If there is
// no such report, the command contains placeholders.
func regradeCommandLine(lab string) string {
	newest := term.NewestFolder(func(state *grading.State) bool { return state.Lab == lab })
	placeholders := format.Grader() + " regrade REPORT NEW_FOLDER"
	if newest == "" {
		return placeholders
	}
	state, err := grading.Read(newest)
	if err != nil {
		return placeholders
	}
	// Git ignores this folder, and "grader total" does not count it twice.
	return state.RegradeCommand(filepath.Join("out", "regraded", lab))
}

// reviewRelease prints warnings before a commit is released: the tests that are not run, and the changes since the
// last release on the branch. dirs lists the released labs.
func reviewRelease(ctx context.Context, course *runner.Course, branch, commit string, dirs []string) error {
	if err := warnAboutLabs(course, dirs); err != nil || branch == "" {
		return err
	}
	repo := &release.Repository{Dir: course.Root}
	last, err := repo.LastSource(ctx, branch)
	if err != nil || last == "" {
		return err
	}
	compare := &changesCommand{Branch: branch, Old: last, New: commit}
	if err := compare.print(ctx, course, dirs); err != nil {
		// This happens after a rebase, for example. It does not affect the release.
		fmt.Println("warning: cannot determine what has changed since the last release:", err)
	}
	return ctx.Err()
}
