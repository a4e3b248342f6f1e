package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/tool/why"
)

// A switched program is a student's program, compiled with a switch at each statement. "lab why" and "lab quiz"
// leave statements out of it.
type switched struct {
	session
	lab      lab.Lab
	flags    string // the flags to add to each printed command
	out      string // the folder for results, diagrams and pages
	snapshot *build.Snapshot
	code     *why.Program
	runner   why.Local
	results  *why.Results
}

// compileSwitched compiles the tests of a lab with switches. The caller must call remove.
func (s session) compileSwitched(ctx context.Context, name, overlay string) (*switched, error) {
	l, err := s.findTested(name, overlay)
	if err != nil {
		return nil, err
	}
	c := &switched{session: s, lab: l, out: filepath.Join(l.Out, "why", l.Name)}
	if c.snapshot, err = s.builder.TakeSnapshot(l); err != nil {
		return nil, err
	}
	c.code = c.snapshot.Program
	suite, err := s.builder.Build(ctx, l, build.Options{Snapshot: c.snapshot})
	if err == nil {
		c.flags = suite.Flags()
		c.runner = why.Local{Binary: suite.Binary.Path, Dir: suite.Binary.Dir}
		c.results, err = why.ResultsOf(c.out, suite.Binary.Path)
	}
	if err != nil {
		c.remove()
		return nil, err
	}
	return c, nil
}

// remove removes the tests.
func (c *switched) remove() {
	c.snapshot.Remove()
	os.Remove(c.runner.Binary)
	if c.runner.Racy != "" {
		os.Remove(c.runner.Racy)
	}
}

// compileRacy compiles the same tests with the race detector, if there is one.
func (c *switched) compileRacy(ctx context.Context) error {
	o := build.Options{Race: true, Snapshot: c.snapshot}
	if err := c.builder.Prepare(ctx, c.lab, o); err != nil {
		return err
	}
	suite, err := c.builder.Build(ctx, c.lab, o)
	if errors.Is(err, build.ErrNoDetector) {
		c.term.Printf("%v\n", err)
		return nil
	}
	if err == nil {
		c.runner.Racy = suite.Binary.Path
	}
	return err
}

// engine returns an engine that leaves statements out.
func (c *switched) engine(ctx context.Context) (e why.Engine, err error) {
	e = why.Engine{Program: c.code, Results: c.results, Runner: c.runner, Racy: c.runner.Racy != ""}
	if e.Parts, err = c.runner.Parts(ctx); err != nil {
		return e, err
	}
	e.Schedules, err = c.runner.Schedules()
	return e, err
}

// rel returns a path relative to the working directory, if it is below it.
func (c *switched) rel(path string) string {
	if r, err := filepath.Rel(c.workspace.Dir, path); err == nil && filepath.IsLocal(r) {
		return r
	}
	return path
}
