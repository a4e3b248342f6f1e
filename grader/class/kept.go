package class

import (
	"fmt"
	"path/filepath"
	"time"

	"distlabs/grader/decision"
	"distlabs/grader/disk"
	"distlabs/grader/report"
)

// Kept is what the folder of a report keeps about the grading, for commands that write the report again or repeat the
// grading.
type Kept struct {
	Options
	Over    bool      `json:"over,omitempty"`     // all deadlines had passed
	LeftOut []string  `json:"left_out,omitempty"` // files that were not graded, with the reason
	When    time.Time `json:"when"`
	Sandbox string    `json:"sandbox,omitempty"`
	Stopped bool      `json:"stopped,omitempty"`
	Changed []string  `json:"changed,omitempty"` // the folders of the students whose pages have changed since

	added *decision.Roster // by the running command; nil if there is none
}

// KeptFile is its name in the report's folder. Only staff may read it, because the salt determines the seeds.
const KeptFile = "grading.json"

// DiffFile has the differences to an earlier report, in the folder of a report.
const DiffFile = "diff.txt"

// Read reads it from the folder of a report.
func Read(out string) (*Kept, error) {
	if err := restore(out); err != nil {
		return nil, err
	}
	return read(out)
}

func read(out string) (*Kept, error) {
	k := new(Kept)
	err := disk.ReadJSON(filepath.Join(out, KeptFile), k)
	if disk.Missing(err) {
		err = fmt.Errorf("%s has no finished report: the file %s is missing", out, KeptFile)
	}
	k.Out = out
	return k, err
}

// Write writes it into the folder of the report.
func (k Kept) Write() error {
	var err error
	if k.Options, err = k.absolute(); err != nil {
		return err
	}
	return disk.WriteJSON(filepath.Join(k.Out, KeptFile), k)
}

// keep returns what is kept of a grading.
func (c *Class) keep(r *report.Report) Kept {
	return Kept{
		Options: c.asNamed(),
		Over:    !r.Disclosure.Early,
		LeftOut: r.LeftOut,
		When:    r.When,
		Sandbox: r.Sandbox,
		Stopped: r.Stopped,
	}
}
