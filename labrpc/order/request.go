package order

import (
	"time"

	"distlabs/labrpc/explore"
)

// A Request makes a test process in the mode [Serve] run the test's nodes according to schedules. A panic ends the
// process without a Reply.
//
// Its fields select one of three jobs (see [Request.Job]):
//
//	Request{Steps: steps}             // repeat these steps
//	Request{Seed: 1, Runs: 50}        // random schedules, until one fails
//	Request{Steps: steps, Shrink: n}  // look for a shorter run that fails like these steps
//
// With Script instead of Steps, the request uses the steps that the test itself takes. With Runs and Shrink, the
// random schedule that fails is shortened.
type Request struct {
	Seed uint64 `json:"seed,string"` // 0 means the test's own seed

	// Steps is the schedule to repeat or to shorten.
	Steps  []explore.Step `json:"steps,omitempty"`
	Script bool           `json:"script,omitempty"` // run the test itself first, with the seed Seed, and use its steps

	// Pauses makes the test itself run with pauses (see [Order.Pauses]): before its steps are used if Script is
	// set, and instead of random schedules if Runs is set.
	Pauses bool `json:"pauses,omitempty"`

	// Watch adds the student's variables to the story, the diagram and the film.
	Watch bool `json:"watch,omitempty"`

	// For [Repeat].
	UntilNew  bool `json:"until_new,omitempty"` // after Steps, wait until there is a new choice
	Unchecked bool `json:"unchecked,omitempty"` // continue after violations of rules, to see what the nodes do then
	Stacks    bool `json:"stacks,omitempty"`    // return the stacks after the last step
	Film      bool `json:"film,omitempty"`      // return the state after each step; each arrival is a step

	// Runs is the number of schedules for [Random]. Their seeds count up from Seed.
	Runs int `json:"runs,omitempty"`

	// Shrink is the budget for [Shorten], in events.
	Shrink int `json:"shrink,omitempty"`

	// Limit is the real time after which no further random schedule begins, and shortening stops. 0 means no limit.
	Limit     time.Duration `json:"limit_ns,omitempty"`
	Processor time.Duration `json:"processor_ns,omitempty"` // like Limit, but in processor time

	// The process writes the following files. The caller needs them if the process ends without a Reply.

	// Journal receives the seed of the run, and, unless Runs is over 1, each step before it is taken.
	Journal string `json:"journal,omitempty"`
	// Trials receives the results of Shrink. Another process continues with them if this one ends.
	Trials string `json:"trials,omitempty"`
	// Diagram receives the diagram of the run. The files of a failed run (see World.Artifact) are written next to it.
	Diagram string `json:"diagram,omitempty"`
}

// A Job is the kind of work that a [Request] selects.
type Job string

// The jobs.
const (
	Repeat  Job = "repeat"  // run Steps
	Random  Job = "random"  // run random schedules until one fails; then shorten it if Shrink is set
	Shorten Job = "shorten" // look for a short run that fails like Steps
)

// Job returns the job that the fields select.
func (q *Request) Job() Job {
	switch {
	case q.Runs > 0:
		return Random
	case q.Shrink > 0:
		return Shorten
	}
	return Repeat
}

// ShortBudget is the cost of the search after a failed test, in events. The students' commands and the grader use the
// same budget, so that they find the same runs, on every machine. It takes at most about two seconds of processor time.
const ShortBudget = 250_000
