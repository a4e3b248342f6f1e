package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime"
	"strconv"
	"strings"
	"time"

	"distlabs/labrpc/cmd/support/why"
)

// buildOptions are the flags for compiling tests.
type buildOptions struct {
	race    *bool // nil if not given
	overlay string
	without string // the places of statements that are left out
	pkg     string
	debug   bool         // compile for a debugger
	program *why.Program // compile the switches of this program; nil if it has none, or is read for without
}

func (o *buildOptions) define(fs *flag.FlagSet) {
	fs.BoolFunc("race", "run the tests only with the race detector (default: \"lab test\" runs them without it first, "+
		"and if all have passed, with it and with other seeds)", func(s string) error {
		yes, err := strconv.ParseBool(s)
		o.race = &yes
		return err
	})
	defineOverlay(fs, &o.overlay)
	fs.StringVar(&o.without, "without", "", "leave out the statement at this `place`, such as raft.go:57 (see lab why)")
	fs.StringVar(&o.pkg, "package", "", "the `folder` of the tests (default: that of the lab)")
}

func defineOverlay(fs *flag.FlagSet, overlay *string) {
	fs.StringVar(overlay, "overlay", "", "replace source files as described in this `file` (see -overlay in go help build)")
}

// raced returns the options for the race detector.
func (o buildOptions) raced() buildOptions {
	yes := true
	o.race = &yes
	return o
}

// runOptions are the flags for runs of tests.
type runOptions struct {
	seed     *uint64 // nil for the default
	realtime bool
	pauses   bool // see the flag -sim.pauses of package simtest
	jobs     int
	limit    time.Duration // of real time
	verbose  bool          // print the output of each test, with the lines of Env.Logf
	again    bool          // the tests have passed without the race detector
}

func (o *runOptions) define(fs *flag.FlagSet) {
	fs.Func("seed", "the seed `N` of the run (default: computed from the test's name)", func(s string) error {
		seed, err := strconv.ParseUint(s, 10, 64)
		if err != nil {
			return errors.New("a seed is a whole number from 0 to 18446744073709551615")
		}
		o.seed = &seed
		return nil
	})
	fs.BoolVar(&o.realtime, "realtime", false, "run in real time instead of virtual time")
	fs.BoolVar(&o.pauses, "pauses", false, "where the lab allows it, let goroutines stop between critical sections; "+
		"then only rules count that do not depend on time")
	fs.IntVar(&o.jobs, "jobs", runtime.NumCPU(), "the number of tests that run at the same time")
	fs.DurationVar(&o.limit, "limit", 2*time.Minute, "stop a test after this much real time")
}

// defineForSchedules defines the flags of the commands that run schedules. They accept those of the other commands, but
// ignore and hide those that are about the runs of tests.
func (o *runOptions) defineForSchedules(fs *flag.FlagSet) {
	o.define(fs)
	for _, name := range []string{"realtime", "pauses", "jobs", "limit"} {
		fs.Lookup(name).Usage = hidden
	}
}

// hidden is the description of flags that the help leaves out.
const hidden = ""

// compile finds a lab and compiles its tests.
func (o *buildOptions) compile(ctx context.Context, s session, name string) (lab, *binary, error) {
	l, err := findTested(s, name, o.overlay)
	if err != nil {
		return lab{}, nil, err
	}
	o.overlay, l.without = l.overlay, o.without
	bin, err := build(ctx, s, l, *o)
	return l, bin, err
}

// newFlags returns the flag set of a command. It prints nothing itself, so that an error
// is one line.
func newFlags(name string) *flag.FlagSet {
	fs := flag.NewFlagSet(name, flag.ContinueOnError)
	fs.SetOutput(io.Discard)
	fs.Usage = func() {}
	return fs
}

// help prints the description of a command and its flags.
func help(s session, fs *flag.FlagSet) {
	for _, c := range commands() {
		if c.name == fs.Name() {
			s.printf("Usage: lab %s %s\n\n%s%s.\n\n", c.name, c.args, strings.ToUpper(c.what[:1]), c.what[1:])
		}
	}
	shown := flag.NewFlagSet(fs.Name(), flag.ContinueOnError)
	shown.SetOutput(s.out)
	fs.VisitAll(func(f *flag.Flag) {
		if f.Usage != hidden {
			shown.Var(f.Value, f.Name, f.Usage)
			shown.Lookup(f.Name).DefValue = f.DefValue
		}
	})
	shown.PrintDefaults()
}

func (s *session) defineCourse(fs *flag.FlagSet) {
	fs.StringVar(&s.course, "course", s.course, "the `folder` of the course (default: the one that contains the working directory)")
}

// parse parses flags before, between and after the names, and returns the names. Their
// number must be between least and most. All commands have the flag -course, which it
// stores in s.
func parse(s *session, fs *flag.FlagSet, args []string, least, most int, usage string) ([]string, error) {
	s.defineCourse(fs)
	var names []string
	for {
		if err := fs.Parse(args); err != nil {
			if errors.Is(err, flag.ErrHelp) {
				help(*s, fs)
			}
			return nil, err
		}
		if fs.NArg() == 0 {
			break
		}
		names = append(names, fs.Arg(0))
		args = fs.Args()[1:]
	}
	if len(names) < least {
		return nil, fmt.Errorf("an argument is missing; usage: %s", usage)
	}
	if len(names) > most {
		return nil, fmt.Errorf("unexpected argument %q; usage: %s", names[most], usage)
	}
	return names, nil
}
