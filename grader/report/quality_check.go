package report

import (
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// checkedSchema is the version of check.json.
const checkedSchema = 1

// A Checked holds the results of checking a lab. It is stored as check.json.
type Checked struct {
	Schema    int          `json:"schema"`
	Lab       string       `json:"lab"`
	When      time.Time    `json:"when"`
	Mix       string       `json:"runs"`      // a description of the runs
	Reference []TestTally  `json:"reference"` // in the hidden suite and in the public tests
	Mutants   []MutantRuns `json:"mutants"`
	Problems  string       `json:"problems,omitempty"` // what the check found wrong; "" if it passed
}

// A Tally counts runs.
type Tally struct {
	Runs   int `json:"runs"`
	Failed int `json:"failed"` // runs that failed or had no verdict
}

// A TestTally counts the runs of a test.
type TestTally struct {
	Suite string `json:"suite"` // the package that contains the test
	Test  string `json:"test"`
	Tally
	Real time.Duration `json:"real_ns"` // the total real time of the runs
}

// A MutantRuns holds the results of the hidden suite for one mutant.
type MutantRuns struct {
	Name     string           `json:"name"`
	Title    string           `json:"title"`
	Breaks   string           `json:"breaks"`    // the rule that the mutant violates
	CaughtBy []string         `json:"caught_by"` // the tests that must catch it
	Caught   bool             `json:"caught"`
	Why      string           `json:"why,omitempty"`   // why it was not caught
	First    int              `json:"first,omitempty"` // the run that caught it, counted from 1
	Tests    map[string]Tally `json:"tests"`           // by test, if it was run
}

// Each returns the average time of a run.
func (t TestTally) Each() string { return format.Round(t.Real / time.Duration(max(1, t.Runs))) }

// checkFile returns the path of check.json.
func checkFile(dir string, lab *marks.Lab) string { return filepath.Join(dir, lab.Dir, "check.json") }

// Write writes check.json and a page with the same results.
func (c *Checked) Write(dir string, lab *marks.Lab) error {
	c.Schema = checkedSchema
	file := checkFile(dir, lab)
	if err := disk.WriteJSON(file, c); err != nil {
		return err
	}
	data := map[string]any{"Lab": lab, "Checked": c, "Matrix": matrixOf(lab, c)}
	return writePage("check.html", filepath.Join(filepath.Dir(file), "index.html"), data)
}

// ReadChecked reads the results of the last check of a lab. It returns nil if there are none.
func ReadChecked(dir string, lab *marks.Lab) (*Checked, error) {
	file := checkFile(dir, lab)
	c := new(Checked)
	err := disk.ReadJSON(file, c)
	if disk.Missing(err) {
		return nil, nil
	}
	if err == nil && c.Schema != checkedSchema {
		err = fmt.Errorf("it has schema %d, but this grader reads schema %d", c.Schema, checkedSchema)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the check results: %s: %w; run grader check again", file, err)
	}
	return c, nil
}

// Tally returns the result of a hidden test for the reference.
func (c *Checked) Tally(lab *marks.Lab, test string) Tally {
	for _, t := range c.Reference {
		if t.Suite == lab.Hidden() && t.Test == test {
			return t.Tally
		}
	}
	return Tally{}
}

// A matrix is a drawing that shows which tests failed on which mutants. Its lengths are in pixels.
type matrix struct {
	Width, Height int
	Parts         []matrixPart
	Columns       []matrixColumn
	Rows          []matrixRow
	Caught        int
	Partial       bool // some tests were not run on some mutants
}

// A matrixPart is a part of the lab with its columns.
type matrixPart struct {
	Name     string
	X, Width int
	Odd      bool // every second part is shaded
}

// A matrixColumn is a test. Its name ends at X, Y.
type matrixColumn struct {
	Test string
	X, Y int
}

// A matrixRow is a mutant.
type matrixRow struct {
	MutantRuns
	Y     int
	Cells []matrixCell // without the empty ones
}

// A matrixCell is a test on a mutant.
type matrixCell struct {
	Test string
	X, Y int
	Tally
	Named bool // the mutant names the test
	Shade int  // the failed runs in percent, at least 1 if any failed
}

func matrixOf(lab *marks.Lab, c *Checked) *matrix {
	const step, letter, margin = 14, 6.2, 12 // the width of a letter
	left, top := 0, 0
	for _, m := range c.Mutants {
		left = max(left, margin+int(letter*float64(len(m.Name))))
	}
	for test := range lab.Tests() {
		top = max(top, 2*margin+int(letter*float64(len(test.Name))))
	}
	m := &matrix{Width: left, Height: top + step*len(c.Mutants)}
	for i, part := range lab.Parts {
		m.Parts = append(m.Parts, matrixPart{
			Name:  part.Name,
			X:     m.Width,
			Width: step * len(part.Tests),
			Odd:   i%2 == 1,
		})
		for _, test := range part.Tests {
			m.Columns = append(m.Columns, matrixColumn{Test: test.Name, X: m.Width + step - 4, Y: top - 4})
			m.Width += step
		}
	}
	for i, mutant := range c.Mutants {
		row := matrixRow{MutantRuns: mutant, Y: top + i*step}
		if mutant.Caught {
			m.Caught++
		}
		for column, test := range m.Columns {
			t, ran := mutant.Tests[test.Test]
			m.Partial = m.Partial || !ran
			cell := matrixCell{
				Test:  test.Test,
				X:     left + column*step + 1,
				Y:     row.Y,
				Tally: t,
				Named: slices.Contains(mutant.CaughtBy, test.Test),
				Shade: share(t.Failed, t.Runs),
			}
			if t.Failed > 0 {
				cell.Shade = max(cell.Shade, 1)
			}
			if cell.Named || t.Failed > 0 {
				row.Cells = append(row.Cells, cell)
			}
		}
		m.Rows = append(m.Rows, row)
	}
	return m
}
