package record

import (
	"fmt"
	"os"
	"slices"
	"time"

	"distlabs/grader/intake/matching"
	"distlabs/grader/people"
)

// A Roster is a list of the students of a course. With a roster, the grade files contain a line for each of them, even
// without a submission, and a line for each other submission.
//
// The submission of a student is found by identifiers, then by names. For pairs that are not registered on the
// platform, a column hand_in can name it:
//
//	student,hand_in
//	ada@example.org,ada-and-grace
//	grace@example.org,ada-and-grace
type Roster struct {
	file string // "" if there is none
	list *people.List

	savedAt time.Time // when the file was written
}

// ReadRoster reads a roster. If file is "", it returns an empty roster.
func ReadRoster(file string) (*Roster, error) {
	if file == "" {
		return &Roster{list: new(people.List)}, nil
	}
	list, err := people.Read(file)
	if err != nil {
		return nil, fmt.Errorf("the roster: %w", err)
	}
	r := &Roster{file: file, list: list, savedAt: time.Now()}
	if info, err := os.Stat(file); err == nil && info.ModTime().Before(r.savedAt) {
		r.savedAt = info.ModTime()
	}
	return r, nil
}

// List returns the rows of the roster. Without a roster, the list is empty.
func (r *Roster) List() *people.List {
	if r == nil || r.list == nil {
		return new(people.List)
	}
	return r.list
}

// File returns the file of the roster, or "".
func (r *Roster) File() string { return r.file }

// Saved returns when the file was written. It cannot show anything that has happened since.
func (r *Roster) Saved() time.Time { return r.savedAt }

// match matches the roster to teams, without any earlier decisions.
func (r *Roster) match(all []people.Team) *matching.Matching {
	return matching.New(r.List().Rows, nil, all)
}

// InMoodle returns the rows of the roster if it is a Moodle grading worksheet, and otherwise nil.
func (r *Roster) InMoodle() []people.Row {
	if r.List().Worksheet == nil {
		return nil
	}
	return r.List().Rows
}

// Groups reports whether the roster lists Moodle groups.
func (r *Roster) Groups() bool {
	return slices.ContainsFunc(r.List().Rows, func(row people.Row) bool { return row.Group != "" })
}
