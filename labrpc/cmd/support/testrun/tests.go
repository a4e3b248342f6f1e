package testrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/switches"
)

// A Binary is the compiled tests of a lab.
type Binary struct {
	Path string
	Racy string   // the same with the race detector; "" if there is none
	Dir  string   // the folder of the lab, in which its tests expect to run
	Env  []string // further environment variables
}

// Tests describes a process that runs tests, one after the other.
type Tests struct {
	Tests []string      // in any order; they run in that of the binary
	Seeds []uint64      // each test runs once with each of them; without any, once with its usual seed
	Limit time.Duration // of real time, after which the process is stopped

	// How the tests run.
	Race     bool   // with the race detector; the process ends after the first data race
	Pauses   bool   // goroutines stop between critical sections, in tests that allow it
	RealTime bool   // in real time instead of virtual time
	All      bool   // continue after violations of rules; the results have all of them
	First    bool   // the process ends after the first test that fails
	Budget   string // the limits of each run, for the flag -sim.budget; "" means those of the test

	// Statements of a program with switches (package leaveout).
	Without []int // the numbers of those that are left out
	Reach   bool  // the report has those that the tests reach

	// What the process leaves.
	Files   string // a folder for the files of a single run, also if it passes; then the report has no Results
	Live    bool   // write TraceFile there
	Watch   bool   // a failure shows the student's variables
	Logs    bool   // the output has the lines of Env.Logf
	Diagram bool   // the record has the diagram and the trace of a failure
}

// TraceFile is a file in [Tests.Files]: the trace, written while the run happens.
const TraceFile = "live.jsonl"

// A Record is what a process of tests has left.
type Record struct {
	Results []simtest.Result // of the runs that have ended, in their order
	Reached []int            // the numbers of the statements that the tests have reached
	Diagram []byte           // of the last failure, as a page
	Trace   []byte           // of the same failure, as in simtest.TraceFile
	Story   []string         // of the generated run that has failed, also if it has ended the process; only with Live

	// SeenOnce means that a generated run has ended the process, but not when it was repeated. The files in
	// [Tests.Files] are those of a repetition.
	SeenOnce bool

	Output string        // what the tests have printed, as with -test.v
	Errors string        // what the Go runtime has printed, such as a panic that has ended the process, or data races
	Lines  int           // the number of lines that it has printed; Output and Errors may have only some of them
	Exit   int           // the exit status; -1 if a signal has ended the process, or if it did not start
	State  string        // the same in words: "exit status 2", "signal: killed"
	Slow   bool          // the process was stopped at its limit
	Limit  time.Duration // that of the tests
	Used   time.Duration // its processor time
	Took   time.Duration // its real time
}

// Printed returns all that the process has printed.
func (r *Record) Printed() string { return r.Errors + r.Output }

// List returns the names of the tests, in the order of their files.
func (b Binary) List(ctx context.Context) (tests []string, err error) {
	r, err := b.run(ctx, time.Minute, b.Env, "-test.list", "^Test")
	if err != nil {
		return nil, err
	}
	if r.Exit != 0 {
		return nil, fmt.Errorf("the program ended before the first test, "+
			"in an init function or the value of a package-level variable: %s\n%s",
			r.State, strings.TrimSpace(r.Printed()))
	}
	for line := range strings.Lines(r.Output) {
		if strings.HasPrefix(line, "Test") {
			tests = append(tests, strings.TrimSpace(line))
		}
	}
	return tests, nil
}

// Test runs tests. It returns an error only if the process cannot be started, if its files cannot be read, or if
// ctx ends.
func (b Binary) Test(ctx context.Context, t Tests) (*Record, error) {
	scratch, err := os.MkdirTemp("", "lab-tests-")
	if err != nil {
		return nil, fmt.Errorf("run the tests: %w", err)
	}
	defer os.RemoveAll(scratch)
	if t.Race {
		b.Path = b.Racy
	}
	row, reached := filepath.Join(scratch, "row"), filepath.Join(scratch, "reached")
	env := slices.Clip(b.Env)
	if t.Without != nil {
		env = append(env, Without(t.Without))
	}
	if t.Reach {
		env = append(env, switches.Reached+"="+reached)
	}
	if t.Race {
		env = append(env, detector+"1")
	}
	limit := t.Limit
	if t.Files != "" { // the process ends itself; otherwise it does not react any more
		limit += 10 * time.Second
	}
	start := func() (*Record, error) { return b.run(ctx, limit, env, t.args(row, scratch)...) }
	r, err := untilShown(filepath.Join(scratch, journalFile), min(t.Limit, mostShortening), start)
	if err != nil {
		return nil, err
	}
	r.Limit = t.Limit
	if r.Results, err = simtest.ReadRow(row); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if t.Reach {
		text, err := os.ReadFile(reached)
		if err != nil && !(r.Slow && errors.Is(err, fs.ErrNotExist)) {
			return nil, fmt.Errorf("read which statements the tests have reached: %w", err)
		}
		r.Reached = Reached(text)
	}
	if t.Diagram {
		if r.Diagram, err = fileIn(scratch, simtest.HTMLFile); err != nil {
			return nil, err
		}
		if r.Trace, err = fileIn(scratch, simtest.TraceFile); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// journalFile is the file of the flag -sim.journal.
const journalFile = "journal"

// mostShortening is the time after which no further process continues to shorten a generated run.
const mostShortening = 20 * time.Second

// untilShown starts a process. If a generated run ends it by a panic, further processes shorten this run, and the last
// one repeats the short run. The result is that of the last process, or of the first if the run does not panic again.
func untilShown(journal string, limit time.Duration, start func() (*Record, error)) (*Record, error) {
	var first *Record
	for began := time.Now(); ; {
		r, err := start()
		if err != nil {
			return nil, err
		}
		first = cmp.Or(first, r)
		if r != first && r.Exit == 0 {
			first.SeenOnce = true
			return first, nil
		}
		var unfinished bool
		r.Story, unfinished, err = simtest.ReadStory(journal)
		if err != nil || !unfinished || r.Exit != explore.Interrupted || time.Since(began) > limit {
			return r, err
		}
	}
}

// args returns the arguments of the process.
func (t Tests) args(row, scratch string) []string {
	args := []string{
		"-test.run", "^(" + strings.Join(t.Tests, "|") + ")$",
		"-test.count", strconv.Itoa(max(1, len(t.Seeds))),
		"-test.cpu", "1",
		"-test.v",
		"-test.paniconexit0",
	}
	add := func(yes bool, more ...string) {
		if yes {
			args = append(args, more...)
		}
	}
	add(t.Files == "", "-test.timeout", "0", "-sim.row", row)
	// At the limit, the process prints all goroutines.
	add(t.Files != "", "-test.timeout", t.Limit.String(), "-test.artifacts", "-test.outputdir", t.Files)
	add(t.Budget != "", "-sim.budget", t.Budget)
	add(t.First, "-test.failfast")
	add(t.Seeds != nil, "-sim.seed", join(t.Seeds))
	add(t.RealTime, "-sim.realtime")
	add(t.Pauses, "-sim.pauses")
	add(t.Watch, "-sim.watch")
	add(t.Logs, "-sim.log")
	add(t.All, "-sim.all")
	add(t.Diagram, "-test.artifacts", "-test.outputdir", scratch)
	add(t.Live, "-sim.trace", filepath.Join(t.Files, TraceFile))
	add(t.Live, "-sim.journal", filepath.Join(scratch, journalFile))
	return args
}

// raced is the exit status after a data race.
const raced = 66

// detector has the settings of the race detector. Without the first, each process would sleep for a second.
var detector = fmt.Sprintf("GORACE=atexit_sleep_ms=0 exitcode=%d halt_on_error=", raced)

// Without returns the environment variable that leaves statements out.
func Without(numbers []int) string { return switches.Variable + "=" + join(numbers) }

func join[T any](numbers []T) string {
	return strings.Trim(strings.ReplaceAll(fmt.Sprint(numbers), " ", ","), "[]")
}

// environment returns the environment of every process of tests on this computer.
func environment(further ...string) []string {
	return append(append(os.Environ(), "GOMAXPROCS=1", detector+"0"), further...)
}

// interrupted is the exit status on Windows of a process that Ctrl-C has ended. On other systems it is -1.
const interrupted = 0xC000013A

// run runs a process with these arguments until it ends, or until a limit of real time.
func (b Binary) run(ctx context.Context, limit time.Duration, env []string, args ...string) (*Record, error) {
	limited, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	cmd := exec.CommandContext(limited, b.Path, args...)
	cmd.Dir = b.Dir
	cmd.Env = environment(env...)
	cmd.WaitDelay = 2 * time.Second
	var out, errs Output
	cmd.Stdout, cmd.Stderr = &out, &errs
	began := time.Now()
	err := cmd.Run()
	r := &Record{
		Output: out.String(),
		Errors: errs.String(),
		Lines:  out.Lines() + errs.Lines(),
		Exit:   -1,
		Took:   time.Since(began),
	}
	if s := cmd.ProcessState; s != nil { // otherwise it did not start, for example because no time was left
		r.ended(s)
	}
	if r.Exit == -1 || uint32(r.Exit) == interrupted {
		select { // Ctrl-C may reach the tests before this program
		case <-limited.Done():
		case <-time.After(200 * time.Millisecond):
		}
	}
	var exit *exec.ExitError
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case limited.Err() != nil:
		r.Slow = true
	case err != nil && !errors.As(err, &exit) && !errors.Is(err, exec.ErrWaitDelay):
		return nil, fmt.Errorf("run the tests: %w", err)
	}
	return r, nil
}

// ended adds how the process has ended.
func (r *Record) ended(s *os.ProcessState) {
	r.Exit, r.State, r.Used = s.ExitCode(), s.String(), s.UserTime()+s.SystemTime()
}

// Reached returns the numbers of the statements that a process has reached, from the file that it has written.
func Reached(text []byte) (numbers []int) {
	for line := range strings.Lines(string(text)) {
		if n, err := strconv.Atoi(strings.TrimSpace(line)); err == nil { // the last line may be incomplete
			numbers = append(numbers, n)
		}
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// fileIn returns the text of a file that a failed run has left below a folder, or nil.
func fileIn(dir, name string) (text []byte, err error) {
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.Name() == name {
			text, err = os.ReadFile(path)
		}
		return err
	})
	return text, err
}
