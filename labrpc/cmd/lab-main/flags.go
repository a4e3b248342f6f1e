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

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/course"
)

// buildFlags are the flags for compiling tests.
type buildFlags struct {
	race    *bool // nil if not given
	overlay string
	without string // the places of statements that are left out
	pkg     string
}

func (o *buildFlags) define(fs *flag.FlagSet) {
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

// defineRun defines the flags of the commands that run tests with one seed.
func defineRun(fs *flag.FlagSet, o *run.Options) {
	defineSeed(fs, o, oneSeed)
	definePauses(fs, o)
	defineProcesses(fs, o)
}

// The descriptions of the flag -seed.
const (
	oneSeed   = "run with `SEED` (default: computed from the test's name)"
	firstSeed = "start with `SEED` and count up (default: 1)"
)

func defineSeed(fs *flag.FlagSet, o *run.Options, usage string) {
	fs.Func("seed", usage, func(s string) error {
		seed, err := strconv.ParseUint(s, 10, 64)
		if err != nil {
			return errors.New("the seed must be a whole number from 0 to 18446744073709551615")
		}
		o.Seed = &seed
		return nil
	})
}

func definePauses(fs *flag.FlagSet, o *run.Options) {
	fs.BoolVar(&o.Pauses, "pauses", false, "pause goroutines between critical sections, if the lab supports it; "+
		"this turns off the rules that depend on timing")
}

// firstSeedOf returns the seed from which a command counts up.
func firstSeedOf(o run.Options) uint64 {
	if o.Seed != nil {
		return *o.Seed
	}
	return 1
}

// usualLimit is the real time after which a test is stopped.
const usualLimit = 2 * time.Minute

// defineProcesses defines the flags of the commands that start one process for each run.
func defineProcesses(fs *flag.FlagSet, o *run.Options) {
	fs.BoolVar(&o.Realtime, "realtime", false, "run in real time instead of virtual time")
	fs.IntVar(&o.Jobs, "jobs", runtime.NumCPU(), "run `N` tests in parallel")
	fs.DurationVar(&o.Limit, "limit", usualLimit, "stop a test after `DURATION` of real time")
}

// ignoreRunFlags accepts those flags of [defineRun] that the command has not defined. A student can then
// replace "replay" by another command in a printed command line.
func ignoreRunFlags(fs *flag.FlagSet) {
	all := newFlags("")
	defineRun(all, new(run.Options))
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

// find returns the named lab, and the options for compiling its tests.
func (o *buildFlags) find(s session, name string) (lab.Lab, build.Options, error) {
	l, err := s.findTested(name, o.overlay)
	l.Without = o.without
	return l, build.Options{Race: o.race != nil && *o.race, Dir: s.workspace.Path(o.pkg)}, err
}

// compile finds a lab and compiles its tests.
func (o *buildFlags) compile(ctx context.Context, s session, name string) (*build.Suite, error) {
	l, options, err := o.find(s, name)
	if err != nil {
		return nil, err
	}
	return s.builder.Build(ctx, l, options)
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
	fs.StringVar(&s.workspace.Course, "course", s.workspace.Course, usage)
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
