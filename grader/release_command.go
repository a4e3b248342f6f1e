package main

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"distlabs/grader/disk"
	"distlabs/grader/internal/settings"
	"distlabs/grader/labcheck"
	"distlabs/grader/release"
	"distlabs/grader/say"
	"distlabs/grader/trial"
)

type releaseCommand struct {
	Labs    []string `placeholder:"LAB" help:"The labs to release (default: all that the course uses)."`
	Parts   []string `placeholder:"PART" help:"Release the public tests of these parts (default: all in use)."`
	Handout []string `name:"handout-solutions" placeholder:"LAB" help:"Include the reference solutions of these labs."`
	Raft    bool     `name:"with-reference-raft" hidden:"" help:"The same as -handout-solutions lab4-raft."`
	Rev     string   `default:"HEAD" placeholder:"REV" help:"The commit to release."`
	Out     string   `short:"o" default:"out/release" placeholder:"DIR" help:"The folder. A .tar.gz goes next to it."`
	Branch  string   `default:"student" placeholder:"BRANCH" help:"The branch that students merge, or '' for none."`
	Trial   bool     `help:"Write only the folder and the archive, not the branch."`
	Undo    bool     `help:"Remove the last release from the branch, unless it was pushed."`
}

func (*releaseCommand) Help() string {
	return `The release is verified first: it must compile, the reference solution must pass its tests, and it must not
leak solutions or hidden tests. It includes the labs and parts that the selected ones build on.

Use -handout-solutions only after the deadlines of these labs. All later releases contain the solutions, too.`
}

// Run writes a release to the folder, verifies it, and commits it to the branch. Errors in
// the options are reported before the verification, which takes long.
func (r *releaseCommand) Run(ctx context.Context, course *trial.Course) error {
	repo := &release.Repository{Dir: course.Root}
	if r.Undo {
		return r.undo(ctx, repo)
	}
	from, source, err := courseAt(ctx, course, repo, r.Rev)
	if err != nil {
		return err
	}
	options := release.Options{Labs: r.Labs, Parts: r.Parts, Reference: r.Handout}
	if r.Raft {
		options.Reference = append(options.Reference, "lab4-raft")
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
	if err := warnOfPromises(made); err != nil {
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
		fmt.Printf("students get our solution of %s\n", strings.Join(labs, ", "))
	}
	if err := made.Files.WriteFolder(r.Out); err != nil {
		return err
	}
	if err := made.Tidy(ctx); err != nil {
		return err
	}
	if err := made.Files.WriteFolder(r.Out); err != nil {
		return err
	}
	if err := made.Verify(ctx, r.Out, os.Stdout); err != nil {
		return err
	}
	archive := filepath.Clean(r.Out) + ".tar.gz"
	pack := func(w io.Writer) error { return made.Files.WriteArchive(w, "distlabs") }
	if err := disk.Create(archive, pack); err != nil {
		return err
	}
	fmt.Printf("release: %s and %s: %d files, harness %s, from commit %.12s\n",
		r.Out, archive, len(made.Files), made.Version, from.Hash)
	fmt.Printf("web site: %s\n", filepath.Join(r.Out, "site", "index.html"))
	if !grows {
		return nil
	}
	grown, err := made.Grow(ctx, repo, r.Branch, from)
	if err != nil {
		return err
	}
	for _, name := range grown.Kept {
		fmt.Printf("%s has changed, but branch %s keeps the version that students already have: "+
			"tell them what to change\n", name, r.Branch)
	}
	if grown.New {
		fmt.Printf("branch %s: %.12s\n%s\n", r.Branch, grown.Commit.Hash, grown.News)
	} else {
		fmt.Printf("branch %s already has this release\n", r.Branch)
	}
	return nil
}

// warnOfPromises prints where the pages of a release differ from the table of labs. lab test prints what data races
// cost according to these pages.
func warnOfPromises(made *release.Release) error {
	readPage := func(page string) ([]byte, error) {
		if text, ok := made.Files[page]; ok {
			return text, nil
		}
		return nil, fs.ErrNotExist
	}
	for _, lab := range made.Labs() {
		differ, err := labcheck.PromisesIn(readPage, &lab)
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
	last, err := repo.Undo(ctx, r.Branch)
	if err != nil {
		return err
	}
	fmt.Printf("branch %s: removed %.12s; to restore it: git branch -f %[1]s %.12[2]s\n", r.Branch, last.Hash)
	return nil
}

type solutionsCommand struct {
	Rev    string `default:"HEAD" placeholder:"REV" help:"The commit to start from."`
	Branch string `default:"solutions" placeholder:"BRANCH" help:"The branch to write."`
}

// Run writes the branch with the reference solutions.
func (s *solutionsCommand) Run(ctx context.Context, course *trial.Course) error {
	repo := &release.Repository{Dir: course.Root}
	from, source, err := courseAt(ctx, course, repo, s.Rev)
	if err != nil {
		return err
	}
	made, err := source.Solutions(ctx, repo, s.Branch, from)
	if err == nil {
		fmt.Printf("branch %s: %.12s, which is %.12s with the reference solutions instead of the stubs\n",
			s.Branch, made.Hash, from.Hash)
	}
	return err
}

type stubsCommand struct{}

// Run prints the differences between the stubs and the reference solutions on disk.
func (stubsCommand) Run(course *trial.Course) error {
	source, err := courseNow(course)
	if err != nil {
		return err
	}
	differences := 0
	for _, lab := range source.Labs {
		found, err := source.Drift(lab)
		if err != nil {
			return fmt.Errorf("%s: %w", lab.Dir, err)
		}
		for _, f := range found {
			fmt.Println(f)
		}
		if len(found) == 0 {
			fmt.Printf("%s: the stubs and the reference declare the same\n", lab.Dir)
		}
		differences += len(found)
	}
	if differences > 0 {
		return fmt.Errorf("stubs and references differ in %d %s", differences, say.Plural(differences, "place"))
	}
	return nil
}

// courseNow returns the course as it is on disk.
func courseNow(c *trial.Course) (*release.Course, error) {
	tree, err := release.ReadFolder(c.Root)
	return &release.Course{Tree: tree, Labs: c.Labs, Settings: c.Settings}, err
}

// courseAt returns a commit, and the course in this commit. The table of labs is that of this program, and the
// settings are those on disk.
func courseAt(
	ctx context.Context, c *trial.Course, repo *release.Repository, rev string,
) (from release.Commit, source *release.Course, err error) {
	if err := repo.HasCourse(ctx); err != nil {
		return from, nil, err
	}
	if from, err = repo.Commit(ctx, rev); err != nil {
		return from, nil, err
	}
	dirty, err := repo.Uncommitted(ctx)
	if err != nil {
		return from, nil, err
	}
	if dirty {
		warning := "there are uncommitted changes; they are left out, because this is made from commit "
		warning += from.Hash[:12]
		if c.Settings != nil {
			warning += "; only " + settings.File + " counts as it is now"
		}
		fmt.Fprintln(os.Stderr, "grader:", warning)
	}
	source = &release.Course{Labs: c.Labs, Settings: c.Settings}
	if source.Tree, err = repo.Files(ctx, from); err != nil {
		return from, nil, err
	}
	for _, lab := range c.Labs {
		if len(source.Tree.Below(lab.Dir)) == 0 {
			return from, nil, fmt.Errorf("commit %.12s has no %s: run the grader of that commit", from.Hash, lab.Dir)
		}
	}
	source.Names, err = repo.Staff(ctx, from)
	return from, source, err
}
