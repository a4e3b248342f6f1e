package record

import (
	"crypto/sha256"
	"fmt"
	"html"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// A Gradebook holds what a roster showed about the lab's assignment in Moodle or Canvas.
type Gradebook struct {
	Worksheet *people.Worksheet `json:"worksheet,omitempty"` // nil unless the roster is Moodle's grading worksheet
	Groups    bool              `json:"groups,omitempty"`    // the worksheet has groups
	Times     bool              `json:"times,omitempty"`     // the worksheet shows who has submitted, and when

	Heading string  `json:"heading,omitempty"` // the assignment's column in Canvas; "" if it was not found
	Points  float64 `json:"points,omitempty"`  // the "Points Possible" of that assignment; 0 if not known

	// FromCanvas is true if the roster is Canvas's gradebook. Old records only show that by having a Heading.
	FromCanvas bool `json:"from_canvas,omitempty"`

	// Column is the name that the staff gave for the assignment's column, or "".
	Column string `json:"column,omitempty"`

	// Choices lists the assignments in Canvas if the lab's column could not be identified.
	Choices []string `json:"choices,omitempty"`

	// Entries holds the rows by participant number if there is a worksheet, and otherwise by Canvas's id.
	Entries map[string]Entry `json:"entries,omitempty"`

	Digest  string    `json:"digest,omitempty"`  // a hash of the roster's file
	SavedAt time.Time `json:"saved_at,omitzero"` // when the file was written; it cannot show later events

	// FirstSavedAt is the SavedAt of the first file with these contents. Copying a roster does not make it newer.
	// Invariant: FirstSavedAt is not after SavedAt.
	FirstSavedAt time.Time `json:"first_saved_at,omitzero"`

	// UsedAt is when the report first wrote its upload files with this download. It is zero until then.
	UsedAt time.Time `json:"used_at,omitzero"`
}

// An Entry is a student's row in a gradebook.
type Entry struct {
	Grade    string    `json:"grade,omitempty"`   // as the roster spells it; "" if there is none
	Comment  []string  `json:"comment,omitempty"` // see [CommentDigests]
	Text     string    `json:"text,omitempty"`    // of the comment
	GradedAt time.Time `json:"graded_at,omitzero"`
	Frozen   bool      `json:"frozen,omitempty"` // an upload cannot change the grade

	Submitted   bool   `json:"submitted,omitempty"`    // there is a submission, a draft or a new attempt
	SubmittedAt string `json:"submitted_at,omitempty"` // in the layout [time.DateTime]; "" if not known
	Reopened    bool   `json:"reopened,omitempty"`     // Moodle has opened a new attempt
}

// GradebookOf returns what a roster shows about a lab. The roster may be nil. It reads the named column of Canvas's
// gradebook, or finds the column by the lab's title if column is "".
func GradebookOf(roster *Roster, lab *marks.Lab, column string) Gradebook {
	list := roster.List()
	b := Gradebook{Worksheet: list.Worksheet, Groups: roster.Groups(), Times: list.Times}
	short, _, _ := strings.Cut(lab.Title, ":") // the assignment may have a title such as "Lab 1"
	titles := []string{lab.Title, short, lab.Dir}
	var parts []string
	for _, part := range lab.Parts {
		parts = append(parts, part.Name)
	}
	b.FromCanvas = list.Gradebook
	b.Column = column
	if column != "" {
		b.Heading, b.Points = list.AssignmentNamed(column)
	} else if !lab.HasTests() { // a column with the lab's title is for the code
		b.Heading, b.Points = list.AssignmentNamed(lab.Leading()[0].Name)
	} else {
		b.Heading, b.Points = list.Assignment(parts, titles...)
		points, isPartial := lab.Share()
		isOtherMaximum := b.Points > 0 && b.Points != float64(points) && b.Points != float64(lab.ForCanvas().Points())
		if isPartial && isOtherMaximum && !people.NamesParts(b.Heading) {
			b.Heading, b.Points = "", 0 // the column may be for the whole lab
		}
	}
	var scores map[int]string
	if b.Heading != "" {
		scores = list.Scores(b.Heading)
	} else {
		b.Choices = list.Assignments()
	}
	for _, row := range list.Rows {
		if b.key(row.Person) == "" {
			continue
		}
		e := Entry{
			Grade:     scores[row.Line],
			Comment:   CommentDigests(row.Comment),
			Text:      row.Comment,
			GradedAt:  row.LastGraded(),
			Frozen:    row.Frozen,
			Submitted: row.HasSubmitted(),
			Reopened:  row.IsReopened(),
		}
		if b.Worksheet != nil {
			e.Grade = row.Grade
		}
		if e.Grade == "-" {
			e.Grade = ""
		}
		if at := row.Submitted(time.UTC); !at.IsZero() {
			e.SubmittedAt = at.Format(time.DateTime) // the same in all languages
		}
		if b.Entries == nil {
			b.Entries = make(map[string]Entry)
		}
		b.Entries[b.key(row.Person)] = e
	}
	if b.Entries != nil {
		if text, err := os.ReadFile(roster.File()); err == nil {
			b.Digest = fmt.Sprintf("%.8x", sha256.Sum256(text))
		}
		b.SavedAt = roster.Saved()
		b.FirstSavedAt = b.SavedAt
	}
	return b
}

// keepAgeOf copies FirstSavedAt from an earlier gradebook with the same contents, and UsedAt unless the file was saved
// after that.
func (b *Gradebook) keepAgeOf(earlier Gradebook) {
	if earlier.ShowsGrades() && b.SavedAt.Before(earlier.UsedAt) {
		b.UsedAt = earlier.UsedAt
	}
	if b.Digest == earlier.Digest && earlier.FirstSavedAt.Before(b.FirstSavedAt) {
		b.FirstSavedAt = earlier.FirstSavedAt
	}
}

// isOlderThan reports whether b is an earlier download of the grades that another gradebook shows. The times in the
// entries decide, because a copy of an old file looks new. Otherwise the times of the files do.
func (b *Gradebook) isOlderThan(other Gradebook) bool {
	samePlatform := (b.Worksheet == nil) == (other.Worksheet == nil)
	if !b.ShowsGrades() || !other.ShowsGrades() || !samePlatform || b.Digest == other.Digest {
		return false
	}
	// Students may have enrolled or left, so only those in both are compared.
	ours := Gradebook{Entries: make(map[string]Entry)}
	theirs := Gradebook{Entries: make(map[string]Entry)}
	timed, sameTime := 0, 0
	for key, e := range b.Entries {
		o, found := other.Entries[key]
		if !found {
			continue
		}
		ours.Entries[key] = e
		theirs.Entries[key] = o
		if e.SubmittedAt != "" && o.SubmittedAt != "" {
			timed++
			if e.SubmittedAt == o.SubmittedAt {
				sameTime++
			}
		}
	}
	otherZone := timed > 1 && sameTime == 0 // a worksheet has the time zone of the person who downloaded it
	switch {
	case len(ours.Entries) == 0: // another assignment
		return false
	case otherZone || ours.Latest().Equal(theirs.Latest()):
		return b.SavedAt.Before(other.FirstSavedAt)
	}
	return ours.Latest().Before(theirs.Latest())
}

func (b *Gradebook) key(p people.Person) string {
	if b.Worksheet != nil {
		return p.Moodle
	}
	return p.Canvas
}

// Entry returns the row of a student, and whether there is one.
func (b *Gradebook) Entry(student people.Person) (Entry, bool) {
	e, found := b.Entries[b.key(student)]
	return e, found
}

// CanvasLacks reports whether the roster is Canvas's gradebook and doesn't list a student.
func (b *Gradebook) CanvasLacks(student people.Person) bool {
	_, found := b.Entry(student)
	return !found && (b.FromCanvas || b.Heading != "")
}

// IsLocked reports whether the whole assignment is frozen, so that a frozen row is no sign of another grade.
func (b *Gradebook) IsLocked() bool {
	for _, e := range b.Entries {
		if !e.Frozen {
			return false
		}
	}
	return true
}

// ShowsGrades reports whether the entries show the grades of the lab.
func (b *Gradebook) ShowsGrades() bool {
	return b.Entries != nil && (b.Worksheet != nil || b.Heading != "")
}

// Sheet returns the headings and settings that Moodle expects in a grading worksheet. They are in English unless the
// roster was a worksheet in another language.
func (b *Gradebook) Sheet() people.Worksheet {
	if b.Worksheet == nil {
		return people.Blank()
	}
	return *b.Worksheet
}

// Latest returns the latest time in any entry, in the time zone of the person who downloaded the worksheet.
func (b *Gradebook) Latest() (latest time.Time) {
	for _, e := range b.Entries {
		submitted, _ := time.Parse(time.DateTime, e.SubmittedAt) // zero if there is none
		latest = slices.MaxFunc([]time.Time{latest, e.GradedAt, submitted}, time.Time.Compare)
	}
	return latest
}

var htmlTag = regexp.MustCompile(`</?[a-zA-Z][^<>]*>`)

// CommentDigests returns digests of a comment, or nil if it is empty. Moodle stores comments as HTML, and exports them
// with or without tags and entities. Two forms of the same comment have a digest in common.
func CommentDigests(comment string) (digests []string) {
	stripped := html.UnescapeString(htmlTag.ReplaceAllString(comment, ""))
	if strings.TrimSpace(stripped) == "" {
		return nil
	}
	for _, text := range []string{stripped, htmlTag.ReplaceAllString(stripped, ""), html.UnescapeString(comment)} {
		text = strings.TrimPrefix(strings.Join(strings.Fields(text), ""), "'") // a mark for spreadsheets
		digest := fmt.Sprintf("%.8x", sha256.Sum256([]byte(text)))
		if !slices.Contains(digests, digest) {
			digests = append(digests, digest)
		}
	}
	return digests
}
