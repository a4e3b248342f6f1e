package report

import (
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
)

// A Soaked records the progress of a soak, which runs the reference with many seeds.
type Soaked struct {
	Binary string         `json:"binary"` // the SHA-256 of the test binary
	After  int            `json:"after"`  // the number of initial seeds that are left to another soak
	Done   map[string]int `json:"done"`   // by test: the number of finished seeds after these
	Failed []SoakFail     `json:"failed"`

	Steps map[string]int64 `json:"steps,omitempty"` // by test: the steps of generated runs with these seeds
}

// A SoakFail is a run that failed.
type SoakFail struct {
	Test       string `json:"test"`
	Seed       uint64 `json:"seed"`
	Processors int    `json:"processors"`
	Text       string `json:"text"`
}

// readSoak returns the results of a lab's soak by test. There may be none.
func readSoak(dir, kind string, lab *marks.Lab) (map[string]Tally, error) {
	var state Soaked
	if err := disk.ReadJSON(filepath.Join(dir, lab.Dir, kind+".json"), &state); err != nil && !disk.Missing(err) {
		return nil, err
	}
	tallies := make(map[string]Tally)
	for test, runs := range state.Done {
		tallies[test] = Tally{Runs: runs}
	}
	for _, f := range state.Failed {
		tallies[f.Test] = tallies[f.Test].Add(Tally{Failed: 1})
	}
	return tallies, nil
}
