package racetest

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
)

var (
	processes = flag.Int("race.processes", 0,
		"number of processes for each program with a race, in each setting; 0 repeats it until there is a report")
	cleanSeeds = flag.Int("race.clean", 4, "number of seeds for the programs without a race")
	sameSeeds  = flag.Int("race.same", 3, "number of seeds with which runs are compared")
	sameRuns   = flag.Int("race.runs", 2, "number of runs for each of these seeds")
)

// programs is the folder of the programs, and racy the path of their package.
const (
	programs = "testdata/racy"
	racy     = "distlabs/labrpc/testsupport/racetest/testdata/racy."
)

// binaries are the programs, compiled with and without the race detector.
type binaries struct{ race, plain string }

var compiled struct {
	sync.Once
	binaries
	dir string
	err error
}

func TestMain(m *testing.M) {
	code := m.Run()
	os.RemoveAll(compiled.dir)
	os.Exit(code)
}

// compile compiles the programs once and returns them. It skips the test if Go has
// no race detector here, or with -short.
func compile(t *testing.T) binaries {
	t.Helper()
	if testing.Short() {
		t.Skip("runs many processes")
	}
	compiled.Do(func() {
		c := &compiled
		if c.dir, c.err = os.MkdirTemp("", "racetest"); c.err != nil {
			return
		}
		c.race, c.plain = filepath.Join(c.dir, "race.exe"), filepath.Join(c.dir, "plain.exe")
		c.err = errors.Join(
			goTest("-race", "-c", "-o", c.race, "./"+programs),
			goTest("-c", "-o", c.plain, "./"+programs))
	})
	if err := compiled.err; err != nil {
		text := err.Error()
		if strings.Contains(text, "-race is not supported") || strings.Contains(text, "-race requires cgo") {
			t.Skip(err)
		}
		t.Fatal(err)
	}
	return compiled.binaries
}

func goTest(args ...string) error {
	out, err := exec.Command("go", append([]string{"test", "-vet=off"}, args...)...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("go test %s: %w\n%s", strings.Join(args, " "), err, out)
	}
	return nil
}

// A job is a process that runs some of the programs.
type job struct {
	binary  string
	pattern string
	procs   int      // GOMAXPROCS
	args    []string // additional arguments
	env     []string // additional environment variables
}

// An outcome is the result of a process.
type outcome struct {
	output string
	failed bool
	races  []report
}

// run runs the process for at most two minutes.
func (j job) run(t *testing.T) outcome {
	timeout := 2 * time.Minute
	args := append([]string{"-test.run", j.pattern, "-test.timeout", timeout.String()}, j.args...)
	cmd := exec.Command(j.binary, args...)
	cmd.Dir = programs
	cmd.Env = append(os.Environ(), fmt.Sprintf("GOMAXPROCS=%d", j.procs), "GORACE=atexit_sleep_ms=0 halt_on_error=0")
	cmd.Env = append(cmd.Env, j.env...)
	out, err := cmd.CombinedOutput()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Error(err)
	}
	return outcome{output: string(out), failed: err != nil, races: reports(string(out))}
}

// of returns what a process with -test.v printed during one of its tests.
func (o outcome) of(test string) outcome {
	_, text, _ := strings.Cut(o.output, "=== RUN   "+test+"\n")
	text, _, _ = strings.Cut(text, "=== RUN ")
	return outcome{output: text, failed: strings.Contains(text, "--- FAIL: "+test+" "), races: reports(text)}
}

// result runs a process with one test and returns the test's result.
func (j job) result(t *testing.T, dir string) *result.Result {
	require.NoError(t, os.MkdirAll(dir, 0o777))
	j.args = append([]string{"-test.artifacts", "-test.outputdir", dir}, j.args...)
	o := j.run(t)
	var file string
	err := filepath.WalkDir(dir, func(path string, d os.DirEntry, err error) error {
		if err == nil && d.Name() == "run.json" {
			file = path
		}
		return err
	})
	if err == nil && file == "" {
		err = fmt.Errorf("%s left no result:\n%s", j.pattern, o.output)
	}
	if err != nil {
		t.Error(err)
		return &result.Result{}
	}
	r, err := result.Read(file)
	if err != nil {
		t.Error(err)
		return &result.Result{}
	}
	return r
}

// A report is a report of the race detector.
type report struct {
	text string
	mine bool // the race is in the program; see ofProgram
}

var access = regexp.MustCompile(`(?m)^(?:Previous )?(?:(?i)atomic )?(?i:read|write) at 0x[0-9a-f]+ by .*:\n`)

func reports(output string) (all []report) {
	for _, text := range strings.Split(output, "WARNING: DATA RACE\n")[1:] {
		r := report{}
		r.text, _, _ = strings.Cut(text, "\n==================")
		for _, at := range access.FindAllStringIndex(r.text, -1) {
			stack, _, _ := strings.Cut(r.text[at[1]:], "\n\n")
			r.mine = r.mine || ofProgram(stack)
		}
		all = append(all, r)
	}
	return all
}

// ofProgram reports whether the program made an access, or the network made it for
// the program: to a value that it sends, receives or saves.
func ofProgram(stack string) bool {
	for line := range strings.Lines(stack) {
		function := strings.TrimSpace(line)
		switch {
		case strings.HasPrefix(function, racy):
			return true
		case strings.HasPrefix(function, "distlabs/") && !throughNetwork.MatchString(function):
			return false
		}
	}
	return false
}

var throughNetwork = regexp.MustCompile(`^distlabs/(labgob/wire\.|labrpc\.\(\*(ClientEnd\)\.Call|Persister\)\.Save)\()`)

// each calls do for every i below n, several at the same time.
func each(n, atOnce int, do func(i int)) {
	var wg sync.WaitGroup
	slots := make(chan struct{}, atOnce)
	for i := range n {
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			do(i)
		})
	}
	wg.Wait()
}

// table aligns the columns of rows.
func table(rows [][]string) string {
	var b bytes.Buffer
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], len([]rune(cell)))
		}
	}
	for _, row := range rows {
		for i, cell := range row {
			fmt.Fprintf(&b, "%s%*s  ", cell, widths[i]-len([]rune(cell)), "")
		}
		b.WriteByte('\n')
	}
	return b.String()
}

// busy is the number of processes that may compute at the same time.
var busy = runtime.NumCPU()
