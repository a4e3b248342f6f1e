package grading

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/review/record"
)

// State holds the options and the state of a grading. It is stored in the folder of the report, for commands that
// rewrite the report or repeat the grading.
type State struct {
	Options
	Over    bool      `json:"over,omitempty"`     // all deadlines had passed
	LeftOut []string  `json:"left_out,omitempty"` // files that were not graded, with the reason
	When    time.Time `json:"when"`               // the time of the grading
	Sandbox string    `json:"sandbox,omitempty"`  // a description of the sandbox; "" if there was none
	Stopped bool      `json:"stopped,omitempty"`  // the grading was stopped before its end
	Changed []string  `json:"changed,omitempty"`  // the slugs of the students whose pages have changed since

	// HidesSeeds is true if the students' pages were written without the seeds, because somebody could still submit.
	HidesSeeds bool `json:"hides_seeds,omitempty"`

	// CollectedAt is set by a regrade, to the time of the grading that read the submissions.
	CollectedAt time.Time `json:"collected_at,omitzero"`

	// RegradedTo is the absolute path of the last report that regrade has made from this one, or "". EarlierRegrades
	// holds those of the others that still existed then.
	RegradedTo      string   `json:"regraded_to,omitempty"`
	EarlierRegrades []string `json:"earlier_regrades,omitempty"`

	addedRoster *record.Roster // the roster that the running command has added, or nil
}

// StateFile is the file that stores a [State], in the folder of a report. Only staff may read it, because the salt
// determines the seeds.
const StateFile = "grading.json"

// DiffFile is the file that lists the differences from an earlier report, in the folder of a report.
const DiffFile = "diff.txt"

// Read reads [StateFile] from the folder of a report. It first recovers from an interrupted change of the report.
// If the report has moved, the paths lead to the files that moved with it.
func Read(out string) (*State, error) {
	if err := Restore(context.Background(), out); err != nil {
		return nil, err
	}
	return read(out)
}

func read(out string) (*State, error) {
	k := new(State)
	err := disk.ReadJSON(filepath.Join(out, StateFile), k)
	if disk.Missing(err) {
		err = fmt.Errorf("%s has no finished report: the file %s is missing", out, StateFile)
	}
	k.Out = out
	if k.RegradedTo != "" {
		k.RegradedTo, _ = locate.Since(k.Location.Folder, out).Follow(k.RegradedTo)
	}
	for i, path := range k.EarlierRegrades {
		k.EarlierRegrades[i], _ = locate.Since(k.Location.Folder, out).Follow(path)
	}
	k.Location.Update(out, k.storedPaths())
	return k, err
}

// Write writes k to [StateFile] in the folder k.Out, with absolute paths.
func (k State) Write() error {
	for _, path := range k.storedPaths() {
		*path = locate.Absolute(*path)
	}
	k.Location.Folder = locate.Absolute(k.Out)
	return disk.WriteJSON(filepath.Join(k.Out, StateFile), k)
}

// keep returns the state of the grading that the report stores.
func (gr *Grading) keep(r *newReport) State {
	return State{
		Options: gr.withGivenLists(),
		Over:    !r.Disclosure.Early,
		LeftOut: r.LeftOut,
		When:    r.When,
		Sandbox: r.Sandbox,
		Stopped: r.Stopped,

		HidesSeeds:  r.Disclosure.HidesSeeds,
		CollectedAt: r.collectedAt,
	}
}

// ReadAt returns when the submissions were read, which for a regrade was before its grading.
func (k *State) ReadAt() time.Time { return calendar.Or(k.CollectedAt, k.When) }

// RegradedCopies returns the folders of the reports that regrade has made from this one, and that still exist. An
// interrupted regrade doesn't count, because repeating it copies the decisions again.
func (k *State) RegradedCopies() []string {
	return slices.DeleteFunc(append(slices.Clone(k.EarlierRegrades), k.RegradedTo), func(dir string) bool {
		if dir == "" || disk.Same(dir, k.Out) || disk.Exists(filepath.Join(dir, RegradeClaim)) {
			return true
		}
		other, err := read(dir)
		if err != nil {
			return !disk.Exists(filepath.Join(dir, StateFile))
		}
		return !k.IsSameAssignment(other) // the folder has been used again
	})
}
