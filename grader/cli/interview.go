package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/internal/format"
	"distlabs/grader/interview"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
	"distlabs/grader/term"
)

type interviewCommand struct {
	Lab      string   `required:"" placeholder:"LAB" help:"${lab}"`
	Parts    []string `placeholder:"PART" help:"Ask only about these parts (default: all but the bonus parts)."`
	Students []string `placeholder:"NAME" help:"Only these submissions, named as in the report (default: all)."`
	Out      string   `short:"o" default:"out/interview" placeholder:"DIR" help:"The folder for the pages."`
	Jobs     int      `placeholder:"N" help:"${jobs}"`
	Roster   string   `placeholder:"FILE" help:"The roster, as for grade."`
	Path     []string `arg:"" help:"${submissions}"`

	deadline.Dates `embed:""`
	sandboxOptions `embed:""`
}

func (*interviewCommand) Help() string {
	return "Writes two pages for each submission: the questions for the student, and the answers for the examiner."
}

// Run writes the pages with questions.
func (k *interviewCommand) Run(ctx context.Context, program *Program, course *runner.Course, scratch scratchFolder) error {
	lab, err := grading.Lab(course, k.Lab, k.Parts, false)
	if err != nil {
		return err
	}
	if k.Parts == nil {
		required := *lab
		required.Parts = slices.DeleteFunc(slices.Clone(lab.Parts), func(p marks.Part) bool { return p.Bonus })
		lab = &required
	}
	options := grading.Options{Jobs: program.jobs(k.Jobs), Roster: k.Roster, Dates: k.Dates, Paths: k.Path, Alone: true}
	options.Lab = lab.Dir
	for _, part := range lab.Parts { // their deadline applies
		options.Parts = append(options.Parts, part.Name)
	}
	options.UseSettings(course)
	c, err := grading.Find(ctx, course, lab, options, k.box)
	if err != nil {
		return err
	}
	if err := c.Preview.Summary(os.Stdout); err != nil || c.Preview.Unfit != nil {
		return errors.Join(err, c.Preview.Unfit)
	}
	if err := useGradedCommits(ctx, lab, c.Sources); err != nil {
		return err
	}
	found, names, err := k.selected(c)
	if err != nil {
		return err
	}
	if c.Box != nil {
		if err := course.Confine(ctx, c.Box, lab); err != nil {
			return err
		}
	}
	public, err := course.PublicNames(lab)
	if err != nil {
		return err
	}
	topics, err := interview.ReadTopics(course.Path("solutions/" + lab.Dir + "/interview.md"))
	if err != nil {
		return err
	}
	begin := time.Now()
	questions := &interview.Class{
		Course:   course,
		Lab:      lab,
		Public:   public,
		Topics:   topics,
		Jobs:     options.Jobs,
		Scratch:  scratch.path,
		Progress: format.NewProgress(os.Stderr),
	}
	sheets, err := questions.Sheets(ctx, found)
	if err != nil {
		return err
	}
	for i, members := range names {
		for n := range members {
			members[n] = people.Person{Name: members[n].Name} // students see the page, so omit the identifiers
		}
		sheets[i].Name = record.NameOf(&marks.Grade{Student: found[i].Student, Roster: members})
	}
	pages := &interview.Pages{Lab: lab, Sheets: sheets, LeftOut: c.Preview.LeftOut}
	if err := pages.Write(k.Out); err != nil {
		return err
	}
	fmt.Printf("questions for %d %s in %s: %s\n", len(sheets), format.Plural(len(sheets), "submission"),
		format.Round(time.Since(begin)), filepath.Join(k.Out, "index.html"))
	return c.Preview.Err()
}

// useGradedCommits selects the commit that counted in each repository, unless the command line selects another. If the
// parts were graded separately, it follows the report on the last part.
func useGradedCommits(ctx context.Context, lab *marks.Lab, sources []intake.Source) error {
	if err := awaitChanges(ctx, term.Folders()...); err != nil {
		return err
	}
	out := ""
	for _, part := range lab.Parts {
		out = cmp.Or(term.NewestFolder(func(state *grading.State) bool {
			return state.Lab == lab.Dir && (state.Parts == nil || slices.Contains(state.Parts, part.Name))
		}), out)
	}
	if out == "" {
		return nil
	}
	commits, err := commitsByPath(out, lab)
	if err != nil {
		return err
	}
	n := 0
	for i, h := range sources {
		usesCheckout := h.Revision.Name == "" && h.Revision.Before.IsZero()
		if path, err := filepath.Abs(h.Path); err == nil && commits[path] != "" && usesCheckout {
			sources[i].Revision.Name = commits[path]
			n++
		}
	}
	if n > 0 {
		fmt.Printf("%d %s: using the commits graded in %s\n", n, format.Plural(n, "submission"), out)
	}
	return nil
}

// selected returns the submissions that -students names, or all by default, and the members of each.
func (k *interviewCommand) selected(c *grading.Class) (some []intake.Source, members [][]people.Person, err error) {
	if len(k.Students) == 0 {
		return c.Sources, c.Members, nil
	}
	teams := intake.Teams(c.Sources)
	for i := range teams {
		teams[i] = teams[i].With(c.Members[i])
	}
	for _, student := range k.Students {
		at := slices.IndexFunc(c.Sources, func(h intake.Source) bool { return h.Student == student })
		if found := people.Find(people.Row{Who: student}, teams); at < 0 && len(found) == 1 {
			at = found[0]
		}
		if at < 0 {
			return nil, nil, fmt.Errorf("there is no submission from %s", student)
		}
		some = append(some, c.Sources[at])
		members = append(members, c.Members[at])
	}
	return some, members, nil
}
