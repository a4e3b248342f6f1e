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
	"distlabs/grader/intake/class"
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
	gr, err := grading.Find(ctx, course, lab, options, k.box)
	if err != nil {
		return err
	}
	if err := gr.Preview.Summary(os.Stdout); err != nil || gr.Preview.Unfit != nil {
		return errors.Join(err, gr.Preview.Unfit)
	}
	if err := useGradedCommits(ctx, lab, gr.Class.Entries); err != nil {
		return err
	}
	entries, err := k.selected(gr.Class.Entries)
	if err != nil {
		return err
	}
	if gr.Box != nil {
		if err := course.Confine(ctx, gr.Box, lab); err != nil {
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
	var found []intake.Source
	for _, e := range entries {
		found = append(found, e.Source)
	}
	sheets, err := questions.Sheets(ctx, found)
	if err != nil {
		return err
	}
	for i, e := range entries {
		var members []people.Person
		for _, m := range e.Members {
			members = append(members, people.Person{Name: m.Name}) // students see the page, so omit the identifiers
		}
		sheets[i].Name = record.NameOf(&marks.Grade{Student: e.Source.Student, Roster: members})
	}
	pages := &interview.Pages{Lab: lab, Sheets: sheets, LeftOut: gr.Preview.LeftOut}
	if err := pages.Write(k.Out); err != nil {
		return err
	}
	fmt.Printf("questions for %d %s in %s: %s\n", len(sheets), format.Plural(len(sheets), "submission"),
		format.Round(time.Since(begin)), filepath.Join(k.Out, "index.html"))
	return gr.Preview.Err()
}

// useGradedCommits selects the commit that counted in each repository, unless the command line selects another. If the
// parts were graded separately, it follows the report on the last part.
func useGradedCommits(ctx context.Context, lab *marks.Lab, entries []*class.Entry) error {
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
	for _, e := range entries {
		src := &e.Source
		usesCheckout := src.Revision.Name == "" && src.Revision.Before.IsZero()
		if path, err := filepath.Abs(src.Path); err == nil && commits[path] != "" && usesCheckout {
			src.Revision.Name = commits[path]
			n++
		}
	}
	if n > 0 {
		fmt.Printf("%d %s: using the commits graded in %s\n", n, format.Plural(n, "submission"), out)
	}
	return nil
}

// selected returns the submissions that -students names, or all by default.
func (k *interviewCommand) selected(all []*class.Entry) (some []*class.Entry, err error) {
	if len(k.Students) == 0 {
		return all, nil
	}
	var teams []people.Team
	for _, e := range all {
		teams = append(teams, e.Source.Team().With(e.Members))
	}
	for _, student := range k.Students {
		at := slices.IndexFunc(all, func(e *class.Entry) bool { return e.Source.Student == student })
		if found := people.Find(people.Row{Who: student}, teams); at < 0 && len(found) == 1 {
			at = found[0]
		}
		if at < 0 {
			return nil, fmt.Errorf("there is no submission from %s", student)
		}
		some = append(some, all[at])
	}
	return some, nil
}
