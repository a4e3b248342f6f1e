package testprocess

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

	"distlabs/labrpc/course"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/switches"
	"distlabs/labrpc/tool/computer"
)

// A Binary is a lab's compiled test program.
type Binary struct {
	Path string
	Racy string   // the path of the same program with the race detector; "" if there is none
	Dir  string   // the folder of the lab, in which its tests expect to run
	Env  []string // additional environment variables
}

// Tests describes runs of tests, which usually share one process.
type Tests struct {
	Tests []string      // the names, in any order; the tests run in the binary's order
	Limit time.Duration // the real time after which the process is stopped

	// Order is what the process should do. Each test runs once for each of its Seeds, and its caller is lab by default.
	// With Files, the process makes a single run and leaves its files there, even if it passes; [Record.Results] then
	// stays empty. Otherwise it makes a row.
	order.Order

	Race    bool // with the race detector; the process ends after the first data race
	First   bool // the process ends after the first test that fails
	Live    bool // write [TraceFile] to the folder Files
	Diagram bool // fill in [Record.Diagram] and [Record.Trace] after a failure

	// For programs whose statements can be switched off (package leaveout).
	Without []int // the numbers of the statements to leave out
	Reach   bool  // fill in [Record.Reached]
}

// TraceFile is the file in Tests.Files to which the trace is written during the run.
const TraceFile = "live.jsonl"

// A Record holds the results, output and exit status of a test process.
type Record struct {
	Results []result.Result // the results of the finished runs, in order
	Reached []int           // the numbers of the statements that the tests have reached
	Diagram []byte          // the HTML diagram of the first failure
	Trace   []byte          // the trace of that failure, in the format of result.TraceFile
	Story   []string        // the steps of a failed generated run, even one that panicked; needs [Tests.Live]

	// SeenOnce reports that a generated run ended the process, but passed when it was repeated. The files in
	// Tests.Files then come from the repetition.
	SeenOnce bool

	Output string        // the standard output, in the format of -test.v
	Errors string        // the standard error output, with the runtime's reports of panics and data races
	Lines  int           // the number of lines printed; Output and Errors may omit some
	Exit   int           // the exit status; -1 if a signal has ended the process, or if it did not start
	State  string        // the exit status in words: "exit status 2", "signal: killed"
	Slow   bool          // the process was stopped at its limit
	Limit  time.Duration // the limit of real time, from [Tests.Limit]
	Used   time.Duration // the processor time used
	Took   time.Duration // the real time elapsed

	skipped map[string]int // by test; see [result.ReadSkipped]
}

// Printed returns the process's error output, followed by its standard output.
func (r *Record) Printed() string { return r.Errors + r.Output }

// List returns the names of the tests, in the order of their files.
func (b Binary) List(ctx context.Context) (tests []string, err error) {
	r, err := b.run(ctx, time.Minute, b.Env, "-test.list", "^Test")
	if err != nil {
		return nil, err
	}
	if r.Exit != 0 && !computer.ShowsCode(r.Printed()) {
		return nil, fmt.Errorf("the program exited before the first test. Either this computer blocked it, or it "+
			"exited in an init function or while initialising a package-level variable: %s\n%s",
			r.State, strings.TrimSpace(r.Printed()))
	}
	if r.Exit != 0 {
		return nil, fmt.Errorf("the program exited before the first test, in an init function or while initialising "+
			"a package-level variable: %s\n%s",
			r.State, strings.TrimSpace(r.Printed()))
	}
	for line := range strings.Lines(r.Output) {
		if strings.HasPrefix(line, "Test") {
			tests = append(tests, strings.TrimSpace(line))
		}
	}
	return tests, nil
}

// testInOneProcess is like [Binary.Test], but leaves the skipped runs to its caller.
func (b Binary) testInOneProcess(ctx context.Context, t Tests) (*Record, error) {
	scratch, err := os.MkdirTemp("", "lab-tests-")
	if err != nil {
		return nil, fmt.Errorf("cannot run the tests: %w", err)
	}
	defer os.RemoveAll(scratch)
	if t.Race {
		b.Path = b.Racy
	}
	row, reached := filepath.Join(scratch, rowFile), filepath.Join(scratch, "reached")
	o := t.order(scratch)
	env := slices.Concat(b.Env, o.Env())
	if t.Without != nil {
		env = append(env, Without(t.Without))
	}
	if t.Reach {
		env = append(env, switches.Reached+"="+reached)
	}
	if t.Race {
		env = append(env, raceOptions+"1")
	}
	limit := t.Limit
	if t.Files != "" { // the process has its own timeout, so this limit only ends one that hangs
		limit += 10 * time.Second
	}
	start := func() (*Record, error) { return b.run(ctx, limit, env, append(t.selection(), o.Args()...)...) }
	r, err := untilShown(filepath.Join(scratch, journalFile), min(t.Limit, maxShortening), start)
	if err != nil {
		return nil, err
	}
	r.Limit = t.Limit
	if r.Results, err = result.ReadAll(row); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if r.skipped, err = result.ReadSkipped(row); err != nil {
		return nil, err
	}
	if t.Reach {
		text, err := os.ReadFile(reached)
		if err != nil && !(r.Slow && errors.Is(err, fs.ErrNotExist)) {
			return nil, fmt.Errorf("cannot read the test coverage data: %w", err)
		}
		r.Reached = Reached(text)
	}
	if t.Diagram {
		if err := r.readDiagram(scratch); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// The files in the scratch folder of a process.
const (
	rowFile     = "row"
	journalFile = "journal"
)

// maxShortening is the time after which no new process is started to shorten a generated run.
const maxShortening = 20 * time.Second

// untilShown starts a process. If a generated run ends it by a panic, further processes shorten this run, and the last
// one repeats the short run. It returns the last process's record, or the first one's if the run does not panic again.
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

// order returns the complete order for a process, which may write to the folder scratch.
func (t Tests) order(scratch string) order.Order {
	o := t.Order
	if t.Files == "" {
		o.Mode, o.Results = order.Row, filepath.Join(scratch, rowFile)
	}
	if t.Race {
		o.Processors = course.Processors(true)
	}
	if t.Diagram {
		o.Files = scratch
	}
	if t.Live {
		o.Trace, o.Journal = filepath.Join(t.Files, TraceFile), filepath.Join(scratch, journalFile)
	}
	return o
}

// selection returns the arguments for package testing.
func (t Tests) selection() []string {
	var timeout time.Duration
	if t.Files != "" {
		timeout = t.Limit // the process then prints all goroutines
	}
	return []string{
		"-test.run=^(" + strings.Join(t.Tests, "|") + ")$",
		fmt.Sprint("-test.count=", max(1, len(t.Seeds))),
		fmt.Sprint("-test.timeout=", timeout),
		fmt.Sprint("-test.failfast=", t.First),
		"-test.v",
		"-test.paniconexit0",
	}
}

// raceStatus is the exit status after a data race.
const raceStatus = 66

// raceOptions configures the race detector, and must be followed by 0 or 1. Without atexit_sleep_ms, each process
// would sleep for a second.
var raceOptions = fmt.Sprintf("GORACE=atexit_sleep_ms=0 exitcode=%d halt_on_error=", raceStatus)

// Without returns the environment setting, as NAME=VALUE, that leaves out the statements with these numbers.
func Without(numbers []int) string {
	return switches.Variable + "=" + strings.Trim(strings.ReplaceAll(fmt.Sprint(numbers), " ", ","), "[]")
}

// environment returns the environment of every local test process.
func environment(further ...string) []string {
	usual := order.Order{By: order.Lab, Processors: course.Processors(false)}
	return slices.Concat(os.Environ(), usual.Env(), []string{raceOptions + "0"}, further)
}

// interruptedStatus is the exit status on Windows of a process that Ctrl-C has ended. On other systems it is -1.
const interruptedStatus = 0xC000013A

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
	if r.Exit == -1 || uint32(r.Exit) == interruptedStatus {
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
		return nil, fmt.Errorf("cannot run the tests: %w", err)
	}
	return r, nil
}

// ended records how the process ended.
func (r *Record) ended(s *os.ProcessState) {
	r.Exit, r.State, r.Used = s.ExitCode(), s.String(), s.UserTime()+s.SystemTime()
}

// Reached parses the file in which a process logs the statements that it reaches. It returns their numbers, sorted
// and without duplicates.
func Reached(text []byte) (numbers []int) {
	for line := range strings.Lines(string(text)) {
		if n, err := strconv.Atoi(strings.TrimSpace(line)); err == nil { // the last line may be incomplete
			numbers = append(numbers, n)
		}
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// readDiagram reads the diagram and the trace of the first failure from below a folder. Several subtests may have left
// theirs, in folders with random names.
func (r *Record) readDiagram(dir string) error {
	first := slices.IndexFunc(r.Results, func(result result.Result) bool { return !result.Passed })
	return filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.Name() != result.HTMLFile {
			return err
		}
		folder := filepath.Dir(path)
		if first >= 0 {
			own, err := result.Read(filepath.Join(folder, result.File))
			if err != nil || own.Test != r.Results[first].Test || own.Seed != r.Results[first].Seed {
				return nil // another run's, or one that a panic has left incomplete
			}
		}
		if r.Diagram, err = os.ReadFile(path); err != nil {
			return err
		}
		if r.Trace, err = os.ReadFile(filepath.Join(folder, result.TraceFile)); errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
}
