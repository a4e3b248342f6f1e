package result

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
)

// A process that makes many runs (see order.Row) writes their results to one file, each as a line of JSON.

// AppendTo appends the result to the file of a row.
func (r *Result) AppendTo(path string) error {
	line, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return appendLine(path, line)
}

// ReadAll reads the results of a row. An incomplete last line, of a process that died
// while writing, is ignored.
func ReadAll(path string) ([]Result, error) {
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

// skippedSuffix is added to the name of the row's file for a second file. It has a line with the test's name for each
// run that was skipped because the process was crowded.
const skippedSuffix = ".skipped"

// AppendSkipped records that a row has skipped a run of a test.
func AppendSkipped(row, test string) error { return appendLine(row+skippedSuffix, []byte(test)) }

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

func appendLine(path string, line []byte) error {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("-sim.row: %w", err)
	}
	_, err = f.Write(append(line, '\n'))
	return errors.Join(err, f.Close())
}
