package simtest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"runtime"
	"strings"
	"testing"
)

// A row is a sequence of runs in one process: -sim.row=FILE together with -test.count=N.
// Each run of a test takes the next of its seeds in -sim.seed, appends its Result to FILE, and
// sends it to the grader. Only a run that fails writes other files. This saves the start of a
// process for each run.
//
// The goroutines that a run leaves do not run any more, but they make the stack dumps of later
// runs slower. When there are too many, the process skips its remaining runs. It also skips them
// after an abandoned run, because their seeds would no longer determine Go's random choices.
// Skipped runs have no Result, and the caller must start another process for them; see ReadSkipped.

// crowd is the number of goroutines above which no further run starts.
const crowd = 1000

// abandoned reports whether this process has abandoned a run.
var abandoned bool

// A place is the position of a test in its row.
type place struct {
	test *testing.T
	run  int // from 0
}

// places holds the place of each test, by name. Tests run one after the other.
var places = make(map[string]place)

// placeOf returns the number of t among the runs of its test in this process. Several worlds of one test share a
// number.
func placeOf(t *testing.T) int {
	p, ok := places[t.Name()]
	switch {
	case !ok:
		p.test = t
	case p.test != t:
		p = place{t, p.run + 1}
	}
	places[t.Name()] = p
	return p.run
}

// crowded reports whether t must not begin, because earlier runs of the row have left too many
// goroutines, or those of an abandoned run. A test that has begun may continue, because it may
// have several worlds, also in subtests.
func crowded(t *testing.T) bool {
	begins := places[t.Name()].test != t && !strings.Contains(t.Name(), "/")
	return *rowFlag != "" && begins && (abandoned || runtime.NumGoroutine() > crowd)
}

// skippedSuffix is added to the name of the row's file for a second file. It has a line with the test's name for each
// run that was skipped because the process was crowded.
const skippedSuffix = ".skipped"

// skipIfCrowded skips t if it must not begin, and records that.
func skipIfCrowded(t *testing.T) {
	t.Helper()
	if !crowded(t) {
		return
	}
	if err := appendLine(*rowFlag+skippedSuffix, []byte(t.Name())); err != nil {
		t.Fatal(err)
	}
	t.Skip("skipped: goroutines left over from earlier runs would interfere with this run")
}

// ReadSkipped returns how many runs of each test a row has skipped because earlier runs had left goroutines. These are
// always the runs with the test's last seeds. row is the value of -sim.row.
func ReadSkipped(row string) (map[string]int, error) {
	text, err := os.ReadFile(row + skippedSuffix)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("cannot read which runs were skipped: %w", err)
	}
	skipped := make(map[string]int)
	for test := range strings.FieldsSeq(string(text)) {
		skipped[test]++
	}
	return skipped, nil
}

// appendToRow appends a result to the file of the row, if there is one.
func appendToRow(r *Result) error {
	if *rowFlag == "" {
		return nil
	}
	line, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return appendLine(*rowFlag, line)
}

func appendLine(path string, line []byte) error {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("-sim.row: %w", err)
	}
	_, err = f.Write(append(line, '\n'))
	return errors.Join(err, f.Close())
}

// ReadRow reads the results of a row. An incomplete last line, of a process that died
// while writing, is ignored.
func ReadRow(path string) ([]Result, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("cannot read the -sim.row results: %w", err)
	}
	var results []Result
	for line := range bytes.Lines(text) {
		if !bytes.HasSuffix(line, []byte("\n")) {
			break
		}
		var r Result
		if err := json.Unmarshal(line, &r); err != nil {
			return nil, fmt.Errorf("line %d of %s is not a valid run result: %w", len(results)+1, path, err)
		}
		if err := r.readable(path); err != nil {
			return nil, err
		}
		results = append(results, r)
	}
	return results, nil
}
