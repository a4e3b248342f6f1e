package why

import (
	"time"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/leaveout"
)

// A Kind is a kind of answer.
type Kind string

// The kinds of answers. Answers with a Failure are confirmed by experiments.
const (
	Safety    Kind = "safety"    // a safety rule is violated
	Liveness  Kind = "liveness"  // something does not happen in time
	Race      Kind = "race"      // two goroutines use a variable at the same time
	Stops     Kind = "stops"     // the program panics, hangs, or misuses the network
	Nothing   Kind = "nothing"   // no run has failed
	Unreached Kind = "unreached" // no test runs the statement, and no random schedule has failed
	Stated    Kind = "stated"    // no run is necessary
)

// An Answer is the reason for a statement: what goes wrong without it.
type Answer struct {
	Statement leaveout.Statement `json:"statement"`

	// Without lists the statements that were left out: Statement, or all that lock and unlock.
	Without []int `json:"without,omitempty"`

	// Opening describes what was left out, as the beginning of a sentence: "Without this line".
	Opening string `json:"opening,omitempty"`

	Kind Kind `json:"kind"`

	// Text is the answer if Kind is Stated. If Kind is Unreached, it is a rule that schedules violate with and
	// without the statement, or "".
	Text string `json:"text,omitempty"`

	Failure *result.Failure `json:"failure,omitempty"` // what fails without the statement
	Test    string          `json:"test,omitempty"`    // the test that fails, or whose nodes follow the schedule
	Seed    uint64          `json:"seed,string,omitempty"`

	// Steps are a short run that fails without the statement each time, and passes with it. There are none
	// if only the script of the test fails.
	Steps []explore.Step      `json:"steps,omitempty"`
	Story []explore.StoryStep `json:"story,omitempty"` // the steps of the short run, for display

	Diagram []byte `json:"-"` // the diagram of the failure, as an HTML page
	Tried   Tried  `json:"tried"`

	usual bool // Seed is the usual one of the test
}

// Tried records the work that went into an answer.
type Tried struct {
	Tests     int `json:"tests"`     // the number of test runs
	Schedules int `json:"schedules"` // the number of random schedules

	Passed     []string `json:"passed,omitempty"`     // tests that passed with their usual seeds; they are not repeated
	Raced      []string `json:"raced,omitempty"`      // for a lock: the tests that have run with the race detector
	Unfinished int      `json:"unfinished,omitempty"` // the number of tests for which there was no time
	Busy       bool     `json:"busy,omitempty"`       // other work took most of the time; another search may find more

	Used time.Duration `json:"used_ns"` // processor time
	Time time.Duration `json:"time_ns"` // the time limit of the search; see [Engine.Time]
}

// Explains reports whether the answer is a reason for the statement. A panic or a hang without it does not count as
// one.
func (a *Answer) Explains() bool {
	switch a.Kind {
	case Nothing, Unreached, Stops:
		return false
	}
	return true
}

// unexplained reports whether a longer search may find another answer.
func (a *Answer) unexplained() bool { return a.Kind == Nothing || a.Kind == Unreached }

// Short reports whether the answer has a short run.
func (a *Answer) Short() bool { return len(a.Steps) > 0 }

// seeds returns the seeds of a [testprocess.Tests] that repeats the run.
func (a *Answer) seeds() []uint64 {
	if a.Seed == 0 {
		return nil
	}
	return []uint64{a.Seed}
}

// kindOf returns the kind of a failure.
func kindOf(f *result.Failure) Kind {
	switch {
	case f.Cause == result.Violation && !f.Liveness && f.Rule != result.Assertion:
		return Safety
	case f.Cause == result.Violation, f.Cause == result.Asserted:
		return Liveness
	}
	return Stops
}

// rank is smaller the more an answer explains.
func (a *Answer) rank() int {
	switch {
	case a.Kind == Safety && a.Short():
		return 0
	case a.Kind == Safety:
		return 1
	case a.Kind == Race:
		return 2
	case a.Kind == Liveness:
		return 3
	case a.Kind == Stops:
		return 4
	}
	return 5
}
