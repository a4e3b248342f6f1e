package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/release"
	"distlabs/grader/runner"
)

type releaseCommand struct {
	Labs    []string `placeholder:"LAB" help:"The labs to add (default: the labs of -parts, or else every lab in the course)."`
	Parts   []string `placeholder:"PART" help:"Release the public tests for these parts (default: all in use)."`
	Handout []string `name:"handout-solutions" placeholder:"LAB" help:"Include the reference solutions to these labs."`
	Rev     string   `default:"HEAD" placeholder:"REV" help:"The commit to release."`
	Out     string   `short:"o" default:"out/release" placeholder:"DIR" help:"The output folder. A .tar.gz is written next to it."`
	Branch  string   `default:"student" placeholder:"BRANCH" help:"The branch that students merge. Leave it empty for none."`
	Trial   bool     `help:"Write only the folder and the archive, not the branch."`
	Undo    bool     `help:"Remove the last release, with its folder and archive, unless it was published."`
}

func (*releaseCommand) Help() string {
	return `The release is verified first: it must compile, the reference solution must pass its tests, and it must not
leak solutions or hidden tests. It includes the labs and parts that the selected ones build on, and it keeps
the labs and parts that are already on the branch.

-handout-solutions works only after those labs' closing times. All later releases will also contain the solutions.`
}

// Run verifies a release, writes it to the folder, and commits it to the branch. Errors in
// the options are reported before the verification, which is slow.
func (r *releaseCommand) Run(ctx context.Context, course *runner.Course) error {
	repo := &release.Repository{Dir: course.Root}
	if r.Undo && r.Trial {
		return errors.New("-undo has no trial run; leave out -trial to remove the last release")
	}
	if r.Undo {
		return r.undo(ctx, repo)
	}
	if err := repo.CheckStubs(ctx, r.Rev); err != nil {
		return err
	}
	from, source, err := courseAt(ctx, course, repo, r.Rev)
	if err != nil {
		return err
	}
	options := release.Options{Labs: r.Labs, Parts: r.Parts, Reference: r.Handout}
	if len(r.Labs) == 0 {
		options.Labs = labsWith(source.Labs, r.Parts)
	}
	grows := r.Branch != "" && !r.Trial
	var made *release.Release
	if grows {
		made, err = source.Next(ctx, repo, r.Branch, options)
	} else {
		made, err = source.Release(options)
	}
	if err != nil {
		return err
	}
	for _, dir := range made.Solutions() {
		isOnBranch := r.Branch != "" && repo.HasReleased(ctx, r.Branch, "reference/"+dir)
		if err := checkClosed(ctx, course, dir, isOnBranch, time.Now()); err != nil {
			return err
		}
	}
	if grows {
		if err := repo.GuardPushes(ctx); err != nil {
			return err
		}
	}
	if err := warnAboutHandouts(made); err != nil {
		return err
	}
	if err := checkUnsolved(ctx, course, made, r.Parts, made.HasTest); err != nil {
		return err
	}
	var released []string
	for _, lab := range made.Labs() {
		released = append(released, lab.Dir)
	}
	if err := reviewRelease(ctx, course, r.Branch, from.Hash, released); err != nil {
		return err
	}
	if err := made.AddSite(); err != nil {
		return err
	}
	if labs := made.Solutions(); len(labs) > 0 {
		fmt.Printf("students will get our solution to %s\n", strings.Join(labs, ", "))
	}
	if err := made.Tidy(ctx); err != nil {
		return err
	}
	if err := made.WriteVerified(ctx, r.Out, os.Stdout); err != nil {
		return err
	}
	archive := release.ArchiveOf(r.Out)
	pack := func(w io.Writer) error { return made.Files.WriteArchive(w, "distlabs") }
	if err := disk.Replace(archive, 0o666, pack); err != nil {
		return err
	}
	fmt.Printf("release: %s and %s: %d files, harness %s, from commit %.12s\n",
		r.Out, archive, len(made.Files), made.Version, from.Hash)
	fmt.Printf("web site: %s\n", filepath.Join(r.Out, "site", "index.html"))
	if !grows {
		return nil
	}
	if err := repo.AllowSolutions(ctx, r.Branch, r.Handout); err != nil {
		return err
	}
	grown, err := made.Grow(ctx, repo, r.Branch, from)
	if err != nil {
		return err
	}
	if grown.Kept != nil {
		fmt.Printf("branch %s keeps the old text of %s; students can read the new text in handouts/corrected\n",
			r.Branch, strings.Join(grown.Kept, ", "))
	}
	if grown.New {
		fmt.Printf("branch %s: %.12s\n%s\n", r.Branch, grown.Commit.Hash, grown.News)
	} else {
		fmt.Printf("branch %s already has this release\n", r.Branch)
	}
	if len(options.Labs) > 0 && len(released) > len(options.Labs) {
		fmt.Printf("students will get %s (this includes prerequisites and labs released earlier)\n", strings.Join(released, ", "))
	}
	fmt.Printf("to publish it: git push students %s:main\n", r.Branch) // without the refspec, git may push main
	return nil
}

// labsWith returns the folders of the labs that contain any of the parts.
func labsWith(labs []marks.Lab, parts []string) (dirs []string) {
	for _, lab := range labs {
		if slices.ContainsFunc(lab.Parts, func(p marks.Part) bool { return slices.Contains(parts, p.Name) }) {
			dirs = append(dirs, lab.Dir)
		}
	}
	return dirs
}

// warnAboutHandouts prints a warning wherever the release's handouts contradict the table of labs. Students rely on
// the handouts, and lab test reads the cost of data races from them.
func warnAboutHandouts(made *release.Release) error {
	readPage := func(page string) ([]byte, error) {
		if text, ok := made.Files[page]; ok {
			return text, nil
		}
		return nil, fs.ErrNotExist
	}
	for _, lab := range made.Labs() {
		differ, err := grading.PromisesIn(readPage, &lab)
		if err != nil {
			return err
		}
		for _, sentence := range differ {
			fmt.Println("warning:", sentence)
		}
	}
	return nil
}

func (r *releaseCommand) undo(ctx context.Context, repo *release.Repository) error {
	if err := repo.HasCourse(ctx); err != nil {
		return err
	}
	if err := release.CheckReplaceable(r.Out); err != nil {
		return err
	}
	undone, err := repo.Undo(ctx, r.Branch)
	if err != nil {
		return err
	}
	fmt.Printf("branch %s: removed %.12s; to restore it: git branch -f %[1]s %.12[2]s\n", r.Branch, undone.Commit.Hash)
	for _, remote := range undone.Backups {
		refspec := r.Branch
		if undone.IsFirst {
			refspec = ":" + r.Branch
		}
		fmt.Printf("to remove it from %s too: git push --force-with-lease %[1]s %s\n", remote, refspec)
	}
	if err := release.RemoveFolder(r.Out, os.Stdout); err != nil {
		return err
	}
	fmt.Printf("removed %s and its archive; your next release writes them again\n", r.Out)
	return nil
}
