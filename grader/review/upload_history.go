package review

import (
	"cmp"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/disk"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// UploadsFile stores the upload history, in the folder of a report.
const UploadsFile = "uploads.json"

// uploadsSchema is the version of that file. The first version has no number.
const uploadsSchema = 3

// Uploads is the upload history: all grades and comments that a report has written for the platforms. The grader cannot
// detect which files the staff have uploaded, so any of these grades may be on the platform.
type Uploads struct{ all uploadsJSON }

type uploadsJSON struct {
	Schema    int                 `json:"schema,omitempty"`
	Latest    time.Time           `json:"latest,omitzero"`  // the last time in any worksheet, to recognise older ones
	Histories map[string]*history `json:"records"`          // see platform.key
	Earlier   time.Time           `json:"earlier,omitzero"` // when a row was last written before the last command
}

// A history holds the uploads of one student to one platform.
type history struct {
	Student   people.Person `json:"student"`
	Rows      []sentRow     `json:"grades,omitempty"`
	Comments  []string      `json:"comments,omitempty"`  // the digests of the comments of unpaired rows
	Basis     *record.Basis `json:"basis,omitempty"`     // of the last row that was written or confirmed
	Graded    bool          `json:"graded,omitempty"`    // the student has had a submission
	ByHand    *entry        `json:"by_hand,omitempty"`   // in the newest roster, if it is not from this report
	Commented string        `json:"commented,omitempty"` // the timedKey of an entry with our grade and another comment
	Arrived   *arrival      `json:"arrived,omitempty"`   // nil until a roster shows a grade

	// UnseenSince is when a row was first written after the gradebook's download. Unlike the row's own time, it stays the
	// same when further commands repeat the row. Old histories lack it.
	UnseenSince time.Time `json:"unseen_since,omitzero"`

	// The decisions of [Replace] count as long as the platform shows the same entry, submission or attempt.
	Replace  string `json:"replace,omitempty"`  // the key of an entry that may be replaced
	Without  string `json:"without,omitempty"`  // the key of a submission that the result does not need
	Accepted string `json:"accepted,omitempty"` // the key of an attempt for which the graded files count

	// Confirmed is the key of a hold that the staff have lifted with [Replace].
	Confirmed confirmation `json:"confirmed,omitempty"`

	// ZeroIsByHand is true if a 0 in Canvas is known not to come from its missing-submission policy.
	ZeroIsByHand bool `json:"zero_is_by_hand,omitempty"`

	Imported bool   `json:"imported,omitempty"` // from an earlier version, and not completed yet
	Seen     string `json:"seen,omitempty"`     // Seen is such a history's last grade and time that were not by hand.
}

// A confirmation identifies questions about some files: it begins with the [result.filesKey], and has a key for each
// question. It is never modified, and the file stores it as one string.
type confirmation []string

func (c confirmation) has(key string) bool { return slices.Contains(c, key) }

func (c confirmation) MarshalText() ([]byte, error) { return []byte(strings.Join(c, ", ")), nil }

func (c *confirmation) UnmarshalText(text []byte) error {
	*c = strings.Split(string(text), ", ")
	return nil
}

// A sentRow is a grade with its comment in a file for a platform.
type sentRow struct {
	Grade    float64   `json:"grade"`
	Of       float64   `json:"of,omitempty"`       // the maximum; 0 if the platform does not convert grades
	Comment  []string  `json:"comment,omitempty"`  // its digests
	Unpaired bool      `json:"unpaired,omitempty"` // the file had a comment by hand, or its comment is not known
	At       time.Time `json:"at,omitzero"`        // when it was last written

	// ReplacedAt is when a gradebook first showed a row that was written later. If the grade returns after that,
	// somebody has entered it. It is zero if there was no such gradebook.
	ReplacedAt time.Time `json:"replaced_at,omitzero"`
}

// same reports whether two rows contain the same grade, and their comments are not known to differ.
func (row sentRow) same(other sentRow) bool {
	sameComment := row.Unpaired || other.Unpaired || slices.Equal(row.Comment, other.Comment)
	return row.Grade == other.Grade && row.Of == other.Of && sameComment
}

// An arrival records that a roster has shown a grade.
type arrival struct {
	Submission string    `json:"submission"` // the key of the submission that it showed
	At         time.Time `json:"at"`         // when the roster was saved
}

// ReadUploads reads the uploads of the report in a folder. There may be none.
func ReadUploads(out string) (*Uploads, error) {
	u := new(Uploads)
	file := filepath.Join(out, UploadsFile)
	err := disk.ReadJSON(file, &u.all)
	switch {
	case disk.Missing(err):
		u.all.Histories = make(map[string]*history)
		err = u.importEarlier(out)
	case err == nil && u.all.Histories == nil:
		err = &disk.DamageError{Path: file, Cause: errors.New("it has no records")}
	case err == nil && u.all.Schema == 0:
		err = u.importUnpaired(file)
	}
	u.all.Schema = uploadsSchema
	return u, err
}

// clone returns a copy that can be changed independently. If u is nil, the copy is empty.
func (u *Uploads) clone() *Uploads {
	clone := *cmp.Or(u, &Uploads{uploadsJSON{Schema: uploadsSchema}})
	histories := make(map[string]*history)
	for key, h := range clone.all.Histories {
		histories[key] = new(*h)
		histories[key].Rows = slices.Clone(h.Rows)
	}
	clone.all.Histories = histories
	return &clone
}

// follow adapts the history to the students of today's record. was may be nil.
func (u *Uploads) follow(was, now *record.Record) {
	if was != nil && was.Gradebook.Latest().Equal(u.all.Latest) && now.Gradebook.Worksheet != nil {
		u.all.Latest = now.Gradebook.Latest() // it is not older, even if the student with that time has left
	}
	for _, rec := range []*record.Record{cmp.Or(was, now), now} {
		u.importKeys(InMoodle, rec)
		u.importKeys(InCanvas, rec)
	}
}

// Write writes the upload history into the folder of a report.
func (u *Uploads) Write(out string) error {
	file := filepath.Join(out, UploadsFile)
	if len(u.all.Histories) > 0 || disk.Exists(file) {
		if err := disk.WriteJSON(file, u.all); err != nil {
			return err
		}
	}
	return disk.RemoveAll(filepath.Join(out, MoodleFile)) // it was imported
}

// Forget removes the histories of a student.
func (u *Uploads) Forget(student people.Person) {
	maps.DeleteFunc(u.all.Histories, func(_ string, r *history) bool { return r.Student.Is(student) })
}

// of returns the history with a key, which may be new.
func (u *Uploads) of(key string, student people.Person) *history {
	r := cmp.Or(u.all.Histories[key], new(history))
	r.Student = student.Merge(r.Student)
	u.all.Histories[key] = r
	return r
}

// lastWritten returns when a row was last written.
func (u *Uploads) lastWritten() (last time.Time) {
	for _, h := range u.all.Histories {
		if at := h.lastRow().At; at.After(last) {
			last = at
		}
	}
	return last
}

// lastRow returns the row that was written last, or the zero value.
func (h *history) lastRow() (last sentRow) {
	for _, row := range h.Rows {
		if !row.At.Before(last.At) {
			last = row
		}
	}
	return last
}

// firstWrittenAfter returns when a row was first written after the gradebook's download, or zero.
func (h *history) firstWrittenAfter(download time.Time) time.Time {
	for _, at := range []time.Time{h.UnseenSince, h.lastRow().At} {
		if at.After(download) {
			return at
		}
	}
	return time.Time{}
}

// add adds a row of a file, or updates its time.
func (h *history) add(row sentRow) {
	i := slices.IndexFunc(h.Rows, func(other sentRow) bool { return other.same(row) && other.Unpaired == row.Unpaired })
	if i < 0 {
		h.Rows = append(h.Rows, row)
	} else if row.At.After(h.Rows[i].At) {
		h.Rows[i].At = row.At
		h.Rows[i].ReplacedAt = time.Time{}
	}
}

// AddTo adds the grades and confirmations in u to the upload history of the report in a folder.
func (u *Uploads) AddTo(out string) error {
	all, err := ReadUploads(out)
	if err != nil {
		return err
	}
	for key, h := range u.all.Histories {
		to := all.of(key, h.Student)
		for _, row := range h.Rows {
			to.add(row)
		}
		to.ByHand = cmp.Or(to.ByHand, h.ByHand)
		to.Replace = cmp.Or(to.Replace, h.Replace)
		to.Without = cmp.Or(to.Without, h.Without)
		to.Accepted = cmp.Or(to.Accepted, h.Accepted)
		if to.Confirmed == nil {
			to.Confirmed = h.Confirmed
		}
		to.ZeroIsByHand = to.ZeroIsByHand || h.ZeroIsByHand
	}
	return all.Write(out)
}
