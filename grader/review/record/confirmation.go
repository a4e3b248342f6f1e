package record

import (
	"time"

	"distlabs/grader/people"
)

// A Confirmation notes that the staff have answered a question without changing any points, for example by confirming a
// zero. It is only history: the answer's effect is stored elsewhere.
type Confirmation struct {
	Key     string        `json:"key,omitempty"` // of the student; "" for the whole class
	Student people.Person `json:"student,omitzero"`
	What    string        `json:"what"`
	Reason  string        `json:"reason,omitempty"`
	By      string        `json:"by,omitempty"`
	When    time.Time     `json:"when"`
}
