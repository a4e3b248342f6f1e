package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/runner"
	"distlabs/grader/runner/store"
)

type batchCommand struct {
	gradeOptions `embed:""`

	DB   string `required:"" env:"GRADER_DB" placeholder:"ADDRESS" help:"${database}"`
	Name string `placeholder:"NAME" help:"The batch's name (default: the lab). Replaces an older batch with this name."`
	Wait bool   `help:"Wait for the workers, then write the report."`
	Work bool   `help:"Also run tests in this process. Implies -wait."`
}

func (*batchCommand) Help() string {
	return "Works like grade, but queues the runs in a PostgreSQL database for workers to pick up.\n\n" + inputHelp
}

// Run queues the runs of the submissions. With -wait or -work, it waits for them and writes the report. If the
// database is a file, Run always runs the tests itself, because workers need a server.
func (b *batchCommand) Run(ctx context.Context, program *Program, course *runner.Course) error {
	works := b.Work || !store.IsServer(b.DB)
	b.Options.DB = grading.Database(b.DB)
	if err := b.requireOneDeadline(course, b.commandFor); err != nil {
		return err
	}
	b.Batch = b.Name
	b.Elsewhere = !works
	if store.IsServer(b.DB) {
		b.BatchFlags = b.flagsToRepeat()
	}
	if works || b.Wait {
		return b.gradeAndRefresh(ctx, program, course)
	}
	gr, err := b.findClass(ctx, program, course, false)
	if gr == nil || err != nil {
		return err
	}
	return errors.Join(enqueue(ctx, gr), gr.Preview.Err())
}

// lacksBatchDatabase reports whether the parser rejected a batch command that has no database.
func lacksBatchDatabase(err error) bool {
	var rejected *kong.ParseError
	if !errors.As(err, &rejected) || rejected.Context.Selected() == nil {
		return false
	}
	isMissing := func(flag *kong.Flag) bool { return flag.Name == "db" && !flag.Set }
	command := rejected.Context.Selected()
	// If the parser stopped at a wrong argument, it hasn't read the flags after it.
	return command.Name == "batch" && rejected.Context.Error == nil && slices.ContainsFunc(command.Flags, isMissing)
}

// commandFor returns the start of the command that grades only some parts. Their batch gets its own name, or it would
// replace the batch for the other parts.
func (b *batchCommand) commandFor(parts []string) string {
	command := "batch -name " + format.Quote(cmp.Or(b.Name, b.Lab)+"-"+strings.Join(parts, "-"))
	if b.Work {
		command += " -work"
	} else if b.Wait {
		command += " -wait"
	}
	if !store.IsServer(b.DB) {
		return command // the file is among the common arguments
	}
	flag, note := addressFlag(b.DB)
	if note != "" {
		flag = " -db ADDRESS" // the real address contains a password
	}
	return command + flag
}

// flagsToRepeat returns the flags for [grading.Options.BatchFlags].
func (b *batchCommand) flagsToRepeat() []string {
	flags := []string{"-wait"}
	if b.Work {
		flags = append(flags, "-work")
	}
	if b.Name != "" {
		flags = append(flags, "-name "+format.Quote(b.Name))
	}
	return flags
}

// enqueue adds the runs of submissions to the queue, and prints how to continue.
func enqueue(ctx context.Context, gr *grading.Grading) error {
	flag, note := addressFlag(string(gr.DB)) // Enqueue removes the variable
	q, err := gr.Enqueue(ctx)
	if q != nil {
		for _, line := range q.Faults {
			fmt.Println("broken:", format.Plain(line))
		}
	}
	if err == nil && ctx.Err() != nil {
		err = context.Canceled
	}
	if err != nil {
		fmt.Println("some runs have not been queued yet; rerun the same command to continue")
		return err
	}
	fmt.Printf("%d submissions, %d of them with nothing to run; %d runs are queued and %d were already done\n",
		len(gr.Class.Entries), q.Nothing, q.Left, q.Made)
	if note != "" {
		fmt.Println(note)
	}
	fmt.Printf("run the tests:     %s worker%s\n", format.Grader(), flag)
	fmt.Printf("see the progress:  %s status%s\n", format.Grader(), flag)
	fmt.Println("write the report:  rerun this command with -wait")
	return nil
}

// addressFlag returns the flag -db for a printed command, or "" if the command must take the address from GRADER_DB.
// Other users of the computer can see a password on the command line. note is "" unless the variable must be set first.
func addressFlag(db string) (flag, note string) {
	switch public := store.Public(db); {
	case db == os.Getenv(store.AddressVariable):
		return "", ""
	case public != db:
		return "", "the address contains a password, so put it in " + store.AddressVariable + " for these commands"
	}
	return " -db " + format.Quote(db), ""
}
