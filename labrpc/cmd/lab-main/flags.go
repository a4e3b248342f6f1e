package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime"
	"strconv"
	"time"

	"distlabs/labrpc/course"
	"distlabs/labrpc/tool/why"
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
	const race = "use the race detector in every run, or never with -race=false; " +
		"either setting makes lab test skip other seeds and random schedules (default: only lab test uses the " +
		"detector, after the tests pass)"
	fs.BoolFunc("race", race, func(s string) error {
		yes, err := strconv.ParseBool(s)
		o.race = &yes
		return err
	})
	defineOverlay(fs, &o.overlay)
	fs.StringVar(&o.without, "without", "", "leave out the statement at `FILE:LINE` (see lab why)")
	fs.StringVar(&o.pkg, "package", "", "use the tests in `FOLDER` instead of the lab's tests")
}

func defineOverlay(fs *flag.FlagSet, overlay *string) {
	fs.StringVar(overlay, "overlay", "", "replace source files as described in `FILE` (see go help build)")
}

// raced returns the options for the race detector.
func (o buildOptions) raced() buildOptions {
	yes := true
	o.race = &yes
	return o
}

// runOptions are the flags for runs of tests.
type runOptions struct {
	seed         *uint64 // nil for the default
	realtime     bool
	pauses       bool // see the flag -sim.pauses of package simtest
	jobs         int
	limit        time.Duration // the real time after which a test is stopped
	verbose      bool          // print the output of each test, with the lines of Env.Logf
	passedBefore bool          // the tests have passed without the race detector
}

// define defines the flags of the commands that run tests with one seed.
func (o *runOptions) define(fs *flag.FlagSet) {
	o.defineSeed(fs, oneSeed)
	o.definePauses(fs)
	o.defineProcesses(fs)
}

// The descriptions of the flag -seed.
const (
	oneSeed   = "run with `SEED` (default: computed from the test's name)"
	firstSeed = "start with `SEED` and count up (default: 1)"
)

func (o *runOptions) defineSeed(fs *flag.FlagSet, usage string) {
	fs.Func("seed", usage, func(s string) error {
		seed, err := strconv.ParseUint(s, 10, 64)
		if err != nil {
			return errors.New("the seed must be a whole number from 0 to 18446744073709551615")
		}
		o.seed = &seed
		return nil
	})
}

func (o *runOptions) definePauses(fs *flag.FlagSet) {
	fs.BoolVar(&o.pauses, "pauses", false, "pause goroutines between critical sections, if the lab supports it; "+
		"this turns off the rules that depend on timing")
}

// usualLimit is the real time after which a test is stopped.
const usualLimit = 2 * time.Minute

// defineProcesses defines the flags of the commands that start one process for each run.
func (o *runOptions) defineProcesses(fs *flag.FlagSet) {
	fs.BoolVar(&o.realtime, "realtime", false, "run in real time instead of virtual time")
	fs.IntVar(&o.jobs, "jobs", runtime.NumCPU(), "run `N` tests in parallel")
	fs.DurationVar(&o.limit, "limit", usualLimit, "stop a test after `DURATION` of real time")
}

// ignoreRunFlags accepts those flags of [runOptions.define] that the command has not defined. A student can then
// replace "replay" by another command in a printed command line.
func ignoreRunFlags(fs *flag.FlagSet) {
	all := newFlags("")
	new(runOptions).define(all)
	all.VisitAll(func(f *flag.Flag) {
		if fs.Lookup(f.Name) == nil {
			placeholder, _ := flag.UnquoteUsage(f)
			fs.Var(ignored{isBool: placeholder == ""}, f.Name, "")
		}
	})
}

// ignored is the [flag.Value] of a flag that has no effect: it discards its argument. The help omits only these flags.
type ignored struct{ isBool bool }

func (ignored) String() string { return "" }

func (ignored) Set(string) error { return nil }

func (i ignored) IsBoolFlag() bool { return i.isBool }

// compile finds a lab and compiles its tests.
func (o *buildOptions) compile(ctx context.Context, s session, name string) (lab, *binary, error) {
	l, err := findTested(s, name, o.overlay)
	if err != nil {
		return lab{}, nil, err
	}
	o.overlay = l.overlay
	l.without = o.without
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

// parseFlags parses the flags before the first other argument. For -h, it returns a [helpRequest].
func parseFlags(fs *flag.FlagSet, args []string) error {
	err := fs.Parse(args)
	if errors.Is(err, flag.ErrHelp) {
		return helpRequest{flags: fs}
	}
	return err
}

func (s *session) defineCourse(fs *flag.FlagSet) {
	usage := "use the course in `FOLDER` instead of the current one; " + course.Variable + " sets the default"
	fs.StringVar(&s.course, "course", s.course, usage)
}

// defineParts adds -parts, which is the grader's spelling, to a command that has -part.
func defineParts(fs *flag.FlagSet) {
	if fs.Lookup("part") != nil {
		fs.Func("parts", "the same as -part `PART`", func(list string) error { return fs.Set("part", list) })
	}
}

// parse parses flags before, between and after the names, and returns the names. Their
// number must be between least and most. It also defines the flag -course, and stores its value in s.
func parse(s *session, fs *flag.FlagSet, args []string, least, most int, usage string) ([]string, error) {
	s.defineCourse(fs)
	defineParts(fs)
	var names []string
	for {
		if err := parseFlags(fs, args); err != nil {
			return nil, err
		}
		if fs.NArg() == 0 {
			break
		}
		names = append(names, fs.Arg(0))
		args = fs.Args()[1:]
	}
	if len(names) < least {
		return nil, fmt.Errorf("missing argument; usage: %s", usage)
	}
	if len(names) > most {
		return nil, fmt.Errorf("unexpected argument %q; usage: %s", names[most], usage)
	}
	return names, nil
}
