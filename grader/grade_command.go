package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/class"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/sandbox"
	"distlabs/grader/say"
	"distlabs/grader/store"
	"distlabs/grader/trial"
)

// gradeOptions are the flags of the commands that grade.
type gradeOptions struct {
	class.Options  `embed:""`
	sandboxOptions `embed:""`
}

type gradeCommand struct {
	gradeOptions `embed:""`
	DB           string `placeholder:"FILE" help:"The file for the results of runs (default: grader.db in the report's folder)."`
}

// Run grades submissions. It fails if the grader could not decide about one, or if the reference fails.
func (g *gradeCommand) Run(ctx context.Context, course *trial.Course) error {
	if store.IsServer(g.DB) {
		return fmt.Errorf("-db %s is a server; grader batch and grader worker use one", store.Public(g.DB))
	}
	g.Options.DB = class.Database(cmp.Or(g.DB, filepath.Join(g.Out, "grader.db")))
	return g.grade(ctx, course)
}

type batchCommand struct {
	gradeOptions `embed:""`
	DB           string `required:"" env:"GRADER_DB" placeholder:"ADDRESS" help:"The database: postgres://..., or a file."`
	Name         string `help:"The name of the batch (default: the lab). It replaces the last batch with this name."`
	Wait         bool   `help:"Wait for the runs, and write the report."`
	Work         bool   `help:"Also make runs in this process; implies -wait."`
}

// Run adds the runs of submissions to the database, and writes the report if it waits for them. With
// a file it always makes the runs itself, because no worker can.
func (b *batchCommand) Run(ctx context.Context, course *trial.Course) error {
	works := b.Work || !store.IsServer(b.DB)
	b.Options.DB, b.Batch, b.Elsewhere = class.Database(b.DB), b.Name, !works
	if works || b.Wait {
		return b.grade(ctx, course)
	}
	c, err := b.findClass(ctx, course, false)
	if c == nil || err != nil {
		return err
	}
	return errors.Join(enqueue(ctx, c), c.Preview.Err())
}

// findClass finds the class, and prints what the staff should look at. With -dry-run it prints everything and returns nil.
// reports is true if a report will be written.
func (g *gradeOptions) findClass(ctx context.Context, course *trial.Course, reports bool) (*class.Class, error) {
	g.UseSettings(course)
	lab, err := g.GradedLab(course)
	if err != nil {
		return nil, err
	}
	if err := atLeastOne(g.Runs); err != nil {
		return nil, err
	}
	g.Jobs = jobs(g.Jobs)
	c, err := class.Find(ctx, course, lab, g.Options, g.box)
	if err != nil {
		return nil, err
	}
	if g.DryRun {
		return nil, errors.Join(c.Preview.Write(os.Stdout), c.Preview.Err())
	}
	if c.Aside != "" && reports {
		fmt.Printf("%s had a report about other students, or about another lab or part. It is now %s; the new one will be %s\n",
			g.Out, filepath.Join(c.Aside, "index.html"), filepath.Join(g.Out, "index.html"))
	}
	if err := c.Preview.Summary(os.Stdout); err != nil || c.Preview.Unfit != nil {
		return nil, errors.Join(err, c.Preview.Unfit)
	}
	fmt.Printf("%s; %s\n", lab.Says(g.Runs), sandbox.InWords(c.Box))
	return c, nil
}

// grade grades submissions, and prints the result.
func (g *gradeOptions) grade(ctx context.Context, course *trial.Course) error {
	c, err := g.findClass(ctx, course, true)
	if c == nil || err != nil {
		return err
	}
	begin := time.Now()
	r, err := c.Grade(ctx)
	if err != nil {
		return err
	}
	page := filepath.Join(g.Out, "index.html")
	if r.Report.Stopped {
		graded := len(slices.DeleteFunc(slices.Clone(r.Grades), func(g *marks.Grade) bool { return g.Unfinished(c.Lab) }))
		fmt.Printf("stopped: %d of %d submissions are graded. The results of all runs are in %s, and the same command continues there.\nreport so far: %s\n",
			graded, len(r.Grades), store.Public(string(g.Options.DB)), page)
		return context.Canceled
	}
	before := ""
	if r.Made > 0 {
		before = fmt.Sprintf("; %d runs had been made before", r.Made)
	}
	fmt.Printf("graded %d %s in %s%s\nreport: %s\n", len(r.Grades), say.Plural(len(r.Grades), "submission"), say.Round(time.Since(begin)), before, page)
	lines := report.Untimed(r.Grades)
	withheld := r.Report.Withheld()
	if withheld == nil {
		lines = append(r.Report.Imports(r.Grades), lines...)
	}
	for _, line := range lines {
		fmt.Println(line)
	}
	broken := len(slices.DeleteFunc(slices.Clone(r.Grades), func(g *marks.Grade) bool { return g.Verdict() != marks.Broken }))
	if broken > 0 {
		err = fmt.Errorf("the grader could not decide about %d submissions, which is not the students' fault: see the report; -broken-again makes the runs concerned again", broken)
	}
	return errors.Join(c.Preview.Err(), err, withheld)
}

// enqueue adds the runs of submissions to the queue, and prints how to continue.
func enqueue(ctx context.Context, c *class.Class) error {
	q, err := c.Enqueue(ctx)
	if q != nil {
		for _, line := range q.Faults {
			fmt.Println("broken:", say.Plain(line))
		}
	}
	if err == nil && ctx.Err() != nil {
		err = context.Canceled
	}
	if err != nil {
		fmt.Println("not all runs are in the queue; the same command continues there")
		return err
	}
	fmt.Printf("%d submissions, %d of them with nothing to run; %d runs are in the queue, and %d were made before\n", len(c.HandIns), q.Nothing, q.Left, q.Made)
	fmt.Printf("make the runs:     grader worker%s\nsee the progress:  grader status%[1]s\nwrite the report:  the same command with -wait\n", addressFlag(string(c.DB)))
	return nil
}

// addressFlag returns the flag with the address of a database, or "" if the commands read it from the variable. There, other users of
// the computer cannot see the password.
func addressFlag(db string) string {
	if db == os.Getenv(store.AddressVariable) {
		return ""
	}
	return " -db " + store.Public(db)
}
