package simtest

import (
	"cmp"
	"flag"
	"fmt"
	"hash/fnv"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"
)

// SeedVariable is the environment variable with the default of -sim.seed. The grader sets it, because other accounts can
// read a command line.
const SeedVariable = "DISTLABS_GRADED_SEEDS"

// A wrong value is reported by each test, in one sentence. An error of package flag
// would print the descriptions of all flags.
var (
	seedFlag = flag.String("sim.seed", os.Getenv(SeedVariable),
		"the random seed (default: derived from the test's name; with -count, later runs use 1, 2, 3 and so on); "+
			"with -sim.row, give one seed per run, as in 7,9,12 or TestX=7,9,TestY=12")
	realFlag  = flag.Bool("sim.realtime", false, "use real time in tests that support it")
	traceFlag = flag.String("sim.trace", "",
		"stream the run's events to this `file` as JSON lines")
	logFlag = flag.Bool("sim.log", false, "also print Env.Logf output")
	rowFlag = flag.String("sim.row", "",
		"with -test.count: run all seeds given by -sim.seed, and append each result to this `file` as a line of "+
			"JSON")
	debugFlag = flag.Bool("sim.debug", false,
		"disable real-time limits so that you can use a debugger (not needed on Linux, where debuggers are detected "+
			"automatically)")
	allFlag = flag.Bool("sim.all", false,
		"keep going after a violation and list every violated rule in the result; the first violation is reported as "+
			"the failure. If a run hangs, the remaining tests are skipped")
	budgetFlag = flag.String("sim.budget", "",
		"the `limits` for each run, as in virtual=600s,real=60s,events=5000000 (each is optional)")
)

// Limits are the limits of a run. Zero means the default.
type Limits struct {
	Virtual time.Duration // the limit of virtual time; default 10 minutes
	Real    time.Duration // the limit of real time; default 60 s, and at most 10 s for a run in real time
	Events  int64         // the limit of events; default 5 million
}

var defaultLimits = Limits{Virtual: 10 * time.Minute, Real: time.Minute, Events: 5_000_000}

// wallClock limits a run in real time, unless -sim.budget is set.
const wallClock = 10 * time.Second

func (l Limits) over(base Limits) Limits {
	return Limits{
		Virtual: cmp.Or(l.Virtual, base.Virtual),
		Real:    cmp.Or(l.Real, base.Real),
		Events:  cmp.Or(l.Events, base.Events),
	}
}

// limitsOf returns the limits of a run. The flag takes precedence over the test, and the test over the defaults.
func limitsOf(test Limits) (Limits, error) {
	l := test.over(defaultLimits)
	if *realFlag {
		l.Real = min(l.Real, wallClock)
	}
	given, err := parseLimits(*budgetFlag)
	if err != nil {
		return Limits{}, fmt.Errorf("-sim.budget=%s: %w", *budgetFlag, err)
	}
	return given.over(l), nil
}

func parseLimits(s string) (l Limits, err error) {
	if s == "" {
		return l, nil
	}
	for part := range strings.SplitSeq(s, ",") {
		name, value, _ := strings.Cut(part, "=")
		switch name {
		case "virtual":
			l.Virtual, err = parseDuration(part, value)
		case "real":
			l.Real, err = parseDuration(part, value)
		case "events":
			if l.Events, err = strconv.ParseInt(value, 10, 64); err != nil || l.Events <= 0 {
				err = fmt.Errorf("%q must give a positive number of events, such as events=5000000", part)
			}
		default:
			err = fmt.Errorf("%q must be virtual=DURATION, real=DURATION or events=NUMBER", part)
		}
		if err != nil {
			return Limits{}, err
		}
	}
	return l, nil
}

func parseDuration(part, value string) (time.Duration, error) {
	d, err := time.ParseDuration(value)
	if err != nil || d <= 0 {
		return 0, fmt.Errorf("%q must give a positive duration, such as 90s or 10m", part)
	}
	return d, nil
}

// seedFor returns the seed of the run that t makes. It skips or fails t if no run is possible.
func seedFor(t *testing.T) uint64 {
	t.Helper()
	skipIfCrowded(t)
	seed, err := seedOf(t)
	if err != nil {
		t.Fatal(err)
	}
	if followed != nil && *seedFlag == "" {
		seed = followed.Seed
	}
	return seed
}

// seedOf returns the seed of a run. In a row, each run of a test has its own seed, and
// runs without one are skipped.
func seedOf(t *testing.T) (uint64, error) {
	given, err := givenSeeds(t.Name())
	if err != nil {
		return 0, err
	}
	if len(given) == 0 && *rowFlag == "" && followed == nil {
		return seedOfRepetition(t), nil
	}
	if len(given) == 0 {
		given = []uint64{seedOfName(t.Name())}
	}
	if *rowFlag == "" {
		if len(given) > 1 {
			return 0, fmt.Errorf("-sim.seed=%s has several seeds, which requires -sim.row and -test.count", *seedFlag)
		}
		return given[0], nil
	}
	place := placeOf(t)
	if place >= len(given) {
		t.Skipf("-sim.seed has no seed for run %d of this test", place+1)
	}
	return given[place], nil
}

// givenSeeds returns the seeds of -sim.seed for a test: the seeds after its name, and the seeds before any name.
func givenSeeds(test string) (seeds []uint64, err error) {
	if *seedFlag == "" {
		return nil, nil
	}
	test, _, _ = strings.Cut(test, "/")
	mine := true
	for s := range strings.SplitSeq(*seedFlag, ",") {
		if name, first, named := strings.Cut(s, "="); named {
			mine, s = name == test, first
		}
		seed, err := strconv.ParseUint(s, 10, 64)
		if err != nil {
			return nil, fmt.Errorf("-sim.seed=%s is not a number from 0 to 2^64-1", *seedFlag)
		}
		if mine {
			seeds = append(seeds, seed)
		}
	}
	return seeds, nil
}

// seedOfName returns a seed that depends only on the name of the test, so that a plain
// "go test" repeats its runs.
func seedOfName(test string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(test))
	return h.Sum64() % 1_000_000
}
