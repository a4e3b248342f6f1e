package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/changes"
	"distlabs/grader/release"
	"distlabs/grader/say"
	"distlabs/grader/trial"
)

type changesCommand struct {
	Branch string `default:"student" placeholder:"BRANCH" help:"The branch with the releases."`
	Old    string `arg:"" optional:"" help:"A commit of the course (default: the source of the last release)."`
	New    string `arg:"" optional:"" default:"HEAD" help:"The commit to compare it with."`
}

// Run prints the differences that may change grades.
func (c *changesCommand) Run(ctx context.Context, course *trial.Course) error {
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
		return fmt.Errorf("branch %s has no release: name a commit, as in %s changes HEAD~1", c.Branch, say.Grader())
	}
	if dirty, err := repo.Uncommitted(ctx); err == nil && dirty && c.New == "HEAD" {
		fmt.Println("uncommitted changes are left out, except for those in course.yaml")
	}
	return c.print(ctx, course, nil)
}

// print prints the differences in some labs, or in all that are in use.
func (c *changesCommand) print(ctx context.Context, course *trial.Course, dirs []string) error {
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
	fmt.Printf("changes for grades from commit %.12s to %.12s:\n", hashes[0], hashes[1])
	for _, lab := range found.Labs {
		if dirs == nil || slices.Contains(dirs, lab.Dir) {
			printChanges(course, lab)
		}
	}
	if found.Framework != nil {
		files := strings.Join(found.Framework, ", ")
		fmt.Printf("the framework has changed, so a seed may give another run: %s\n", files)
	}
	return nil
}

// printChanges prints the differences in a lab, and a warning if students may be working on it.
func printChanges(course *trial.Course, lab changes.Lab) {
	if lab.Lines == nil {
		fmt.Printf("%s: no changes\n", lab.Dir)
		return
	}
	if lab.Max[0] == lab.Max[1] {
		fmt.Printf("%s: the maximum stays %d points\n", lab.Dir, lab.Max[1])
	} else {
		fmt.Printf("%s: the maximum changes from %d to %d points\n", lab.Dir, lab.Max[0], lab.Max[1])
	}
	for _, line := range lab.Lines {
		fmt.Println("  " + line)
	}
	if stated := course.Settings.Lab(lab.Dir); stated != nil && time.Now().Before(stated.Deadline) {
		fmt.Printf("warning: the grading of %s changes, and its deadline, %s, has not passed. "+
			"Tell the students who have begun it\n", lab.Dir, say.Time(stated.Deadline))
	}
}

// reviewRelease prints what the instructor should know before a commit is released: the tests that are not run, and
// what has changed since the last release on a branch. dirs are the released labs, or nil for all that are in use.
func reviewRelease(ctx context.Context, course *trial.Course, branch, commit string, dirs []string) error {
	if dirs == nil {
		labs, err := selectLabs(course, "")
		if err != nil {
			return err
		}
		for _, lab := range labs {
			dirs = append(dirs, lab.Dir)
		}
	}
	if err := warnOfLabs(course, dirs); err != nil || branch == "" {
		return err
	}
	repo := &release.Repository{Dir: course.Root}
	last, err := repo.LastSource(ctx, branch)
	if err != nil || last == "" {
		return err
	}
	compare := &changesCommand{Old: last, New: commit}
	if err := compare.print(ctx, course, dirs); err != nil {
		// This happens after a rebase, for example. The release is right anyway.
		fmt.Println("warning: the changes since the last release are not known:", err)
	}
	return ctx.Err()
}
