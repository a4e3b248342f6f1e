package main

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"distlabs/labrpc/internal/screen"
	"distlabs/labrpc/tool/why"
)

// whyLab shows what goes wrong without a line of the program.
func whyLab(ctx context.Context, s session, args []string) error {
	var overlay string
	fs := newFlags("why")
	defineOverlay(fs, &overlay)
	limit := fs.Duration("time", 0, "search for at most `DURATION` in total (default: about 4s per line)")
	part := fs.String("part", "", "write a web page explaining every line that the tests for `PART` execute")
	names, err := parse(&s, fs, args, 1, 2, "lab why LAB FILE:LINE")
	if err != nil {
		return err
	}
	if (len(names) == 1) == (*part == "") {
		l, err := s.workspace.Find(names[0])
		if err != nil {
			return err
		}
		number, _, _ := strings.Cut(strings.TrimPrefix(l.Name, "lab"), "-")
		return fmt.Errorf("specify a line or a part, as in \"lab why %s FILE.go:57\" or \"lab why %[1]s -part %sA\"",
			l.Name, number)
	}
	var at codePlace
	if *part == "" {
		if at, err = parsePlace(names[1]); err != nil {
			return err
		}
	}
	c, err := s.compileSwitched(ctx, names[0], overlay)
	if err != nil {
		return err
	}
	defer c.remove()
	x := &explainer{switched: c, limit: limit.Round(time.Millisecond)}
	if err = x.explain(ctx, at, strings.ToUpper(*part)); err != nil && ctx.Err() != nil {
		fmt.Fprintln(s.term.Err, "interrupted")
		return errFailed
	}
	return err
}

// An explainer finds and prints the answers of one "lab why".
type explainer struct {
	*switched
	engine why.Engine
	whole  why.Whole
	limit  time.Duration // for all answers, given by the student, or 0
	began  time.Time

	mu    sync.Mutex    // protects the field below
	spent time.Duration // the processor time of the answers
}

// explain prints the answer for a place, or writes the page for a part.
func (c *explainer) explain(ctx context.Context, at codePlace, part string) (err error) {
	st, ok := c.code.At(at.file, c.code.Described(at.file, at.line), at.column)
	if part != "" || ok && c.code.Locks(st) {
		if err := c.compileRacy(ctx); err != nil {
			return err
		}
	}
	if c.engine, err = c.switched.engine(ctx); err != nil {
		return err
	}
	c.began = time.Now()
	if c.limit > 0 {
		fmt.Fprintf(c.term.Err, "The search will take at most %v.\n", c.limit)
	}
	if part != "" {
		return c.page(ctx, part)
	}
	return c.line(ctx, at)
}

// check runs the tests with the whole program, except those that are known to pass.
func (c *explainer) check(ctx context.Context) (err error) {
	c.whole, err = c.engine.Check(ctx)
	return err
}

// failed prints the failure of a part.
func (c *explainer) failed(p *why.Checked) error {
	printed := c.term.Record()
	c.term.Printf("Your code fails a test in part %s. "+
		"Fix that first, because lab why only works on code that passes.\n\n%s\n", p.Name, p.Failed)
	for line := range strings.Lines(p.Failure.Explain()) {
		c.term.Printf("    %s", line)
	}
	command := fmt.Sprintf("%s test %s -part %s%s", c.lab.Self, c.lab.Name, p.Name, c.flags)
	c.term.Printf("\n\nTo see all failures:  %s\n", command)
	c.term.PrintRecap(printed.String(), screen.Screen{Sentence: p.Failure.Headline(), Command: command})
	return errFailed
}
