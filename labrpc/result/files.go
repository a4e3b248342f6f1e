package result

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// The files that a run writes into the test's artifact directory, if go test runs with the
// flags -test.artifacts and -test.outputdir DIR.
const (
	File       = "run.json"    // the Result; written as the last file
	DigestFile = "digest"      // to compare the run with others
	TraceFile  = "trace.jsonl" // the events of a run that failed
	TextFile   = "trace.txt"   // the same as text
	HTMLFile   = "trace.html"  // the same as a diagram
	CrashFile  = "crash.txt"   // the text of a panic that ended the process; then there is no run.json
)

// ShortFile is the name of the file with the diagram of the short run that -sim.shrink has found.
const ShortFile = "short.html"

// PassedFile is the diagram of a run that has passed with -sim.show or -sim.stretch. With -sim.stretch, it shows the
// beginning of a long run.
const PassedFile = "passed.html"

// An Attested is a record that a process sends to the grader (package attest).
type Attested struct {
	// Dir is the test's artifact directory, below go test's -outputdir. It is "" if there are no files.
	Dir string `json:"dir"`

	Result json.RawMessage `json:"result"` // the same as run.json
}

// Write writes the result as run.json into a folder.
func (r *Result) Write(dir string) error {
	data, err := json.MarshalIndent(r, "", "  ")
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, File), append(data, '\n'), 0o644)
	}
	if err != nil {
		return fmt.Errorf("cannot write the result of %s: %w", r.Test, err)
	}
	return nil
}

// Read reads a run.json.
func Read(path string) (*Result, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("cannot read the run's result: %w", err)
	}
	return Parse(data, path)
}

// Parse parses the content of a run.json. name is its name in errors.
func Parse(data []byte, name string) (*Result, error) {
	r := new(Result)
	if err := json.Unmarshal(data, r); err != nil {
		return nil, fmt.Errorf("%s is incomplete or is not a result file: %w", name, err)
	}
	if err := r.readable(name); err != nil {
		return nil, err
	}
	return r, nil
}

// readable returns an error if this program does not support the version of the result.
func (r *Result) readable(path string) error {
	if r.Schema != Schema {
		return fmt.Errorf("%s uses schema %d, but this program reads schema %d; run the test again",
			path, r.Schema, Schema)
	}
	return nil
}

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
