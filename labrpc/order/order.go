// Package order defines what the grader and the students' commands ask of a test process.
package order

import (
	"encoding/json"

	"distlabs/labrpc/trace"
)

// A Stretch is the part of a test that a diagram shows. Reading and watching take several times as long as the run
// itself, so a repetition leaves out the rest.
type Stretch struct {
	Test  string `json:"test,omitempty"`  // the run's [result.Result.Test]; "" selects all runs
	Run   int    `json:"run,omitempty"`   // the run's [result.Result.Run]
	First bool   `json:"first,omitempty"` // select the first run of the process instead
	trace.Window
}

// Flag returns the argument that gives the stretch to a test process.
func (s Stretch) Flag() string {
	text, _ := json.Marshal(s) // it contains only numbers and strings
	return "-sim.stretch=" + string(text)
}
