package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/why"
)

// A switched program is a student's program, compiled with a switch at each statement. "lab why" and "lab quiz"
// leave statements out of it.
type switched struct {
	session
	lab     lab
	build   buildOptions
	flags   string // the flags to add to each printed command
	out     string // the folder for results, diagrams and pages
	copies  string // a folder with the files that were compiled
	code    *why.Program
	runner  why.Local
	results *why.Results
}

// compileSwitched compiles the tests of a lab with switches. The caller must call remove.
func (s session) compileSwitched(ctx context.Context, name string, o buildOptions) (*switched, error) {
	l, err := findTested(s, name, o.overlay)
	if err != nil {
		return nil, err
	}
	folder, err := s.programs.folder(filepath.Join(l.out, "bin"))
	if err != nil {
		return nil, err
	}
	c := &switched{
		session: s,
		lab:     l,
		build:   o,
		out:     filepath.Join(l.out, "why", l.name),
		copies:  filepath.Join(folder, "program"),
	}
	if err = c.read(); err == nil {
		var bin *binary
		if bin, err = build(ctx, s, l, c.build); err == nil {
			c.flags = l.flagsFor(bin)
			c.runner = why.Local{Binary: bin.path, Dir: bin.dir}
			c.results, err = why.ResultsOf(c.out, bin.path)
		}
	}
	if err != nil {
		c.remove()
		return nil, err
	}
	return c, nil
}

// remove removes the tests.
func (c *switched) remove() {
	os.RemoveAll(c.copies) // an error only wastes space
	os.Remove(c.runner.Binary)
	if c.runner.Racy != "" {
		os.Remove(c.runner.Racy)
	}
}

// compileRacy compiles the same tests with the race detector, if there is one.
func (c *switched) compileRacy(ctx context.Context) error {
	o := c.build.raced()
	if err := c.prepare(ctx, c.lab, o); err != nil {
		return err
	}
	bin, err := build(ctx, c.session, c.lab, o)
	if errors.Is(err, errNoDetector) {
		c.printf("%v\n", err)
		return nil
	}
	if err == nil {
		c.runner.Racy = bin.path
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
	if r, err := filepath.Rel(c.dir, path); err == nil && filepath.IsLocal(r) {
		return r
	}
	return path
}

// read copies the student's files and reads the copies, which are also compiled: the student may save a file
// meanwhile, and then the numbers of the statements would mean others.
func (c *switched) read() error {
	replace, err := source.ReadOverlay(c.lab.overlay, c.lab.root)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(c.copies, 0o777); err != nil {
		return fmt.Errorf("copy the program: %w", err)
	}
	var dirs []string
	for _, name := range course.Find(c.lab.name).Folders() {
		dirs = append(dirs, filepath.Join(c.lab.root, name))
	}
	if replace, err = source.Copy(dirs, replace, c.copies); err != nil {
		return fmt.Errorf("copy the program: %w", err)
	}
	c.build.overlay = filepath.Join(c.copies, "overlay.json")
	if err := source.WriteOverlay(replace, c.build.overlay); err != nil {
		return err
	}
	c.build.program, err = readProgram(c.lab.dir, replace)
	c.code = c.build.program
	return err
}

// readProgram reads the program in a folder and adds a switch to each statement.
func readProgram(dir string, overlay map[string]string) (*why.Program, error) {
	p, err := source.Read(dir, overlay)
	if err != nil {
		return nil, err
	}
	return why.NewProgram(p)
}

// switchOverlay writes an overlay with which the student's files in the folder of the lab have a switch
// at each statement, and returns its path. It includes base, another overlay, unless that is "". With the
// environment env, a process leaves out the statements at the places of without. A nil program is read first.
func (l lab) switchOverlay(base, into, without string, program *why.Program) (path string, env []string, err error) {
	replace, err := source.ReadOverlay(base, l.root)
	if err != nil {
		return "", nil, err
	}
	if program == nil {
		if program, err = readProgram(l.dir, replace); err != nil {
			return "", nil, err
		}
	}
	if without != "" {
		numbers, err := leaveout.Find(program.Statements, without)
		if err != nil {
			return "", nil, err
		}
		env = []string{leaveout.Variable + "=" + numbers}
	}
	for name, text := range program.Switched {
		path := filepath.Join(into, "switched-"+name)
		if err := os.WriteFile(path, text, 0o666); err != nil {
			return "", nil, err
		}
		replace[filepath.Join(l.dir, name)] = path
	}
	path = filepath.Join(into, "switch-overlay.json")
	return path, env, source.WriteOverlay(replace, path)
}
