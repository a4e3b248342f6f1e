// Package doubt describes what the grader has noticed about a submission, but can't settle from its inputs.
//
// A grading finds the doubts and stores them in its record:
//
//	facts.Doubts = append(facts.Doubts, doubt.Doubt{Kind: doubt.LateOnCanvas, Penalty: 10})
//
// A doubt holds the grade for as long as it could change the points or the free days, until the staff correct the input or accept the
// points. The terminal and the class page ask once about each [Kind], in the words of its [Meaning]. Anything that can't
// change a grade belongs in package warning instead.
package doubt

import "distlabs/grader/marks"

// A Doubt is a reason why a submission's points may be wrong.
type Doubt struct {
	Kind   Kind   `json:"kind"`
	Detail string `json:"detail,omitempty"` // what was seen, if the kind doesn't say it all

	// Penalty is the late penalty if the doubt is justified, and Free the number of free days that the work then uses. They
	// are set only for the effect [OtherPenalty].
	Penalty int `json:"penalty,omitempty"`
	Free    int `json:"free_used,omitempty"`

	// About names the files of [LooseFiles], the commit of [RosterCommit], or the test of [OldOverride].
	About []string `json:"about,omitempty"`
}

// Charge returns the late charge if the doubt is justified.
func (d Doubt) Charge() marks.Charge { return marks.Charge{Cost: d.Penalty, Free: d.Free} }

// A Kind is the cause of a doubt. Reports store the values, and the staff pass them to the override command.
type Kind string

// Meaning returns the kind's row in the table. It is the zero value for an unknown kind.
func (k Kind) Meaning() Meaning { return Meanings[k] }

// An Effect says how the points could change if a doubt is justified.
type Effect int

// The values of an Effect.
const (
	OtherWork    Effect = iota // other files could count, so any points may be wrong
	MorePoints                 // further files could count, so full points are right
	OtherPenalty               // the late penalty could be [Doubt.Penalty]
)

// A Meaning says what a kind of doubt could change, and what the staff should do about it.
type Meaning struct {
	Effect Effect
	Reason string
	Advice string // what to do before the next command
	Flag   string // the flag that the next grading needs, or ""
}
